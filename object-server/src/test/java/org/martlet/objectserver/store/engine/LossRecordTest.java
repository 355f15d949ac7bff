package org.martlet.objectserver.store.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.device.Database;
import org.martlet.common.device.FastName;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.Loss;
import org.martlet.objectserver.state.DataVersion;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.volume.VolumeInfo;

/// What takes the place of damaged records on one device.
class LossRecordTest {
  private static final byte[] OLD = Samples.body(1, 100);
  private static final byte[] NEW = Samples.body(2, 100);
  private static final ObjectKey KEY = Samples.key(1);

  private final Machine machine = Machine.fresh();

  /// Each state lies in a volume of its own.
  @BeforeEach
  void overwrite() throws IOException {
    try (LogDeviceStore store = machine.open()) {
      store.submit(Samples.put(1, 100, OLD)).join();
    }
    try (LogDeviceStore store = machine.open()) {
      store.submit(Samples.put(1, 200, NEW)).join();
    }
  }

  private static DataVersion loss(LogDeviceStore store) throws IOException {
    try (OpenObject object = store.open(KEY).orElseThrow()) {
      DataVersion data = object.object().record().state().data();
      assertThat(data.timestamp()).isEqualTo(Timestamp.ofTicks(200));
      assertThat(data.size()).isZero();
      assertThat(object.crc32c()).isEqualTo(0xffffffff);
      assertThat(store.losses().count()).isOne();
      return data;
    }
  }

  private static void push(LogDeviceStore store, long ticks, byte[] body) {
    store
        .submit(
            new Mutation.Apply(
                Samples.record(1, ticks, body),
                Optional.of(Samples.inline(body)),
                Precondition.NONE,
                DueTargets.NONE))
        .join();
  }

  @Test
  @Tag("slow")
  void whicheverByteRotsOnlyASoundReplicaReplacesTheLoss() throws IOException {
    Path volume = machine.volumes().getLast();
    Set<String> forms = new HashSet<>();
    for (long at = VolumeInfo.FIRST_RECORD;
        at < machine.disk.contents().get(volume).length;
        at += 7) {
      Machine rotten = machine.asAfter(CrashChoice.keepEverything());
      rotten.flip(volume, at);
      try (LogDeviceStore store = rotten.open()) {
        store.audit();
        push(store, 100, OLD);
        store.compact();
      }
      try (LogDeviceStore store =
          rotten.asAfter(CrashChoice.keepEverything()).withoutIndex().open()) {
        assertThat(store.read(KEY).orElseThrow().record().state().data().timestamp())
            .isEqualTo(Timestamp.ofTicks(200));
      }
      try (LogDeviceStore store = rotten.open()) {
        forms.add(loss(store).etag().low() + " " + loss(store).headers().get("X-Backend-Lost"));
        store.audit();
        assertThat(store.auditReport().alarms()).isEmpty();
        assertThat(store.inspect(KEY).isSound()).isFalse();

        push(store, 200, NEW);

        assertThat(store.read(KEY).orElseThrow().record()).isEqualTo(Samples.record(1, 200, NEW));
        assertThat(store.losses().count()).isZero();
        Checks.isConsistent(store);
      }
    }
    assertThat(forms)
        .containsOnly("2 unknown", "4 100 " + Samples.record(1, 200, NEW).state().data().etag());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1030, 1100})
  @Tag("slow")
  void noPowerCutDuringTheStartForgetsWhatAShortVolumeHad(int length) throws IOException {
    try (DiskFile file = machine.disk.openForWrite(machine.volumes().getLast())) {
      file.truncate(length);
      file.force(true);
    }
    List<CrashState> states = new CopyOnWriteArrayList<>();
    machine.power.beforeEachCall(() -> states.addAll(CrashState.of(machine, "start", List.of())));
    try (LogDeviceStore store = machine.open()) {
      machine.power.beforeEachCall(() -> {});
      assertThat(store.losses().first(1).getFirst().path()).hasToString("/.lost/name/unknown");
      store.losses().name(KEY, Samples.record(1, 200, NEW).path());
      assertThat(loss(store).etag()).isEqualTo(new Etag(0, 3));
    }

    assertThat(states).isNotEmpty();
    for (CrashState state : states) {
      try (LogDeviceStore store = state.boot(7).open()) {
        assertThat(loss(store).etag()).isEqualTo(new Etag(0, 2));
      }
    }
  }

  @Test
  void aPassingReadErrorDoesNotCostTheAttributes() throws IOException {
    Path volume = machine.volumes().getLast();
    machine.flip(volume, machine.disk.contents().get(volume).length - 50);
    try (LogDeviceStore store = machine.open()) {
      machine
          .faults
          .inject(DiskOperation.READ, volume::equals, FaultyDisk.Fault.IO_ERROR)
          .atCall(2);

      assertThatThrownBy(() -> store.open(KEY)).isInstanceOf(StoreFault.Damaged.class);
      store.audit();

      assertThat(loss(store).loss()).contains(Loss.BODY);
    }
  }

  @Test
  void theCommandThatRebuildsTheIndexAsksTheOldOneFirst() throws IOException {
    machine.disk.delete(machine.volumes().getLast());
    ClosedDevice.rebuildIndex(Machine.config(), machine.environment(Machine.CLUSTER));
    try (LogDeviceStore store = machine.open()) {
      assertThat(loss(store).etag()).isEqualTo(new Etag(0, 2));
    }
  }

  private static String quarantined(Machine machine) {
    return machine.files(path -> path.toString().contains("/quarantine/log-")).stream()
        .map(path -> new String(machine.disk.contents().get(path), ISO_8859_1))
        .collect(Collectors.joining());
  }

  /// With the index, the damage is known as such. Without, it looks like the end of a crash.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whatIsLeftOfASmallBodyOutlastsItsVolume(boolean hasIndex) throws IOException {
    Path volume = machine.volumes().getLast();
    String body = new String(NEW, ISO_8859_1);
    machine.flip(volume, new String(machine.disk.contents().get(volume), ISO_8859_1).indexOf(body));
    if (!hasIndex) {
      for (Path summary : machine.files(path -> path.toString().endsWith(".sum"))) {
        machine.disk.delete(summary);
      }
    }

    Machine started = hasIndex ? machine : machine.withoutIndex();
    try (LogDeviceStore store = started.open()) {
      store.audit();
      store.compact();
    }

    assertThat(quarantined(started.asAfter(CrashChoice.keepNothing()))).contains(body.substring(1));
  }

  @Test
  void compactionKeepsAnEntryThatNoIndexKnows() throws IOException {
    try (LogDeviceStore store = machine.open()) {
      store.submit(Samples.put(2, 300, OLD)).join();
    }
    Path volume = machine.volumes().get(1);
    machine.flip(volume, VolumeInfo.FIRST_RECORD + 10);
    for (Path summary : machine.files(path -> path.toString().endsWith(".sum"))) {
      machine.disk.delete(summary);
    }

    Machine started = machine.withoutIndex();
    try (LogDeviceStore store = started.open()) {
      store.compact();
    }

    assertThat(started.volumes()).doesNotContain(volume);
    assertThat(quarantined(started)).contains(new String(NEW, ISO_8859_1));
  }

  /// @param length of the last volume; -1 if it is missing
  @ParameterizedTest
  @CsvSource({"-1, false", "1030, false", "-1, true", "1030, true"})
  void withTheIndexOnAnSsdOnlyAnOlderImageOfTheDiskGoesBack(int length, boolean isImage)
      throws IOException {
    Path base =
        Machine.ROOT.resolveSibling(new FastName(UUID.randomUUID(), Database.INDEX, 1).toString());
    machine.disk.createDirectory(base);
    Database.INDEX.setBase(machine.disk, Machine.ROOT, base);
    try (LogDeviceStore store = machine.open()) {
      store.submit(Samples.put(1, 300, OLD)).join();
    }
    Path volume = machine.volumes().getLast();
    try (DiskFile file = machine.disk.openForWrite(volume)) {
      file.truncate(Math.max(0, length));
    }
    if (length < 0) {
      machine.disk.delete(volume);
    }
    if (isImage) {
      machine.disk.delete(Collections.max(machine.files(path -> path.toString().endsWith(".sum"))));
    }

    try (LogDeviceStore store = machine.open()) {
      assertThat(store.losses().count()).isEqualTo(isImage ? 0 : 1);
      assertThat(store.read(KEY).orElseThrow().record().state().data().timestamp())
          .isEqualTo(Timestamp.ofTicks(isImage ? 200 : 300));
    }
  }

  @Test
  void aLargeBodyOutlastsItsDamagedEntryAtTheEndOfACrash() throws IOException {
    Machine crashed;
    try (LogDeviceStore store = machine.open()) {
      Samples.putBlob(store, 2, 300, Samples.body(3, 300_000));
      crashed = machine.asAfter(CrashChoice.keepNothing());
    }
    crashed.flip(crashed.volumes().getLast(), VolumeInfo.FIRST_RECORD + 10);

    try (LogDeviceStore store = crashed.open()) {
      assertThat(store.recovery().indexRebuilt()).isFalse();
      assertThat(crashed.files(path -> path.toString().contains("/quarantine/blob-"))).hasSize(1);
    }
  }
}
