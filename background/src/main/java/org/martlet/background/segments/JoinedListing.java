package org.martlet.background.segments;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Inflow;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.Standing;
import org.martlet.storageservice.container.ListingPart;

/// The rows of all replicas of a listing together. So a replica that is behind, or has lost
/// something, hides nothing. A row that several replicas have usually comes only once.
///
/// - Bound: a page of each replica is in memory.
/// - Threads: one; blocks.
///
/// @param <R> the type for a row
final class JoinedListing<R> {
  private static final int PAGE = 500;

  private final Backends backends;
  private final ObjectPath path;
  private final Placement placement;
  private final Headers headers;
  private final Rows<R> rows;
  private final List<Replica> replicas = new ArrayList<>();
  private final Set<String> imports = new HashSet<>();
  private boolean receives;
  private boolean hasSyncKey;

  /// How to read rows.
  ///
  /// @param row converts a row; it may throw [IllegalArgumentException]
  /// @param order the order of the rows
  record Rows<R>(boolean hasVersions, Function<ListedRow, R> row, Comparator<R> order) {}

  /// All versions of a container's objects.
  static final Rows<ListedObject> OBJECTS =
      new Rows<>(
          true,
          ListedObject::of,
          Comparator.comparing(ListedObject::name, JoinedListing::compare)
              .thenComparing(ListedObject::modified, Comparator.reverseOrder()));

  /// The names of an account's containers.
  static final Rows<String> CONTAINERS = new Rows<>(false, ListedRow::name, JoinedListing::compare);

  /// @throws ReplicaFault if a replica does not answer, or most of them lack a listing that others
  ///     have
  JoinedListing(Backends backends, ObjectPath path, Headers headers, Rows<R> rows)
      throws ReplicaFault {
    this.backends = backends;
    this.path = path;
    this.placement = backends.cluster().place(path);
    this.headers = headers;
    this.rows = rows;
    Map<String, Standing> informed = new HashMap<>();
    // Rows move towards the primaries of the ring in force, so these are asked last.
    for (BackendNode node : placement.members().reversed()) {
      Replica replica = new Replica(node);
      replicas.add(replica);
      if (replica.isKnown || replica.standing == Standing.LEFT) {
        informed.put(node.key(), replica.standing);
      }
    }
    if (replicas.stream().anyMatch(replica -> replica.isKnown)
        && !placement.electorate().isHeard(informed)) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNAVAILABLE, path + ": too few of its replicas know of it");
    }
  }

  /// The order of names on servers: by their bytes in UTF-8, which is the order of their
  /// characters.
  static int compare(String a, String b) {
    int same = 0;
    while (same < a.length() && same < b.length() && a.charAt(same) == b.charAt(same)) {
      same++;
    }
    if (same == a.length() || same == b.length()) {
      return Integer.compare(a.length(), b.length());
    }
    boolean isWithin = same > 0 && Character.isHighSurrogate(a.charAt(same - 1));
    int from = isWithin ? same - 1 : same;
    return Integer.compare(a.codePointAt(from), b.codePointAt(from));
  }

  /// The records of imports that replicas have shown so far.
  Set<String> imports() {
    return imports;
  }

  /// Whether a replica has shown that a mirror may send to the container.
  boolean receives() {
    return receives;
  }

  /// Whether a replica has shown a key of container sync.
  boolean hasSyncKey() {
    return hasSyncKey;
  }

  /// The next rows; empty after the last.
  List<R> page() throws ReplicaFault {
    List<R> page = new ArrayList<>();
    for (R row = next(); row != null; row = page.size() < PAGE ? next() : null) {
      page.add(row);
    }
    return page;
  }

  private @Nullable R next() throws ReplicaFault {
    @Nullable R least = null;
    for (Replica replica : replicas) {
      @Nullable R row = replica.row;
      if (row != null && (least == null || rows.order.compare(row, least) < 0)) {
        least = row;
      }
    }
    if (least != null) {
      for (Replica replica : replicas) {
        if (least.equals(replica.row)) {
          replica.step();
        }
      }
    }
    return least;
  }

  /// The position in one replica.
  private final class Replica {
    private final BackendNode node;
    private final ListingPager<ReplicaFault> pager = ListingPager.untilEmpty(this::read);
    private boolean isKnown;
    private Standing standing = Standing.FILLING;

    /// Null after the last.
    private @Nullable R row;

    Replica(BackendNode node) throws ReplicaFault {
      this.node = node;
      step();
    }

    void step() throws ReplicaFault {
      try {
        row = pager.hasNext() ? rows.row.apply(pager.next()) : null;
      } catch (IllegalArgumentException e) {
        throw new ReplicaFault(ReplicaFault.Kind.PROTOCOL, path + ": a row is malformed", e);
      }
    }

    private List<ListedRow> read(String marker, String version) throws ReplicaFault {
      String more = rows.hasVersions ? ListingPager.versionsAfter(version) : "";
      BackendRequest request =
          BackendRequest.of("GET", path, headers, SegmentScan.TRANSACTION)
              .withQuery(ListingPart.first(PAGE).after(marker).query() + more);
      BackendAnswer reply = backends.ask(placement, node, request);
      List<ListedRow> page = Majorities.rows(path, reply);
      if (isKnown && !reply.isSuccess()) {
        throw new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, path + " goes while it is read");
      }
      isKnown = reply.isSuccess();
      standing = Standing.of(reply.headers());
      Optional.of(ListingAttributes.importIn(reply.headers()::get))
          .filter(record -> !record.isEmpty())
          .ifPresent(imports::add);
      receives |= !Inflow.in(reply.headers()).isEmpty();
      hasSyncKey |= !reply.headers().getOr(ListingAttributes.SYNC_KEY, "").isEmpty();
      return page;
    }
  }
}
