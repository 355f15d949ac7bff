package org.martlet.background.backend;

import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackgroundIds;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.ring.RingDevice;

/// Deletes something on all its primaries.
public final class Deletion {
  private static final int ROUNDS = 3;

  private final Backends backends;
  private final BackgroundIds ids = new BackgroundIds("service", System.nanoTime());

  public Deletion(Backends backends) {
    this.backends = backends;
  }

  /// The result of a deletion.
  ///
  /// @param gone how many primaries at least have deleted it, or have something newer
  /// @param conflict the newest clock with which a primary refused the deletion; null if none did
  /// @param isLocked whether a lock keeps it
  public record Result(int gone, int conflicts, @Nullable Timestamp conflict, boolean isLocked) {
    Result(int gone, int conflicts, @Nullable Timestamp conflict) {
      this(gone, conflicts, conflict, false);
    }
  }

  /// Asks one device to delete.
  private interface Call {
    Reply to(RingDevice device) throws ReplicaFault;
  }

  /// Deletes a container.
  ///
  /// @throws ReplicaFault if this side is stopping
  public Result send(Place container, Timestamp at) throws ReplicaFault {
    Headers headers = Headers.of(BackendHeaders.TIMESTAMP, at.internal());
    return send(container, false, device -> backends.ask(device, container, "DELETE", headers));
  }

  /// Deletes an object or one of its versions. With [DeleteVersion#ifOlder], it stops at the first
  /// primary that refuses it.
  ///
  /// @throws ReplicaFault if this side is stopping
  public Result send(Place object, DeviceChange deletion) throws ReplicaFault {
    Call call = device -> backends.change(device, object, deletion);
    if (!(deletion.command() instanceof DeleteVersion command)) {
      return send(object, false, call);
    }
    return command.version().isLockable()
        ? new LockableRemoval(object, backends.queued(object, deletion), ids.next())
            .send(backends, command)
        : send(object, command.ifOlder(), call);
  }

  private static Result send(Place place, boolean stopsAtConflict, Call call) throws ReplicaFault {
    int gone = 0;
    int conflicts = 0;
    @Nullable Timestamp newest = null;
    for (RingDevice device : place.primaries()) {
      try {
        Reply reply = call.to(device);
        if (reply.isSuccess() || reply.status() == 404) {
          gone++;
        } else if (reply.status() == 409) {
          conflicts++;
          @Nullable Timestamp stored = reply.stored();
          if (stored != null) {
            newest = newest == null ? stored : Timestamp.max(newest, stored);
          }
          if (stopsAtConflict) {
            break;
          }
        }
      } catch (ReplicaFault e) {
        if (e.kind() == ReplicaFault.Kind.STOPPED) {
          throw e;
        }
      }
    }
    return new Result(gone, conflicts, newest);
  }

  /// Removes a version, with a clock above all known ones.
  ///
  /// @return whether a majority of the primaries has deleted it
  /// @throws ReplicaFault if this side is stopping
  public boolean outbid(Place place, VersionId version, Timestamp from) throws ReplicaFault {
    Timestamp at = from;
    for (int round = 0; round < ROUNDS; round++) {
      Result result = send(place, new DeleteVersion(version).at(at));
      @Nullable Timestamp conflict = result.conflict();
      if (conflict == null || conflict.ticks() == Timestamp.MAX_TICKS) {
        return result.gone() >= place.majority();
      }
      at = Timestamp.max(conflict, at).nextTick();
    }
    return false;
  }
}
