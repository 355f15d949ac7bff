package org.martlet.control.where;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.where.WhereReport.Listing;
import org.martlet.control.where.WhereReport.Place;
import org.martlet.control.where.WhereReport.Row;
import tools.jackson.core.JacksonException;

/// Reads the state of a container or account from devices, and one of its rows.
final class ListingSearch {
  private static final int MISSING = 404;
  private static final String NEVER = "0000000000.00000";

  private ListingSearch() {}

  private static String target(Place place, Places places, ObjectPath path) {
    return "/"
        + place.device()
        + "/"
        + places.partition().value()
        + PercentCoding.encodePath(path.toString());
  }

  private static Headers headers() {
    return Headers.of(
        BackendHeaders.ALLOW_RESERVED_NAMES, "true", BackendHeaders.SHOW_DELETED, "true");
  }

  static List<Listing> listings(Asking asking, Places places, ObjectPath path) {
    List<Listing> found = new ArrayList<>();
    asking
        .ask(
            places.all(),
            place -> new Asking.Question("HEAD", target(place, places, path), headers()))
        .forEach((place, reply) -> found.add(listing(place, reply, path.container() == null)));
    return judged(found);
  }

  private static Listing listing(Place place, NodeClient.Reply reply, boolean account) {
    boolean answered = reply.status() / 100 == 2 || reply.status() == MISSING;
    if (!answered) {
      return new Listing(
          place, "unknown", reply.fault(), 0, 0, null, null, null, null, null, false);
    }
    Headers headers = reply.headers();
    String kind = account ? "X-Account-" : "X-Container-";
    String deleted = clock(headers, BackendHeaders.DELETE_TIMESTAMP);
    boolean wasDeleted = deleted != null || "Deleted".equals(headers.getOr("X-Account-Status", ""));
    String state = wasDeleted ? "deleted" : "absent";
    String policy = account ? null : headers.get(BackendHeaders.POLICY_INDEX);
    return new Listing(
        place,
        reply.status() == MISSING || (account && wasDeleted) ? state : "live",
        null,
        number(headers, kind + "Object-Count").orElse(0),
        number(headers, kind + "Bytes-Used").orElse(0),
        account ? (Long) number(headers, kind + "Container-Count").orElse(0) : null,
        policy != null && policy.matches("[0-9]{1,5}") ? Integer.valueOf(policy) : null,
        account ? headers.get("X-PUT-Timestamp") : clock(headers, BackendHeaders.PUT_TIMESTAMP),
        deleted,
        clock(headers, BackendHeaders.STATUS_CHANGED_AT),
        false);
  }

  private static @Nullable String clock(Headers headers, String name) {
    String value = headers.get(name);
    return value == null || value.equals(NEVER) ? null : value;
  }

  private static OptionalLong number(Headers headers, String name) {
    String value = headers.getOr(name, "");
    return value.matches("[0-9]{1,18}")
        ? OptionalLong.of(Long.parseLong(value))
        : OptionalLong.empty();
  }

  /// Marks the devices that agree with the latest change. Rows do not change the clocks: among
  /// devices with the same clocks, the counts of most of them are taken as right. The counts of
  /// accounts are not judged, because each replica gets reports of containers at its own times.
  static List<Listing> judged(List<Listing> listings) {
    List<Listing> known =
        listings.stream()
            .filter(listing -> !listing.state().equals("unknown"))
            .filter(listing -> !listing.state().equals("absent"))
            .toList();
    String newest = known.stream().map(ListingSearch::changed).max(String::compareTo).orElse("");
    List<Listing> last = known.stream().filter(one -> changed(one).equals(newest)).toList();
    @Nullable Listing right =
        last.stream()
            .max(Comparator.comparingLong(one -> last.stream().filter(o -> agrees(o, one)).count()))
            .orElse(null);
    return listings.stream().map(listing -> withAgrees(listing, agrees(listing, right))).toList();
  }

  /// The time of the last change, apart from rows.
  private static String changed(Listing listing) {
    return latest(listing.put(), latest(listing.deleted(), latest(listing.changed(), "")));
  }

  private static String latest(@Nullable String a, @Nullable String b) {
    String first = Objects.requireNonNullElse(a, "");
    String second = Objects.requireNonNullElse(b, "");
    return first.compareTo(second) >= 0 ? first : second;
  }

  private static boolean agrees(Listing listing, @Nullable Listing last) {
    return last != null
        && listing.state().equals(last.state())
        && (listing.containers() != null || countsSame(listing, last))
        && Objects.equals(listing.policy(), last.policy())
        && Objects.equals(listing.put(), last.put());
  }

  private static boolean countsSame(Listing one, Listing other) {
    return one.objects() == other.objects() && one.bytes() == other.bytes();
  }

  private static Listing withAgrees(Listing listing, boolean agrees) {
    return new Listing(
        listing.place(),
        listing.state(),
        listing.fault(),
        listing.objects(),
        listing.bytes(),
        listing.containers(),
        listing.policy(),
        listing.put(),
        listing.deleted(),
        listing.changed(),
        agrees);
  }

  /// The expected content of a row; `listed` is false if there should be none.
  ///
  /// @param size -1 if the figures should not be compared
  record Expected(boolean listed, long size, @Nullable String etag) {}

  /// The row of a name on the primaries of its listing.
  static List<Row> rows(
      Asking asking, Places places, ObjectPath listing, String name, Expected expected) {
    QueryString query =
        QueryString.empty().add("format", "json").add("prefix", name).add("limit", "1");
    Map<Place, NodeClient.Reply> replies =
        asking.ask(
            places.primaries(),
            place ->
                new Asking.Question(
                    "GET", target(place, places, listing) + "?" + query, headers()));
    List<Row> rows = new ArrayList<>();
    replies.forEach((place, reply) -> rows.add(row(place, reply, name, expected)));
    return rows;
  }

  private static Row row(Place place, NodeClient.Reply reply, String name, Expected expected) {
    if (reply.status() == MISSING) {
      return new Row(
          place, "it does not have the listing", false, null, null, null, !expected.listed());
    }
    if (reply.fault() != null) {
      return new Row(place, reply.fault(), null, null, null, null, false);
    }
    try {
      List<ListedRow> found = reply.body().length == 0 ? List.of() : ListedRows.page(reply.body());
      if (found.isEmpty() || !found.getFirst().name().equals(name)) {
        return new Row(place, null, false, null, null, null, !expected.listed());
      }
      ListedRow first = found.getFirst();
      long size = first.bytes().orElse(-1L);
      String etag = first.hash().orElse("");
      boolean same =
          expected.size() < 0 || (size == expected.size() && etag.equals(expected.etag()));
      return new Row(
          place,
          null,
          true,
          size,
          etag.isEmpty() ? null : etag,
          first.count().orElse(null),
          expected.listed() && same);
    } catch (JacksonException e) {
      return new Row(place, "its answer could not be read", null, null, null, null, false);
    }
  }
}
