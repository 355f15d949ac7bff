package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.common.device.DeviceIdentity.FORMAT_VERSION;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk.Fault;
import org.martlet.common.kv.KeyValueFamily;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueOpener;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.LogUse;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.MutationOutcome;

/// Opens the golden devices of older formats. The tests of each format say what they must hold.
class RaiseAtOpeningTest {
  /// Folders of `golden/`, and after a colon the index that the device has.
  static final List<String> DEVICES =
      List.of(
          "format-1",
          "format-1-every-kind",
          "format-1-every-kind:index-2.txt",
          "format-1-every-kind:index-3.txt",
          "format-2",
          "format-3",
          "format-3-fragments",
          "format-3-fragments:../format-3-fragments/index.txt",
          "format-4");

  private static final byte[] BODY = Samples.body(1, 2900);

  private static Machine with(String device) throws IOException {
    String[] names = device.split(":", -1);
    Path folder = Path.of("src/test/resources/golden", names[0]);
    Machine machine = Machine.fresh();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        if (!file.toString().endsWith(".txt")) {
          GoldenDevice.install(
              machine, folder.relativize(file).toString(), Files.readAllBytes(file));
        }
      }
    }
    if (names.length > 1) {
      GoldenDevice.installIndex(machine, names[1]);
    }
    return machine.crash(CrashChoice.keepEverything());
  }

  private static int format(Machine machine) throws IOException {
    return DeviceIdentity.read(machine.disk, Machine.ROOT).formatVersion();
  }

  /// Opens the device, and returns its records after checking that it is raised and sound.
  private static Map<ObjectKey, Reference.Held> opened(Machine machine) throws IOException {
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      assertThat(store.format()).isEqualTo(FORMAT_VERSION).isEqualTo(format(machine));
      assertThat(store.recovery().damagedBytes()).isZero();
      Checks.isConsistent(store);
      assertThat(machine.disk.list(Machine.ROOT.resolve("quarantine")))
          .as("only the torn end of a new volume")
          .allMatch(name -> name.matches("log-.*-0+400"));
      return CrashInvariants.found(store);
    }
  }

  /// Every state that a power loss may leave while the device opens, stores an object, and closes.
  private static List<CrashState> crashesOfFirstRun(Machine machine) throws IOException {
    List<CrashState> states = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    machine.power.beforeEachCall(
        () ->
            CrashState.of(machine, "call " + machine.power.calls(), List.of()).stream()
                .filter(state -> seen.add(state.fingerprint()))
                .forEach(states::add));
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      assertThat(store.submit(Samples.put(99, 100, BODY)).join())
          .isInstanceOf(MutationOutcome.Stored.class);
    }
    return states;
  }

  @ParameterizedTest
  @FieldSource("DEVICES")
  void aPowerLossAtAnyStepOfTheFirstRunLosesNothing(String device) throws IOException {
    Map<ObjectKey, Reference.Held> whole = opened(with(device));
    assertThat(whole).isNotEmpty();
    Set<Integer> formats = new HashSet<>();

    for (CrashState state : crashesOfFirstRun(with(device))) {
      Machine machine = state.boot(7);
      if (format(machine) < FORMAT_VERSION) {
        assertThat(machine.files(path -> path.toString().matches(".*\\.(sum|uploads)"))).isEmpty();
      }
      formats.add(format(machine));
      Map<ObjectKey, Reference.Held> found = opened(machine);
      found.remove(Samples.key(99));
      assertThat(found).as(state.name()).isEqualTo(whole);
    }

    assertThat(formats).containsExactlyInAnyOrder(format(with(device)), FORMAT_VERSION);
  }

  /// Such a volume has neither a summary nor a place in the index, like one that has come back
  /// after its compaction.
  @Test
  void aVolumeThatHoldsOnlyGarbageStaysInTheLog() throws IOException {
    Machine old = Machine.fresh();
    try (LogDeviceStore store = old.open(Machine.smallConfig())) {
      for (int ticks = 1; ticks <= 7; ticks++) {
        store.submit(Samples.put(1, ticks, BODY)).join();
      }
    }
    old.lowerToFormat4();

    for (CrashState state : crashesOfFirstRun(old.crash(CrashChoice.keepEverything()))) {
      Machine machine = state.boot(7);
      assertThat(opened(machine)).as(state.name()).containsKey(Samples.key(1));
      assertThat(opened(machine)).as(state.name()).containsKey(Samples.key(1));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"CREATE", "WRITE", "FORCE", "RENAME"})
  void aFullDiskServesReadsAndIsRaisedWhenItHasSpace(DiskOperation failing) throws IOException {
    String device = "format-1-every-kind:index-3.txt";
    Map<ObjectKey, Reference.Held> whole = opened(with(device));
    Machine machine = with(device);
    machine.faults.inject(failing, path -> path.toString().contains("device.json"), Fault.NO_SPACE);

    try (LogDeviceStore store =
        LogDeviceStore.open(
            Machine.smallConfig(), machine.environment(Machine.CLUSTER, scratchOf(machine)))) {
      assertThat(CrashInvariants.found(store)).isEqualTo(whole);
      Checks.isConsistent(store);
      assertThat(store.submit(Samples.put(99, 100, BODY)).join())
          .isInstanceOf(MutationOutcome.InsufficientStorage.class);
      assertThat(store.format()).isOne().isEqualTo(format(machine));
      assertThat(store.awaitsSpace()).isTrue();
    }
    assertThat(machine.disk.exists(Machine.ROOT.resolve("object.uploads"))).isFalse();

    machine.faults.heal();
    assertThat(opened(machine)).isEqualTo(whole);
  }

  private static KeyValueOpener scratchOf(Machine machine) {
    return new KeyValueOpener() {
      @Override
      public KeyValueStore open(Path directory, List<KeyValueFamily> families, LogUse log) {
        throw new AssertionError("the index of an older format must not change");
      }

      @Override
      public KeyValueStore openScratchCopy(
          Path directory, List<KeyValueFamily> families, LogUse log) throws KeyValueFault {
        return machine
            .asAfter(CrashChoice.keepEverything())
            .databases
            .open(directory, families, log);
      }
    };
  }

  @Test
  void aDiskThatFailsWritesIsNotOpenedAndStaysAsItWas() throws IOException {
    Machine machine = with("format-2");
    machine.faults.inject(DiskOperation.CREATE, Fault.IO_ERROR);

    assertThatThrownBy(() -> machine.open(Machine.smallConfig())).isInstanceOf(DiskFault.class);

    assertThat(format(machine)).isEqualTo(2);
    machine.faults.heal();
    assertThat(opened(machine)).isEqualTo(opened(with("format-2")));
  }
}
