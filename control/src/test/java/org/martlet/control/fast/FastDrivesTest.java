package org.martlet.control.fast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.device.Database;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.device.OldDevices;
import org.martlet.common.disk.CrashDisk;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.PowerSwitch;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.control.witness.Continuity;

/// A machine with the devices 0 to 2, beside others with 3 and 4.
class FastDrivesTest {
  private static final Path A = Path.of("/a");
  private static final Path ALSO_A = Path.of("/a2");
  private static final Path B = Path.of("/b");
  private static final int[][] ALONE = {{0, 1, 2, 0}, {1, 2, 0, 1}, {2, 0, 1, 2}};
  private static final int[][] SPREAD = {{0, 1, 2, 0}, {3, 3, 3, 3}, {4, 4, 4, 4}};

  private final CrashDisk disk =
      new CrashDisk(new PowerSwitch(), A, ALSO_A, B, device(0), device(1), device(2));
  private final List<Continuity> open = new ArrayList<>();
  private RingHolder ring = new RingHolder(ring(ALONE));
  private Database database = Database.LISTINGS;

  private static final class NoStamps implements Continuity {
    @Override
    public void recall(Path directory) {}

    @Override
    public void admit(Path directory) {}

    @Override
    public void stamp() {}

    @Override
    public Optional<String> keep(long changes) {
      return Optional.empty();
    }

    @Override
    public boolean deservesAnotherTry() {
      return false;
    }
  }

  private static Path device(int number) {
    return Path.of("/d" + number);
  }

  private static Ring ring(int[][] rows) {
    List<RingDevice> devices =
        IntStream.range(0, 5)
            .mapToObj(
                id ->
                    RingDevice.of(
                        new DeviceId(id), 1, 1, id < 3 ? "here" : "h" + id, 1, "d" + id, 1))
            .toList();
    return Ring.of(2, devices, rows, 1);
  }

  private void prepare(Path... directories) throws IOException {
    SharedListings shared =
        new SharedListings(
            database == Database.INDEX
                ? List.of()
                : List.of(new SharedListings.Served(ring, one -> one.ip().equals("here"))));
    FastDrives drives =
        new FastDrives(
            database, List.of(directories), shared, disk, path -> path.toString().charAt(1));
    open.clear();
    for (int number = 0; number < 3; number++) {
      if (!DeviceIdentity.isPresent(disk, device(number))) {
        DeviceIdentity.create(disk, device(number), "c", new UUID(0, number));
      }
      open.add(drives.before(new NoStamps(), "d" + number, "c"));
      open.getLast().recall(device(number));
    }
  }

  private void start(Path... directories) throws IOException {
    prepare(directories);
    for (int number = 0; number < 3; number++) {
      open.get(number).admit(device(number));
    }
  }

  /// Follows the rings as the devices' slots do.
  ///
  /// @return the most devices that were closed together
  private int serve() throws IOException {
    return serve(4 * PlacedDisk.LOOKS);
  }

  private int serve(int seconds) throws IOException {
    int most = 0;
    for (int second = 0; second < seconds; second++) {
      List<Integer> closed =
          IntStream.range(0, 3).filter(n -> open.get(n).keep(0).isPresent()).boxed().toList();
      for (int number : closed) {
        open.get(number).admit(device(number));
      }
      most = Math.max(most, closed.size());
    }
    return most;
  }

  private String places() throws IOException {
    StringBuilder text = new StringBuilder();
    for (int number = 0; number < 3; number++) {
      text.append(database.base(disk, device(number)).getName(0)).append(' ');
    }
    return text.toString().strip();
  }

  @Test
  void aDriveGetsOneReplicaOfAListingAndAllIndexes() throws IOException {
    start(A);
    assertThat(places()).isEqualTo("a d1 d2");
    start(A, B);
    assertThat(places()).isEqualTo("a b d2");
    database = Database.INDEX;
    start(A, B);
    assertThat(places()).isEqualTo("a b a");
  }

  @Test
  void twoDirectoriesOfOneFileSystemAreOneDrive() throws IOException {
    start(A, ALSO_A);
    assertThat(places()).isEqualTo("a d1 d2");
  }

  @Test
  void theOnlyReplicaStaysOnItsDisk() throws IOException {
    ring = new RingHolder(ring(new int[][] {{0, 1, 2, 0}}));
    start(A);
    assertThat(places()).isEqualTo("d0 d1 d2");
  }

  @Test
  void listingsFollowTheRingsOneAtATimeAndOnlyWhenTheirDataHasMoved() throws IOException {
    start(A);
    Ring before = ring.current();
    ring.replace(ring(SPREAD));
    assertThat(serve()).isZero();

    ring.settled(List.of(before));
    assertThat(serve()).isOne();
    assertThat(places()).isEqualTo("a a a");

    ring.replace(ring(ALONE));
    assertThat(serve()).isOne();
    assertThat(places()).isEqualTo("a d1 d2");
    assertThat(serve()).isZero();
  }

  @Test
  void listingsThatDoNotFitAreNotClosedAgainAndAgain() throws IOException {
    prepare();
    Path listings = database.directory(disk, device(0));
    disk.createDirectory(listings);
    try (DiskFile table = disk.create(listings.resolve("1.sst"))) {
      table.write(ByteBuffer.allocate(50_000), 0);
    }
    disk.capacity(100_000);
    ring = new RingHolder(ring(SPREAD));
    start(A);

    assertThat(serve()).isZero();
    assertThat(places()).isEqualTo("d0 a a");
  }

  @Test
  void aSecondReplicaThatCouldNotLeaveADriveTriesAgainEveryHour() throws IOException {
    ring = new RingHolder(ring(SPREAD));
    start(A);
    Path listings = database.directory(disk, device(1));
    disk.createDirectory(listings);
    try (DiskFile table = disk.create(listings.resolve("1.sst"))) {
      table.write(ByteBuffer.allocate(500_000), 0);
    }
    disk.capacity(900_000);
    ring.replace(ring(ALONE));
    serve();
    assertThat(places()).isEqualTo("a a d2");
    assertThat(serve(3_000)).isZero();

    disk.capacity(2_000_000);
    serve(700);
    assertThat(places()).isEqualTo("a d1 d2");
  }

  @Test
  void withoutTheSettingEverythingMovesBack() throws IOException {
    ring = new RingHolder(ring(SPREAD));
    start(A);
    assertThat(places()).isEqualTo("a a a");
    start();
    assertThat(places()).isEqualTo("d0 d1 d2");
    assertThat(disk.list(A)).isEmpty();
  }

  @Test
  void aDeviceOfAnOlderFormatIsRaisedWhenItsDatabaseLeavesIt() throws IOException {
    DeviceIdentity.create(disk, device(0), "c", new UUID(0, 0));
    OldDevices.setFormat(disk, device(0), 4);
    start(A);
    assertThat(places()).doesNotStartWith("d0");
    assertThat(DeviceIdentity.read(disk, device(0)).formatVersion()).isEqualTo(5);
  }

  @Test
  void aDeviceWaitsForItsDriveUntilThatIsBackOrGivenUp() throws IOException {
    start(A);
    Path base = database.base(disk, device(0));
    Path away = Path.of("/a2").resolve(base.getFileName());
    disk.rename(base, away);
    prepare(A, Path.of("/missing"));
    Continuity first = open.getFirst();

    assertThatThrownBy(() -> first.admit(device(0))).isInstanceOf(DeviceRefused.class);
    assertThat(first.deservesAnotherTry()).isFalse();
    disk.rename(away, base);
    assertThat(first.deservesAnotherTry()).isTrue();
    first.admit(device(0));
    assertThat(first.deservesAnotherTry()).isFalse();

    disk.rename(base, away);
    assertThatThrownBy(this::serve).hasMessageContaining("its fast drive is missing");
    database.giveUp(disk, device(0));
    assertThat(first.deservesAnotherTry()).isTrue();
    first.admit(device(0));
    assertThat(database.base(disk, device(0))).isNotEqualTo(base);
  }

  @Test
  void aDriveIsFoundAtAnotherMountPoint() throws IOException {
    start(A);
    Path base = database.base(disk, device(0));
    disk.rename(base, B.resolve(base.getFileName()));
    start(B);
    assertThat(database.base(disk, device(0)).toString()).isEqualTo("/b/" + base.getFileName());
  }
}
