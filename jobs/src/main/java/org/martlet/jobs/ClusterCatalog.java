package org.martlet.jobs;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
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
import org.martlet.common.protocol.SealedHash;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.Archive;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;
import tools.jackson.databind.JsonNode;

/// Reads the cluster's listings.
///
/// @param pages show hashes as they are stored, and so need no key
/// @param archives finds the archive that counts as a part of a bucket
record ClusterCatalog(
    AccountDirectory directory,
    ListingPages pages,
    String transaction,
    Function<ObjectPath, Optional<Archive>> archives)
    implements Catalog {
  private static final ListingPart PAGE = ListingPart.first(500);

  ClusterCatalog(
      StorageCluster cluster,
      String transaction,
      Function<ObjectPath, Optional<Archive>> archives) {
    this(new AccountDirectory(cluster), new MajorityPages(cluster), transaction, archives);
  }

  @Override
  public List<String> accounts(String after) {
    return directory.after(after).orElseThrow(() -> new Failure(Failure.Kind.UNAVAILABLE));
  }

  @Override
  public List<String> containers(String account, String after) throws InterruptedException {
    return rows(ObjectPath.account(account), PAGE.after(after).query())
        .map(row -> row.path("name").asString(""))
        .toList();
  }

  @Override
  public List<Entry> versions(Progress.Position after) throws InterruptedException {
    String query =
        PAGE.after(after.name()).query()
            + "&versions=true"
            + (after.version().isEmpty() ? "" : "&version_marker=" + after.version());
    return rows(ObjectPath.container(after.account(), after.container()), query)
        .map(
            row ->
                new Entry(
                    ObjectPath.object(
                        after.account(), after.container(), row.path("name").asString("")),
                    VersionId.parse(row.path("version_id").asString("null")),
                    row.has("slo_etag") ? 0 : row.path("bytes").asLong(0),
                    LocalDateTime.parse(row.path("last_modified").asString(""))
                        .toEpochSecond(ZoneOffset.UTC),
                    SealedHash.isSealed(row.path("hash").asString(""))))
        .toList();
  }

  private Stream<JsonNode> rows(ObjectPath listing, String query) throws InterruptedException {
    BackendAnswer page =
        pages.read(
            BackendRequest.of("GET", listing, new Headers(), transaction).withQuery(query), true);
    if (page.isSuccess()) {
      return new Listing(page.headers(), page.body()).parsed().valueStream();
    }
    page.discard();
    if (page.status() != 404 && page.status() != 410) {
      throw Failure.ofStatus(page.status());
    }
    return Stream.empty();
  }

  @Override
  public Optional<String> archive(ObjectPath bucket) {
    return archives.apply(bucket).map(archive -> PercentCoding.decodeLeniently(archive.location()));
  }
}
