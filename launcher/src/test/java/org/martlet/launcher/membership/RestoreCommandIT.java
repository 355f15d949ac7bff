package org.martlet.launcher.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.control.admission.Backup;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Steps;
import org.martlet.control.machine.DiskRecord;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.OldHome;
import org.martlet.control.machine.OwnDevices;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.serve.Setup;
import picocli.CommandLine;

/// `backup`, `restore` and `readdress` on two machines whose servers are off. The backup is from
/// the time before the second one joined.
@Tag("operations")
class RestoreCommandIT {
  private static final String A = "127.0.2.31";
  private static final String B = "127.0.2.32";

  @TempDir Path work;
  private Home a;
  private Home b;
  private String backup;
  private Layout grown;

  @BeforeEach
  void grow() throws IOException {
    a = new Home(work.resolve("a/home"));
    b = new Home(work.resolve("b/home"));
    backup = work.resolve("backup").toString();
    run(
        new InitCommand(),
        a,
        "--address=" + A,
        "--port=1380",
        "--console-port=1390",
        "--storage-port=1300");
    assertThat(run(new BackupCommand(), a, backup)).contains("has the secrets");
    Backup.read(Path.of(backup)).storeIn(b);
    Network first = a.machine().network();
    Machine second = Setup.join(b, first.movedTo(B), Optional.empty(), disks(b));
    Layout joined = record(a).with(Setup.member(b, second));
    grown = Steps.all(joined, Instant.EPOCH).getLast().withRevision(9);
    for (Home home : List.of(a, b)) {
      Files.copy(home.ring(RingKind.OBJECT), previous(home));
      new LayoutFile(home.rings()).install(grown);
      for (Path disk : disks(home)) {
        Files.createDirectory(disk.resolve("volumes"));
        DiskRecord.update(home, disk, () -> DiskRecord.isSound(home));
      }
    }
  }

  private static Path previous(Home home) {
    return Path.of(home.ring(RingKind.OBJECT) + ".previous");
  }

  private static List<Path> disks(Home home) {
    return List.of(home.root().resolveSibling("d1"), home.root().resolveSibling("d2"));
  }

  private static Layout record(Home home) throws IOException {
    return new LayoutFile(home.rings()).read().orElseThrow();
  }

  /// @return what it prints, or the user's mistake
  private static String run(Object command, Home home, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--home=" + home.root());
    if (command instanceof MemberCommand) {
      disks(home).forEach(disk -> all.add("--disk=" + disk));
    }
    StringWriter out = new StringWriter();
    new CommandLine(command)
        .setOut(new PrintWriter(out))
        .setExecutionExceptionHandler(
            (e, line, parsed) -> {
              assertThat(e).isInstanceOf(UserMistake.class);
              out.append("mistake: ").append(e.getMessage());
              return 1;
            })
        .execute(all.toArray(String[]::new));
    return out.toString();
  }

  private Path away(Path directory) throws IOException {
    return Files.move(directory, Files.createTempDirectory(work, "away").resolve("it"));
  }

  private void swap(Path one, Path other) throws IOException {
    Path first = away(one);
    Files.move(other, one);
    Files.move(first, other);
  }

  @Test
  void aMachineThatTheBackupDoesNotKnowComesBackWithItsDisksInOtherSlots() throws IOException {
    Machine before = b.machine();
    away(b.root());
    swap(disks(b).get(0), disks(b).get(1));

    for (int repeated = 0; repeated < 2; repeated++) {
      assertThat(run(new RestoreCommand(), b, backup)).contains("is restored", "2 machines");
      assertThat(b.machine().network()).isEqualTo(before.network());
      assertThat(b.machine().paths()).isEqualTo(disks(b).reversed());
      assertThat(LayoutFormat.same(record(b), grown)).isTrue();
      assertThat(previous(b)).exists();
      assertThat(b.keyFile()).hasSameTextualContentAs(a.keyFile());
      assertThat(b.certificate().certificate()).exists();
    }
  }

  @Test
  void aLinkOnADiskDoesNotBringItsTargetIntoTheHome() throws IOException {
    Path secret = Files.writeString(work.resolve("secret"), "only for root");
    for (Path disk : disks(b)) {
      Path rings = new Home(disk.resolve(DeviceIdentity.RECORD)).rings();
      Files.createSymbolicLink(rings.resolve("planted"), secret);
    }
    away(b.root());

    assertThat(run(new RestoreCommand(), b, backup)).contains("is restored");
    assertThat(b.rings().resolve("planted")).doesNotExist();
  }

  @Test
  void theDisksWinOverAnOldHomeAndALostKeyFileComesBack() throws IOException {
    Machine now = a.machine();
    away(a.rings());
    new LayoutFile(a.rings()).install(Backup.read(Path.of(backup)).layout());
    a.save(now.withoutDisk("d2").with(now.network().movedTo("127.0.2.39")));

    OldHome.catchUp(a, List.of());
    assertThat(a.machine()).isEqualTo(now);
    assertThat(RingFile.read(a.ring(RingKind.OBJECT)).devices()).hasSize(4);

    Files.delete(a.keyFile());
    run(new RestoreCommand(), a, backup);
    assertThat(a.keyFile()).hasSameTextualContentAs(b.keyFile());
  }

  @Test
  void allMachinesGetTheSameRecordFromTheSameAddressesButNoneMovesAlone() throws IOException {
    assertThat(run(new ReaddressCommand(), a, "--address=127.0.2.41"))
        .contains("mistake", "no answer from " + B, "OLD=NEW");
    assertThat(run(new ReaddressCommand(), a, "127.0.2.99=127.0.2.41")).contains("not a machine");
    assertThat(run(new ReaddressCommand(), a, A + "=" + B)).contains("name both");
    assertThat(run(new ReaddressCommand(), a, A)).contains("is not OLD=NEW");
    assertThat(record(a).revision()).isEqualTo(9);

    String[] pairs = {A + "=127.0.2.41", B + "=127.0.2.42"};
    run(new ReaddressCommand(), a, pairs);
    assertThat(run(new ReaddressCommand(), a, pairs)).doesNotContain("mistake");
    away(b.root());
    assertThat(run(new RestoreCommand(), b, backup, pairs[1], pairs[0])).contains("127.0.2.42");

    assertThat(record(a).revision()).isEqualTo(10);
    assertThat(LayoutFormat.same(record(a), record(b))).isTrue();
    assertThat(record(a).members())
        .extracting(Member::address)
        .containsExactly("127.0.2.41", "127.0.2.42");
    assertThat(RingFile.read(a.ring(RingKind.OBJECT)).placesAs(grown.objects().ring())).isTrue();
    assertThat(RingFile.read(previous(a)).devices())
        .extracting(RingDevice::ip)
        .containsOnly("127.0.2.41");
  }

  @Test
  void twoMachinesSwapAllTheirDisks() throws IOException {
    Machine first = a.machine();
    away(a.root());
    away(b.root());
    swap(work.resolve("a"), work.resolve("b"));
    for (Home home : List.of(a, b, b)) {
      String own = "--address=" + (home.equals(a) ? A : B);
      assertThat(run(new RestoreCommand(), home, backup, own, A + "=" + B, B + "=" + A))
          .contains("is restored");
    }
    assertThat(b.machine().id()).isEqualTo(first.id());
    assertThat(b.machine().network().address()).isEqualTo(B);
    assertThat(LayoutFormat.same(record(a), record(b))).isTrue();
  }

  @Test
  void aSwapOfAddressesStaysThoughTheOtherMachineHasHeardOfItBefore() throws IOException {
    String[] swap = {A + "=" + B, B + "=" + A};
    assertThat(run(new ReaddressCommand(), a, swap)).doesNotContain("mistake");
    hearOf(a, b);

    assertThat(run(new ReaddressCommand(), b, swap)).doesNotContain("mistake");
    assertThat(b.machine().network().address()).isEqualTo(A);
    assertThat(record(b).revision()).isEqualTo(10);

    for (Home home : List.of(b, a)) {
      run(new ReaddressCommand(), home, swap);
      assertThat(record(home).members()).as("swapped back").isEqualTo(grown.members());
      hearOf(home, a);
    }
    assertThat(a.machine().network().address()).isEqualTo(A);
  }

  @Test
  void aSwapStaysThoughAMachineIsRestoredFromABackupThatHasIt() throws IOException {
    run(new ReaddressCommand(), a, A + "=" + B, B + "=" + A);
    run(new BackupCommand(), a, backup);
    away(b.root());

    assertThat(run(new RestoreCommand(), b, backup, A + "=" + B, B + "=" + A))
        .contains("is restored");
    assertThat(b.machine().network().address()).isEqualTo(A);
    assertThat(LayoutFormat.same(record(a), record(b))).isTrue();
  }

  /// What a running server does with a newer record.
  private static void hearOf(Home other, Home home) throws IOException {
    OwnDevices.of(home).noteIn(home);
    new LayoutFile(home.rings()).install(record(other));
    OwnDevices.of(home).noteIn(home);
  }

  @Test
  void whatRootWritesBelongsToTheUserOfTheService() throws IOException {
    assumeTrue(Home.isRoot(), "only root can give a file away");
    UserPrincipal service =
        work.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
    away(b.root());
    Files.setOwner(Files.createDirectory(b.root()), service);
    assertThat(run(new RestoreCommand(), b, backup)).contains("is restored");
    assertOwner(service);

    assertThat(run(new BackupCommand(), b, backup + ".new")).contains("has the secrets");
    assertOwner(service);

    // The disks know more than the home, and then the command fails.
    new LayoutFile(b.rings()).install(grown.withRevision(8));
    Files.delete(b.ring(RingKind.OBJECT));
    b.ownAll();
    assertThat(run(new ReaddressCommand(), b, "--address=127.0.2.42")).contains("no answer");
    assertOwner(service);
    run(new ReaddressCommand(), b, A + "=127.0.2.41", B + "=127.0.2.42");
    assertOwner(service);

    // A copy of the home was put back, on a system where the user has another number.
    Files.setOwner(disks(b).getFirst().resolve("volumes"), Files.getOwner(work));
    Files.setOwner(disks(b).getFirst().resolve(DeviceIdentity.FILE), Files.getOwner(work));
    assertThat(run(new RestoreCommand(), b, backup)).contains("is restored");
    assertOwner(service);
  }

  private void assertOwner(UserPrincipal owner) throws IOException {
    try (Stream<Path> all = Files.walk(b.root().getParent())) {
      for (Path path : all.skip(1).filter(one -> !Files.isSymbolicLink(one)).toList()) {
        assertThat(Files.getOwner(path)).as("%s", path).isEqualTo(owner);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
            .as("%s", path)
            .matches("rw..-..-.");
      }
    }
  }

  @Test
  void aDiskOfAnotherMachineIsNamedAndNotServed() throws IOException {
    away(b.root());
    swap(disks(a).get(1), disks(b).get(1));
    assertThat(run(new RestoreCommand(), b, backup, "--address=" + B))
        .contains("was the disk d2 of " + A, "martlet disk add", "is restored");
  }

  @Test
  void mistakesChangeNothingAndNoBackupIsOverwritten() throws IOException {
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(backup))))
        .isEqualTo("rw-------");
    assertThat(run(new BackupCommand(), a, backup)).contains("has the secrets");
    Files.delete(a.keyFile());
    assertThat(run(new BackupCommand(), a, backup)).contains("mistake", "name another file");

    Home other = new Home(work.resolve("other/home"));
    Setup.found(other, Network.ALONE, Optional.empty(), disks(other));
    run(new BackupCommand(), other, backup + ".other");
    away(b.root());
    assertThat(run(new RestoreCommand(), b, backup + ".other")).contains("belongs to cluster");
    assertThat(run(new RestoreCommand(), a, backup + ".other")).contains("another cluster");

    byte[] sound = Files.readAllBytes(Path.of(backup));
    Random random = new Random(1);
    for (int round = 0; round < 20; round++) {
      Path cut =
          Files.write(work.resolve("cut"), Arrays.copyOf(sound, random.nextInt(sound.length)));
      assertThat(run(new RestoreCommand(), b, cut.toString())).contains("mistake", "is damaged");
    }
    assertThat(b.root()).doesNotExist();
  }
}
