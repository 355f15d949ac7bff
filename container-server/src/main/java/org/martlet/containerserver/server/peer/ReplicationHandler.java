package org.martlet.containerserver.server.peer;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.device.LastPass;
import org.martlet.common.device.RejoinRule;
import org.martlet.common.disk.DiskFull;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Refused;
import org.martlet.common.recon.DeviceFormat;
import org.martlet.common.replication.DigestTable;
import org.martlet.common.replication.DropAnswer;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.ListingEntry;
import org.martlet.common.replication.ListingPart;
import org.martlet.common.replication.ReclaimAnswer;
import org.martlet.common.replication.RowBlocks;
import org.martlet.common.replication.RowDigest;
import org.martlet.common.replication.RowNames;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.replica.ListingReplicas;
import org.martlet.containerserver.listing.replica.ListingReplicas.Effect;
import org.martlet.containerserver.listing.replica.Reclaim;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.server.device.BodyCollector;
import org.martlet.containerserver.server.device.ListingDevice;
import org.martlet.containerserver.server.device.ListingMemory;
import org.martlet.containerserver.server.device.ListingRings;

/// `/<device>/replication/…`: the requests between replicas of listings.
///
/// They run on separate threads ([ListingDevice#background]), so that clients do not wait for
/// scans. Those that a proxy sends for a client's listing run on the clients' threads, except for
/// blocks: their first request may read a whole listing.
///
/// - Source: `docs/internals/protocol/replication.md`.
public final class ReplicationHandler {
  /// The longest time for which one request may scan.
  static final Duration SCAN = Duration.ofSeconds(1);

  private static final int MAX_BITS = 31;
  private static final int LEAF_BITS = 16;
  private static final int MAX_BITS_BELOW = 16;

  private final ListingKind kind;
  private final ListingRings rings;
  private final BodyCollector bodies;
  private final ListingMemory memory;
  private final RejoinRule rejoin;
  private final InstantSource clock;
  private final ServiceWork work;

  public ReplicationHandler(
      ListingKind kind,
      ListingRings rings,
      BodyCollector bodies,
      ListingMemory memory,
      RejoinRule rejoin,
      InstantSource clock) {
    this.kind = kind;
    this.rings = rings;
    this.bodies = bodies;
    this.memory = memory;
    this.rejoin = rejoin;
    this.clock = clock;
    this.work = new ServiceWork(kind);
  }

  public CompletableFuture<Response> handle(Request request, ListingDevice device, String what) {
    ReplicationQuery query = new ReplicationQuery(request.rawQuery());
    DeviceLane lane = query.isForClient() ? device.lane() : device.background();
    return switch (request.method() + " " + what) {
      case "GET roots" -> device.background().call(() -> roots(device, query));
      case "POST roots" -> body(request, device, lane, body -> differing(device, query, body));
      case "GET leaves" -> device.background().call(() -> leaves(device, query));
      case "GET listings" -> device.background().call(() -> listings(device, query));
      case "GET listing" -> lane.call(() -> listing(device, query));
      case "GET blocks" -> device.background().call(() -> blocks(device, query));
      case "GET rows" -> lane.call(() -> rows(device, query));
      case "POST rows" -> body(request, device, lane, body -> fetch(device, query, body));
      case "POST merge" -> body(request, device, lane, body -> merge(device, query, body));
      case "POST drop" -> device.background().callAsync(() -> drop(device, query));
      case "POST reclaim" -> device.background().callAsync(() -> reclaim(device, query, false));
      case "POST reclaim-alone" ->
          device.background().callAsync(() -> reclaim(device, query, true));
      case "POST in-touch" -> device.background().callAsync(() -> inTouch(device, query));
      case "GET format" ->
          device.lane().call(() -> Response.json(new DeviceFormat(device.format())));
      default -> work.handle(request, device, what, query);
    };
  }

  private interface BodyUse {
    CompletableFuture<Response> with(byte[] body) throws ListingFault;
  }

  private CompletableFuture<Response> body(
      Request request, ListingDevice device, DeviceLane lane, BodyUse use) {
    return bodies.collect(
        request.body(), device.batches(), body -> lane.callAsync(() -> checked(use, body)));
  }

  private static CompletableFuture<Response> checked(BodyUse use, byte[] body) throws ListingFault {
    try {
      return use.with(body);
    } catch (IllegalArgumentException e) {
      throw new Refused(400, String.valueOf(e.getMessage()));
    }
  }

  private static ListingReplicas replicas(ListingDevice device) {
    return device.online().replicas();
  }

  private Headers about(ObjectHash hash, ListingDevice device) {
    return PeerAnswers.binary()
        .set(BackendHeaders.PRIMARY, "" + rings.isPrimary(kind, hash, device.name()));
  }

  private Response roots(ListingDevice device, ReplicationQuery query) throws ListingFault {
    int partPower = query.partPower();
    int last = (int) ((1L << partPower) - 1);
    int first = (int) query.number("first", 0, last);
    SortedMap<Integer, Digest> roots =
        replicas(device).digests(kind, partPower, first, last, DigestTable.MAX_ENTRIES + 1);
    Headers headers = PeerAnswers.binary();
    if (roots.size() > DigestTable.MAX_ENTRIES) {
      headers.set(BackendHeaders.NEXT_PARTITION, roots.lastKey());
      roots = roots.headMap(roots.lastKey());
    }
    return PeerAnswers.binary(headers, DigestTable.encode(roots), memory);
  }

  private CompletableFuture<Response> differing(
      ListingDevice device, ReplicationQuery query, byte[] body) throws ListingFault {
    int partPower = query.partPower();
    SortedMap<Integer, Digest> theirs = DigestTable.decode(body);
    SortedMap<Integer, Digest> differing = new TreeMap<>();
    if (!theirs.isEmpty()) {
      if (theirs.lastKey() >>> partPower != 0) {
        throw new Refused(400, "There is no partition " + theirs.lastKey());
      }
      SortedMap<Integer, Digest> ours =
          replicas(device)
              .digests(kind, partPower, theirs.firstKey(), theirs.lastKey(), Integer.MAX_VALUE);
      theirs.forEach(
          (partition, digest) -> {
            Digest here = ours.getOrDefault(partition, Digest.ZERO);
            if (!here.equals(digest)) {
              differing.put(partition, here);
            }
          });
    }
    return CompletableFuture.completedFuture(
        PeerAnswers.binary(PeerAnswers.binary(), DigestTable.encode(differing), memory));
  }

  private Response leaves(ListingDevice device, ReplicationQuery query) throws ListingFault {
    int partPower = query.partPower();
    int partition = (int) query.number("partition", (1L << partPower) - 1);
    int wanted = (int) query.number("bits", MAX_BITS);
    int most = Math.clamp(LEAF_BITS, partPower, partPower + MAX_BITS_BELOW);
    int bits = Math.clamp(wanted, partPower, most);
    int below = bits - partPower;
    int first = partition << below;
    int last = first + (1 << below) - 1;
    SortedMap<Integer, Digest> leaves =
        replicas(device).digests(kind, bits, first, last, DigestTable.MAX_ENTRIES);
    long start = partPower == 0 ? 0 : (long) partition << (Long.SIZE - partPower);
    Headers headers = about(new ObjectHash(start, 0), device).set(BackendHeaders.LEAF_BITS, bits);
    return PeerAnswers.binary(headers, DigestTable.encode(leaves), memory);
  }

  private Response listings(ListingDevice device, ReplicationQuery query) throws ListingFault {
    HashRange range = query.range();
    int limit = (int) query.number("limit", ListingEntry.MAX_ENTRIES, ListingEntry.MAX_ENTRIES);
    ListingReplicas.Page page = replicas(device).listings(kind, range, Math.max(1, limit));
    Headers headers = about(range.first(), device);
    page.next().ifPresent(next -> headers.set(BackendHeaders.NEXT_HASH, next.toString()));
    return PeerAnswers.binary(headers, ListingEntry.encode(page.entries()), memory);
  }

  private Response listing(ListingDevice device, ReplicationQuery query) throws ListingFault {
    ObjectHash hash = query.hash("hash");
    Headers headers = about(hash, device);
    Optional<ListingReplicas.Head> head = replicas(device).head(kind, hash, query.span());
    if (head.isEmpty()) {
      // 204 and not 404: it is a normal answer that a replica does not have a listing.
      return Response.empty(204, headers);
    }
    if (!head.get().deleted().equals(Timestamp.ZERO)) {
      headers.set(BackendHeaders.DELETE_TIMESTAMP, head.get().deleted().internal());
    }
    headers.set(BackendHeaders.ROW_BLOCKS, "" + head.get().large());
    head.get().past().write(headers);
    return PeerAnswers.binary(headers, head.get().summary().encode(), memory);
  }

  private Response blocks(ListingDevice device, ReplicationQuery query) throws ListingFault {
    ObjectHash hash = query.hash("hash");
    int edge = (int) query.number("edge", Long.SIZE);
    Optional<RowBlocks> blocks = replicas(device).blocks(kind, hash, query.span(), edge, SCAN);
    Headers headers = about(hash, device);
    return blocks.isEmpty()
        ? Response.empty(204, headers)
        : PeerAnswers.binary(headers, blocks.get().encode(), memory);
  }

  private Response rows(ListingDevice device, ReplicationQuery query) throws ListingFault {
    ObjectHash hash = query.hash("hash");
    int limit = (int) query.number("limit", RowDigest.Page.MAX_ROWS, RowDigest.Page.MAX_ROWS);
    Optional<RowDigest.Page> page =
        replicas(device)
            .rows(kind, hash, query.leaves("leaves"), query.span(), Math.max(1, limit), SCAN);
    Headers headers = about(hash, device);
    return page.isEmpty()
        ? Response.empty(204, headers)
        : PeerAnswers.binary(headers, page.get().encode(), memory);
  }

  private CompletableFuture<Response> fetch(
      ListingDevice device, ReplicationQuery query, byte[] body) throws ListingFault {
    ObjectHash hash = query.hash("hash");
    List<String> names = RowNames.decode(body);
    try (ListingMemory.Share share = memory.share()) {
      Optional<ListingPart> part = replicas(device).fetch(kind, hash, names, share);
      Headers headers = about(hash, device);
      return CompletableFuture.completedFuture(
          part.isEmpty()
              ? Response.empty(204, headers)
              : new Response(200, headers, share.body(part.get().encode())));
    }
  }

  private CompletableFuture<Response> merge(
      ListingDevice device, ReplicationQuery query, byte[] body) throws ListingFault {
    ObjectHash hash = query.hash("hash");
    // While a former primary has the listing, it votes for the earlier ring.
    boolean primary =
        rings.isPrimary(kind, hash, device.name())
            || query.isTrue("stand_in")
            || (query.isForClient() && replicas(device).has(kind, hash));
    Headers headers = Headers.of(BackendHeaders.PRIMARY, "" + primary);
    if (!primary) {
      return CompletableFuture.completedFuture(Response.empty(204, headers));
    }
    ListingPart part = ListingPart.decode(body);
    if (!letIn(device, hash, part, query.isForClient())) {
      return CompletableFuture.completedFuture(Response.empty(204, headers));
    }
    return replicas(device)
        .merge(kind, hash, part, query.isTrue("report"))
        .thenApply(merged -> Response.empty(204, headers));
  }

  /// A client's listing waits for its rows, but not for the settings that come with them.
  ///
  /// @return false if there is no room, and no need either
  /// @throws Refused 507 if there is no room
  private boolean letIn(
      ListingDevice device, ObjectHash hash, ListingPart part, boolean isForClient)
      throws ListingFault {
    ObjectPath path = replicas(device).pathOf(kind, hash, part);
    int rows = part.rows().size();
    if (device.letIn(path, isForClient ? SpaceUse.SERVICE : SpaceUse.METADATA, rows)) {
      return true;
    }
    Effect effect = replicas(device).effect(kind, hash, part);
    if (effect == Effect.NOTHING || (effect == Effect.SETTLES && isForClient)) {
      return false;
    }
    if (effect == Effect.DELETES && device.letIn(path, SpaceUse.DELETION, rows)) {
      return true;
    }
    throw device.full();
  }

  private CompletableFuture<Response> drop(ListingDevice device, ReplicationQuery query)
      throws ListingFault {
    ObjectHash hash = query.hash("hash");
    if (rings.isPrimary(kind, hash, device.name())) {
      return CompletableFuture.completedFuture(outcome("primary"));
    }
    return replicas(device)
        .drop(kind, hash, query.digest("digest"))
        .thenApply(dropped -> outcome(dropped.name().toLowerCase(Locale.ROOT)));
  }

  private static Response outcome(String word) {
    return PeerAnswers.json(new DropAnswer(word));
  }

  private CompletableFuture<Response> reclaim(
      ListingDevice device, ReplicationQuery query, boolean isAlone) throws ListingFault {
    if (isAlone && kind != ListingKind.CONTAINER) {
      throw new Refused(400, "An account forgets nothing that a replica may not know");
    }
    HashRange range = query.range();
    Reclaim.Position from = new Reclaim.Position(range.first(), query.rowName("after"));
    Timestamp before = query.timestamp("before");
    CompletableFuture<Reclaim.Step> reclaimed =
        isAlone
            ? replicas(device).reclaimAlone(from, range.last(), before, SCAN)
            : replicas(device).reclaim(kind, from, range.last(), before, SCAN);
    return reclaimed.thenApply(
        step ->
            PeerAnswers.json(
                new ReclaimAnswer(
                    step.rows(),
                    step.listings(),
                    step.next().map(Reclaim.Position::hash),
                    step.next().map(Reclaim.Position::after))));
  }

  /// A pass over the device has ended, with a ring that contains it. A device that was away for too
  /// long stays so until an operator decides what happens to its data: the server continues to
  /// serve it, and refuses it at the next start.
  private CompletableFuture<Response> inTouch(ListingDevice device, ReplicationQuery query) {
    ListingStore store = device.online().store();
    try {
      note(device, device.lastPass(kind));
    } catch (DiskFull e) {
      throw device.full();
    } catch (IOException e) {
      throw device.unavailable(String.valueOf(e.getMessage()));
    }
    CompletableFuture<Void> noted =
        query.isTrue("whole") ? store.filled(kind) : CompletableFuture.completedFuture(null);
    return noted.thenApply(
        done ->
            Response.empty(204, Headers.of(BackendHeaders.KNOWS_ALL, "" + !store.isFilling(kind))));
  }

  private void note(ListingDevice device, LastPass pass) throws IOException {
    Instant now = WitnessedClock.latest(clock);
    Optional<Instant> last = pass.latest();
    if (last.isPresent() && rejoin.isStale(last.get(), clock)) {
      throw new Refused(
          409,
          "Drive "
              + device.name()
              + " was last in touch at "
              + last.get()
              + ", longer ago than the reclaim age: stop its server and run martlet rejoin-device");
    }
    pass.renew(now, rejoin.noteLag());
  }
}
