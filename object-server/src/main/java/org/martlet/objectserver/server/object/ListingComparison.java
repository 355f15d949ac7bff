package org.martlet.objectserver.server.object;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.replication.Loss;
import org.martlet.objectserver.outbox.ContainerRing;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.store.StoreFault;

/// While a device's log has a gap, compares each read with the name's rows in its listing. If these
/// tell of a change that the device lacks, the read is refused like that of a loss record.
public record ListingComparison(ContainerRing containers, CallEnvironment wire) {
  /// Does not block. The rows are read first, because a row is written after its record.
  public CompletableFuture<ObjectCall> check(ObjectCall call) {
    return (call.device().store().quarantine().gaps() > 0
            && LossRecords.areKept(call.path(), Loss.NAME))
        ? CompletableFuture.supplyAsync(() -> rows(call.path()), Thread::startVirtualThread)
            .thenCompose(rows -> call.device().lane().call(() -> compared(call, rows)))
        : CompletableFuture.completedFuture(call);
  }

  private List<RowClocks> rows(ObjectPath path) {
    var container = new ObjectPath(path.account(), path.container(), null);
    String name = PercentCoding.encode(String.valueOf(path.object()));
    String query = "?format=json&all_rows=true&prefix=" + name + "&end_marker=" + name + "%01";
    var replicas = containers.replicas(container);
    List<RowClocks> rows = new ArrayList<>();
    int answers = 0;
    for (var node : replicas) {
      var calls = new DeviceCalls(wire, node.endpoint(), node.device());
      try {
        var answer = calls.get("/0" + PercentCoding.encodePath(container.toString()) + query);
        byte[] json = calls.readAll(answer, UpdateBatch.MAX_BYTES);
        if (answer.status() == 200) {
          rows.addAll(List.of(Json.MAPPER.readValue(json, RowClocks[].class)));
        }
        if ((answer.isSuccess() || answer.status() == 404) && 2 * ++answers > replicas.size()) {
          return rows;
        }
      } catch (ReplicaFault silent) {
        // The other replicas may still be a majority.
      }
    }
    throw new Refused(503, "The drive's log has a gap, and the listing does not answer");
  }

  private static ObjectCall compared(ObjectCall call, List<RowClocks> rows) throws StoreFault {
    var shown = call.shown();
    ObjectClocks own = call.device().store().lookup(shown).map(one -> one.clocks()).orElse(null);
    boolean exists = own != null && (own.isLive() || own.isMarker());
    Timestamp written = own != null && exists ? own.data() : Timestamp.ZERO;
    Timestamp current = Timestamp.max(written, ReadHandler.madeCurrent(call).orElse(written));
    boolean wantsCurrent = BackendFields.version(call.headers()).isEmpty();
    for (RowClocks row : rows) {
      boolean isOfShown = row.moment().equals(shown.moment());
      boolean isLacking =
          row.kind() == RowClocks.Kind.TOMBSTONE
              ? (isOfShown && exists && row.data().isAfter(written))
              : isOfShown ? isLater(call, row, own) : (wantsCurrent && row.data().isAfter(current));
      if (isLacking && (row.kind() != RowClocks.Kind.CHOICE || exists)) {
        var lost = LossRecords.withOnlyItsClock(row.data(), Loss.ATTRIBUTES);
        throw Answers.lost(lost, Answers.clocks(shown, lost.clocks()));
      }
    }
    return call;
  }

  /// A service that copies objects must see old metadata to replace it. Its replacement lacks the
  /// offset of the clock.
  private static boolean isLater(ObjectCall call, RowClocks row, @Nullable ObjectClocks own) {
    return (own != null && LockableVersion.isSameWrite(row.data(), own.data()))
        ? (!BackendFields.opensOutdated(call.headers())
            && own.loss().isEmpty()
            && row.metadata().ticks() > own.metadata().ticks())
        : (own == null || row.data().isAfter(own.data()));
  }
}
