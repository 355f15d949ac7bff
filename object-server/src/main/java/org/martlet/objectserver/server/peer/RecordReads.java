package org.martlet.objectserver.server.peer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.Standing;
import org.martlet.common.replication.FrameHead;
import org.martlet.common.replication.NameList;
import org.martlet.common.replication.RecordList;
import org.martlet.common.replication.RecordRange;
import org.martlet.objectserver.server.device.BodyLayout;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.Primaries;
import org.martlet.objectserver.server.device.ReadBuffers;
import org.martlet.objectserver.server.device.StoredBody;
import org.martlet.objectserver.server.object.Answers;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.PeerRecord;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.store.Tombstones;

/// Reads records for other devices: `/<device>/replication/records`, `…/fetch` and `GET …/record`.
public final class RecordReads {
  /// The longest time for which one listing may use a thread of the device.
  static final Duration TIME = Duration.ofMillis(500);

  private static final int MAX_FETCHED_BODY = 4 << 20;

  private final PathHasher hasher;
  private final Primaries primaries;
  private final WholeBody bodies;
  private final ReadBuffers buffers;
  private final int chunkBytes;
  private final LongSupplier nanos;

  /// @param chunkBytes the most that is read of a large body at once
  /// @param nanos counts up from an arbitrary number
  public RecordReads(
      PathHasher hasher,
      Primaries primaries,
      WholeBody bodies,
      ReadBuffers buffers,
      int chunkBytes,
      LongSupplier nanos) {
    this.hasher = hasher;
    this.primaries = primaries;
    this.bodies = bodies;
    this.buffers = buffers;
    this.chunkBytes = chunkBytes;
    this.nanos = nanos;
  }

  /// Names and clocks of the records in a range.
  CompletableFuture<Response> records(Device device, int policy, ReplicationQuery query) {
    RecordRange range = query.range();
    int limit = (int) query.number("limit", RecordList.MAX_ENTRIES, 1, RecordList.MAX_ENTRIES);
    Optional<Timestamp> deletedBefore = query.timestamp("deleted_before");
    Predicate<ObjectClocks> wanted =
        clocks ->
            deletedBefore.isEmpty()
                || (clocks.deleted()
                    && !clocks.isMarker()
                    && deletedBefore.get().isAfter(clocks.newest()));
    Headers headers = PeerAnswers.binary();
    headers.set(
        BackendHeaders.PRIMARY, "" + primaries.isPrimary(policy, range.first().hash(), device));
    ObjectKey first = ObjectKey.whole(policy, range.first());
    if (!device.store().knowsAll(policy) || device.gaps().concern(first)) {
      Standing.FILLING.write(headers);
    } else if (primaries.isNewcomer(policy, first.hash(), device)) {
      Standing.NEWCOMER.write(headers);
    }
    if (deletedBefore.isPresent() && device.store().statistics(policy).tombstones() == 0) {
      // If a device has no deletions, a pass that reclaims tombstones must not scan all its
      // records.
      return CompletableFuture.completedFuture(
          PeerAnswers.of(headers, RecordList.encode(List.of())));
    }
    return device
        .lane()
        .call(
            () -> {
              long began = nanos.getAsLong();
              DeviceStore.IndexPage page =
                  device
                      .store()
                      .scan(
                          policy,
                          range,
                          limit,
                          wanted,
                          () -> nanos.getAsLong() - began > TIME.toNanos());
              page.next().ifPresent(next -> headers.set(BackendHeaders.NEXT_HASH, "" + next));
              return PeerAnswers.of(
                  headers,
                  RecordList.encode(page.objects().stream().map(PeerClocks::entry).toList()));
            });
  }

  /// Names the device's present state, for [#tombstones].
  CompletableFuture<Response> mark(Device device) {
    return CompletableFuture.completedFuture(
        Response.empty(204, Headers.of(BackendHeaders.MARK, device.store().tombstones().mark())));
  }

  /// Tombstones past their time that have not changed since a [#mark].
  CompletableFuture<Response> tombstones(Device device, int policy, ReplicationQuery query) {
    Tombstones.Wanted wanted =
        new Tombstones.Wanted(
            policy,
            query.timestamp("since").orElse(Timestamp.ZERO),
            query.parsed("before", Timestamp::parse),
            query.required("mark"));
    String from = Objects.requireNonNullElse(query.text("from"), "");
    int limit = (int) query.number("limit", 1, RecordList.MAX_ENTRIES);
    return device.lane().call(() -> tombstones(device.store().tombstones(), wanted, from, limit));
  }

  private Response tombstones(Tombstones stored, Tombstones.Wanted wanted, String from, int limit)
      throws StoreFault {
    long began = nanos.getAsLong();
    Tombstones.Page page;
    try {
      page = stored.lapsed(wanted, from, limit, () -> nanos.getAsLong() - began > TIME.toNanos());
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The query's mark or from is not understood: " + e.getMessage());
    }
    Headers headers = PeerAnswers.binary();
    page.next().ifPresent(next -> headers.set(BackendHeaders.NEXT_TOMBSTONE, next));
    return PeerAnswers.of(
        headers, RecordList.encode(page.tombstones().stream().map(PeerClocks::entry).toList()));
  }

  CompletableFuture<Response> lookUp(
      Device device, int policy, Body body, RecordLookups.Lookup lookup) {
    RecordLookups lookups = new RecordLookups(device.store(), policy, hasher);
    return bodies.read(
        device,
        body,
        NameList.MAX_BYTES,
        bytes -> {
          List<RecordName> names = NameList.decode(bytes);
          return device.lane().call(() -> lookup.of(lookups, names));
        });
  }

  /// Whole records, one frame behind the other.
  CompletableFuture<Response> fetch(Device device, int policy, ReplicationQuery query, Body body) {
    long maxBody = query.number("max_body", FetchedFrames.SMALL_BODY, 0, MAX_FETCHED_BODY);
    FetchedFrames.Heads heads =
        (object, withBody) ->
            Optional.of(head(device.store(), object, withBody ? object.size() : FrameHead.OMITTED));
    return bodies.read(
        device,
        body,
        NameList.MAX_BYTES,
        bytes -> {
          List<ObjectKey> keys = new ArrayList<>();
          NameList.decode(bytes).forEach(name -> keys.add(ObjectKey.whole(policy, name)));
          return device
              .lane()
              .call(
                  () -> PeerAnswers.of(FetchedFrames.begin(device, keys, maxBody, heads, buffers)));
        });
  }

  /// One record with its body of any length.
  CompletableFuture<Response> record(Device device, int policy, ReplicationQuery query) {
    ObjectKey key = ObjectKey.whole(policy, query.name("hash"));
    return device.lane().call(() -> stream(device, key));
  }

  private Response stream(Device device, ObjectKey key) throws StoreFault {
    OpenObject object =
        device.store().open(key).orElseThrow(() -> Answers.notFound(Optional.empty()));
    boolean handedOver = false;
    try {
      byte[] head = head(device.store(), object, object.size());
      List<BodyLayout.Part> parts = new ArrayList<>();
      parts.add(new BodyLayout.Text(new String(head, StandardCharsets.ISO_8859_1)));
      if (object.size() > 0) {
        parts.add(new BodyLayout.Stored(new ByteRange(0, object.size())));
      }
      BodyLayout layout = new BodyLayout(parts, head.length + object.size());
      // The body closes the object, even if it cannot be read.
      handedOver = true;
      return new Response(
          200,
          PeerAnswers.binary(),
          new StoredBody(object, layout, device.lane(), buffers, chunkBytes));
    } finally {
      if (!handedOver) {
        object.close();
      }
    }
  }

  /// The frame's head, followed by the record.
  ///
  /// Checks whether a listing still needs the update only after the record was opened: a mark from
  /// that time still exists, or was delivered since.
  ///
  /// @param bodyBytes see [FrameHead]
  static byte[] head(DeviceStore store, OpenObject object, long bodyBytes) throws StoreFault {
    ObjectKey key = object.object().record().key();
    ByteBuffer record = new PeerRecord(object.object().record(), object.crc32c()).encode();
    CRC32C crc = new CRC32C();
    crc.update(record.duplicate());
    boolean due = store.lookup(key).map(IndexedObject::isDue).orElse(false);
    FrameHead head =
        new FrameHead(
            key.name(),
            object.object().sequence(),
            due,
            record.remaining(),
            bodyBytes,
            (int) crc.getValue());
    ByteBuffer bytes = ByteBuffer.allocate(head.bytes() + record.remaining());
    head.write(bytes);
    return bytes.put(record).array();
  }
}
