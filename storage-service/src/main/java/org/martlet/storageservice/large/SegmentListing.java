package org.martlet.storageservice.large;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import org.martlet.common.runtime.RequestDeadline;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedPlaces;
import org.martlet.storageservice.hashes.WithheldHash;
import tools.jackson.core.JacksonException;

/// The objects of a container whose names begin with a prefix, in order, a page at a time.
///
/// - Bounds: a page has at most [#limit] entries, which are parsed as they arrive; the number of
///   places limits how many requests do that at once.
/// - Threads: any; blocks.
final class SegmentListing {
  private static final int MAX_PAGE = 1000;

  private final ListingPages pages;
  private final ObjectPath container;
  private final String prefix;
  private final int limit;
  private final Caller caller;
  private final SharedPlaces parsing;

  /// @param limit the most entries that container servers list at once; pages may be smaller
  /// @param parsing places to parse a page
  SegmentListing(
      ListingPages pages,
      ObjectPath container,
      String prefix,
      int limit,
      Caller caller,
      SharedPlaces parsing) {
    this.pages = pages;
    this.container = container;
    this.prefix = prefix;
    this.limit = Math.min(limit, MAX_PAGE);
    this.caller = caller;
    this.parsing = parsing;
  }

  int limit() {
    return limit;
  }

  ObjectPath container() {
    return container;
  }

  /// How a listed segment is stored. It is no part of [Segment]: it may change during a download.
  ///
  /// @param key the id of the key that encrypts it; empty if it is clear
  /// @param refers whether its content is in other objects
  record Row(ObjectPath path, Optional<String> key, String storageClass, boolean refers) {}

  /// The segments after a name; fewer than [#limit] on the last page.
  ///
  /// @param marker empty for the first page
  /// @throws Failure if there is no such container, or too few servers answer
  List<Segment> page(String marker) throws InterruptedException {
    return page(marker, row -> {});
  }

  /// The same, and reports how they are stored.
  List<Segment> page(String marker, Consumer<Row> stored) throws InterruptedException {
    String query =
        QueryString.empty()
            .add("format", "json")
            .add("limit", Integer.toString(limit))
            .add("prefix", prefix)
            .add("marker", marker)
            .toString();
    BackendAnswer answer =
        pages.read(
            BackendRequest.of(
                    "GET",
                    container,
                    Headers.of(BackendHeaders.NAME_KEYS, "true"),
                    caller.transactionId())
                .withQuery(query),
            false);
    if (answer.status() == 404) {
      answer.discard();
      throw noContainer();
    }
    if (!answer.isSuccess()) {
      answer.discard();
      throw Failure.unavailable("listing the segments ended with " + answer.status());
    }
    String tenant = Payer.of(caller, container.account()).tenant();
    Optional<SharedPlaces.Place> place = parsing.take(tenant, RequestDeadline.USUAL.inQueue());
    if (place.isEmpty()) {
      answer.discard();
      throw new Failure(Failure.Kind.UNAVAILABLE, "Too many segments are being listed.");
    }
    try {
      return parse(new BlockingBody(answer.body()).stream(), stored);
    } catch (JacksonException e) {
      answer.body().close();
      throw new Failure(Failure.Kind.UNAVAILABLE, "The segments could not be listed.");
    } finally {
      place.get().close();
    }
  }

  static Failure noContainer() {
    return new Failure(
        Failure.Kind.MISSING, "The container of the object's segments does not exist.");
  }

  private List<Segment> parse(InputStream json, Consumer<Row> stored) {
    List<Segment> segments = new ArrayList<>();
    try (ListedRows rows = new ListedRows(json)) {
      while (rows.hasNext()) {
        ListedRow row = rows.next();
        segments.add(
            new Segment(row.name(), row.size(), WithheldHash.mustBeTrue(row.hash().orElse(""))));
        stored.accept(
            new Row(
                ObjectPath.object(
                    container.account(), String.valueOf(container.container()), row.name()),
                row.sealedWith(),
                row.shownClass(),
                row.isManifest() || row.isLink()));
      }
    }
    return segments;
  }
}
