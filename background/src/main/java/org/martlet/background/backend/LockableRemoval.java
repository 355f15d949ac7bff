package org.martlet.background.backend;

import java.time.InstantSource;
import org.martlet.background.backend.Deletion.Result;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.object.Backoff;
import org.martlet.clusterclient.object.ObjectLockProtocol;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.object.Target;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.runtime.TimestampSource;

/// Has the [ObjectLockProtocol] remove a version for a service, which bypasses no retention.
///
/// @param deletion its clock may be late on purpose: devices judge locks by it
record LockableRemoval(Place place, DeviceChange deletion, String transactionId) implements Target {
  /// The next pass tries again. A late clock may be outbid by the object, a lock and a promise.
  private static final int ATTEMPTS = 4;

  /// Claim, decision and tombstone.
  private static final int STEPS = 3;

  Result send(Backends backends, DeleteVersion command) throws ReplicaFault {
    ObjectLockProtocol protocol =
        new ObjectLockProtocol(
            backends.paid(STEPS * place.primaries().size()),
            new TimestampSource(InstantSource.fixed(deletion.at().toInstant())),
            new Backoff(),
            ATTEMPTS);
    Result gone = new Result(place.majority(), 0, null);
    try {
      if (command.ifOlder()) {
        protocol.removeOlder(this, command.version(), deletion.event());
      } else {
        protocol.remove(this, command.version(), false, deletion.event());
      }
      return gone;
    } catch (Refusal refusal) {
      return switch (refusal.reason()) {
        case MISSING -> gone;
        case LOCKED -> new Result(0, 0, null, true);
        case RIVAL, UNAVAILABLE, FULL, OLD_FORMAT, OLD_SERVERS -> new Result(0, 0, null);
      };
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ReplicaFault(ReplicaFault.Kind.STOPPED, place.path() + ": interrupted", e);
    }
  }

  @Override
  public ObjectPath path() {
    return place.path();
  }

  @Override
  public int policy() {
    return place.policy();
  }

  @Override
  public Timestamp unique(Timestamp at) {
    return new Timestamp(at.ticks(), LockableVersion.offset(transactionId.hashCode(), false));
  }

  @Override
  public BackendRequest request(DeviceChange step) {
    DeviceChange change = deletion.updatesListing() ? step : step.withoutListingUpdate();
    BackendRequest request =
        BackendRequest.of(change.withMirrors(deletion.mirrors()), path(), policy(), transactionId);
    request.headers().set(BackendHeaders.ALLOW_RESERVED_NAMES, "true");
    return request;
  }
}
