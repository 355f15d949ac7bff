package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.budget.DiskBudget;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.disk.DiskInjection;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk.Fault;
import org.martlet.common.runtime.Waiting;
import org.martlet.objectserver.store.BlobWriter;
import org.martlet.objectserver.store.DeviceStatus;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.OpeningProgress;

/// What a start does on the disk, and that it misses nothing although it looks at so little.
class StartCostTest {
  private static final Predicate<Path> BLOB = path -> path.toString().contains("/blobs");
  private static final Predicate<Path> VOLUME = path -> path.toString().endsWith(".vol");
  private static final Path NOTE = Machine.ROOT.resolve("object.uploads");
  private static final DeviceStoreConfig CONFIG = Machine.smallConfig();
  private static final byte[] BODY = Samples.body(1, 2900);

  private final Machine machine = Machine.fresh();

  /// Half of the objects are blobs, and a volume has five or six.
  private static void fill(LogDeviceStore store, int objects) throws IOException {
    for (int n = 0; n < objects; n += 2) {
      store.submit(Samples.put(n, 100, BODY)).join();
      Samples.putBlob(store, n + 1, 100, BODY);
    }
  }

  private static Machine filled(Machine machine, int objects) throws IOException {
    try (LogDeviceStore store = machine.open(CONFIG)) {
      fill(store, objects);
    }
    return machine;
  }

  private static DiskInjection count(Machine on, DiskOperation operation, Predicate<Path> paths) {
    return on.faults.inject(operation, paths, Fault.IO_ERROR).atCall(Long.MAX_VALUE);
  }

  private record Cost(long calls, long blobDirectories, long volumes) {}

  private static Cost costOfStart(Machine machine) throws IOException {
    DiskInjection listed = count(machine, DiskOperation.LIST, BLOB);
    DiskInjection opened = count(machine, DiskOperation.OPEN, VOLUME);
    List<DiskInjection> all =
        Stream.of(DiskOperation.values()).map(each -> count(machine, each, path -> true)).toList();
    try (LogDeviceStore store = machine.open(CONFIG)) {
      assertThat(store.recovery().indexRebuilt()).isFalse();
      long calls = all.stream().mapToLong(DiskInjection::matches).sum();
      return new Cost(calls, listed.matches(), opened.matches());
    }
  }

  /// The power goes a little after a flush of the index, in the middle of an upload.
  private static Machine crashed(int objects) throws IOException {
    Machine machine = Machine.fresh();
    try (LogDeviceStore store = machine.open(CONFIG)) {
      fill(store, objects);
      store.checkpoint();
      store.submit(Samples.put(0, 200, BODY)).join();
      store.submit(Samples.put(0, 300, BODY)).join();
      store.submit(Samples.put(0, 400, BODY)).join();
      store.submit(Samples.delete(1, 200)).join();
      store.newBlob().write(ByteBuffer.wrap(BODY));
      Checks.settle(store);
      return machine.asAfter(CrashChoice.keepNothing());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void tenTimesTheObjectsCostAStartNoMore(boolean afterCrash, TestReporter reporter)
      throws IOException {
    List<Cost> costs = new ArrayList<>();
    for (int objects : List.of(2 * BlobIds.AT_ONCE, 20 * BlobIds.AT_ONCE)) {
      costs.add(costOfStart(afterCrash ? crashed(objects) : filled(Machine.fresh(), objects)));
    }

    reporter.publishEntry("costs", costs.toString());
    assertThat(costs.getLast().calls())
        .as("the calls for one more volume at most, which may have begun since the flush")
        .isLessThanOrEqualTo(costs.getFirst().calls() + 8);
    assertThat(costs.getLast().blobDirectories()).isZero();
    assertThat(costs.getLast().volumes()).isLessThanOrEqualTo(6);
  }

  @Test
  void aDeviceOfAnOlderFormatGetsItsNotesAtItsFirstStart() throws IOException {
    Machine old = filled(Machine.fresh(), 60);
    old.lowerToFormat4();
    try (LogDeviceStore store = old.open(CONFIG)) {
      store.newBlob().write(ByteBuffer.wrap(BODY));
    }

    Cost cost = costOfStart(old);

    assertThat(cost.blobDirectories()).isZero();
    assertThat(cost.volumes()).isLessThanOrEqualTo(3);
    CrashInvariants.noOrphanBlobSurvives(old);
  }

  @Test
  void finerDigestsAreMadeAfterTheStart() throws IOException {
    try (LogDeviceStore store = filled(machine, 10).open(CONFIG.forPartPower(9))) {
      assertThat(store.leafBits()).isEqualTo(CONFIG.leafBits());
      Checks.digestsEqualARecomputation(store, 9);
      store.partitionDigests(0, 9);
      Waiting.await("finer digests", () -> store.leafBits() == 9);
      Checks.isConsistent(store);
    }
  }

  /// The process is killed, so the disk keeps all that it was told.
  @Test
  void theNotesNameEveryFileThatAKillLeavesAtAnyCall() throws IOException {
    List<Machine> killed = new ArrayList<>();
    try (LogDeviceStore store = machine.open(CONFIG)) {
      store.newBlob().write(ByteBuffer.wrap(BODY));
      fill(store, 2 * BlobIds.AT_ONCE - 4);
      machine.power.beforeEachCall(() -> killed.add(machine.asAfter(CrashChoice.keepEverything())));
      for (int n = 1; n < 6; n += 2) {
        Samples.putBlob(store, n, 200, BODY);
        Checks.settle(store);
      }
      store.checkpoint();
      machine.power.beforeEachCall(() -> {});
    }

    assertThat(killed).hasSizeGreaterThan(20);
    for (Machine after : killed) {
      DiskInjection listed = count(after, DiskOperation.LIST, BLOB);
      try (LogDeviceStore store = after.open(CONFIG)) {
        assertThat(store.recovery().sweptBlobs()).isPositive();
        assertThat(listed.matches()).isZero();
        CrashInvariants.noOrphanBlobSurvives(after);
      }
    }
  }

  @Test
  void filesThatWaitedForTheirRemovalGoAlthoughTheIndexHadPassedThem() throws Exception {
    Machine after;
    try (LogDeviceStore store = filled(machine, 4 * BlobIds.AT_ONCE).open(CONFIG)) {
      DiskInjection hang = machine.faults.inject(DiskOperation.DELETE, BLOB, Fault.HANG);
      store.submit(Samples.delete(1, 200)).join();
      assertThat(hang.awaitHang()).isTrue();
      store.submit(Samples.delete(3, 200)).join();
      store.checkpoint();
      after = machine.asAfter(CrashChoice.keepNothing());
      hang.release();
    }

    try (LogDeviceStore store = after.open(CONFIG)) {
      assertThat(store.recovery().records()).isZero();
      assertThat(store.recovery().sweptBlobs()).isEqualTo(2);
      CrashInvariants.noOrphanBlobSurvives(after);
    }
  }

  @Test
  void anUploadThatHasFilledTheDiskGoesAtTheNextStart() throws IOException {
    try (LogDeviceStore store = filled(machine, 10).open(CONFIG)) {
      store.newBlob().write(ByteBuffer.allocate(100_000));
    }
    machine.disk.capacity(machine.disk.contents().values().stream().mapToLong(b -> b.length).sum());

    try (LogDeviceStore store = machine.open(CONFIG)) {
      assertThat(store.recovery().sweptBlobs()).isEqualTo(1);
      assertThat(store.status()).isInstanceOf(DeviceStatus.Online.class);
    }
  }

  /// No volume tells of a start that only began uploads.
  @Test
  void aFileThatACrashBringsBackTakesNoNewUploadsName() throws IOException {
    Machine after;
    try (LogDeviceStore store = machine.open(CONFIG)) {
      for (int n = 0; n <= BlobIds.AT_ONCE; n++) {
        try (BlobWriter upload = store.newBlob()) {
          upload.write(ByteBuffer.wrap(BODY));
          upload.finish();
        }
      }
      after = machine.asAfter(CrashChoice.keepNothing());
    }

    try (LogDeviceStore store = after.open(CONFIG)) {
      fill(store, 4);
      assertThat(Everything.of(store)).hasSize(4);
      CrashInvariants.noOrphanBlobSurvivesScrubbing(after, store);
    }
  }

  @Test
  void aFullCompactionFindsAFileThatNoNoteNames() throws IOException {
    GoldenDevice.install(filled(machine, 4), "blobs/ff/00000000000000ff", BODY);

    try (LogDeviceStore store = machine.open(CONFIG)) {
      assertThat(store.recovery().sweptBlobs()).isZero();
      store.compactFully();
      Waiting.await("the compaction", () -> !store.fullCompaction().isRunning());
      CrashInvariants.noOrphanBlobSurvives(machine);
      assertThat(store.quarantine().files()).isEqualTo(1);
    }
  }

  @Test
  void aNoteWithAWrongByteIsReplacedByALookAtAllBlobs() throws IOException {
    try (LogDeviceStore store = machine.open(CONFIG)) {
      store.newBlob().write(ByteBuffer.wrap(BODY));
      fill(store, 2 * BlobIds.AT_ONCE);
    }

    for (int at = 0; at < machine.disk.contents().get(NOTE).length; at += 3) {
      Machine rotten = machine.asAfter(CrashChoice.keepEverything());
      rotten.flip(NOTE, at);
      assertThat(costOfStart(rotten).blobDirectories()).isPositive();
      CrashInvariants.noOrphanBlobSurvives(rotten);
      assertThat(costOfStart(rotten).blobDirectories()).isZero();
    }
  }

  @Test
  void aMissingVolumeIsNoticedAlthoughTheTableHasIt() throws IOException {
    try (LogDeviceStore store = machine.open(CONFIG)) {
      fill(store, 30);
      store.caughtUp(0, Instant.EPOCH);
    }
    machine.disk.delete(machine.volumes().get(1));

    try (LogDeviceStore store = machine.open(CONFIG)) {
      assertThat(store.recovery().indexRebuilt()).isTrue();
      assertThat(store.knowsAll(0)).isFalse();
      assertThat(Everything.of(store)).hasSize(30);
      assertThat(store.losses().count()).isEqualTo(5);
      assertThat(machine.files(path -> path.toString().contains("quarantine/blob-"))).isNotEmpty();
      Checks.isConsistent(store);
    }
  }

  @Test
  void aRebuildTellsHowFarItIsAndEndsWhenItIsCancelled() throws Exception {
    Machine bare = filled(machine, 30).withoutIndex();
    OpeningProgress progress = new OpeningProgress();
    DiskInjection hang =
        bare.faults.inject(DiskOperation.OPEN, path -> path.endsWith("00000003.sum"), Fault.HANG);
    FutureTask<LogDeviceStore> opening =
        new FutureTask<>(
            () ->
                LogDeviceStore.open(
                    CONFIG, bare.environment(Machine.CLUSTER), progress, DiskBudget.unshared()));
    Thread.ofPlatform().daemon().start(opening);

    assertThat(hang.awaitHang()).isTrue();
    assertThat(progress.text())
        .isEqualTo("rebuilding its index: 2 of " + machine.volumes().size() + " volumes");
    progress.cancel();
    hang.release();

    assertThatThrownBy(opening::get).hasMessageContaining("stopped while it was rebuilding");
    try (LogDeviceStore store = bare.open(CONFIG)) {
      assertThat(store.recovery().indexRebuilt()).isTrue();
      assertThat(Everything.of(store)).hasSize(30);
    }
  }
}
