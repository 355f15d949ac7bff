package org.martlet.objectserver.server.peer;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.Refused;
import org.martlet.common.work.ExpiringObjects;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.object.Expiry;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.StoreFault;

/// `GET /<device>/replication/expiring`: live objects that have expired, of all policies, beginning
/// with the earliest expiry.
///
/// Objects that are damaged, or have changed since the index was read, are left out.
public final class ExpiringHandler {
  private static final int MAX_LIMIT = 1000;
  private static final Duration TIME = Duration.ofMillis(500);

  private final LongSupplier nanos;

  /// @param nanos counts up from an arbitrary number
  public ExpiringHandler(LongSupplier nanos) {
    this.nanos = nanos;
  }

  CompletableFuture<Response> list(Device device, ReplicationQuery query) {
    long until = query.number("before", 0, Expiry.MAX_SECONDS);
    int limit = (int) query.number("limit", MAX_LIMIT, 1, MAX_LIMIT);
    Optional<DeviceStore.Expiring> after =
        Optional.ofNullable(query.text("after")).map(ExpiringHandler::read);
    return device.lane().call(() -> answer(device.store(), until, after, limit));
  }

  private Response answer(
      DeviceStore store, long until, Optional<DeviceStore.Expiring> after, int limit)
      throws StoreFault {
    long began = nanos.getAsLong();
    List<ExpiringObjects.Expiring> objects = new ArrayList<>();
    List<DeviceStore.Expiring> page = store.expiring(until, after, limit);
    DeviceStore.@Nullable Expiring last = null;
    for (DeviceStore.Expiring expiring : page) {
      if (last != null && nanos.getAsLong() - began > TIME.toNanos()) {
        break;
      }
      QueueHandler.record(store, expiring.key())
          .filter(record -> record.state().dueAt() == expiring.deleteAt())
          .ifPresent(record -> objects.add(told(record)));
      last = expiring;
    }
    boolean isAll = page.size() < limit && (page.isEmpty() || page.getLast().equals(last));
    Optional<String> next = isAll || last == null ? Optional.empty() : Optional.of(text(last));
    return Response.json(new ExpiringObjects(next, objects));
  }

  private static ExpiringObjects.Expiring told(ObjectRecord record) {
    return ExpiringObjects.Expiring.of(
        record.path(),
        record.key().policy(),
        record.state().dueAt(),
        record.key().isOwn() ? Optional.empty() : Optional.of(record.key().moment()),
        record.state().deleteAt() == 0);
  }

  /// A text that only [#read] understands.
  private static String text(DeviceStore.Expiring expiring) {
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES + expiring.key().bytes());
    bytes.putLong(expiring.deleteAt());
    expiring.key().write(bytes);
    return HexFormat.of().formatHex(bytes.array());
  }

  private static DeviceStore.Expiring read(String text) {
    try {
      ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(text));
      int key = bytes.remaining() - Long.BYTES;
      if (key == ObjectKey.BYTES || key == ObjectKey.MAX_BYTES) {
        return new DeviceStore.Expiring(bytes.getLong(), ObjectKey.read(bytes));
      }
    } catch (IllegalArgumentException e) {
      throw notUnderstood();
    }
    throw notUnderstood();
  }

  private static Refused notUnderstood() {
    return new Refused(400, "The query's after is not one that was given");
  }
}
