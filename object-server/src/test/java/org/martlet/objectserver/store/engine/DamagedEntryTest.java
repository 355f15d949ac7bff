package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.DiskSpace;
import org.martlet.common.disk.FaultyDisk;
import org.martlet.common.disk.SpaceMarks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.store.StoredObject;
import org.martlet.objectserver.volume.VolumeInfo;

/// Log entries that are damaged before the index has them, and the way back from quarantine.
class DamagedEntryTest {
  private static final byte[] OLD = Samples.body(1, 40);
  private static final byte[] NEW = Samples.body(2, 40);
  private static final byte[] LARGE = Samples.body(3, 70_000);
  private static final ObjectKey KEY = Samples.key(1);
  private static final long ENTRY = VolumeInfo.FIRST_RECORD;

  private final Machine machine = Machine.fresh();
  private ObjectRecord newest;
  private ObjectRecord meanwhile;

  enum Change {
    PUT,
    BLOB,
    POST,
    REGISTER,
    DELETE;

    MutationOutcome make(LogDeviceStore store) throws IOException {
      return switch (this) {
        case PUT -> store.submit(Samples.put(1, 200, NEW)).join();
        case BLOB -> Samples.putBlob(store, 1, 200, LARGE);
        case POST -> store.submit(Samples.post(1, 200, false)).join();
        case REGISTER -> store.submit(Samples.tags(KEY, Samples.at(100), 200)).join();
        case DELETE -> store.submit(Samples.delete(1, 200)).join();
      };
    }
  }

  /// The change is the first entry of the last volume.
  private Machine crashAfter(Change change, boolean isLast) throws IOException {
    try (LogDeviceStore store = machine.open()) {
      store.submit(Samples.put(1, 100, OLD)).join();
    }
    try (LogDeviceStore store = machine.open()) {
      change.make(store);
      newest = store.read(KEY).orElseThrow().record();
      if (!isLast) {
        store.submit(Samples.put(2, 300, NEW)).join();
      }
      return machine.asAfter(CrashChoice.keepNothing());
    }
  }

  private static Path volume(Machine of) {
    return of.volumes().getLast();
  }

  /// Empty if the read fails, or finds a loss record or nothing.
  private static Optional<ObjectRecord> served(LogDeviceStore store) throws IOException {
    try {
      store.open(KEY).ifPresent(OpenObject::close);
    } catch (StoreFault.Damaged e) {
      assertThat(e).hasMessageContaining("damaged");
    }
    return store
        .read(KEY)
        .map(StoredObject::record)
        .filter(record -> record.state().data().loss().isEmpty());
  }

  private static LogDeviceStore rebuilt(Machine machine) throws IOException {
    ClosedDevice.rebuildIndex(Machine.config(), machine.environment(Machine.CLUSTER));
    return machine.open();
  }

  @Tag("engine")
  @ParameterizedTest
  @EnumSource
  void noFlippedBitShowsTheEarlierStateAndARebuildBringsBackWhatIsLeft(Change change)
      throws IOException {
    Machine crashed = crashAfter(change, true);
    int entryEnd = machine.disk.contents().get(volume(machine)).length;
    int unrestored = 0;
    for (long at = ENTRY; at < entryEnd; at += 4) {
      Machine rotten = crashed.asAfter(CrashChoice.keepEverything());
      rotten.flip(volume(rotten), at);
      try (LogDeviceStore store = rotten.open()) {
        assertThat(served(store).orElse(newest)).as("byte %d", at).isEqualTo(newest);
        store.audit();
        assertThat(store.losses().count()).isEqualTo(change == Change.DELETE ? 0 : 1);
        store.compact();
      }
      try (LogDeviceStore store = rebuilt(rotten)) {
        assertThat(served(store).orElse(newest)).as("byte %d", at).isEqualTo(newest);
        unrestored += (int) store.losses().count();
        Checks.isConsistent(store);
      }
    }
    assertThat(unrestored).isEqualTo(change == Change.PUT ? NEW.length / 4 : 0);
  }

  private static void erase(Machine machine, long from, int length) throws IOException {
    try (DiskFile file = machine.disk.openForWrite(volume(machine))) {
      file.write(ByteBuffer.allocate(length), from);
      file.force(true);
    }
  }

  @ParameterizedTest
  @EnumSource
  void anEntryWithoutItsEnvelopeLeavesALossRecordThatAnySoundReplicaReplaces(Change change)
      throws IOException {
    Machine crashed = crashAfter(change, false);
    // The first loses the clocks too, and the second only the name.
    for (int from : new int[] {66, 170}) {
      Machine rotten = crashed.asAfter(CrashChoice.keepEverything());
      erase(rotten, ENTRY + from, 10);
      try (LogDeviceStore store = rotten.open()) {
        assertThat(store.losses().first(9)).hasSize(1);
        assertThat(served(store)).isEmpty();
      }
      try (LogDeviceStore store = rebuilt(rotten)) {
        assertThat(served(store)).isEmpty();
        assertThat(store.quarantine().gaps()).isZero();
        byte[] body = change == Change.PUT ? NEW : change == Change.BLOB ? LARGE : OLD;
        store
            .submit(
                new Mutation.Apply(
                    newest,
                    newest.state().isLive() ? Optional.of(Samples.inline(body)) : Optional.empty(),
                    Precondition.NONE,
                    DueTargets.NONE))
            .join();
        assertThat(served(store)).contains(newest);
      }
    }
  }

  @Test
  void anEntryWithoutItsHeaderIsAGapUntilACheckThatBeganLater() throws IOException {
    Machine crashed = crashAfter(Change.DELETE, false);
    erase(crashed, ENTRY, 64);
    crashed.open().close();
    try (LogDeviceStore store = crashed.open()) {
      store.checked(Duration.ofSeconds(1));
      assertThat(store.quarantine().gaps()).isOne();
      store.checked(Duration.ZERO);
      assertThat(store.quarantine().gaps()).isZero();
    }
  }

  @Test
  void aVolumeThatNoIndexKnewKeepsItsNumberAndComesBack() throws IOException {
    Machine crashed = crashAfter(Change.BLOB, false);
    Path volume = volume(crashed);
    Path away = Machine.ROOT.resolve("away");
    crashed.disk.rename(volume, away);
    try (LogDeviceStore store = crashed.open()) {
      assertThat(store.quarantine().gaps()).isOne();
      store.submit(Samples.put(2, 400, OLD)).join();
    }
    assertThat(crashed.volumes()).doesNotContain(volume);
    crashed.disk.rename(away, volume);

    try (LogDeviceStore store = crashed.open()) {
      assertThat(store.quarantine().gaps()).isZero();
      assertThat(served(store)).contains(newest);
      assertThat(store.read(Samples.key(2)).orElseThrow().record())
          .isEqualTo(Samples.record(2, 400, OLD));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aChangeOfTheEarlierStateDoesNotHideWhatAVolumeBringsBack(Change change) throws IOException {
    assertHasBothChanges(afterAVolumeWasAway(change));
  }

  /// The key's earlier state was changed while the volume with its newest change was away.
  private Machine afterAVolumeWasAway(Change change) throws IOException {
    Machine crashed = crashAfter(change, false);
    Path volume = volume(crashed);
    Path away = Machine.ROOT.resolve("away");
    crashed.disk.rename(volume, away);
    try (LogDeviceStore store = crashed.open()) {
      store.submit(Samples.tags(KEY, Samples.at(100), 150)).join();
      store.submit(Samples.post(1, 160, true)).join();
      meanwhile = store.read(KEY).orElseThrow().record();
    }
    crashed.disk.rename(away, volume);
    crashed.disk.syncDirectory(volume.getParent());
    return crashed;
  }

  private void assertHasBothChanges(Machine restarted) throws IOException {
    try (LogDeviceStore store = restarted.open()) {
      assertThat(served(store).orElseThrow().state())
          .isEqualTo(newest.state().merge(meanwhile.state()));
      Checks.isConsistent(store);
    }
  }

  @ParameterizedTest
  @EnumSource
  void noPowerCutDuringTheStartHidesWhatAVolumeBringsBack(Change change) throws IOException {
    Machine returned = afterAVolumeWasAway(change);
    List<Machine> cut = new CopyOnWriteArrayList<>();
    returned.power.beforeEachCall(() -> cut.add(returned.asAfter(CrashChoice.keepNothing())));
    try (LogDeviceStore store = returned.open()) {
      returned.power.beforeEachCall(() -> {});
    }

    assertThat(cut).isNotEmpty();
    for (Machine restarted : cut) {
      assertHasBothChanges(restarted);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aFullDiskDoesNotHideWhatAVolumeBringsBack(Change change) throws IOException {
    Machine returned = afterAVolumeWasAway(change);
    returned.disk.capacity(0);
    returned.open().close();
    returned.disk.capacity(Long.MAX_VALUE);

    assertHasBothChanges(returned);
  }

  @ParameterizedTest
  @CsvSource({"PUT, true", "POST, true", "BLOB, false", "DELETE, false"})
  void theSummaryOfAMissingVolumeHidesTheEarlierState(Change change, boolean hasIndex)
      throws IOException {
    Machine crashed = crashAfter(change, true);
    Path summary = machine.files(path -> path.toString().endsWith(".sum")).getLast();
    try (DiskFile file = crashed.disk.openForWrite(summary)) {
      file.write(ByteBuffer.wrap(machine.disk.contents().get(summary)), 0);
    }
    Path volume = volume(crashed);
    Path away = Machine.ROOT.resolve("away");
    crashed.disk.rename(volume, away);
    Machine started = hasIndex ? crashed : crashed.withoutIndex();
    try (LogDeviceStore store = started.open()) {
      assertThat(served(store)).isEmpty();
      assertThat(store.losses().count()).isEqualTo(change == Change.DELETE ? 0 : 1);
    }
    try (LogDeviceStore store = rebuilt(started)) {
      assertThat(served(store)).isEmpty();
    }
    started.disk.rename(away, volume);

    try (LogDeviceStore store = started.open()) {
      assertThat(served(store)).contains(newest);
      Checks.isConsistent(store);
    }
  }

  private static Predicate<Path> inQuarantine() {
    return path -> path.startsWith(Machine.ROOT.resolve("quarantine"));
  }

  private void assertRestoredByARebuild(byte[] body) throws IOException {
    try (LogDeviceStore store = rebuilt(machine);
        OpenObject object = store.open(KEY).orElseThrow()) {
      assertThat(object.object().record()).isEqualTo(newest);
      assertThat(Samples.bodyOf(object, 9000)).isEqualTo(body);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"CREATE", "WRITE"})
  void aVolumeStaysUntilItsDamagedBytesAreCopied(DiskOperation refused) throws IOException {
    crashAfter(Change.PUT, true);
    Path volume = volume(machine);
    machine.flip(volume, ENTRY + 170);
    machine.faults.inject(refused, inQuarantine(), FaultyDisk.Fault.NO_SPACE).andAllAfter();
    try (LogDeviceStore store = machine.open()) {
      assertThat(served(store)).isEmpty();
      store.compact();
      assertThat(machine.volumes()).contains(volume).hasSize(2);
      machine.faults.heal();
      store.compact();
    }

    assertThat(machine.volumes()).doesNotContain(volume);
    assertRestoredByARebuild(NEW);
  }

  @Test
  void compactionOfANearlyFullDiskCopiesTheDamagedBytesAndGoesOn() throws IOException {
    crashAfter(Change.PUT, true);
    Path volume = volume(machine);
    machine.flip(volume, ENTRY + 170);
    machine.faults.showSpace(Machine.ROOT, new DiskSpace(3L << 20, 1L << 30));
    DeviceStoreConfig usual = Machine.config();
    try (LogDeviceStore store =
        machine.open(
            new DeviceStoreConfig(
                usual.root(),
                usual.inlineLimit(),
                usual.volumeLimit(),
                SpaceMarks.DEFAULT,
                usual.queue(),
                usual.background(),
                usual.leafBits()))) {
      assertThat(served(store)).isEmpty();
      store.compact();
    }

    assertThat(machine.volumes()).doesNotContain(volume);
    assertRestoredByARebuild(NEW);
  }

  /// Deletes the object, and lets the device forget that as far as it may.
  private static void deleteAndReclaim(LogDeviceStore store) throws IOException {
    store.submit(Samples.delete(1, 500)).join();
    long sequence = store.lookup(KEY).orElseThrow().sequence();
    store.submit(new Mutation.Forget(KEY, Mutation.Forget.Reason.PURGED, sequence)).join();
  }

  private void compactAll() throws IOException {
    for (int round = 0; round < 3; round++) {
      try (LogDeviceStore store = machine.open()) {
        store.submit(Samples.put(9, 600 + round, OLD)).join();
        store.compact();
      }
    }
  }

  /// Within the reclaim age, the device has kept what hides the deleted object.
  @ParameterizedTest
  @CsvSource({"1, false", "8, false", "8, true"})
  void aVolumeThatIsPutBackBringsOnlyWhatIsStillLost(int days, boolean isCutShort)
      throws IOException {
    try (LogDeviceStore store = machine.open()) {
      store.submit(Samples.put(2, 100, NEW)).join();
      store.submit(Samples.put(1, 100, OLD)).join();
    }
    Path volume = volume(machine);
    byte[] whole = machine.disk.contents().get(volume);
    machine.disk.delete(volume);
    if (isCutShort) {
      putBack(volume, Arrays.copyOf(whole, (int) ENTRY + 8));
    }
    try (LogDeviceStore store = machine.open()) {
      deleteAndReclaim(store);
    }
    compactAll();
    machine.millis.addAndGet(Duration.ofDays(days).toMillis());
    putBack(volume, whole);

    try (LogDeviceStore store = rebuilt(machine)) {
      assertThat(store.read(KEY)).isEmpty();
      assertThat(store.read(Samples.key(2)).orElseThrow().record())
          .isEqualTo(Samples.record(2, 100, NEW));
      assertThat(store.quarantine().gaps()).isEqualTo(days == 1 ? 0 : 1);
      Checks.isConsistent(store);
    }
    assertThat(machine.volumes().stream().filter(inQuarantine())).hasSize(days == 1 ? 0 : 1);
  }

  @Test
  void aCompactedVolumeFromABackupGoesToQuarantine() throws IOException {
    try (LogDeviceStore store = machine.open()) {
      store.submit(Samples.put(1, 100, OLD)).join();
    }
    Path volume = volume(machine);
    byte[] backup = machine.disk.contents().get(volume);
    machine.millis.addAndGet(Duration.ofDays(8).toMillis());
    try (LogDeviceStore store = machine.open()) {
      deleteAndReclaim(store);
    }
    compactAll();
    putBack(volume, backup);

    try (LogDeviceStore store = rebuilt(machine)) {
      assertThat(store.read(KEY)).isEmpty();
      assertThat(store.quarantine().gaps()).isZero();
    }
    assertThat(machine.disk.contents())
        .containsEntry(Machine.ROOT.resolve("quarantine").resolve(volume.getFileName()), backup);
  }

  private void putBack(Path file, byte[] bytes) throws IOException {
    machine.disk.delete(file);
    try (DiskFile back = machine.disk.create(file)) {
      back.write(ByteBuffer.wrap(bytes), 0);
    }
  }

  @Test
  void scrubbingKeepsABlobThatComesBackWhileTheDeviceServes() throws IOException {
    try (LogDeviceStore store = machine.open()) {
      Change.BLOB.make(store);
      Path blob = machine.files(path -> path.toString().contains("/blobs/")).getFirst();
      Path away = Machine.ROOT.resolve("away");
      machine.disk.rename(blob, away);
      assertThat(served(store)).isEmpty();
      store.submit(Samples.delete(2, 1)).join();
      machine.disk.rename(away, blob);
      store.audit();
    }
    try (LogDeviceStore store = rebuilt(machine)) {
      assertThat(served(store)).isPresent();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POST", "REGISTER"})
  void earlierAttributesNeverStandInForThoseOfAMissingVolume(Change change) throws IOException {
    crashAfter(change, true);
    Path volume = volume(machine);
    Path away = Machine.ROOT.resolve("away");
    machine.disk.rename(volume, away);
    try (LogDeviceStore store = machine.open()) {
      assertThat(served(store)).isEmpty();
      store.compact();
    }
    try (LogDeviceStore store = rebuilt(machine)) {
      assertThat(served(store)).isEmpty();
    }
    machine.disk.rename(away, volume);

    try (LogDeviceStore store = machine.open();
        OpenObject object = store.open(KEY).orElseThrow()) {
      assertThat(object.object().record()).isEqualTo(newest);
      assertThat(Samples.bodyOf(object, 9000)).isEqualTo(OLD);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBodyComesBackFromQuarantineWhenItsVolumeIsCompacted(boolean isBlob) throws IOException {
    crashAfter(isBlob ? Change.BLOB : Change.PUT, true);
    Path volume = volume(machine);
    // The footer of the blob, or the name in the envelope.
    Path file =
        isBlob ? machine.files(path -> path.toString().contains("/blobs/")).getFirst() : volume;
    machine.flip(file, isBlob ? LARGE.length + 1 : ENTRY + 170);
    try (LogDeviceStore store = machine.open()) {
      assertThatThrownBy(() -> store.open(KEY)).isInstanceOf(StoreFault.Damaged.class);
      store.compact();
    }
    assertThat(machine.volumes()).doesNotContain(volume);

    assertRestoredByARebuild(isBlob ? LARGE : NEW);
  }
}
