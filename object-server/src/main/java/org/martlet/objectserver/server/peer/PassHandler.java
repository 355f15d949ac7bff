package org.martlet.objectserver.server.peer;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.device.RejoinRule;
import org.martlet.common.fragment.LastScan;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Refused;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.store.StoreFault;

/// `POST /<device>/replication/in-touch`: a replication pass over the device has ended, with a ring
/// that contains the device.
///
/// A device that was away for too long stays so until an operator decides what happens to its data:
/// its server continues to serve it, and refuses it at the next start.
public final class PassHandler {
  private final RejoinRule rule;
  private final InstantSource clock;

  public PassHandler(RejoinRule rule, InstantSource clock) {
    this.rule = rule;
    this.clock = clock;
  }

  /// @param policy the storage policy of the pass
  /// @param whole the storage policy in which the device has what all others have; empty for none
  CompletableFuture<Response> inTouch(Device device, int policy, OptionalInt whole) {
    return device.lane().call(() -> note(device, policy, whole));
  }

  /// `GET last-scan`: see [LastScan].
  CompletableFuture<Response> lastScan(Device device, int policy) {
    return device
        .lane()
        .call(
            () ->
                Response.json(
                    new LastScan(
                        device.store().lastScan(policy).map(Instant::toEpochMilli).orElse(0L),
                        device.store().statistics(policy).fragments())));
  }

  /// `POST last-scan`: such a scan has just ended.
  CompletableFuture<Response> scanned(Device device, int policy) {
    return device
        .lane()
        .call(
            () -> {
              device.store().scanned(policy, clock.instant());
              return Response.empty(204);
            });
  }

  private Response note(Device device, int policy, OptionalInt whole) throws StoreFault {
    Instant now = WitnessedClock.latest(clock);
    Optional<Instant> last = device.store().lastPass();
    if (last.isPresent() && rule.isStale(last.get(), clock)) {
      throw new Refused(
          409,
          "Drive "
              + device.name()
              + " was last in touch at "
              + last.get()
              + ", longer ago than the reclaim age: stop its server and run martlet rejoin-device");
    }
    device.store().passed(now, rule.noteLag());
    if (whole.isPresent()) {
      device.store().caughtUp(whole.getAsInt(), now);
    }
    boolean knowsAll = device.store().knowsAll(policy);
    return Response.empty(
        204, knowsAll ? Headers.of(BackendHeaders.KNOWS_ALL, "true") : new Headers());
  }
}
