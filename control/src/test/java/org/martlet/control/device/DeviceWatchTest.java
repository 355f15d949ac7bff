package org.martlet.control.device;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.device.DeviceHost;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.DeviceLocked;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.device.RejoinRule;
import org.martlet.common.device.ServedDevices;
import org.martlet.common.disk.CrashDisk;
import org.martlet.common.disk.PowerSwitch;
import org.martlet.common.disk.RealDisk;
import org.martlet.control.witness.Continuity;

/// When a running service opens and closes a device.
class DeviceWatchTest implements DeviceHost, DeviceSlot.Eyes, Continuity {
  private static final Sight OLD = new Sight.Device(new UUID(0, 1), Path.of("/d1"));
  private static final Sight NEW = new Sight.Device(new UUID(0, 2), Path.of("/d1"));
  private static final Sight UNMOUNTED = new Sight.NoDevice("no disk");
  private static final Sight FAILING = new Sight.Unreadable("EIO");

  private final List<String> calls = new ArrayList<>();
  private Sight sight = OLD;
  private Optional<String> failure = Optional.empty();
  private boolean hangs;
  private boolean workHangs;
  private boolean stale;
  private boolean locked;
  private boolean awaitsSpace;
  private boolean isExpected;
  private boolean wasExpectedWhenAdmitted;
  private final CrashDisk disk = new CrashDisk(new PowerSwitch(), Path.of("/d1"));
  private final DeviceSlot slot = new DeviceSlot("d1", Path.of("/d1"), this, this, this, disk);
  private Optional<String> outdated = Optional.empty();

  @Override
  public void recall(Path directory) {}

  @Override
  public void admit(Path directory) {
    wasExpectedWhenAdmitted = isExpected;
    outdated = Optional.empty();
  }

  @Override
  public void stamp() {}

  @Override
  public Optional<String> keep(long changes) {
    return outdated;
  }

  @Override
  public boolean deservesAnotherTry() {
    return false;
  }

  @Override
  public Sight look() {
    return sight;
  }

  @Override
  public boolean isFree(Path lock) {
    return !locked;
  }

  @Override
  public void expect(String name, Path directory) {
    isExpected = true;
  }

  @Override
  public void open(String name, Path directory) throws DeviceRefused {
    calls.add("open");
    failure = Optional.empty();
    if (locked) {
      throw new DeviceLocked(directory, directory.resolve("lock"));
    }
    if (stale) {
      throw new DeviceRefused("stale");
    }
  }

  @Override
  public void refuse(String name, Path directory, String reason) {
    calls.add("refuse: " + reason);
  }

  @Override
  public Optional<String> failure(String name) {
    return failure;
  }

  @Override
  public boolean awaitsSpace(String name) {
    return awaitsSpace;
  }

  @Override
  public long changes(String name) {
    return 0;
  }

  @Override
  public boolean release(String name, String why) {
    calls.add("release");
    return !hangs;
  }

  @Override
  public void forget(String name) {
    calls.add("forget");
  }

  /// What happens when the slot sees this.
  private List<String> seeing(Sight now) {
    calls.clear();
    sight = now;
    slot.follow();
    slot.keepWorking(
        device -> {
          calls.add("work");
          return () -> calls.add("stop") && !workHangs;
        });
    return calls;
  }

  @Test
  void opensADeviceWhenItAppearsAndNothingElse() {
    assertThat(seeing(UNMOUNTED)).containsExactly("refuse: no disk");
    assertThat(seeing(UNMOUNTED)).isEmpty();
    assertThat(seeing(OLD)).containsExactly("open", "work");
    assertThat(seeing(OLD)).isEmpty();
    assertThat(seeing(new Sight.Nothing())).containsExactly("stop", "release", "forget");
    assertThat(slot.isTaken()).isFalse();
  }

  @Test
  void aDeviceWhoseDatabaseHadNoSpaceIsOpenedAgainWithRoomAndNotAtEachLook() {
    seeing(OLD);
    disk.capacity(0);
    awaitsSpace = true;
    assertThat(seeing(OLD)).isEmpty();

    disk.capacity(1 << 20);
    assertThat(seeing(OLD)).containsExactly("stop", "release", "open", "work");
    assertThat(seeing(OLD)).as("that has not helped").isEmpty();

    disk.capacity(3 << 20);
    assertThat(seeing(OLD)).contains("open");
  }

  @Test
  void listingsThatCouldNotBeOpenedForLackOfSpaceGetAnotherTry() {
    disk.capacity(0);
    seeing(OLD);
    failure = Optional.of("no space");
    awaitsSpace = true;
    assertThat(seeing(OLD)).containsExactly("stop", "release");

    disk.capacity(1 << 20);

    assertThat(seeing(OLD)).containsExactly("open", "work");
  }

  @Test
  void aDeviceCountsAsBeingOpenedWhileItsDatabaseMoves() {
    seeing(OLD);
    assertThat(wasExpectedWhenAdmitted).isTrue();
  }

  @Test
  void aDeviceThatTurnsOutToBeOutdatedIsAdmittedAgain() {
    seeing(OLD);
    outdated = Optional.of("a later state is known");

    assertThat(seeing(OLD)).containsExactly("stop", "release", "open", "work");
    assertThat(seeing(OLD)).isEmpty();
  }

  @Test
  void aFailedDeviceStaysClosedUntilItWasAway() {
    seeing(OLD);
    failure = Optional.of("fsync failed");

    assertThat(seeing(OLD)).containsExactly("stop", "release");
    assertThat(seeing(FAILING)).isEmpty();
    assertThat(seeing(OLD)).isEmpty();
    assertThat(seeing(UNMOUNTED)).containsExactly("refuse: no disk");
    assertThat(seeing(OLD)).containsExactly("open", "work");
  }

  @Test
  void aDiskThatDiesWithoutRequestsIsClosed() {
    seeing(OLD);

    assertThat(seeing(FAILING)).containsExactly("stop", "release");
  }

  /// The end of an old pass would let the new disk vote, and an old write would land on it.
  @Test
  void aNewDiskWaitsUntilNothingWorksOnTheOldOne() {
    seeing(OLD);
    workHangs = true;
    assertThat(seeing(NEW)).containsExactly("stop", "release");
    workHangs = false;
    hangs = true;
    assertThat(seeing(NEW)).containsExactly("stop", "release");
    assertThat(slot.open()).isFalse();
    hangs = false;

    assertThat(seeing(NEW)).containsExactly("release", "open", "work");
  }

  @Test
  void anOperatorClosesADeviceAndOpensItAgain() {
    seeing(OLD);

    assertThat(slot.close()).isTrue();
    assertThat(slot.close()).isTrue();
    assertThat(seeing(OLD)).isEmpty();
    assertThat(slot.open()).isTrue();
    assertThat(slot.open()).isTrue();
    assertThat(calls).containsExactly("open");
  }

  @Test
  void aRefusedDeviceIsTriedAgainOnlyOnRequest() {
    stale = true;
    assertThat(seeing(OLD)).containsExactly("open", "refuse: stale");
    stale = false;
    assertThat(seeing(OLD)).isEmpty();

    slot.open();

    assertThat(calls).containsExactly("open");
  }

  @Test
  void aDeviceThatACommandReadsDuringTheStartIsOpenedAfterIt() {
    locked = true;
    assertThat(seeing(OLD)).last().asString().contains("in use by another process");
    assertThat(seeing(OLD)).isEmpty();
    locked = false;

    assertThat(seeing(OLD)).containsExactly("open", "work");
    failure = Optional.of("fsync failed");
    assertThat(seeing(OLD)).containsExactly("stop", "release");
  }

  @Test
  void aLockedDeviceThatAnOperatorHasClosedStaysClosed() {
    locked = true;
    seeing(OLD);
    slot.close();
    locked = false;

    assertThat(seeing(OLD)).isEmpty();
  }

  @Test
  void aDeviceOutlivesTheDiskWithItsLink(@TempDir Path work) throws IOException {
    Path root = Files.createDirectory(work.resolve("devices"));
    Path disk = Files.createDirectory(work.resolve("disk"));
    Path link = Files.createSymbolicLink(root.resolve("d1"), disk);
    Sight device =
        new Sight.Device(
            DeviceIdentity.create(new RealDisk(), disk, "c1", UUID.randomUUID()).device(), disk);
    ServedDevices devices = new ServedDevices(root, List.of(), false, RejoinRule.DEFAULT);
    Lookout lookout = new Lookout(devices, "d1", new RealDisk(), "c1");
    assertThat(lookout.look()).isEqualTo(device);

    Files.delete(link);
    assertThat(lookout.look()).isEqualTo(new Sight.Nothing());
    Files.delete(root);
    assertThat(lookout.look()).isEqualTo(device);
  }
}
