package org.martlet.launcher.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.runtime.Chores;
import org.martlet.control.admission.Authority;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeCopies;
import org.martlet.control.machine.Homes;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.OldHome;
import org.martlet.control.machine.RingKind;
import org.martlet.keymanager.KeyFile;

/// Damage to a file of the home is mended, an edit stays, and no secret is lost either way.
@Tag("operations")
@Tag("short")
class HomeDamageIT {
  private static final List<String> FILES =
      List.of(
          "keys/master-keys",
          "etc/cluster.toml",
          "etc/proxy-server.toml",
          "tls/ca.pem",
          "tls/ca.key",
          "rings/layout.json",
          "rings/object.ring.gz",
          "machine.json");

  @TempDir Path root;
  private List<Path> disks;
  private Homes homes;
  private Home home;

  private enum Fault {
    ROT,
    BIT_WRITTEN,
    MISSING,
    EMPTY,
    TRUNCATED,
    ZEROED,
    UNREADABLE;

    void strike(Path file) throws IOException {
      byte[] bytes = Files.readAllBytes(file);
      FileTime time = Files.getLastModifiedTime(file);
      // In the settings, a changed comment or value could be an edit.
      int at =
          file.toString().endsWith(".toml")
              ? Files.readString(file).indexOf("\n[") + 4
              : bytes.length * 3 / 4;
      while (!Character.isLetter(bytes[at]) || !Character.isLetter(bytes[at - 1])) {
        at--;
      }
      switch (this) {
        case ROT, BIT_WRITTEN -> {
          bytes[at] ^= 1;
          Files.write(file, bytes);
          if (this == ROT) {
            Files.setLastModifiedTime(file, time);
          }
        }
        case MISSING -> Files.delete(file);
        case EMPTY -> Files.write(file, new byte[0]);
        case TRUNCATED -> Files.write(file, Arrays.copyOf(bytes, at));
        case ZEROED -> Files.write(file, new byte[bytes.length]);
        case UNREADABLE -> {
          Files.delete(file);
          Files.createDirectory(file);
        }
      }
    }
  }

  private void found(int diskCount, boolean isOnDisk) throws Exception {
    disks = IntStream.rangeClosed(1, diskCount).mapToObj(i -> root.resolve("d" + i)).toList();
    homes = new Homes(Optional.of(root.resolve("system")).filter(path -> !isOnDisk), root);
    home = homes.of(disks);
    Setup.found(home, Network.ALONE, Optional.empty(), disks);
    Authority.create(home, Instant.now());
    start();
  }

  private Home start() throws Exception {
    Home chosen = homes.of(disks);
    HomeCopies.started(chosen);
    keep(chosen);
    return chosen;
  }

  /// What a running server does regularly.
  private static void keep(Home served) throws InterruptedException {
    HomeKeeper.start(served, new Chores(), disk -> false).close();
  }

  private static String edit(Path file, UnaryOperator<String> change) throws IOException {
    String text = change.apply(Files.readString(file));
    assertThat(text).isNotEqualTo(Files.readString(file));
    Files.writeString(file, text);
    return text;
  }

  private static String keyOfVersion(Home home, int version) throws IOException {
    return Files.readString(home.keyFile())
        .replaceAll("(?s).*default " + version + " \\w+ (\\S+).*", "$1");
  }

  private static String nearly(String secret) {
    return secret.substring(0, 9) + (secret.charAt(9) == '2' ? '3' : '2') + secret.substring(10);
  }

  private List<Path> filesWith(String text) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        if (new String(Files.readAllBytes(file), "ISO-8859-1").contains(text)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  @ParameterizedTest
  @CsvSource({"1,true", "2,true", "3,true", "1,false"})
  void aWrongCharacterInAMasterKeyIsMended(int diskCount, boolean isOnDisk) throws Exception {
    found(diskCount, isOnDisk);
    KeyFile.rotate(home.keyFile(), KeyFile.DEFAULT_KEY);
    keep(home);
    String keys = Files.readString(home.keyFile());
    String first = keyOfVersion(home, 1);

    edit(home.keyFile(), text -> text.replace(first, nearly(first)));

    assertThat(start().keyFile()).hasContent(keys);
    for (Path disk : isOnDisk ? disks : List.<Path>of()) {
      assertThat(HomeCopies.on(disk).keyFile()).hasContent(keys);
    }
  }

  /// All files are struck at once, so that the test needs few rounds.
  @ParameterizedTest
  @CsvSource({"1,true", "3,false"})
  void everyFaultOfEveryFileOfTheOriginalIsMended(int diskCount, boolean isAtStart)
      throws Exception {
    found(diskCount, true);
    Path sound = snapshot(home.root());
    for (Fault fault : Fault.values()) {
      for (String name : FILES) {
        fault.strike(home.root().resolve(name));
      }
      if (isAtStart) {
        assertThat(start().root()).isEqualTo(home.root());
      } else {
        keep(home);
      }
      assertAllHave(sound, fault);
    }
  }

  @Test
  void theLastSoundCopyMendsAllOthers() throws Exception {
    found(3, true);
    Path sound = snapshot(home.root());
    for (Fault fault : List.of(Fault.ROT, Fault.MISSING, Fault.UNREADABLE)) {
      List<Path> places =
          List.of(
              home.root().resolve("spare"),
              HomeCopies.on(disks.get(1)).root(),
              HomeCopies.on(disks.get(2)).root());
      for (int file = 0; file < FILES.size(); file++) {
        fault.strike(home.root().resolve(FILES.get(file)));
        fault.strike(places.get(file % 3).resolve(FILES.get(file)));
        fault.strike(places.get((file + 1) % 3).resolve(FILES.get(file)));
      }
      start();
      assertAllHave(sound, fault);
    }
  }

  private void assertAllHave(Path sound, Fault fault) {
    for (Path disk : disks) {
      for (String name : FILES) {
        assertThat(HomeCopies.on(disk).root().resolve(name))
            .as("%s of %s", fault, name)
            .hasSameBinaryContentAs(sound.resolve(name));
      }
    }
  }

  @Test
  void aFileWithoutASoundCopyIsReportedUntilItIsWrittenAgain() throws Exception {
    found(1, true);
    Path sound = snapshot(home.root());
    for (Fault fault : Fault.values()) {
      for (String name : List.of("etc/cluster.toml", "tls/ca.pem")) {
        Path file = home.root().resolve(name);
        Fault.ZEROED.strike(home.root().resolve("spare").resolve(name));
        fault.strike(file);
        // Without the earlier bytes, a well-formed file that was written looks like an edit.
        if (fault != Fault.BIT_WRITTEN || name.endsWith(".toml")) {
          assertThat(damage()).as("%s", fault).singleElement().asString().contains(name);
        }

        Files.deleteIfExists(file);
        Files.copy(sound.resolve(name), file);
        assertThat(damage()).as("%s of %s", fault, name).isEmpty();
      }
    }
  }

  private List<String> damage() throws InterruptedException {
    try (HomeKeeper keeper = HomeKeeper.start(home, new Chores(), disk -> false)) {
      return keeper.damage();
    }
  }

  @Test
  void damagedChecksumsDoNotHideADamagedKey() throws Exception {
    found(2, true);
    String keys = Files.readString(home.keyFile());
    Fault.ROT.strike(home.root().resolve("checksums"));
    Fault.ROT.strike(home.keyFile());
    assertThat(start().keyFile()).hasContent(keys);
  }

  @Test
  void aDamagedKeyIsMendedBesideALaterChangeOfItsFile() throws Exception {
    found(2, true);
    String first = keyOfVersion(home, 1);
    edit(home.keyFile(), text -> text.replace(first, nearly(first)));
    KeyFile.rotate(home.keyFile(), KeyFile.DEFAULT_KEY);
    String second = keyOfVersion(home, 2);

    assertThat(start().keyFile()).content().contains(first, second);
  }

  @Test
  void editsStayAndReachTheCopies() throws Exception {
    found(2, true);
    KeyFile.rotate(home.keyFile(), KeyFile.DEFAULT_KEY);
    KeyFile.activate(home.keyFile(), KeyFile.DEFAULT_KEY);
    String second = keyOfVersion(home, 2);
    Path proxy = home.file(ConfigRole.PROXY_SERVER);
    assertStays(proxy, text -> text.replace("8080  # managed", "8080"));
    assertStays(proxy, text -> text.replace("8080", "8081"));
    assertStays(proxy, text -> text.replace("# objects =", "  objects ="));
    assertStays(home.clusterFile(), text -> text + "[deletions]\nreclaim_age = \"9 d\"\n");
    assertStays(proxy, text -> text.replace("file/default", "file/defaulu"));
    assertStays(home.clusterFile(), text -> text.replace("reclaim_age = \"9 d\"\n", ""));
    assertStays(home.keyFile(), text -> text.replace("default 1", "#default 1"));
    assertStays(home.keyFile(), text -> text.replaceAll("#default 1.*\n", ""));
    assertStays(home.keyFile(), text -> text.replace(second, nearly(second) + " # " + second));
  }

  private void assertStays(Path file, UnaryOperator<String> change) throws Exception {
    String text = edit(file, change);
    start();
    for (Path disk : disks) {
      assertThat(HomeCopies.on(disk).root().resolve(home.root().relativize(file))).hasContent(text);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"keys/master-keys", "etc/proxy-server.toml"})
  void aTypingErrorIsLeftToTheOperatorAndIsNotCopied(String name) throws Exception {
    found(2, true);
    String before = Files.readString(home.root().resolve(name));
    String mistyped = edit(home.root().resolve(name), text -> text + "oops = 1\n");
    assertThat(start().root().resolve(name)).hasContent(mistyped);
    assertThat(HomeCopies.on(disks.getLast()).root().resolve(name)).hasContent(before);
  }

  @Test
  void aSecretThatAnEditRemovesIsKept() throws Exception {
    found(1, true);
    String sealing = "a-sealing-key-that-opens-all-users";
    edit(
        home.clusterFile(),
        text ->
            text.replace("consistency =", "sealing_key = '%s'\nconsistency =".formatted(sealing)));
    KeyFile.rotate(home.keyFile(), KeyFile.DEFAULT_KEY);
    String first = keyOfVersion(start(), 1);

    edit(home.clusterFile(), text -> text.replaceAll("sealing_key.*\n", ""));
    edit(home.keyFile(), text -> text.replaceAll("default 1.*\n", ""));
    start();

    assertThat(filesWith(sealing))
        .singleElement()
        .matches(file -> file.getParent().endsWith("replaced"));
    assertThat(filesWith(first))
        .singleElement()
        .matches(file -> file.getParent().endsWith("replaced"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDiskThatGoesBackToASnapshotOfTheSameRunGetsTheNewerFiles(boolean isAtStart)
      throws Exception {
    found(2, true);
    Path old = snapshot(home.root());
    KeyFile.rotate(home.keyFile(), KeyFile.DEFAULT_KEY);
    String keys = Files.readString(home.keyFile());
    String secrets =
        edit(
            home.clusterFile(),
            text ->
                text.replace(
                    "consistency =",
                    "sealing_key = 'a-sealing-key-that-opens-all-users'\nconsistency ="));
    keep(home);

    MoreFiles.deleteRecursively(home.root(), RecursiveDeleteOption.ALLOW_INSECURE);
    Files.move(old, home.root());
    keep(isAtStart ? start() : home);

    for (Path disk : disks) {
      assertThat(HomeCopies.on(disk).keyFile()).hasContent(keys);
      assertThat(HomeCopies.on(disk).clusterFile()).hasContent(secrets);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aHomeWithoutChecksumsLosesNoKey(int diskCount) throws Exception {
    found(diskCount, true);
    for (Path disk : disks) {
      Path place = HomeCopies.on(disk).root();
      Files.deleteIfExists(place.resolve("checksums"));
      Files.writeString(place.resolve("starts"), "4\n");
    }
    MoreFiles.deleteRecursively(home.root().resolve("spare"), RecursiveDeleteOption.ALLOW_INSECURE);
    String first = keyOfVersion(home, 1);
    edit(home.keyFile(), text -> text.replace(first, nearly(first)));

    start();

    assertThat(filesWith(first)).isNotEmpty();
    assertThat(filesWith(first).contains(home.keyFile())).as("a majority").isEqualTo(diskCount > 2);
  }

  @Test
  void everyNameOfACopyOrOfALostHomeStandsForTheHome() throws Exception {
    found(3, true);
    Path second = HomeCopies.on(disks.get(1)).root();
    assertThat(given(second)).isEqualTo(home.root());
    assertThat(given(disks.get(1))).isEqualTo(home.root());

    Path away =
        Files.move(disks.getFirst(), Files.createDirectory(root.resolve("far")).resolve("d"));
    Files.createDirectory(disks.getFirst());
    assertThat(given(home.root())).isEqualTo(second);
    assertThat(given(disks.getFirst())).isEqualTo(second);

    assertThat(start().root()).isEqualTo(second);
    Files.move(away, disks.getFirst(), StandardCopyOption.REPLACE_EXISTING);
    assertThat(given(home.root())).isEqualTo(second);
  }

  @Test
  void theFirstHomeIsStillUnderstoodAfterTwoMovesAndTheRemovalOfItsDisk() throws Exception {
    found(3, true);
    Path far = Files.createDirectory(root.resolve("far"));
    Path stranger = root.resolve("d4").resolve("martlet-home");

    for (int gone = 0; gone < 2; gone++) {
      String name = disks.getFirst().getFileName().toString();
      Files.move(disks.getFirst(), far.resolve(name));
      disks = disks.subList(1, disks.size());
      Home next = start();
      next.change(machine -> machine.withoutDisk(name));
      keep(next);

      assertThat(given(home.root())).isEqualTo(HomeCopies.on(disks.getFirst()).root());
      assertThat(given(stranger)).isEqualTo(stranger);
    }
  }

  @Test
  void aChangeOfOneDigitInTheMachineStaysOnlyIfMartletMakesIt() throws Exception {
    found(1, true);
    edit(home.machineFile(), text -> text.replace("8090", "8091"));
    assertThat(start().machine().network().ports().console()).isEqualTo(8090);

    home.write(home.machineFile(), Files.readString(home.machineFile()).replace("8090", "8091"));
    assertThat(start().machine().network().ports().console()).isEqualTo(8091);
  }

  @Test
  void aRingWithoutASoundCopyInTheHomeComesFromTheRecordOfADisk() throws Exception {
    found(1, true);
    Path previous = Path.of(home.ring(RingKind.OBJECT) + ".previous");
    byte[] ring = Files.readAllBytes(Files.copy(home.ring(RingKind.OBJECT), previous));
    RecordKeeper.start(home, new Chores()).close();
    Fault.TRUNCATED.strike(previous);
    RecordKeeper.start(home, new Chores()).close();
    Fault.ROT.strike(home.ring(RingKind.OBJECT));
    Fault.ROT.strike(home.root().resolve("spare/rings/object.ring.gz"));

    OldHome.catchUp(homes.of(disks), disks);

    assertThat(home.ring(RingKind.OBJECT)).hasBinaryContent(ring);
    assertThat(previous).hasBinaryContent(ring);
  }

  @Test
  void theCopiesOfAFileThatVanishesAreSetAside() throws Exception {
    found(2, true);
    Path own = Files.writeString(home.tls().resolve("own.key"), "the key of a certificate");
    Path more = home.keys().resolve("more-keys");
    KeyFile.create(more);
    String keys = Files.readString(more);
    start();

    Files.delete(own);
    Files.delete(more);
    KeyFile.create(more);
    start();

    assertThat(filesWith("the key of a certificate")).hasSize(2);
    assertThat(filesWith(keys)).hasSize(2);
  }

  @Test
  void theNameOfAHomeOfWhichNothingCanBeReadStandsForACopy() throws Exception {
    found(2, true);
    for (Path file : filesWith("")) {
      if (file.startsWith(home.root())) {
        Files.write(file, new byte[8]);
      }
    }
    assertThat(given(home.root())).isEqualTo(HomeCopies.on(disks.getLast()).root());
  }

  @Test
  void aCommandMendsTheHomeOfAServerThatIsStopped() throws Exception {
    found(1, false);
    String keys = Files.readString(home.keyFile());
    Fault.ROT.strike(home.keyFile());
    assertThat(HomeCopies.mendedIfChanged(home).keyFile()).hasContent(keys);
  }

  @Test
  void aHomeThatWorksIsNotLeftForACopyThatLacksAKeyOrAnEdit() throws Exception {
    found(3, true);
    List<Path> others = disks.subList(1, 3);
    KeyFile.rotate(home.keyFile(), KeyFile.DEFAULT_KEY);
    assertThatThrownBy(() -> HomeFailover.upToDate(home, others))
        .hasMessageContaining("keys/master-keys");

    keep(home);
    Fault.ROT.strike(HomeCopies.on(others.getFirst()).keyFile());
    assertThat(HomeFailover.upToDate(home, others)).containsExactly(others.getLast());

    edit(home.file(ConfigRole.PROXY_SERVER), text -> text + "oops = 1\n");
    keep(home);
    assertThatThrownBy(() -> HomeFailover.upToDate(home, others))
        .hasMessageContaining("etc/proxy-server.toml");
  }

  private Path given(Path named) {
    return new Homes(Optional.of(named), root).given().orElseThrow().root();
  }

  private Path snapshot(Path directory) throws IOException {
    Path copy = Files.createTempDirectory(root, "snapshot").resolve("it");
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path path : all.toList()) {
        Files.copy(
            path,
            copy.resolve(directory.relativize(path)),
            StandardCopyOption.COPY_ATTRIBUTES,
            LinkOption.NOFOLLOW_LINKS);
      }
    }
    return copy;
  }
}
