package org.martlet.storageservice.usage;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;

/// Counts the parts of open multipart uploads, from the listings of uploads and of parts. Every
/// attempt at a part counts, since all stay on the disks while the upload is open.
/// docs/adr/0011-multipart-uploads.md has the reasons.
///
/// - Bounds: two pages of names in memory; about [#MAX_REQUESTS] requests for each container.
/// - Errors: a [Failure] if a listing cannot be read.
/// - Threads: one; blocks.
public final class OpenPartsCount {
  static final int PAGE = 1_000;
  static final int MAX_REQUESTS = 200;

  /// The longest page: each name has the greatest length, and is escaped.
  private static final int MAX_PAGE_BYTES = 16 << 20;

  private final Listings listings;
  private int requests;
  private boolean foundListing;

  /// Reads listings of accounts and containers.
  @FunctionalInterface
  public interface Listings {
    /// A server's response to GET.
    Response get(ObjectPath path, ListingPart part) throws InterruptedException;
  }

  public OpenPartsCount(Listings listings) {
    this.listings = listings;
  }

  /// How many listings it has requested.
  int requests() {
    return requests;
  }

  /// Whether any of them exists. If none does, there never was an upload.
  boolean foundListing() {
    return foundListing;
  }

  /// @param path a client's account or container
  public OpenParts of(ObjectPath path) throws InterruptedException {
    Map<String, OpenParts.InContainer> found = new HashMap<>();
    if (path.container() != null) {
      add(path, found);
      return new OpenParts(found);
    }
    ObjectPath account = ObjectPath.account(UploadNames.account(path.account()));
    ListingPager<InterruptedException> rows = pager(account);
    while (rows.hasNext()) {
      ListedRow row = rows.next();
      Optional<ObjectPath> container =
          UploadNames.containerOfUploads(ObjectPath.container(account.account(), row.name()));
      if (container.isPresent() && row.count().orElse(0L) > 0) {
        add(container.get(), found);
      }
    }
    return new OpenParts(found);
  }

  private void add(ObjectPath container, Map<String, OpenParts.InContainer> found)
      throws InterruptedException {
    ListingPager<InterruptedException> uploads = pager(UploadNames.uploads(container));
    if (!uploads.hasNext()) {
      return;
    }
    ContainerInfo own = page(container, ListingPart.first(0)).container();
    long bytes = own.exists() ? bytes(container, own, uploads) : 0;
    if (bytes > 0) {
      found.put(
          String.valueOf(container.container()), new OpenParts.InContainer(own.policy(), bytes));
    }
  }

  private long bytes(
      ObjectPath container, ContainerInfo own, ListingPager<InterruptedException> uploads)
      throws InterruptedException {
    ObjectPath parts = UploadNames.parts(container, own.policy());
    int lastRequest = requests + MAX_REQUESTS;
    long bytes = 0;
    while (uploads.hasNext()) {
      NavigableSet<String> ids = new TreeSet<>();
      uploads.nextPage().forEach(row -> UploadNames.idOf(row.name()).ifPresent(ids::add));
      bytes += bytes(parts, ids, lastRequest);
      if (requests >= lastRequest) {
        // Too many to count. Parts beyond the size of all objects cannot belong to one of these.
        long all = page(parts, ListingPart.first(0)).container().bytes();
        return Math.max(bytes, all - own.bytes());
      }
    }
    return bytes;
  }

  /// Reads the parts of these uploads, and skips those of others between them.
  private long bytes(ObjectPath parts, NavigableSet<String> ids, int lastRequest)
      throws InterruptedException {
    long bytes = 0;
    String after = ids.isEmpty() ? null : ids.first();
    while (after != null && requests < lastRequest) {
      String end = UploadNames.attempts(ids.last()) + "~";
      Page page = page(parts, ListingPart.first(PAGE).after(after).before(end));
      bytes +=
          page.rows.stream()
              .filter(row -> isAttempt(row.name(), ids))
              .mapToLong(ListedRow::size)
              .sum();
      if (page.isLast()) {
        break;
      }
      after = isAttempt(page.lastName(), ids) ? page.lastName() : ids.higher(page.lastName());
    }
    return bytes;
  }

  private static boolean isAttempt(String name, NavigableSet<String> ids) {
    String id = ids.floor(name);
    return id != null && name.startsWith(UploadNames.attempts(id));
  }

  private ListingPager<InterruptedException> pager(ObjectPath path) {
    return new ListingPager<>(
        PAGE, (after, version) -> page(path, ListingPart.first(PAGE).after(after)).rows);
  }

  /// @param facts empty if there is no such listing
  private record Page(Optional<Headers> facts, List<ListedRow> rows) {
    boolean isLast() {
      return rows.size() < PAGE;
    }

    String lastName() {
      return rows.getLast().name();
    }

    ContainerInfo container() {
      return facts.map(ContainerInfo::of).orElse(ContainerInfo.missing());
    }
  }

  private Page page(ObjectPath path, ListingPart part) throws InterruptedException {
    requests++;
    Response response = listings.get(path, part);
    if (!response.isSuccess()) {
      response.body().close();
      if (response.status() == 404 || response.status() == 410) {
        return new Page(Optional.empty(), List.of());
      }
      throw Failure.unavailable("listing the open uploads ended with " + response.status());
    }
    foundListing = true;
    return new Page(
        Optional.of(response.headers()), Listing.parse(response.body(), MAX_PAGE_BYTES));
  }
}
