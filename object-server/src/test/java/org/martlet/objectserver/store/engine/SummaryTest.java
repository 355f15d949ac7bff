package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskInjection;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk.Fault;
import org.martlet.common.model.ByteSize;
import org.martlet.objectserver.index.SummaryItems;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.volume.Summaries;

/// An index is rebuilt from the summaries of the volumes, and is the same without them.
class SummaryTest {
  private static final Predicate<Path> SUMMARY = path -> path.toString().endsWith(".sum");
  private static final DeviceStoreConfig CONFIG = Machine.smallConfig();

  private final Machine machine = Machine.fresh();

  private static void fill(LogDeviceStore store, int from, int to, int bytes) {
    for (int n = from; n < to; n++) {
      assertThat(store.submit(Samples.put(n, 100, Samples.body(n, bytes))).join())
          .isInstanceOf(MutationOutcome.Stored.class);
    }
  }

  private void fill(DeviceStoreConfig config, int objects, int bytes) throws IOException {
    try (LogDeviceStore store = machine.open(config)) {
      fill(store, 0, objects, bytes);
    }
  }

  /// @return how often it read the first volume
  private long rebuildsTheSameIndex(Machine copy) throws IOException {
    Map<String, SortedMap<byte[], byte[]>> kept = CrashState.index(machine.databases);
    Machine bare = copy.withoutIndex();
    DiskInjection reads =
        bare.faults
            .inject(DiskOperation.READ, path -> path.endsWith("00000001.vol"), Fault.IO_ERROR)
            .atCall(Long.MAX_VALUE);
    try (LogDeviceStore store = bare.open(CONFIG)) {
      assertThat(store.recovery().damagedBytes()).isZero();
      CrashInvariants.rebuiltIndexEqualsTheIndex(kept, CrashState.index(bare.databases));
      return reads.matches();
    }
  }

  private Machine copy() {
    return machine.asAfter(CrashChoice.keepNothing());
  }

  @ParameterizedTest
  @ValueSource(ints = {256 << 10, 2560 << 10})
  void ofASealedVolumeOnlyTheHeaderIsRead(int volumeBytes) throws IOException {
    fill(Machine.smallConfig(Machine.ROOT, new ByteSize(volumeBytes)), volumeBytes / 1000, 1000);

    assertThat(machine.volumes()).hasSize(2);
    assertThat(rebuildsTheSameIndex(copy())).isEqualTo(1);
  }

  @Test
  void aSummaryWithAWrongByteOrLengthIsReplacedByItsVolume() throws IOException {
    fill(CONFIG, 4, 2900);
    Path summary = machine.files(SUMMARY).getFirst();

    for (int at = 0; at < machine.disk.contents().get(summary).length; at += 3) {
      Machine rotten = copy();
      rotten.flip(summary, at);
      assertThat(rebuildsTheSameIndex(rotten)).isEqualTo(2);
      if (at % 16 == 0) {
        Machine cut = copy();
        try (DiskFile file = cut.disk.openForWrite(summary)) {
          file.truncate(at);
        }
        assertThat(rebuildsTheSameIndex(cut)).isEqualTo(2);
      }
    }
  }

  @Test
  void theSummaryOfAnotherVolumeIsNotUsed() throws IOException {
    fill(CONFIG, 9, 2900);
    Machine mixed = copy();
    mixed.disk.rename(machine.files(SUMMARY).get(1), machine.files(SUMMARY).getFirst());

    assertThat(rebuildsTheSameIndex(mixed)).isEqualTo(2);
  }

  @Test
  void recordsFromBeforeSummariesAreReadFromTheirVolume() throws IOException {
    Machine raised = Machine.fresh();
    try (LogDeviceStore store = raised.open(CONFIG)) {
      fill(store, 0, 3, 100);
    }
    raised.lowerToFormat4();
    try (LogDeviceStore store = raised.open(CONFIG)) {
      fill(store, 3, 6, 100);
    }

    assertThat(raised.files(SUMMARY)).hasSize(1);
    try (LogDeviceStore store = raised.withoutIndex().open(CONFIG)) {
      assertThat(store.recovery().records()).isEqualTo(6);
      Checks.isConsistent(store);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"IO_ERROR", "NO_SPACE", "TOO_MANY_FILES"})
  void aSummaryThatCannotBeWrittenFailsNoChange(Fault fault) throws IOException {
    machine.faults.inject(DiskOperation.CREATE, SUMMARY, fault);
    machine.faults.inject(DiskOperation.WRITE, SUMMARY, fault);
    machine.faults.inject(DiskOperation.FORCE, SUMMARY, fault);
    fill(CONFIG, 15, 2900);

    assertThat(rebuildsTheSameIndex(machine.asAfter(CrashChoice.keepEverything()))).isEqualTo(2);
  }

  @Test
  void aSummaryGoesWithItsVolumeAndSoDoesItsRowInTheTable() throws IOException {
    try (LogDeviceStore store = machine.open(CONFIG)) {
      fill(store, 0, 6, 2900);
      for (int n = 0; n < 6; n++) {
        store.submit(Samples.delete(n, 200)).join();
      }
      store.compact();
      store.checkpoint();
    }

    assertThat(copy().files(SUMMARY))
        .containsExactly(Machine.ROOT.resolve("summaries/00000003.sum"));
    assertThat(GoldenDevice.indexText(machine)).doesNotContain("meta 68");
  }

  @Test
  void itemsOfAnyBytesAreReadOrRefused() throws IOException {
    fill(CONFIG, 3, 2900);
    byte[] sound = machine.disk.contents().get(machine.files(SUMMARY).getFirst());
    long end = machine.disk.contents().get(machine.volumes().getFirst()).length;
    Random random = new Random(1);
    int read = 0;
    for (int run = 0; run < 20_000; run++) {
      byte[] bytes = sound.clone();
      for (int n = random.nextInt(4); n > 0; n--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      ByteBuffer items = ByteBuffer.wrap(bytes).position(28);
      read += SummaryItems.decode(1, new Summaries.Block(1024, end, items)).isPresent() ? 1 : 0;
    }

    assertThat(read).isBetween(5000, 19_000);
  }
}
