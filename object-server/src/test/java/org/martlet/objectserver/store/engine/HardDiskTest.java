package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskInjection;
import org.martlet.common.disk.DiskKind;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk.Fault;
import org.martlet.common.disk.PowerLoss;
import org.martlet.common.disk.ReadCounts;
import org.martlet.common.replication.Loss;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.OpenBody;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.StoreFault;

/// What a device does differently if seeks are dear.
@Tag("slow")
class HardDiskTest {
  private static final int MIB = 1 << 20;
  private static final int PIECE = 128 << 10;
  private static final DeviceStoreConfig CONFIG = Machine.config().on(DiskKind.HDD);

  private final Machine machine = Machine.fresh();
  private final ReadCounts reads = machine.faults.reads();

  /// Reads objects 0 and 1 side by side, as two clients do.
  private void readBoth(DeviceStore store, byte[] body) throws IOException {
    reads.clear();
    try (OpenObject one = store.open(Samples.key(1)).orElseThrow();
        OpenObject other = store.open(Samples.key(0)).orElseThrow()) {
      one.expect(0, body.length);
      other.expect(0, body.length);
      for (int at = 0; at < body.length; at += PIECE) {
        for (OpenObject object : List.of(one, other)) {
          ByteBuffer piece = ByteBuffer.allocate(PIECE);
          object.read(at, piece);
          assertThat(piece.flip()).isEqualTo(ByteBuffer.wrap(body, at, PIECE));
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"HDD, 2", "SSD, 36"})
  void aLongBodyCostsOneSeekBesideAnotherReader(DiskKind kind, int seeks) throws IOException {
    byte[] body = Samples.body(1, 2 * MIB);
    try (DeviceStore store = machine.open(CONFIG.on(kind))) {
      store.submit(Samples.put(0, 10, body)).join();
      store.submit(Samples.put(1, 10, body)).join();
      readBoth(store, body);
      assertThat(reads.seeks()).isEqualTo(seeks);
    }
  }

  /// The record, each stretch, and the footer if the first stretch does not reach it.
  @ParameterizedTest
  @CsvSource({"8, 2", "17, 4"})
  void aBlobIsReadInLongStretches(int mebibytes, int seeks) throws IOException {
    byte[] body = Samples.body(1, mebibytes * MIB);
    try (DeviceStore store = machine.open(CONFIG)) {
      Samples.putBlob(store, 0, 10, body);
      Samples.putBlob(store, 1, 10, body);
      readBoth(store, body);
      assertThat(reads.seeks()).isEqualTo(2 * seeks);
      assertThat(reads.bytes()).isLessThan(2L * (body.length + PIECE));
    }
  }

  @Test
  void aBlobWithoutItsRecordCostsOneSeek() throws IOException {
    byte[] body = Samples.body(1, 2 * MIB);
    try (DeviceStore store = machine.open(CONFIG)) {
      Samples.putBlob(store, 1, 10, body);
      reads.clear();
      try (OpenBody open = store.openBody(Samples.key(1)).orElseThrow()) {
        ByteBuffer all = ByteBuffer.allocate((int) open.size());
        open.expect(0, open.size());
        open.read(0, all);
        assertThat(all.array()).isEqualTo(body);
        assertThat(open.crc32c()).isEqualTo(Hashing.crc32c().hashBytes(body).asInt());
      }
      assertThat(reads.seeks()).isOne();
    }
  }

  /// In the body, its checksums, and the footer's id, size and checksum of the whole.
  @ParameterizedTest
  @ValueSource(ints = {0, MIB, MIB + 64 + 16, MIB + 64 + 24, MIB + 64 + 32})
  void damageIsFoundWithoutTheRecord(int at) throws IOException {
    try (DeviceStore store = machine.open(CONFIG)) {
      Samples.putBlob(store, 1, 10, Samples.body(1, MIB));
      machine.flip(machine.files(path -> path.toString().contains("/blobs/")).getFirst(), at);
      try (OpenBody open = store.openBody(Samples.key(1)).orElseThrow()) {
        assertThatThrownBy(() -> open.read(0, ByteBuffer.allocate(10)))
            .isInstanceOf(StoreFault.Damaged.class);
      }
      assertThat(store.lookup(Samples.key(1)).orElseThrow().clocks().loss()).contains(Loss.BODY);
    }
  }

  @Test
  void nothingIsReadAheadPastARangeAndADamagedFooterIsStillFound() throws IOException {
    try (DeviceStore store = machine.open(CONFIG)) {
      Samples.putBlob(store, 1, 10, Samples.body(1, 5 * MIB));
      machine.flip(machine.files(path -> path.toString().contains("/blobs/")).getFirst(), 5 * MIB);
      reads.clear();
      try (OpenObject object = store.open(Samples.key(1)).orElseThrow()) {
        object.expect(MIB + 1, MIB + 11);
        assertThatThrownBy(() -> object.read(MIB + 1, ByteBuffer.allocate(10)))
            .isInstanceOf(StoreFault.Damaged.class);
      }
      assertThat(reads.bytes()).isLessThan(PIECE);
    }
  }

  @ParameterizedTest
  @CsvSource({"HDD, 8", "SSD, 30"})
  void mostSyncsOfFragmentsStoreNoNewSize(DiskKind kind, int sizes) throws IOException {
    try (DeviceStore store = machine.open(CONFIG.on(kind))) {
      store.submit(Samples.put(0, 10, new byte[2 * MIB])).join();
      Set<Long> seen = new HashSet<>();
      Path volume = machine.volumes().getLast();
      for (int n = 1; n <= 30; n++) {
        store.submit(Samples.put(n, 10, new byte[40_000])).join();
        try (DiskFile file = machine.disk.openForRead(volume)) {
          seen.add(file.size());
        }
      }
      assertThat(seen).hasSize(sizes);
    }
  }

  @ParameterizedTest
  @CsvSource({"HDD, 8, true", "HDD, 10, false", "SSD, 8, true", "SSD, 10, false"})
  void changesOutlastAStallWhileAProxyWaits(DiskKind kind, int seconds, boolean isStored)
      throws Exception {
    try (DeviceStore store = machine.open(Machine.config().on(kind))) {
      store.submit(Samples.put(0, 10, new byte[1])).join();
      DiskInjection stall =
          machine.faults.inject(
              DiskOperation.FORCE, path -> path.toString().endsWith(".vol"), Fault.HANG);
      var first = store.submit(Samples.put(1, 10, new byte[1]));
      assertThat(stall.awaitHang()).isTrue();
      var waiting = store.submit(Samples.put(2, 10, new byte[MIB]));
      machine.millis.addAndGet(1000L * seconds);
      stall.release();
      assertThat(first.join()).isInstanceOf(MutationOutcome.Stored.class);
      assertThat(waiting.join() instanceof MutationOutcome.Stored).isEqualTo(isStored);
    }
  }

  @Test
  void compactionReturnsTheSpaceOfLongBodiesAndCopiesTheOthersOnce() throws IOException {
    byte[] body = Samples.body(1, 4 * MIB);
    try (DeviceStore store = machine.open(CONFIG)) {
      for (int n = 0; n < 3; n++) {
        store.submit(Samples.put(n, 10, body)).join();
      }
    }
    // The kind of a disk is not a part of its format.
    try (LogDeviceStore store = machine.open(CONFIG.on(DiskKind.SSD))) {
      store.submit(Samples.delete(0, 20)).join();
      store.submit(Samples.delete(2, 20)).join();
      store.compact();
      assertThat(machine.volumes()).hasSize(1);
      assertThat(machine.disk.contents().get(machine.volumes().getFirst()).length)
          .isLessThan(body.length + PIECE);
      assertThat(bodyOf(store, 1)).contains(ByteBuffer.wrap(body));
    }
  }

  /// A long body, groups that get long zeros, and a long body over these zeros and past them.
  @Test
  void aPowerCutAtAnyCallKeepsWhatWasAcknowledged() throws IOException {
    List<byte[]> bodies =
        IntStream.range(0, 11)
            .mapToObj(n -> Samples.body(n, n % 10 == 0 ? MIB + 1 : 40_000))
            .toList();
    long longestCut = 0;
    for (int call = 1, stored = 0; stored < bodies.size(); call++) {
      Machine doomed = Machine.fresh();
      stored = storeUntil(call, doomed, bodies);
      try (LogDeviceStore store = doomed.crash(CrashChoice.random(new Random(call))).open(CONFIG)) {
        longestCut = Math.max(longestCut, store.recovery().cutBytes());
        assertThat(store.recovery().damagedBytes()).as("call %d", call).isZero();
        for (int n = 0; n < bodies.size(); n++) {
          Optional<ByteBuffer> found = bodyOf(store, n);
          if (n < stored || found.isPresent()) {
            assertThat(found)
                .as("call %d, body %d", call, n)
                .contains(ByteBuffer.wrap(bodies.get(n)));
          }
        }
      }
    }
    assertThat(longestCut).isGreaterThan(MIB / 2);
  }

  /// @return how many were acknowledged
  private static int storeUntil(int call, Machine doomed, List<byte[]> bodies) throws IOException {
    DeviceStore store = doomed.open(CONFIG);
    doomed.power.cutAt(doomed.power.calls() + call);
    int stored = 0;
    try {
      while (stored < bodies.size()
          && store.submit(Samples.put(stored, 10, bodies.get(stored))).join()
              instanceof MutationOutcome.Stored) {
        stored++;
      }
    } catch (PowerLoss e) {
      assertThat(doomed.power.isCut()).isTrue();
    }
    doomed.power.cut();
    Machine.abandon(store);
    return stored;
  }

  private static Optional<ByteBuffer> bodyOf(DeviceStore store, int n) throws IOException {
    try (OpenObject object = store.open(Samples.key(n)).orElse(null)) {
      return object == null
          ? Optional.empty()
          : Optional.of(ByteBuffer.wrap(Samples.bodyOf(object, PIECE)));
    }
  }
}
