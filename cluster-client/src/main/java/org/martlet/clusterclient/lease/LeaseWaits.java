package org.martlet.clusterclient.lease;

import com.google.common.collect.Maps;
import com.google.common.primitives.Longs;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.ListingReplicas;
import org.martlet.clusterclient.backend.ListingReplicas.Changed;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Leases;
import org.martlet.common.protocol.Standing;
import org.martlet.common.runtime.Sleeper;

/// Lets a change wait until the leases of other holders have ended.
///
/// - Threads: any; blocks.
final class LeaseWaits {
  private final ListingReplicas replicas;
  private final String holder;
  private final Sleeper pause;
  private final LongAdder waitedNanos = new LongAdder();

  LeaseWaits(ListingReplicas replicas, String holder, Sleeper pause) {
    this.replicas = replicas;
    this.holder = holder;
    this.pause = pause;
  }

  Duration waited() {
    return Duration.ofNanos(waitedNanos.sum());
  }

  /// The headers with the holder's name: a HEAD then takes a lease, and a change learns of others.
  Headers named(Headers headers) {
    return headers.copy().set(BackendHeaders.LEASE_HOLDER, holder);
  }

  /// Each lease is known to a majority of the primaries, so any majority knows them all. Without
  /// the word of one, a whole term must pass.
  ///
  /// @param changed a change that was [#named]
  void after(ObjectPath path, Changed changed) throws InterruptedException {
    Map<String, Long> waits = new HashMap<>();
    changed
        .responses()
        .forEach(
            (device, headers) -> {
              @Nullable Long millis = Longs.tryParse(headers.getOr(BackendHeaders.LEASE_WAIT, ""));
              if (millis != null) {
                waits.put(device, Math.min(millis, 2 * Leases.TERM.toMillis()));
              }
            });
    // Leases are not on disk, so a device that is being filled knows them like any other.
    boolean isKnown =
        !changed.result().isSuccess()
            || replicas
                .electorate(path)
                .isHeard(Maps.transformValues(waits, millis -> Standing.VOTER));
    Duration wait =
        isKnown ? Duration.ofMillis(waits.values().stream().reduce(0L, Math::max)) : Leases.TERM;
    if (wait.isPositive()) {
      waitedNanos.add(wait.toNanos());
      pause.sleep(wait);
    }
  }
}
