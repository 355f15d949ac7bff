package org.martlet.objectserver.server.object;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.RowReport;
import org.martlet.common.replication.Repairs;
import org.martlet.objectserver.outbox.ListingRows;
import org.martlet.objectserver.outbox.Outbox;
import org.martlet.objectserver.outbox.OutboxDevice;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.ObjectRings;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.MutationOutcome;

/// Handles the consequences of a stored change: decides which listing updates are due, and sends
/// them. If the device stood in for a primary, also requests that the primaries get the object.
public final class ListingUpdates {
  private final ObjectRings rings;
  private final Outbox outbox;

  public ListingUpdates(ObjectRings rings, Outbox outbox) {
    this.rings = rings;
    this.outbox = outbox;
  }

  /// The targets of the listing update for a request's change.
  ///
  /// @throws org.martlet.common.protocol.Refused 400 if the number of the replica is invalid
  DueTargets due(ChangeCall call) {
    if (!call.change().updatesListing()) {
      return DueTargets.NONE;
    }
    @Nullable String given = call.object().headers().get(BackendHeaders.REPLICA_INDEX);
    if (given == null) {
      int replica =
          rings.replica(call.key().policy(), call.key().hash(), call.device().name()).orElse(0);
      return rings.targets(call.key().policy(), replica % DueTargets.LIMIT);
    }
    long replica = BackendFields.number(BackendHeaders.REPLICA_INDEX, given, 2);
    if (replica >= DueTargets.LIMIT) {
      throw BackendFields.invalid(BackendHeaders.REPLICA_INDEX);
    }
    return rings.targets(call.key().policy(), (int) replica);
  }

  /// Sends the updates of a change. If the object does not belong on the device, notes that its
  /// primaries must get it.
  ///
  /// @return the answer with its [RowReport], when it need not wait for the update any longer
  CompletableFuture<Response> sent(
      ChangeCall call, MutationOutcome.Stored stored, DueTargets due, Response answer) {
    String origin = call.object().headers().getOr(BackendHeaders.TRANSACTION, "");
    return sent(call.device(), stored, due, origin)
        .thenApply(takenBy -> due.isEmpty() ? answer : reporting(answer, stored.now(), takenBy));
  }

  /// Adds the present row to an answer that stored nothing. The proxy may count the change as done
  /// all the same: the device has it already, or something later. The listing must then show that.
  CompletableFuture<Response> withRow(ChangeCall call, Response answer) {
    boolean mayCount =
        answer.isSuccess()
            || answer.status() == 409
            || (answer.status() == 404 && call.change().command() instanceof DeleteVersion);
    Optional<ObjectKey> key =
        mayCount && !RowReport.isIn(answer.headers()) ? call.listed() : Optional.empty();
    if (key.isEmpty()) {
      return CompletableFuture.completedFuture(answer);
    }
    return call.device()
        .lane()
        .call(call.with(key.get())::stored)
        .thenApply(
            found ->
                found
                    .map(state -> new ObjectRecord(key.get(), call.path(), state))
                    .map(record -> reporting(answer, record, List.of()))
                    .orElse(answer));
  }

  private static Response reporting(Response answer, ObjectRecord record, List<String> takenBy) {
    if (LossRecords.hasRow(record)) {
      new RowReport(ListingRows.row(record), takenBy).write(answer.headers());
    }
    return answer;
  }

  /// Sends the updates of a change that another request has made.
  ///
  /// @param origin the transaction id of that request; empty if it is not known
  public CompletableFuture<List<String>> sent(
      Device device, MutationOutcome.Stored stored, DueTargets due, String origin) {
    ObjectKey key = stored.now().key();
    if (rings.replica(key.policy(), key.hash(), device.name()).isEmpty()) {
      device.repairs().add(key, Repairs.Reason.HANDOFF);
    }
    if (due.isEmpty() || !LossRecords.hasRow(stored.now())) {
      return CompletableFuture.completedFuture(List.of());
    }
    OutboxDevice from = new OutboxDevice(device.name(), device.store(), device.lane());
    return outbox.send(from, stored.now(), stored.sequence(), due, origin);
  }
}
