package org.martlet.common.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.disk.CrashDisk;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskInjection;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk;
import org.martlet.common.disk.PowerSwitch;
import org.martlet.common.json.Golden;

class DeviceIdentityTest {
  private static final Path ROOT = Path.of("/srv/d1");
  private static final UUID DEVICE = UUID.fromString("11111111-2222-4333-8444-555555555555");

  private final PowerSwitch power = new PowerSwitch();
  private final CrashDisk disk = new CrashDisk(power, ROOT);

  private void write(String name, String text) throws IOException {
    try (DiskFile file = disk.create(ROOT.resolve(name))) {
      file.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), 0);
    }
  }

  @Test
  void readsWhatWasCreated() throws IOException {
    DeviceIdentity made = DeviceIdentity.create(disk, ROOT, "c1", DEVICE);

    assertThat(DeviceIdentity.read(disk, ROOT, "c1")).isEqualTo(made);
    assertThat(made).isEqualTo(new DeviceIdentity(DEVICE, "c1", 5));
  }

  @Test
  void isThereAfterAPowerLossOnceItWasCreated() throws IOException {
    DeviceIdentity made = DeviceIdentity.create(disk, ROOT, "c1", DEVICE);
    power.cut();
    CrashDisk after = disk.crash(CrashChoice.keepNothing(), new PowerSwitch());

    assertThat(DeviceIdentity.read(after, ROOT, "c1")).isEqualTo(made);
  }

  @Test
  void createsAgainWhereACreationWasInterrupted() throws IOException {
    FaultyDisk faults = new FaultyDisk(disk);
    faults.inject(DiskOperation.RENAME, FaultyDisk.Fault.IO_ERROR);
    assertThatThrownBy(() -> DeviceIdentity.create(faults, ROOT, "c1", DEVICE))
        .isInstanceOf(DiskFault.class);

    DeviceIdentity made = DeviceIdentity.create(faults, ROOT, "c1", DEVICE);
    assertThat(DeviceIdentity.read(disk, ROOT, "c1")).isEqualTo(made);
  }

  @Test
  void refusesADirectoryWithoutIdentityAndSaysWhatToDo() {
    assertThatThrownBy(() -> DeviceIdentity.read(disk, ROOT, "c1"))
        .isInstanceOf(DeviceRefused.class)
        .hasMessageContaining("mount its disk")
        .hasMessageContaining("init-device");
  }

  @Test
  void refusesAnotherClustersDevice() throws IOException {
    DeviceIdentity.create(disk, ROOT, "c1", DEVICE);

    assertThatThrownBy(() -> DeviceIdentity.read(disk, ROOT, "c2"))
        .isInstanceOf(DeviceRefused.class)
        .hasMessageContaining("belongs to cluster c1");
  }

  @Test
  void refusesANewerFormat() throws IOException {
    write("device.json", "{\"device\":\"" + DEVICE + "\",\"cluster\":\"c1\",\"format\":99}");

    assertThatThrownBy(() -> DeviceIdentity.read(disk, ROOT, "c1"))
        .isInstanceOf(DeviceRefused.class)
        .hasMessageContaining("format 99");
  }

  @Test
  void theFileKeepsItsBytesAndIsReadWithAByteOrderMark() throws IOException {
    write("device.json", "\uFEFF" + Golden.text("device"));
    DeviceIdentity read = DeviceIdentity.read(disk, ROOT, "65267055f9b001e2c783e2515b5755c0");
    read.raise(disk, ROOT, Database.INDEX);

    ByteBuffer bytes = ByteBuffer.allocate(1024);
    try (DiskFile file = disk.openForRead(ROOT.resolve("device.json"))) {
      file.read(bytes, 0);
    }
    assertThat(StandardCharsets.UTF_8.decode(bytes.flip()).toString())
        .isEqualTo(Golden.text("device").replace(": 3", ": 5") + "\n");
  }

  @Test
  void bothServersMayRaiseADeviceAtTheSameTime() throws Exception {
    DeviceIdentity made = DeviceIdentity.create(disk, ROOT, "c1", DEVICE);
    OldDevices.setFormat(disk, ROOT, 1);
    DeviceIdentity old = DeviceIdentity.read(disk, ROOT);
    FaultyDisk faults = new FaultyDisk(disk);
    DiskInjection stall = faults.inject(DiskOperation.RENAME, FaultyDisk.Fault.HANG);
    var first = new FutureTask<>(() -> old.raise(faults, ROOT, Database.INDEX));
    Thread.ofPlatform().start(first);
    stall.awaitHang();

    old.raise(disk, ROOT, Database.LISTINGS);
    stall.release();

    assertThat(first.get()).isEqualTo(made).isEqualTo(DeviceIdentity.read(disk, ROOT));
    assertThat(disk.list(ROOT)).containsExactly(DeviceIdentity.FILE);
  }

  @Test
  void refusesAnIdentityWithoutAFormat() throws IOException {
    write("device.json", "{\"device\":\"" + DEVICE + "\",\"cluster\":\"c1\"}");

    assertThatThrownBy(() -> DeviceIdentity.read(disk, ROOT, "c1"))
        .isInstanceOf(DeviceRefused.class)
        .hasMessageContainingAll("device.json cannot be read", "format");
  }

  @Test
  void refusesWhatIsNoIdentity() throws IOException {
    write("device.json", "{\"device\": 7");

    assertThatThrownBy(() -> DeviceIdentity.read(disk, ROOT, "c1"))
        .isInstanceOf(DeviceRefused.class)
        .hasMessageContaining("device.json cannot be read");
  }

  @Test
  void makesNoDeviceOfADirectoryThatHoldsAnything() throws IOException {
    write("somebody's", "file");

    assertThatThrownBy(() -> DeviceIdentity.create(disk, ROOT, "c1", DEVICE))
        .isInstanceOf(DeviceRefused.class)
        .hasMessageContaining("is not empty");
    assertThat(disk.list(ROOT)).containsExactly("somebody's");
  }

  @Test
  void makesADeviceOfAFreshFileSystem() throws IOException {
    disk.createDirectory(ROOT.resolve("lost+found"));

    DeviceIdentity.create(disk, ROOT, "c1", DEVICE);
    assertThat(DeviceIdentity.isPresent(disk, ROOT)).isTrue();
  }
}
