package org.martlet.control.status;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import org.martlet.common.ring.RingDevice;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.hold.Hold;
import org.martlet.storageservice.mirror.Mirrors;
import tools.jackson.core.JacksonException;

/// Counts the objects that the cluster keeps for itself: users, keys, its record, and the state of
/// inventories. Devices count them like all others, but no client has stored them.
final class OwnObjects {
  private static final List<String> ACCOUNTS =
      List.of(
          ".users",
          ".inventories",
          ".encryption",
          ".moves",
          ".imports",
          ".mirrors",
          ".restores",
          ".fsck");
  private static final int MAX_CONTAINERS = 20;
  private static final int MAX_BYTES = 64 << 10;

  private final StorageNodes nodes;
  private final Predicate<RingDevice> asked;
  private boolean isWhole = true;

  /// @param state of the listings before they were read; empty if it is not known, or if one of
  ///     them did not answer
  record Found(
      Map<Integer, long[]> byPolicy,
      boolean hasMirrors,
      Optional<Hold> oldestImport,
      Optional<Object> state) {}

  private OwnObjects(StorageNodes nodes, Predicate<RingDevice> asked) {
    this.nodes = nodes;
    this.asked = asked;
  }

  /// @param asked the devices of listings that answer
  /// @param last is the answer if no listing has changed since
  static Found read(StorageNodes nodes, Predicate<RingDevice> asked, @Nullable Found last) {
    Optional<Object> state = nodes.cluster().place().listingsState();
    if (last != null && state.isPresent() && state.equals(last.state)) {
      return last;
    }
    OwnObjects own = new OwnObjects(nodes, asked);
    return new Found(
        own.byPolicy(), own.hasMirrors(), own.oldestImport(), state.filter(any -> own.isWhole));
  }

  private Response list(ObjectPath path, ListingPart part) {
    Response page = nodes.list(path, part, asked);
    isWhole &= page.status() < 500;
    return page;
  }

  /// Objects and bytes, each object counted once. What no server tells counts as nothing.
  private Map<Integer, long[]> byPolicy() {
    Map<Integer, long[]> own = new HashMap<>();
    for (String account : ACCOUNTS) {
      for (String container : containers(account)) {
        // An account learns the figures of its containers seconds later.
        Response head = list(ObjectPath.container(account, container), ListingPart.first(1));
        head.body().close();
        long[] sums =
            own.computeIfAbsent(
                (int) number(head, BackendHeaders.POLICY_INDEX), first -> new long[2]);
        sums[0] += number(head, "X-Container-Object-Count");
        sums[1] += number(head, "X-Container-Bytes-Used");
      }
    }
    return own;
  }

  /// The earliest import that is stopped, or else open; empty if no server tells of one.
  private Optional<Hold> oldestImport() {
    return first(Hold.LISTING, Hold.STOPPED, Hold::parse)
        .or(() -> first(Hold.LISTING, Hold.OPEN, Hold::parse));
  }

  /// Whether a server tells of a mirror from or to this cluster.
  private boolean hasMirrors() {
    return first(
                ObjectPath.container(Mirrors.ACCOUNT, Mirrors.CONTAINER), "", Mirrors.Listed::parse)
            .isPresent()
        || first(Hold.LISTING, Hold.RECEIVING, Hold::parse).isPresent();
  }

  private <T> Optional<T> first(ObjectPath listing, String prefix, Function<String, T> parser) {
    Response page = list(listing, ListingPart.first(1).withPrefix(prefix));
    try {
      return ListedRows.page(page.body(), MAX_BYTES).stream()
          .findFirst()
          .map(row -> parser.apply(row.name()));
    } catch (HttpFault | JacksonException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private List<String> containers(String account) {
    Response page = list(ObjectPath.account(account), ListingPart.first(MAX_CONTAINERS));
    try {
      return ListedRows.page(page.body(), MAX_BYTES).stream()
          .limit(MAX_CONTAINERS)
          .map(ListedRow::name)
          .filter(name -> name.matches("[a-z_-]{1,64}"))
          .toList();
    } catch (HttpFault | JacksonException e) {
      return List.of();
    }
  }

  private static long number(Response response, String header) {
    String value = response.headers().getOr(header, "");
    return value.matches("[0-9]{1,15}") ? Long.parseLong(value) : 0;
  }
}
