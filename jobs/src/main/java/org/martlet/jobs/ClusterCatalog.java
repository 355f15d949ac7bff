package org.martlet.jobs;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.AccountDirectory;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.SealedHash;
import org.martlet.storageservice.Archive;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;

/// Reads the cluster's listings.
///
/// @param pages show hashes as they are stored, and so need no key
/// @param archives finds the archive that counts as a part of a bucket
public record ClusterCatalog(
    AccountDirectory directory,
    ListingPages pages,
    String transaction,
    Function<ObjectPath, Optional<Archive>> archives)
    implements Catalog {
  private static final ListingPart PAGE = ListingPart.first(500);
  private static final ListingPart SHORT_PAGE = ListingPart.first(20);

  public ClusterCatalog(
      StorageCluster cluster,
      String transaction,
      Function<ObjectPath, Optional<Archive>> archives) {
    this(new AccountDirectory(cluster), new MajorityPages(cluster), transaction, archives);
  }

  @Override
  public List<String> accounts(String after) {
    return directory
        .after(after)
        .orElseThrow(() -> Failure.unavailable("the accounts cannot be listed"));
  }

  @Override
  public List<String> containers(String account, String after) throws InterruptedException {
    return rows(ObjectPath.account(account), PAGE.after(after).query())
        .map(ListedRow::name)
        .toList();
  }

  @Override
  public List<Entry> versions(Progress.Position after) throws InterruptedException {
    return versions(after, PAGE.after(after.name()));
  }

  /// A name comes before all longer ones that begin with it.
  @Override
  public List<Entry> versionsOfName(Progress.Position after) throws InterruptedException {
    ListingPart part =
        SHORT_PAGE.withPrefix(after.name()).after(after.version().isEmpty() ? "" : after.name());
    return versions(after, part).stream()
        .filter(entry -> after.name().equals(entry.path().object()))
        .toList();
  }

  private List<Entry> versions(Progress.Position after, ListingPart part)
      throws InterruptedException {
    String query = part.query() + ListingPager.versionsAfter(after.version());
    return rows(ObjectPath.container(after.account(), after.container()), query)
        .map(
            row ->
                new Entry(
                    ObjectPath.object(after.account(), after.container(), row.name()),
                    row.version(),
                    row.isManifest() ? 0 : row.size(),
                    row.modified().toInstant().getEpochSecond(),
                    SealedHash.isSealed(row.hash().orElse(""))))
        .toList();
  }

  private Stream<ListedRow> rows(ObjectPath listing, String query) throws InterruptedException {
    BackendAnswer page =
        pages.read(
            BackendRequest.of("GET", listing, new Headers(), transaction).withQuery(query), true);
    if (page.isSuccess()) {
      return new Listing(page.headers(), page.body()).parsed().stream();
    }
    page.discard();
    if (page.status() != 404 && page.status() != 410) {
      throw Failure.ofStatus(page.status(), "reading a listing");
    }
    return Stream.empty();
  }

  @Override
  public Optional<String> archive(ObjectPath bucket) {
    return archives.apply(bucket).map(archive -> PercentCoding.decodeLeniently(archive.location()));
  }
}
