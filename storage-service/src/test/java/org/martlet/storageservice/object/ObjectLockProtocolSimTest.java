package org.martlet.storageservice.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.Interleaving;
import org.martlet.clusterclient.backend.LockDevices;
import org.martlet.clusterclient.object.ObjectLockProtocol;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.Seeds;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Failure;

/// Some want to remove a version while another sets a legal hold and ends it, again and again, and
/// messages are lost and late: while somebody counts on the hold, no device has a tombstone.
///
/// A failure names its seed; `-Dsim.seed=N` replays it, `-Dsim.seeds=N` runs more of them.
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ObjectLockProtocolSimTest {
  private static final int REMOVERS = 3;
  private static final int TIMES = 6;
  private static final VersionId VERSION =
      new VersionId(
          new Timestamp(900 * Timestamp.TICKS_PER_SECOND, LockableVersion.offset(7, true)));

  private int held;
  private int removed;

  @ParameterizedTest
  @ValueSource(ints = {0, 5, 25})
  void whatSomebodyWasToldToBeLockedStays(int faultsInHundred) throws Exception {
    long[] seeds = Seeds.from(1, 300, 300);
    for (long seed : seeds) {
      run(seed, faultsInHundred);
    }
    assertThat(held).isPositive();
    assertThat(removed).isPositive();
  }

  private void run(long seed, int faultsInHundred) throws InterruptedException {
    Interleaving interleaving = new Interleaving(seed);
    LockDevices devices = new LockDevices(seed, faultsInHundred, interleaving::step);
    List<Runnable> all = new ArrayList<>();
    for (int proxy = 0; proxy <= REMOVERS; proxy++) {
      // Their clocks differ.
      Instant now = Instant.ofEpochSecond(1000 + proxy);
      VersionLocks locks =
          new VersionLocks(
              new ObjectLockProtocol(
                  devices.cluster(),
                  new TimestampSource(() -> now),
                  attempt -> interleaving.step()));
      String name = "r" + proxy;
      all.add(proxy == 0 ? () -> hold(locks, devices) : () -> remove(name, locks, devices));
    }
    interleaving.run(all);
    assertThat(devices.isBroken()).as("seed " + seed).isFalse();
  }

  private static ObjectTarget target(String transaction) {
    return new ObjectTarget(ObjectPath.object("a", "c", "o"), 0, transaction, false, Versioning.ON);
  }

  private void hold(VersionLocks locks, LockDevices devices) {
    for (int i = 0; i < TIMES; i++) {
      if (tries(() -> locks.set(target("on"), VERSION, holds("ON"), false))) {
        held++;
        devices.count(true);
        devices.meanwhile();
        devices.meanwhile();
      }
      devices.count(false);
      tries(() -> locks.set(target("off"), VERSION, holds(""), false));
      devices.meanwhile();
    }
  }

  private static Map<Register, String> holds(String value) {
    return Map.of(Register.LEGAL_HOLD, value);
  }

  private void remove(String name, VersionLocks locks, LockDevices devices) {
    for (int i = 0; i < TIMES; i++) {
      String transaction = name + "-" + i;
      removed += tries(() -> locks.remove(target(transaction), VERSION, false)) ? 1 : 0;
      devices.meanwhile();
    }
  }

  private interface Step {
    void run() throws InterruptedException;
  }

  /// Whether it succeeded.
  private static boolean tries(Step step) {
    try {
      step.run();
      return true;
    } catch (Failure failure) {
      return false;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
