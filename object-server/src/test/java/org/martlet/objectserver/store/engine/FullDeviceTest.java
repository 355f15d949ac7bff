package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.disk.SpaceMarks;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.kv.KeyValueFamily;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueOpener;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.LogUse;
import org.martlet.common.model.ObjectPath;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.BlobWriter;
import org.martlet.objectserver.store.DeviceStatus;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;

/// What a device still does when clients have filled it.
@Tag("slow")
class FullDeviceTest {
  private static final int CAPACITY = 4 << 20;
  private static final byte[] BODY = Samples.body(1, 20_000);
  private static final MutationOutcome FULL = new MutationOutcome.InsufficientStorage();

  private final Machine machine = Machine.fresh();
  private LogDeviceStore store;

  @BeforeEach
  void open() throws IOException {
    open(15);
  }

  /// So that the marks lie further apart than the zeros ahead of a volume's end reach.
  private void reopenWithALargeReserve() throws IOException {
    store.close();
    open(40);
  }

  private void open(int reservePercent) throws IOException {
    DeviceStoreConfig usual = Machine.config();
    machine.disk.capacity(CAPACITY);
    store =
        machine.open(
            new DeviceStoreConfig(
                usual.root(),
                usual.inlineLimit(),
                usual.volumeLimit(),
                SpaceMarks.ofPercent(reservePercent, 0.5),
                usual.queue(),
                usual.background(),
                usual.leafBits()));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private MutationOutcome submit(Mutation mutation) {
    machine.millis.addAndGet(2000);
    return store.submit(mutation).join();
  }

  private void stores(Mutation mutation) {
    assertThat(submit(mutation)).isInstanceOf(MutationOutcome.Stored.class);
  }

  /// @return how many were stored before the device was full
  private int flood(IntFunction<Mutation> mutations) {
    int count = 0;
    MutationOutcome outcome;
    while ((outcome = submit(mutations.apply(count))) instanceof MutationOutcome.Stored) {
      count++;
    }
    assertThat(outcome).isEqualTo(FULL);
    return count;
  }

  private int fill() {
    return flood(n -> Samples.put(n, 10, BODY));
  }

  private static Mutation own(int n, String account, String container) {
    return own(n, 10, account, container);
  }

  private static Mutation own(int n, int at, String account, String container) {
    byte[] body = Samples.body(n, 500);
    ObjectRecord usual = Samples.record(n, at, body);
    return new Mutation.Put(
        new ObjectRecord(usual.key(), ObjectPath.object(account, container, "x"), usual.state()),
        Samples.inline(body),
        Precondition.NONE,
        DueTargets.NONE);
  }

  @Test
  void smallWritesGoOnWhenBodiesAreRefused() {
    fill();

    assertThat(store.status()).isInstanceOf(DeviceStatus.LowSpace.class);
    stores(Samples.post(0, 20, true));
    stores(Samples.tags(Samples.key(1), Samples.at(10), 20));
    stores(Samples.marker(2, 20));
    stores(own(9_000, ".users", "cluster"));
    stores(own(9_001, ".encryption", "keys"));
  }

  @Test
  void noFloodOfSmallWritesShutsOutDeletionsKeysOrTheRecord() throws IOException {
    reopenWithALargeReserve();
    stores(Samples.marker(8_000, 20));
    fill();

    assertThat(flood(n -> Samples.tags(Samples.key(0), Samples.at(10), 20 + n))).isPositive();
    assertThat(flood(n -> Samples.marker(1, 20 + n))).isPositive();
    flood(n -> Samples.delete(10_000 + n, 20));
    assertThat(submit(own(9_000, ".buckets", "c"))).isEqualTo(FULL);
    assertThat(flood(n -> own(20_000 + n, ".users", "keys"))).isPositive();

    stores(Samples.delete(2, 20));
    stores(Samples.removal(8_000, 20, 30));
    stores(own(9_001, ".users", "revocations"));
    stores(own(9_002, ".users", "cluster"));
  }

  @Test
  void markersThatTakeTheLastRoomLeaveEnoughForDeletionsAndCompaction() throws IOException {
    reopenWithALargeReserve();
    int count = fill();
    machine.disk.capacity(CAPACITY - machine.disk.space(Machine.ROOT).usable() + 300_000);

    assertThat(flood(n -> Samples.marker(1, 20 + n))).isPositive();

    for (int n = 0; n < count; n += 2) {
      stores(Samples.delete(n, 20));
    }
    store.compact();
    assertThat(machine.disk.space(Machine.ROOT).usable()).isGreaterThan(CAPACITY / 4);
  }

  /// What a scratch copy of the index learns is lost with it. The index on the disk would then
  /// point into volumes that are gone.
  @Test
  void aDeviceWithAScratchIndexNeitherCompactsNorCountsItAsFlushed() throws IOException {
    int count = fill();
    for (int n = 0; n < count; n++) {
      stores(Samples.delete(n, 20));
    }
    store.close();
    KeyValueOpener onlyScratch =
        new KeyValueOpener() {
          @Override
          public KeyValueStore open(Path directory, List<KeyValueFamily> families, LogUse log)
              throws KeyValueFault {
            throw new KeyValueFault(KeyValueFault.Kind.NO_SPACE, "no space");
          }

          @Override
          public KeyValueStore openScratchCopy(
              Path directory, List<KeyValueFamily> families, LogUse log) throws KeyValueFault {
            return machine.databases.open(directory, families, log);
          }
        };
    store =
        LogDeviceStore.open(Machine.config(), machine.environment(Machine.CLUSTER, onlyScratch));
    List<Path> volumes = machine.volumes();
    List<String> calls = new CopyOnWriteArrayList<>();
    machine.power.beforeEachCall(() -> calls.add("a write or a flush"));

    for (int pass = 0; pass < 3; pass++) {
      machine.millis.addAndGet(60_000);
      store.compact();
    }
    store.checkpoint();

    assertThat(calls).isEmpty();
    assertThat(machine.volumes()).isEqualTo(volumes);
  }

  @Test
  void noFloodOfRevocationsShutsOutDeletionsUsersOrTheRecord() throws IOException {
    reopenWithALargeReserve();
    fill();
    assertThat(flood(n -> own(20_000 + n, ".users", "revocations"))).isPositive();

    stores(Samples.delete(2, 20));
    stores(own(9_001, ".users", "users"));
    stores(own(9_002, ".users", "cluster"));
  }

  @Test
  void noFloodOfKeysKeepsALedgerFromBeingChanged() throws IOException {
    reopenWithALargeReserve();
    stores(own(9_000, 10, ".ledgers", "uploads"));
    fill();
    flood(n -> own(20_000 + n, ".users", "keys"));

    stores(own(9_000, 20, ".ledgers", "uploads"));
    assertThat(submit(own(9_001, ".ledgers", "uploads"))).as("a new one").isEqualTo(FULL);
  }

  @Test
  void aBodyOfUnknownLengthStopsAtTheReserve() throws IOException {
    try (BlobWriter writer = store.newBlob()) {
      assertThatThrownBy(
              () -> {
                while (true) {
                  writer.write(ByteBuffer.wrap(BODY));
                }
              })
          .isInstanceOfSatisfying(StoreFault.class, e -> assertThat(e.refusal()).isPresent());
      assertThat(machine.disk.space(Machine.ROOT).usable()).isGreaterThan(CAPACITY / 7);
    }
  }

  @Test
  void aCopyThatADeletionNeedsMayUseTheReserve() {
    Mutation copy = Samples.put(fill(), 10, BODY);

    assertThat(store.submit(copy, SpaceUse.METADATA).join())
        .isInstanceOf(MutationOutcome.Stored.class);
  }

  @Test
  void aRecordThatItHasAlreadyNeedsNoRoom() {
    fill();

    Mutation again =
        new Mutation.Apply(
            Samples.record(0, 10, BODY),
            Optional.of(Samples.inline(BODY)),
            Precondition.NONE,
            DueTargets.NONE);
    assertThat(submit(again)).isInstanceOf(MutationOutcome.Superseded.class);
  }

  @Test
  void aDeviceThatIsSmallerThanOneVolumeGetsItsSpaceBack() throws IOException {
    int count = fill();
    for (int n = 0; n < count; n += 2) {
      stores(Samples.delete(n, 20));
    }

    store.compact();

    assertThat(machine.disk.space(Machine.ROOT).usable()).isGreaterThan(CAPACITY * 2L / 5);
    stores(Samples.put(count, 10, BODY));
    Checks.isConsistent(store);
  }

  @Test
  void theGarbageOfTheOpenVolumeGoesWhenSpaceIsShort() throws IOException {
    for (int n = 0; n < 20; n++) {
      stores(Samples.put(0, 10 + n, BODY));
    }
    store.compact();
    assertThat(store.compaction().freedBytes()).as("with ample space").isZero();

    machine.disk.capacity(CAPACITY - machine.disk.space(Machine.ROOT).usable() + 100_000);
    machine.millis.addAndGet(2000);
    store.compact();

    assertThat(store.compaction().freedBytes()).isGreaterThan(19L * BODY.length);
  }
}
