package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskKind;
import org.martlet.common.disk.SpaceMarks;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.objectserver.salvage.Catalog;
import org.martlet.objectserver.salvage.SalvagedDevice;
import org.martlet.objectserver.salvage.SalvagedVersion;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.OpenObject;

/// The space of deleted objects comes back, however little room compaction has.
@Tag("slow")
class SpaceReturnsTest {
  private static final int BODY_BYTES = 20_000;

  private final Machine machine = Machine.fresh();
  private LogDeviceStore store;
  private int ticks = 10;

  private static DeviceStoreConfig config() {
    DeviceStoreConfig usual = Machine.config();
    return new DeviceStoreConfig(
        usual.root(),
        DeviceStoreConfig.of(usual.root()).inlineLimit(),
        usual.volumeLimit(),
        SpaceMarks.DEFAULT,
        usual.queue(),
        usual.background(),
        usual.leafBits());
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void submit(Mutation mutation) {
    assertThat(store.submit(mutation).join()).isNotInstanceOf(MutationOutcome.Refusal.class);
  }

  /// All objects get into one volume.
  private void put(int count) throws IOException {
    store = machine.open(config());
    for (int n = 0; n < count; n++) {
      submit(Samples.put(n, ticks, Samples.body(n, BODY_BYTES)));
    }
  }

  private long used() {
    return machine.disk.contents().values().stream().mapToLong(bytes -> bytes.length).sum();
  }

  private void leaveFree(long bytes) {
    machine.disk.capacity(used() + bytes);
    machine.millis.addAndGet(2000);
  }

  private void deleteAtRandom(int count, int of) {
    List<Integer> all = new ArrayList<>(IntStream.range(0, of).boxed().toList());
    Collections.shuffle(all, new Random(1));
    all.subList(0, count).forEach(n -> submit(Samples.delete(n, ++ticks)));
  }

  private void compactForAMinute() {
    for (int pass = 0; pass < 3; pass++) {
      store.compact();
      machine.millis.addAndGet(30_000);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 10, 30, 50})
  void aFullDiskGetsBackWhatWasDeletedFromAVolumeFarLargerThanItsRoom(int percent)
      throws IOException {
    put(400);
    leaveFree(80_000);
    long before = used();
    deleteAtRandom(4 * percent, 400);
    Map<ObjectKey, Reference.Held> held = CrashInvariants.found(store);

    compactForAMinute();

    assertThat(before - used()).isGreaterThan(4L * percent * BODY_BYTES * 8 / 10);
    assertThat(CrashInvariants.found(store)).isEqualTo(held);
    Checks.isConsistent(store);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 30, 100})
  void aNearlyEmptyDiskGetsItBackWithoutARestart(int percent) throws IOException {
    put(600);
    long before = used();
    deleteAtRandom(6 * percent, 600);

    compactForAMinute();

    assertThat(before - used()).isGreaterThan(6L * percent * BODY_BYTES * 8 / 10);
  }

  @Test
  void aBusyDeviceWithRoomLeavesALittleGarbageAlone() throws IOException {
    put(600);
    for (int round = 0; round < 3; round++) {
      ticks++;
      for (int n = 0; n < 60; n++) {
        submit(Samples.put(n, ticks, Samples.body(n, BODY_BYTES)));
      }
      machine.millis.addAndGet(30_000);
      store.compact();
    }

    assertThat(store.written().compactionBytes()).isZero();
  }

  @Test
  void aDeviceAtRestIsRewrittenOnlyOnce() throws IOException {
    put(200);
    deleteAtRandom(80, 200);
    compactForAMinute();
    long written = store.written().compactionBytes();

    compactForAMinute();

    assertThat(store.written().compactionBytes()).isEqualTo(written).isPositive();
  }

  /// The end of the volume has the only trace of a dropped object, and new metadata for a body at
  /// its front.
  @Test
  void aPowerCutWhileAVolumeIsShortenedLosesNothingAndBringsNothingBack() throws IOException {
    put(16);
    long sequence = store.lookup(Samples.key(0)).orElseThrow().sequence();
    submit(new Mutation.Forget(Samples.key(0), Mutation.Forget.Reason.DROPPED, sequence));
    submit(Samples.post(1, 20, true));
    IntStream.of(3, 6, 9, 13).forEach(n -> submit(Samples.delete(n, 20)));
    store.close();
    store = machine.open(config());
    submit(Samples.delete(15, 20));
    leaveFree(130_000);
    Map<ObjectKey, Reference.Held> held = CrashInvariants.found(store);
    List<Machine> afterCuts = new CopyOnWriteArrayList<>();
    Random random = new Random(1);
    machine.power.beforeEachCall(() -> afterCuts.add(machine.asAfter(CrashChoice.random(random))));

    store.compact();

    machine.power.beforeEachCall(() -> {});
    assertThat(store.compaction().freedBytes()).isGreaterThan(16L * BODY_BYTES);
    for (int n = 0; n < afterCuts.size(); n++) {
      Machine after = n % 2 == 0 ? afterCuts.get(n) : afterCuts.get(n).withoutIndex();
      try (LogDeviceStore again = after.open(config())) {
        assertThat(again.recovery().damagedBytes()).isZero();
        assertThat(CrashInvariants.found(again)).isEqualTo(held);
        again.compact();
        Checks.bodiesAreWhatTheirRecordsSay(again);
        CrashInvariants.liveBytesEqualARecomputation(again);
      }
    }
  }

  @Test
  void salvageFindsEveryObjectAndNoDamageAtEachStepOfAShortening(@TempDir Path scratch)
      throws IOException {
    put(16);
    List<Integer> deleted = List.of(3, 6, 9, 13, 15);
    deleted.forEach(n -> submit(Samples.delete(n, 20)));
    store.close();
    store = machine.open(config());
    submit(Samples.delete(99, 20));
    leaveFree(130_000);
    Path first = machine.volumes().getFirst();
    List<Machine> afterCuts = new CopyOnWriteArrayList<>();
    machine.power.beforeEachCall(
        () -> afterCuts.add(machine.asAfter(CrashChoice.keepEverything())));
    store.compact();
    machine.power.beforeEachCall(() -> {});
    assertThat(afterCuts)
        .as("a volume that is shortened, and still there")
        .anyMatch(
            after ->
                after.volumes().contains(first)
                    && after.disk.contents().get(first).length < 15 * BODY_BYTES);

    for (int cut = 0; cut < afterCuts.size(); cut++) {
      Machine after = afterCuts.get(cut);
      try (KeyValueEngine engine = new KeyValueEngine(KeyValueConfig.DEFAULT);
          SalvagedDevice device = new SalvagedDevice(after.disk, Machine.ROOT);
          Catalog catalog = new Catalog(engine, scratch.resolve("catalog" + cut))) {
        catalog.add(device);
        assertThat(device.doubts()).isEmpty();
        for (int n = 0; n < 16; n++) {
          assertThat(bodiesOf(catalog.versions(Samples.path(n))))
              .hasSize(deleted.contains(n) ? 0 : 1)
              .isSubsetOf(ByteBuffer.wrap(Samples.body(n, BODY_BYTES)));
        }
      }
    }
  }

  private static List<ByteBuffer> bodiesOf(List<SalvagedVersion> versions) throws IOException {
    List<ByteBuffer> bodies = new ArrayList<>();
    for (SalvagedVersion version : versions) {
      Body body = version.body(version.state().data(), new ByteRange(0, BODY_BYTES));
      bodies.add(ByteBuffer.wrap(new BlockingBody(body).readAll(BODY_BYTES)));
    }
    return bodies;
  }

  @Test
  void aLongReadKeepsItsBytesAndAVolumeThatLosesMoreThanWasCutIsDamaged() throws IOException {
    byte[] body = Samples.body(1, 600_000);
    store = machine.open(config().on(DiskKind.HDD));
    for (int n = 0; n < 12; n++) {
      submit(Samples.put(n, 10, body));
    }
    IntStream.of(1, 2, 11).forEach(n -> submit(Samples.delete(n, 20)));
    store.close();
    store = machine.open(config().on(DiskKind.HDD));
    submit(Samples.delete(10, 20));
    leaveFree(1_500_000);
    Path first = machine.volumes().getFirst();

    try (OpenObject reading = store.open(Samples.key(8)).orElseThrow()) {
      store.compact();
      assertThat(machine.disk.entry(first).bytes()).isBetween(5_400_000L, 6_100_000L);
      assertThat(Samples.bodyOf(reading, 50_000)).isEqualTo(body);
    }

    store.close();
    try (DiskFile file = machine.disk.openForWrite(first)) {
      file.truncate(file.size() - 700_000);
    }
    store = machine.withoutIndex().open(config());
    assertThat(store.recovery().damagedBytes()).isPositive();
  }
}
