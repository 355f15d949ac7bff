package org.martlet.background.backend;

import java.util.List;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.ring.RingDevice;
import tools.jackson.core.JacksonException;

/// Reads the listings on one device, page by page.
public final class Listings {
  private static final int PAGE = 1000;

  private final Backends backends;

  public Listings(Backends backends) {
    this.backends = backends;
  }

  /// The containers of an account, or the objects of a container; none if there is no such listing.
  public ListingPager<ReplicaFault> names(RingDevice device, Place place, Headers headers) {
    return ListingPager.untilEmpty(
        (name, version) -> page(device, place, query(PAGE, name), headers));
  }

  /// The same with all versions of the objects, including delete markers.
  public ListingPager<ReplicaFault> versions(RingDevice device, Place place, Headers headers) {
    return ListingPager.untilEmpty(
        (name, version) ->
            page(device, place, query(PAGE, name) + ListingPager.versionsAfter(version), headers));
  }

  /// The query for the rows after a name.
  public static String query(int limit, String marker) {
    return "format=json&limit="
        + limit
        + (marker.isEmpty() ? "" : "&marker=" + PercentCoding.encode(marker));
  }

  private List<ListedRow> page(RingDevice device, Place place, String query, Headers headers)
      throws ReplicaFault {
    Reply reply = backends.ask(device, place, "GET", query, headers);
    return reply.status() == 404 ? List.of() : rows(reply, Backends.name(device));
  }

  /// @param sender begins the message of a fault
  /// @throws ReplicaFault if the reply is no page of a listing
  public static List<ListedRow> rows(Reply reply, String sender) throws ReplicaFault {
    if (!reply.isSuccess()) {
      throw new ReplicaFault(
          ReplicaFault.Kind.PROTOCOL, sender + ": a listing was answered with " + reply.status());
    }
    try {
      return ListedRows.page(reply.body());
    } catch (JacksonException e) {
      throw unreadable(sender, e);
    }
  }

  public static ReplicaFault unreadable(String sender, RuntimeException cause) {
    return new ReplicaFault(
        ReplicaFault.Kind.PROTOCOL, sender + ": not the JSON of a listing", cause);
  }
}
