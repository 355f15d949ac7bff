package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.kv.ForwardingStore;
import org.martlet.common.kv.KeyValueFamily;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.model.ByteSize;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.StoreFault;

/// Counts what scrubbing and compaction ask of the index and of the disk's head.
class SequentialReadsTest {
  private static final byte[] BODY = Samples.body(1, 1000);
  private static final DeviceStoreConfig CONFIG =
      Machine.smallConfig(Machine.ROOT, ByteSize.ofMiB(64));

  private final Machine machine = Machine.fresh();
  private volatile Thread worker;

  /// Lookups of this thread whose key is not behind the one before, or that come alone.
  private final AtomicLong randomLookups = new AtomicLong();

  private final class Counted extends ForwardingStore {
    private final KeyValueStore store;
    private byte[] last = new byte[0];

    Counted(KeyValueStore store) {
      this.store = store;
    }

    @Override
    protected KeyValueStore delegate() {
      return store;
    }

    @Override
    public byte[] get(KeyValueFamily family, byte[] key) throws KeyValueFault {
      randomLookups.addAndGet(Thread.currentThread().equals(worker) ? 1 : 0);
      return store.get(family, key);
    }

    @Override
    public List<byte[]> multiGet(KeyValueFamily family, List<byte[]> keys) throws KeyValueFault {
      for (byte[] key : keys) {
        randomLookups.addAndGet(Arrays.compareUnsigned(key, last) < 0 ? 1 : 0);
        last = key;
      }
      return store.multiGet(family, keys);
    }
  }

  /// Opens the device with an empty cache, and begins to count.
  private LogDeviceStore reopened() throws IOException {
    LogDeviceStore store =
        LogDeviceStore.open(
            CONFIG,
            machine.environment(
                Machine.CLUSTER,
                (path, families, log) -> new Counted(machine.databases.open(path, families, log))));
    worker = Thread.currentThread();
    machine.faults.reads().clear();
    return store;
  }

  private static void submit(LogDeviceStore store, int count, IntFunction<Mutation> change) {
    List<CompletableFuture<MutationOutcome>> all = new ArrayList<>();
    IntStream.range(0, count).forEach(n -> all.add(store.submit(change.apply(n))));
    all.forEach(one -> assertThat(one.join()).isInstanceOf(MutationOutcome.Stored.class));
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 3000})
  void scrubbingReadsAVolumeOnceFromFrontToBackWithoutTheIndex(int objects) throws IOException {
    try (LogDeviceStore store = machine.open(CONFIG)) {
      submit(store, objects, n -> Samples.put(n, 11, BODY));
    }
    try (LogDeviceStore store = reopened()) {
      store.audit();

      assertThat(store.auditReport().progress().passes()).isEqualTo(1);
      assertThat(randomLookups).hasValue(0);
      assertThat(machine.faults.reads().seeks()).isEqualTo(1);
      assertThat(machine.faults.reads().bytes()).isGreaterThan(objects * 1000L);
      assertThat(machine.faults.reads().cachedFiles()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {64, 640})
  void scrubbingSeeksOnceForABlobAndLooksUpOneInSixtyFour(int blobs) throws IOException {
    byte[] large = Samples.body(2, 4000);
    try (LogDeviceStore store = machine.open(CONFIG)) {
      for (int n = 0; n < blobs; n++) {
        assertThat(Samples.putBlob(store, n, 10, large)).isInstanceOf(MutationOutcome.Stored.class);
      }
    }
    try (LogDeviceStore store = reopened()) {
      store.audit();

      assertThat(machine.faults.reads().bytes()).isGreaterThan(blobs * 4000L);
      assertThat(randomLookups).hasValue(blobs / 64);
      assertThat(machine.faults.reads().seeks()).isLessThanOrEqualTo(1 + blobs + blobs / 64 * 3);
      assertThat(machine.faults.reads().cachedFiles().stream().map(Path::toString))
          .noneMatch(file -> file.contains("/blobs/"));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 3000})
  void compactionLooksUpTheEntriesOfAVolumeInTheOrderOfTheIndex(int objects) throws IOException {
    try (LogDeviceStore store = machine.open(CONFIG)) {
      submit(store, objects, n -> Samples.put(n, 11, BODY));
    }
    Path first = machine.volumes().getFirst();
    try (LogDeviceStore store = machine.open(CONFIG)) {
      submit(store, objects * 2 / 3, n -> Samples.delete(n, 20));
    }
    try (LogDeviceStore store = reopened()) {
      store.compact();

      assertThat(machine.volumes()).doesNotContain(first);
      assertThat(randomLookups).hasValue(0);
      Checks.isConsistent(store);
    }
  }

  @Test
  void repairReadsABlobFromFrontToBackAndStillChecksItsFooter() throws IOException {
    byte[] large = Samples.body(2, 300_000);
    try (LogDeviceStore store = machine.open(CONFIG)) {
      Samples.putBlob(store, 1, 10, large);
    }
    try (LogDeviceStore store = reopened()) {
      assertThat(readWhole(store)).isEqualTo(large);
      assertThat(machine.faults.reads().seeks()).as("the record, and the file").isEqualTo(2);

      machine.flip(
          machine.files(path -> path.toString().contains("/blobs/")).getFirst(), large.length + 40);
      assertThatThrownBy(() -> readWhole(store)).isInstanceOf(StoreFault.Damaged.class);
      assertThat(Checks.isLost(store, 1)).isTrue();
    }
  }

  private static byte[] readWhole(LogDeviceStore store) throws IOException {
    try (OpenObject object = store.openWhole(Samples.key(1)).orElseThrow()) {
      ByteBuffer body = ByteBuffer.allocate((int) object.size());
      object.read(0, body);
      return body.array();
    }
  }
}
