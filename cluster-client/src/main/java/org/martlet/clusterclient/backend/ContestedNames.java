package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;

/// The names for which a device has lately refused a clock: they have concurrent writers, or one
/// whose clock runs ahead. It is a hint, and may be wrong either way.
///
/// - Bounds: [#PLACES] names; a new one replaces any other in its place.
/// - Threads: any; never blocks.
final class ContestedNames {
  private static final int PLACES = 4096;
  private static final Duration KEPT = Duration.ofMinutes(5);

  private record Conflict(int name, long nanos) {}

  private final WaitClock clock;
  private final AtomicReferenceArray<@Nullable Conflict> last = new AtomicReferenceArray<>(PLACES);

  ContestedNames(WaitClock clock) {
    this.clock = clock;
  }

  void add(ObjectPath path) {
    int name = path.hashCode();
    last.set(Math.floorMod(name, PLACES), new Conflict(name, clock.nanos()));
  }

  boolean contains(ObjectPath path) {
    int name = path.hashCode();
    @Nullable Conflict conflict = last.get(Math.floorMod(name, PLACES));
    return conflict != null
        && conflict.name == name
        && clock.nanos() - conflict.nanos < KEPT.toNanos();
  }
}
