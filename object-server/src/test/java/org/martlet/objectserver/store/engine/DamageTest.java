package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.disk.DiskFile;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.RecoveryReport;
import org.martlet.objectserver.store.StoreFault;

/// Bits that rot on disk.
class DamageTest {
  private static final byte[] BODY = Samples.body(1, 1000);
  private static final byte[] LARGE = Samples.body(2, 300_000);
  private static final int VOLUME_HEADER = 1024;

  private final Machine machine = Machine.fresh();

  private Path file(String containing) {
    return machine.files(path -> path.toString().contains(containing)).getFirst();
  }

  private static MutationOutcome put(DeviceStore store, int n) {
    return store.submit(Samples.put(n, 100, BODY)).join();
  }

  @Test
  void aCleanStopLeavesNoZerosThatLookLikeATornEnd() throws IOException {
    Machine stopped = Machine.fresh();
    try (LogDeviceStore store = stopped.open()) {
      for (int n = 0; n < 20; n++) {
        store.submit(Samples.put(n, 10, Samples.body(n, 100))).join();
      }
    }
    try (LogDeviceStore store = stopped.open()) {
      assertThat(store.recovery().cutBytes()).isZero();
      assertThat(store.lookup(Samples.key(19))).isPresent();
    }
  }

  @Test
  void aDamagedObjectIsQuarantinedForGoodAndCanBePushedAgain() throws IOException {
    try (DeviceStore store = machine.open()) {
      put(store, 1);
      put(store, 2);
    }
    machine.flip(file(".vol"), VOLUME_HEADER + 400);
    try (DeviceStore store = machine.open()) {
      assertThatThrownBy(() -> store.open(Samples.key(1))).isInstanceOf(StoreFault.Damaged.class);
      assertThat(Checks.isLost(store, 1)).isTrue();
      assertThat(store.statistics(1).bytes()).isZero();
    }
    try (LogDeviceStore store = machine.withoutIndex().open()) {
      assertThat(Checks.isLost(store, 1)).isTrue();
      assertThat(store.lookup(Samples.key(2))).isPresent();
      var push =
          new Mutation.Apply(
              Samples.record(1, 100, BODY),
              Optional.of(Samples.inline(BODY)),
              Precondition.NONE,
              DueTargets.NONE);
      assertThat(store.submit(push).join()).isInstanceOf(MutationOutcome.Stored.class);
      Checks.isConsistent(store);
    }
  }

  @Test
  void aDamagedBlockOfALargeBodyIsNotHandedOut() throws IOException {
    try (DeviceStore store = machine.open()) {
      Samples.putBlob(store, 1, 100, LARGE);
      machine.flip(file("/blobs/"), 150_000);
      try (OpenObject object = store.open(Samples.key(1)).orElseThrow()) {
        ByteBuffer into = ByteBuffer.allocate(100_000);
        assertThat(object.read(0, into)).isEqualTo(100_000);
        into.clear();
        assertThatThrownBy(() -> object.read(100_000, into)).isInstanceOf(StoreFault.Damaged.class);
        assertThat(into.position()).isZero();
      }
      assertThat(Checks.isLost(store, 1)).isTrue();
      store.submit(Samples.delete(2, 1)).join();
      store.submit(Samples.delete(2, 2)).join();
      assertThat(file("/quarantine/blob-")).isNotNull();
    }
    try (LogDeviceStore store = machine.open()) {
      assertThat(store.recovery().sweptBlobs()).isZero();
    }
  }

  @Test
  void aDamagedFooterOrAMissingFileIsNoticedOnOpen() throws IOException {
    try (DeviceStore store = machine.open()) {
      Samples.putBlob(store, 1, 100, LARGE);
      machine.flip(file("/blobs/"), LARGE.length + 3);
      assertThatThrownBy(() -> store.open(Samples.key(1))).isInstanceOf(StoreFault.Damaged.class);
      store.submit(Samples.delete(2, 1)).join();
      store.submit(Samples.delete(2, 2)).join();
      Samples.putBlob(store, 3, 100, LARGE);
      machine.disk.delete(file("/blobs/"));
      assertThatThrownBy(() -> store.open(Samples.key(3))).isInstanceOf(StoreFault.Damaged.class);
      assertThat(Checks.isLost(store, 3)).isTrue();
    }
  }

  @Test
  void aRebuildPassesOverADamagedRecordAndKeepsItsNeighbours() throws IOException {
    try (DeviceStore store = machine.open()) {
      for (int n = 0; n < 5; n++) {
        put(store, n);
      }
    }
    // A rebuild reads only the volumes that have no summary.
    machine.lowerToFormat4();
    Path volume = file(".vol");
    int recordLength = (machine.disk.contents().get(volume).length - VOLUME_HEADER) / 5;
    machine.flip(volume, VOLUME_HEADER + 2L * recordLength + 20);
    try (LogDeviceStore store = machine.withoutIndex().open()) {
      assertThat(store.recovery().damagedBytes()).isEqualTo(recordLength);
      assertThat(store.recovery().cutBytes()).isZero();
      assertThat(Everything.sound(store)).as("one wrong bit of a header is corrected").hasSize(5);
      Checks.isConsistent(store);
    }
  }

  @Test
  void oneOfTwoVolumeHeadersIsEnough() throws IOException {
    try (DeviceStore store = machine.open()) {
      put(store, 1);
    }
    machine.flip(file(".vol"), 10);
    try (LogDeviceStore store = machine.open()) {
      assertThat(store.recovery().indexRebuilt()).isFalse();
      Checks.isConsistent(store);
      assertThat(store.lookup(Samples.key(1))).isPresent();
    }
  }

  @Test
  void aVolumeWithoutHeadersGoesToQuarantineAndItsObjectsAreRestored() throws IOException {
    try (DeviceStore store = machine.open(Machine.smallConfig())) {
      for (int n = 0; n < 20; n++) {
        put(store, n);
      }
      store.caughtUp(0, Instant.EPOCH);
      assertThat(store.knowsAll(0)).isTrue();
    }
    // A start reads only the headers that are not in the table of volumes.
    machine.lowerToFormat4();
    Path first = file("00000001.vol");
    machine.flip(first, 10);
    machine.flip(first, 600);
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      assertThat(store.recovery().indexRebuilt()).isTrue();
      assertThat(Everything.sound(store)).hasSize(20);
      Checks.isConsistent(store);
      assertThat(file("/quarantine/00000001.vol")).isNotNull();
      assertThat(store.knowsAll(0)).as("it may have lost a promise").isFalse();
      assertThat(put(store, 20)).isInstanceOf(MutationOutcome.Stored.class);
    }
  }

  @Test
  void anIndexIsMadeAnewFromTheVolumesAloneWhereThatIsAskedFor() throws IOException {
    try (DeviceStore store = machine.open()) {
      put(store, 1);
      put(store, 2);
      assertThatThrownBy(this::rebuildIndex)
          .isInstanceOf(DeviceRefused.class)
          .hasMessageContaining("in use");
    }
    RecoveryReport report = rebuildIndex();
    assertThat(report.indexRebuilt()).isTrue();
    assertThat(report.records()).isEqualTo(2);
    try (LogDeviceStore store = machine.open()) {
      assertThat(store.recovery().indexRebuilt()).isFalse();
      assertThat(store.lookup(Samples.key(1))).isPresent();
      Checks.isConsistent(store);
    }
  }

  private RecoveryReport rebuildIndex() throws IOException {
    return ClosedDevice.rebuildIndex(Machine.config(), machine.environment(Machine.CLUSTER));
  }

  @Test
  void aRebuildThatFindsNoSpaceGivesUpTheOldIndex() throws IOException {
    try (DeviceStore store = machine.open()) {
      put(store, 1);
    }
    Path old = Machine.ROOT.resolve("quarantine/index-1");
    machine.disk.createDirectory(old);
    machine.disk.create(old.resolve("000001.sst")).close();
    FaultyKeyValues databases = new FaultyKeyValues(machine.withoutIndex().databases);
    databases.full.set(true);
    machine.power.beforeEachCall(() -> databases.full.compareAndSet(true, exists(old)));
    try (LogDeviceStore store =
        LogDeviceStore.open(Machine.config(), machine.environment(Machine.CLUSTER, databases))) {
      assertThat(store.recovery().indexRebuilt()).isTrue();
      assertThat(store.lookup(Samples.key(1))).isPresent();
      assertThat(machine.files(path -> path.startsWith(old))).isEmpty();
      Checks.isConsistent(store);
    }
  }

  private boolean exists(Path path) {
    return machine.disk.directories().contains(path);
  }

  enum Loss {
    AN_INDEXED_VOLUME,
    A_VOLUME_AFTER_THE_INDEX,
    A_RECORD_AFTER_THE_INDEX
  }

  @ParameterizedTest
  @EnumSource
  void aLossCostsTheVoteWhereverTheStartThatFindsItIsCutOff(Loss loss) throws IOException {
    Machine damaged = after(loss);
    List<Machine> cutOff = new ArrayList<>();
    Thread starter = Thread.currentThread();
    damaged.power.beforeEachCall(
        () -> {
          if (Thread.currentThread() == starter) {
            cutOff.add(damaged.asAfter(CrashChoice.keepNothing()));
            cutOff.add(damaged.asAfter(CrashChoice.keepEverything()));
          }
        });
    damaged.open(Machine.smallConfig()).close();

    assertThat(cutOff).hasSizeGreaterThan(10);
    for (Machine next : cutOff) {
      try (LogDeviceStore store = next.open(Machine.smallConfig())) {
        assertThat(Everything.sound(store)).hasSizeLessThan(20);
        assertThat(store.knowsAll(0)).as("crash %d", cutOff.indexOf(next)).isFalse();
      }
    }
  }

  private Machine after(Loss loss) throws IOException {
    Machine crashed;
    try (DeviceStore store = machine.open(Machine.smallConfig())) {
      for (int n = 0; n < 20; n++) {
        put(store, n);
      }
      store.caughtUp(0, Instant.EPOCH);
      crashed = machine.asAfter(CrashChoice.keepNothing());
    }
    Machine damaged = loss == Loss.AN_INDEXED_VOLUME ? machine : crashed;
    if (loss != Loss.A_VOLUME_AFTER_THE_INDEX) {
      // With its notes, a start would not read the damaged bytes.
      damaged.lowerToFormat4();
    }
    Path second = damaged.volumes().get(1);
    if (loss == Loss.A_RECORD_AFTER_THE_INDEX) {
      damaged.flip(second, VOLUME_HEADER + 10);
      damaged.flip(second, VOLUME_HEADER + 11);
    } else {
      try (DiskFile file = damaged.disk.openForWrite(second)) {
        file.write(ByteBuffer.allocate((int) file.size()), 0);
        file.force(true);
      }
    }
    return damaged;
  }
}
