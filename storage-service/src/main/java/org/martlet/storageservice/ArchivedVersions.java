package org.martlet.storageservice;

import java.util.List;
import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingPager;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;

/// Lists the versions of an object in an [Archive], newest first, a few at a time.
final class ArchivedVersions {
  private static final int PAGE = 10;
  private static final int MAX_BYTES = 1 << 20;

  private final ListingPages pages;
  private final String transactionId;
  private final ObjectPath container;
  private final String prefix;
  private final ListingPager<InterruptedException> rows =
      new ListingPager<>(PAGE, (marker, version) -> page(marker));

  /// @param isDeletion whether this is only a marker of a deletion
  record Version(ObjectPath path, boolean isDeletion) {}

  ArchivedVersions(ListingPages pages, Caller caller, Archive archive, ObjectPath object) {
    this.pages = pages;
    this.transactionId = caller.transactionId();
    this.container = archive.container(object);
    this.prefix = Archive.prefix(object);
  }

  /// The next older version.
  ///
  /// @throws Failure if the container does not answer; a missing one has no versions
  Optional<Version> next() throws InterruptedException {
    while (rows.hasNext()) {
      ListedRow row = rows.next();
      if (row.name().length() > prefix.length()) {
        ObjectPath path =
            ObjectPath.object(
                container.account(), String.valueOf(container.container()), row.name());
        return Optional.of(new Version(path, row.type().equals(Archive.DELETED)));
      }
    }
    return Optional.empty();
  }

  private List<ListedRow> page(String marker) throws InterruptedException {
    ListingPart part = new ListingPart(PAGE, marker, "", prefix, "", Optional.empty(), true);
    BackendAnswer answer =
        pages.read(
            BackendRequest.of("GET", container, new Headers(), transactionId)
                .withQuery(part.query()),
            false);
    if (!answer.isSuccess()) {
      answer.discard();
      if (answer.status() != 404) {
        throw Failure.unavailable("listing the archived versions ended with " + answer.status());
      }
      return List.of();
    }
    return Listing.parse(answer.body(), MAX_BYTES);
  }
}
