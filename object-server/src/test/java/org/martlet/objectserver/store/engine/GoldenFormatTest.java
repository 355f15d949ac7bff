package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.RecoveryReport;
import org.martlet.objectserver.store.StoreFault;

/// The files of a device of format 1, as they were first written, kept beside this test. They
/// must hold what the same changes leave on a device of today.
class GoldenFormatTest {
  private static final List<String> FILES =
      List.of(
          "device.json",
          "volumes/00000001.vol",
          "volumes/00000002.vol",
          "blobs/02/0000010000000002");

  /// One record of each kind that there was then, over two volumes.
  private static void write(DeviceStore store) throws StoreFault {
    byte[] body = Samples.body(5, 2900);
    store.submit(Samples.put(1, 100, body, DueTargets.of(0, 5))).join();
    Samples.putBlob(store, 2, 100, Samples.body(6, 3100));
    store.submit(Samples.put(3, 100, body)).join();
    store.submit(Samples.post(1, 200, true)).join();
    store.submit(Samples.put(4, 100, body)).join();
    store.submit(Samples.delete(3, 300)).join();
    long sequence = store.lookup(Samples.key(4)).orElseThrow().sequence();
    store
        .submit(new Mutation.Forget(Samples.key(4), Mutation.Forget.Reason.PURGED, sequence))
        .join();
  }

  private static byte[] golden(String file) throws IOException {
    try (InputStream in = GoldenFormatTest.class.getResourceAsStream("/golden/format-1/" + file)) {
      assertThat(in).as(file).isNotNull();
      return in.readAllBytes();
    }
  }

  @Test
  void readsWhatWasOnceWritten() throws IOException {
    Machine written = Machine.fresh();
    Map<String, Object> expected;
    try (DeviceStore store = written.open(Machine.smallConfig())) {
      write(store);
      expected = summary(store);
    }
    Machine machine = Machine.fresh();
    for (String file : FILES) {
      GoldenDevice.install(machine, file, golden(file));
    }
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      assertThat(store.recovery().indexRebuilt()).isTrue();
      assertThat(store.recovery().damagedBytes()).isZero();
      assertThat(summary(store)).isEqualTo(expected);
      Checks.isConsistent(store);
    }
  }

  @Test
  void writesEveryKindOfRecordAndIndexEntryAsEver() throws IOException {
    Machine machine = Machine.fresh();
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      GoldenDevice.write(machine, store);
      GoldenDevice.assertWrittenAsEver(machine, "every-kind");
    }
  }

  @ParameterizedTest
  @FieldSource("org.martlet.objectserver.store.engine.GoldenDevice#GOOD_INDEXES")
  void readsEveryKindOfRecordWithTheIndexAndWithout(String index) throws IOException {
    Machine written = Machine.fresh();
    Map<String, Object> expected;
    try (LogDeviceStore store = written.open(Machine.smallConfig())) {
      GoldenDevice.write(written, store);
      expected = summary(store);
    }
    Machine withIndex = Machine.fresh();
    GoldenDevice.install(withIndex);
    GoldenDevice.installIndex(withIndex, index);
    try (LogDeviceStore store = withIndex.open(Machine.smallConfig())) {
      assertThat(store.recovery()).isEqualTo(new RecoveryReport(false, 0, 0, 0, 0));
      assertThat(summary(store)).isEqualTo(expected);
      Checks.isConsistent(store);
    }
    Machine without = Machine.fresh();
    GoldenDevice.install(without);
    try (LogDeviceStore store = without.open(Machine.smallConfig())) {
      assertThat(store.recovery().indexRebuilt()).isTrue();
      assertThat(store.recovery().damagedBytes()).isZero();
      assertThat(summary(store)).isEqualTo(expected);
      Checks.isConsistent(store);
    }
  }

  @ParameterizedTest
  @FieldSource("org.martlet.objectserver.store.engine.GoldenDevice#OLDER_INDEXES")
  void anIndexOfAnOlderVersionIsMadeAnewFromTheLog(String index) throws IOException {
    Machine machine = Machine.fresh();
    GoldenDevice.install(machine);
    GoldenDevice.installIndex(machine, index);
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      assertThat(store.recovery().indexRebuilt()).isTrue();
      Checks.isConsistent(store);
    }
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      assertThat(store.recovery().indexRebuilt()).isFalse();
    }
  }

  private static Map<String, Object> summary(DeviceStore store) throws StoreFault {
    Map<String, Object> summary = new TreeMap<>();
    for (IndexedObject object : Everything.of(store)) {
      ObjectRecord record = store.read(object.key()).orElseThrow().record();
      // Format 1 left no record in the place of a damaged one.
      if (record.state().data().loss().isEmpty()) {
        summary.put(object.key().toString(), record);
      }
    }
    summary.put("due", Checks.dueMasks(store));
    summary.put("device", store.deviceUuid());
    return summary;
  }
}
