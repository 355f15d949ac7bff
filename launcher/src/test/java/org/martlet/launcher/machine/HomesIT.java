package org.martlet.launcher.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingFileException;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeCopies;
import org.martlet.control.machine.HomeEncryption;
import org.martlet.control.machine.HomeRepair;
import org.martlet.control.machine.Homes;
import org.martlet.control.machine.KeyFileAdvice;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.MachineDisk;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.RingKind;
import org.martlet.keymanager.KeyFile;
import org.martlet.launcher.serve.Setup;

class HomesIT {
  @TempDir Path system;
  private Path first;
  private Path second;
  private List<Path> disks;
  private Homes homes;

  @BeforeEach
  void nameTheDisks() throws IOException {
    first = system.resolve("data1");
    second = system.resolve("data2");
    disks = List.of(first, second);
    homes = new Homes(Optional.empty(), system);
    Files.createDirectories(system.resolve("var/lib/martlet"));
  }

  private Home found() throws IOException {
    Home home = homes.of(disks);
    Setup.found(home, Network.ALONE, Optional.empty(), disks);
    return start(home);
  }

  private Home start(Home home) throws IOException {
    HomeCopies.started(home);
    for (Path disk : disks) {
      if (Disks.isDevice(disk)) {
        update(home, disk);
      }
    }
    return home;
  }

  private static void update(Home home, Path disk) throws IOException {
    HomeRepair repair = new HomeRepair(home, List.of());
    repair.accept();
    repair.store();
    HomeCopies.update(repair, disk);
  }

  /// The key files of a copy, with those that it has set aside.
  private static List<String> keyFiles(Home copy) throws IOException {
    List<String> texts = new ArrayList<>();
    try (Stream<Path> all = Files.walk(copy.root())) {
      for (Path file : all.filter(path -> path.toString().contains("master-keys")).toList()) {
        texts.add(Files.readString(file));
      }
    }
    return texts;
  }

  private void install() throws IOException {
    Path units = Files.createDirectories(system.resolve("usr/lib/systemd/system"));
    Files.createFile(units.resolve("martlet.service"));
  }

  @Test
  void rootMakesAnInstalledHomeThatWasRemovedForTheUserOfTheService() throws IOException {
    assumeTrue(Home.isRoot(), "only root can give a file away");
    install();
    Files.writeString(system.resolve("usr/lib/systemd/system/martlet.service"), "User=nobody\n");
    Path installed = system.resolve("var/lib/martlet");
    Files.delete(installed);

    assertThat(found().root()).isEqualTo(installed);
    assertThat(Files.getOwner(installed.resolve("machine.json")).getName()).isEqualTo("nobody");
    assertThat(Files.getPosixFilePermissions(installed)).hasSize(3);
  }

  @Test
  void aDiskThatWasAwayDoesNotBringAnOlderHomeBack() throws IOException {
    Home home = found();
    String secrets = Files.readString(home.clusterFile());
    assertThat(home.root()).startsWithRaw(first);
    assertThat(new Homes(Optional.of(second), system).find().map(Home::root)).contains(home.root());

    Path away = Files.move(first, system.resolve("away"));
    Home next = start(homes.of(disks));
    assertThat(next.root()).startsWithRaw(second);
    assertThat(next.clusterFile()).hasContent(secrets);

    Files.move(away, first);
    assertThat(start(homes.of(disks)).root()).isEqualTo(next.root());
    assertThat(homes.find().map(Home::root)).contains(next.root());
  }

  @Test
  void aDamagedHomeDoesNotSpoilItsCopies() throws IOException {
    Home home = found();
    Files.delete(home.clusterFile());
    update(home, second);

    assertThat(start(homes.of(disks)).clusterFile())
        .hasSameTextualContentAs(HomeCopies.on(second).clusterFile());
  }

  @Test
  void theMountPointOfADiskThatHasJustLeftGetsNoCopy() throws IOException {
    Home home = found();
    Files.move(second, system.resolve("away"));
    Files.createDirectory(second);
    assertThatThrownBy(() -> update(home, second)).hasMessageContaining("not mounted");
    assertThat(second).isEmptyDirectory();
  }

  @Test
  void aNewSystemDiskGetsTheHomeFromACopy() throws IOException {
    install();
    Home home = found();
    Machine machine = home.machine();
    assertThat(home.root()).isEqualTo(system.resolve("var/lib/martlet"));

    Files.move(home.root(), system.resolve("lost"));
    Files.createDirectory(home.root());
    assertThat(homes.of(disks).root()).isEqualTo(home.root());
    assertThat(home.machine()).isEqualTo(machine);

    HomeCopies.remove(home, first);
    assertThat(HomeCopies.on(first).root()).doesNotExist();
  }

  @Test
  void aHomeAtTheTopOfAVolumeLeavesTheRestOfItAlone() throws IOException {
    install();
    Path volume = system.resolve("var/lib/martlet");
    Files.createFile(Files.createDirectory(volume.resolve("lost+found")).resolve("#12"));
    Files.createFile(Files.createDirectory(volume.resolve(".snapshot")).resolve("daily"));
    Files.createFile(volume.resolve("aquota.user"));
    disks = List.of(first, volume.resolve("data"));

    Home home = found();
    assertThat(home.contents())
        .contains(home.clusterFile(), home.machineFile())
        .noneMatch(path -> path.toString().matches(".*(lost|snapshot|aquota|device.json).*"));
    assertThat(HomeCopies.on(first).root().toFile().list())
        .containsOnly(
            "machine.json", "etc", "rings", "tls", "keys", "devices", "checksums", "copy-of");
  }

  @Test
  void aRingThatIsArrivingIsNotCopied() throws IOException {
    Home home = found();
    Files.createFile(home.rings().resolve(".object.ring.gz.1.arriving"));
    update(home, second);
    assertThat(HomeCopies.on(second).rings()).isDirectoryNotContaining("glob:**.arriving");
  }

  @Test
  void lostAndFoundDoesNotBecomeADisk() throws IOException {
    Path matched = Files.createDirectories(first.resolve("lost+found"));
    assertThatThrownBy(() -> Disks.checkNew(List.of(first.resolve("d1"), matched)))
        .hasMessageContaining("belongs to the file system");
  }

  @Test
  void disksAreKnownByTheirContent() throws IOException {
    Machine machine = found().machine();
    Files.move(first, system.resolve("away"));
    Files.move(second, first);
    Files.createDirectory(second);

    Machine now = Disks.recognize(machine, disks);
    assertThat(now.disk("data2").map(MachineDisk::path)).contains(first);
    assertThat(Disks.whyMissing(now, now.disk("data1").orElseThrow())).isPresent();
    assertThat(second).isEmptyDirectory();
  }

  @Test
  void noDiskServesUnderTheNameOfAnother() throws IOException {
    Machine machine = found().machine();
    Path away = Files.move(first, system.resolve("away"));
    Files.move(second, first);
    Machine alone = Disks.sortOut(machine);
    assertThat(alone.paths()).containsExactly(second, first);
    assertThat(Disks.whyMissing(alone, alone.disk("data1").orElseThrow())).isPresent();

    Files.copy(first.resolve("device.json"), Files.createDirectory(second).resolve("device.json"));
    assertThatThrownBy(() -> Disks.sortOut(machine)).hasMessageContaining("both hold the disk");
    Files.move(second, system.resolve("copy"));

    Files.move(away, second);
    assertThat(Disks.sortOut(machine).paths()).containsExactly(second, first);
  }

  @Test
  void aCopyIsUsedOnlyWithoutItsOriginalAndIsThenNotOverwritten() throws IOException {
    Home own = new Home(system.resolve("opt"));
    Setup.found(own, Network.ALONE, Optional.empty(), disks);
    start(own);
    assertThat(homes.of(disks).root()).isEqualTo(own.root());

    Path away = Files.move(own.root(), system.resolve("away"));
    assertThat(start(homes.of(disks)).root()).startsWithRaw(first);
    Files.move(away, own.root());
    assertThatThrownBy(() -> start(own)).hasMessageContaining("is newer than " + own.root());
  }

  @Test
  void anInterruptedJoinFoundsNoClusterOfItsOwn() throws IOException {
    Home home = found();
    Files.delete(home.machineFile());
    Files.createFile(home.authority());
    assertThatThrownBy(() -> Setup.found(home, Network.ALONE, Optional.empty(), disks))
        .hasMessageContaining("repeat martlet cluster join");
  }

  @Test
  void aSetUpCanBeRepeatedUntilThereIsData() throws IOException {
    Home home = homes.of(disks);
    Machine before = Setup.found(home, Network.ALONE, Optional.empty(), disks);
    Files.delete(home.machineFile());
    assertThat(Setup.found(home, Network.ALONE, Optional.empty(), disks).disks())
        .isEqualTo(before.disks());

    Files.delete(home.machineFile());
    Files.createDirectory(second.resolve("volumes"));
    assertThatThrownBy(() -> Setup.found(home, Network.ALONE, Optional.empty(), disks))
        .hasMessageContaining("has no machine.json");
    Home other = new Home(system.resolve("other"));
    assertThatThrownBy(() -> Setup.found(other, Network.ALONE, Optional.empty(), disks))
        .hasMessageContaining("does not have its secrets");
  }

  @Test
  void directoriesWithOtherFilesOrInEachOtherAreRefused() throws IOException {
    assertThatThrownBy(() -> Disks.checkNew(List.of(first, first.resolve("inner"))))
        .hasMessageContaining("not separate");
    Files.createDirectories(first.resolve(".minio.sys"));
    assertThatThrownBy(() -> Disks.checkNew(disks)).hasMessageContaining("holds .minio.sys");
    assertThat(second).doesNotExist();
  }

  @Test
  void theRecordHasNoProxyThatCommandsCannotVerify() throws IOException {
    Home home = found();
    assertThat(Setup.member(home, home.machine()).proxy()).contains(Network.ALONE.proxy());

    Path file = home.file(ConfigRole.PROXY_SERVER);
    String own = Files.readString(file) + "[tls]\ncertificate = \"/c.pem\"\nkey = \"/k.pem\"\n";
    Files.writeString(file, own);
    assertThat(Setup.member(home, home.machine()).proxy()).isEmpty();
    Files.writeString(file, own + "port = 8443\n");
    assertThat(Setup.member(home, home.machine()).proxy()).contains(Network.ALONE.proxy());
  }

  @Test
  void aLoneMachineTakesItsRingsToAnotherAddress() throws IOException, RingFileException {
    Home home = found();
    Setup.move(home, Network.ALONE.at("s1.example"));
    assertThat(RingFile.read(home.ring(RingKind.ACCOUNT)).devices())
        .extracting(RingDevice::address)
        .containsOnly("s1.example:6202");
    assertThat(home.isAlone()).isTrue();
  }

  @Test
  void masterKeysStayOffTheDisksAndALostFileIsNotReplaced() throws IOException {
    install();
    Home home = found();
    assertThat(KeyFile.versions(home.keyFile())).hasSize(1);
    assertThat(HomeCopies.on(first).keyFile()).doesNotExist();

    Files.move(home.root(), system.resolve("lost"));
    Files.createDirectory(home.root());
    Home restored = start(homes.of(disks));
    HomeEncryption.found(restored);
    assertThat(KeyFileAdvice.about(restored.keyFile(), disks)).contains("MISSING");
  }

  @Test
  void masterKeysOfAHomeOnADiskOutliveThatDiskAndTheirFile() throws IOException {
    Home home = found();
    String keys = Files.readString(home.keyFile());
    assertThat(KeyFileAdvice.about(home.keyFile(), disks)).contains("It is on the disks");

    Files.delete(home.keyFile());
    start(home);
    Files.move(first, system.resolve("away"));
    assertThat(start(homes.of(disks)).keyFile()).hasContent(keys);
  }

  @Test
  void aHomeThatHasLeftTheDisksDoesNotTakeTheLastKeysFromThem() throws IOException {
    String keys = Files.readString(found().keyFile());
    Home passing = start(new Homes(Optional.of(system.resolve("container")), system).of(disks));
    Files.move(passing.root(), system.resolve("lost"));
    assertThat(start(homes.of(disks)).keyFile()).hasContent(keys);
  }

  @Test
  void aKeyFileThatIsDamagedOrMadeAnewDoesNotSpoilItsCopies() throws IOException {
    Home home = found();
    Home copy = HomeCopies.on(second);
    KeyFile.rotate(home.keyFile(), KeyFile.DEFAULT_KEY);
    String keys = Files.readString(start(home).keyFile());
    for (String damaged :
        List.of("", keys.substring(0, 20), keys.substring(0, keys.length() - 9))) {
      Files.writeString(home.keyFile(), damaged);
      start(home);
      assertThat(copy.keyFile()).hasContent(keys);
    }
    Files.delete(home.keyFile());
    KeyFile.create(home.keyFile());
    start(start(home));
    assertThat(keyFiles(copy)).containsExactlyInAnyOrder(keys, Files.readString(home.keyFile()));
  }

  @Test
  void aRetiredVersionOfAKeyLeavesTheKeyFilesOfTheCopies() throws IOException {
    Home home = found();
    KeyFile.rotate(home.keyFile(), KeyFile.DEFAULT_KEY);
    String rest = Files.readString(start(home).keyFile()).replaceAll("(?m)^default 1 .*", "");
    Files.writeString(home.keyFile(), rest);
    start(home);
    assertThat(HomeCopies.on(second).keyFile()).hasContent(rest);
  }

  @Test
  void theLastCopyOfAKeyOutlastsAnOlderKeyFileAndTheRemovalOfItsDisk() throws IOException {
    Home home = found();
    String older = Files.readString(home.keyFile());
    KeyFile.rotate(home.keyFile(), KeyFile.DEFAULT_KEY);
    String newer = Files.readString(start(home).keyFile());
    Files.writeString(home.keyFile(), older);
    start(home);

    assertThatThrownBy(() -> HomeCopies.remove(home, second)).hasMessageContaining("last copy");
    assertThat(keyFiles(HomeCopies.on(second))).containsExactlyInAnyOrder(older, newer);
  }
}
