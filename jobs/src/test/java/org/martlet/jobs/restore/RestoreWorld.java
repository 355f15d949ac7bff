package org.martlet.jobs.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.RowClocks.Kind;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.ManualClock;
import org.martlet.common.runtime.Timing;
import org.martlet.jobs.Runner;
import org.martlet.storageservice.AnyCaller;
import org.martlet.storageservice.MemorySmallObjects;

/// A bucket with its clients and a proxy, whose pages have three rows.
final class RestoreWorld {

  final ManualClock clock = new ManualClock();
  final MemoryBucket bucket = new MemoryBucket();
  final MemorySmallObjects objects = new MemorySmallObjects();
  final RestoreJobs jobs =
      new RestoreJobs(objects, path -> bucket, Timing.of(clock), Runner.BEAT, 3);

  private volatile boolean isKilled;

  RestoreWorld() {
    objects.beforeReplacing =
        () -> {
          if (isKilled) {
            kill();
          }
        };
  }

  BucketRestores user() {
    return jobs.of(new AnyCaller(), MemoryBucket.PATH);
  }

  /// A time at which nothing happens.
  Instant mark() {
    clock.advance(Duration.ofSeconds(2));
    return clock.instant().minusSeconds(1);
  }

  Timestamp tick() {
    return new Timestamp(Timestamp.of(mark()).ticks(), 1);
  }

  String put(String name) {
    Timestamp id = tick();
    bucket.add(name, Kind.OBJECT, id);
    return id.internal();
  }

  void putNull(String name) {
    bucket.add(name, Kind.OBJECT, Timestamp.ZERO, tick(), Timestamp.ZERO);
  }

  void delete(String name) {
    bucket.add(name, Kind.MARKER, tick());
  }

  void remove(String name, String version) {
    bucket.add(name, Kind.TOMBSTONE, VersionId.parse(version).moment(), tick(), Timestamp.ZERO);
  }

  void turn() throws InterruptedException {
    for (String opening : jobs.openings("")) {
      try {
        jobs.visit(opening);
      } catch (Killed killed) {
        // The job still names the dead worker.
      }
      isKilled = false;
      clock.advance(Duration.ofSeconds(20));
    }
  }

  /// Ends a turn so that it stores nothing more.
  void kill() {
    isKilled = true;
    throw new Killed();
  }

  Restore finish(Restore begun) throws InterruptedException {
    for (int turns = 0; !jobs.openings("").isEmpty(); turns++) {
      assertThat(turns).isLessThan(500);
      turn();
    }
    return user().get(begun.number());
  }

  private static final class Killed extends RuntimeException {}
}
