package org.martlet.objectserver.server.peer;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.Facet;
import org.martlet.common.work.QueuePage;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.object.Answers;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.store.StoredObject;

/// `/<device>/replication/queue`: events, and notes about replaced objects. They wait on a device
/// until a service has taken them.
///
/// Each replica has its own entries, so a service must expect to see the same one again.
public final class QueueHandler {
  private static final int MAX_LIMIT = 1000;
  private static final int MAX_ID = 2 * (Long.BYTES + ObjectKey.MAX_BYTES);

  private static final int REMEMBERED = 100_000;

  private final WholeBody bodies;

  /// Entries that were taken a short time ago.
  private final Cache<ObjectKey, Boolean> taken =
      CacheBuilder.newBuilder()
          .maximumSize(REMEMBERED)
          .expireAfterWrite(Duration.ofHours(1))
          .build();

  public QueueHandler(WholeBody bodies) {
    this.bodies = bodies;
  }

  /// The oldest entries after one.
  CompletableFuture<Response> list(Device device, ReplicationQuery query) {
    long after = query.number("after", 0, 0, Long.MAX_VALUE);
    int limit = (int) query.number("limit", MAX_LIMIT, 1, MAX_LIMIT);
    return device.lane().call(() -> answer(device, after, limit));
  }

  private Response answer(Device device, long after, int limit) throws StoreFault {
    List<QueuePage.Entry> entries = new ArrayList<>();
    List<IndexedObject> page = device.store().queue(after, limit);
    for (IndexedObject waiting : page) {
      record(device.store(), waiting.key()).ifPresent(record -> entries.add(told(waiting, record)));
    }
    long last = page.isEmpty() ? after : page.getLast().sequence();
    return Response.json(
        new QueuePage(page.size() < limit ? Optional.empty() : Optional.of(last), entries, last));
  }

  /// Empty also if it is damaged.
  static Optional<ObjectRecord> record(DeviceStore store, ObjectKey key) throws StoreFault {
    try {
      return store.read(key).map(StoredObject::record);
    } catch (StoreFault.Damaged e) {
      return Optional.empty();
    }
  }

  private static QueuePage.Entry told(IndexedObject waiting, ObjectRecord record) {
    return new QueuePage.Entry(
        id(waiting),
        waiting.key().facet() == Facet.EVENT ? QueuePage.EVENT : QueuePage.REPLACED,
        waiting.key().policy(),
        record.path().toString(),
        waiting.key().moment(),
        record.state().data().headers().entries());
  }

  /// A text that only [#read] understands.
  static String id(IndexedObject waiting) {
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES + waiting.key().bytes());
    waiting.key().write(bytes.putLong(waiting.sequence()));
    return HexFormat.of().formatHex(bytes.array());
  }

  /// Forgets the entries that were taken: one id per line.
  CompletableFuture<Response> take(Device device, Body body) {
    return bodies.read(
        device,
        body,
        MAX_LIMIT * (MAX_ID + 1),
        bytes -> {
          List<Mutation.Forget> entries = read(bytes);
          entries.stream()
              .filter(entry -> entry.key().facet().isNote())
              .forEach(entry -> taken.put(entry.key(), true));
          return device.lane().callAsync(() -> forget(device, entries));
        });
  }

  /// Tells another replica the state of the same entries on this device, in the order of the
  /// request: `waiting`, `taken`, or `unknown`.
  CompletableFuture<Response> compare(Device device, Body body) {
    return bodies.read(
        device,
        body,
        MAX_LIMIT * (MAX_ID + 1),
        bytes -> {
          List<Mutation.Forget> asked = read(bytes);
          return device.lane().call(() -> compared(device, asked));
        });
  }

  private Response compared(Device device, List<Mutation.Forget> asked) throws StoreFault {
    StringBuilder answer = new StringBuilder();
    for (Mutation.Forget entry : asked) {
      boolean waits = device.store().lookup(entry.key()).map(IndexedObject::clocks).isPresent();
      boolean wasTaken = taken.getIfPresent(entry.key()) != null;
      answer.append(waits ? "waiting" : wasTaken ? "taken" : "unknown").append('\n');
    }
    return new Response(
        200,
        Headers.of("Content-Type", "text/plain"),
        Body.of(answer.toString().getBytes(StandardCharsets.US_ASCII)));
  }

  private static List<Mutation.Forget> read(byte[] ids) {
    return new String(ids, StandardCharsets.US_ASCII).lines().map(QueueHandler::read).toList();
  }

  static Mutation.Forget read(String id) {
    ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(id));
    if (bytes.remaining() != Long.BYTES + ObjectKey.MAX_BYTES) {
      throw new IllegalArgumentException("not an entry of the queue");
    }
    long sequence = bytes.getLong();
    ObjectKey key = ObjectKey.read(bytes);
    if (!key.facet().isQueued()) {
      throw new IllegalArgumentException("not an entry of the queue");
    }
    return new Mutation.Forget(key, Mutation.Forget.Reason.DROPPED, sequence);
  }

  /// An entry that no longer exists was taken before.
  static CompletableFuture<Response> forget(Device device, List<Mutation.Forget> entries) {
    List<CompletableFuture<MutationOutcome>> outcomes = new ArrayList<>();
    entries.forEach(entry -> outcomes.add(device.store().submit(entry)));
    return CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new))
        .thenApply(
            all -> {
              for (CompletableFuture<MutationOutcome> outcome : outcomes) {
                if (outcome.join() instanceof MutationOutcome.Refusal refusal) {
                  throw Answers.of(refusal);
                }
              }
              return Response.empty(204, new Headers());
            });
  }
}
