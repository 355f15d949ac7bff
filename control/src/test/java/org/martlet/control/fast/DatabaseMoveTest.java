package org.martlet.control.fast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.device.Database;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.device.FastName;
import org.martlet.common.disk.CrashDisk;
import org.martlet.common.disk.CrashScript;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.PowerLoss;
import org.martlet.common.disk.PowerSwitch;

class DatabaseMoveTest {
  private static final Path DEVICE = Path.of("/d1");
  private static final Path FIRST = Path.of("/first");
  private static final Path SECOND = Path.of("/second");
  private static final UUID ID = new UUID(1, 2);
  private static final Database LISTINGS = Database.LISTINGS;

  private static CrashDisk filled(PowerSwitch power, int tableBytes) throws IOException {
    CrashDisk disk = new CrashDisk(power, DEVICE, FIRST, SECOND);
    disk.createDirectory(DEVICE.resolve("listings"));
    byte[] table = new byte[tableBytes];
    new Random(1).nextBytes(table);
    write(disk, "listings/000007.sst", table);
    write(disk, "listings/000008.log", new byte[0]);
    write(disk, "container.stamps-1", new byte[] {1, 2, 3});
    disk.syncDirectory(DEVICE.resolve("listings"));
    disk.syncDirectory(DEVICE);
    return disk;
  }

  private static void write(CrashDisk disk, String name, byte[] bytes) throws IOException {
    try (DiskFile file = disk.create(DEVICE.resolve(name))) {
      file.write(ByteBuffer.wrap(bytes), 0);
      file.force(true);
    }
  }

  /// The files that count.
  private static Map<Path, String> database(CrashDisk disk) throws IOException {
    Path base = LISTINGS.base(disk, DEVICE);
    Map<Path, String> files = new HashMap<>();
    disk.contents()
        .forEach(
            (path, bytes) -> {
              if (path.startsWith(base) && !path.toString().contains(".place")) {
                files.put(base.relativize(path), HexFormat.of().formatHex(bytes));
              }
            });
    return files;
  }

  private static void move(CrashDisk disk, Path to, long copy) throws IOException {
    DatabaseMove move = new DatabaseMove(disk, LISTINGS, DEVICE);
    if (!to.equals(DEVICE)) {
      move.to(to, new FastName(ID, LISTINGS, copy));
    } else if (LISTINGS.place(disk, DEVICE).isPresent()) {
      move.toDevice();
    }
  }

  @ParameterizedTest
  @CsvSource({"/d1, /first", "/first, /d1", "/first, /second"})
  void aPowerCutAtAnyStepLeavesTheWholeDatabaseAndTheMoveCanBeRepeated(Path from, Path to)
      throws IOException {
    int cuts = 0;
    while (true) {
      PowerSwitch power = new PowerSwitch();
      CrashDisk disk = filled(power, 700);
      Map<Path, String> whole = database(disk);
      move(disk, from, 1);
      power.cutAt(power.calls() + cuts + 1);
      try {
        move(disk, to, 2);
        break;
      } catch (PowerLoss e) {
        cuts++;
      }
      for (CrashScript script :
          CrashScript.around(choice -> disk.crash(choice, new PowerSwitch()))) {
        CrashDisk after = disk.crash(script.begin(), new PowerSwitch());
        assertThat(database(after)).as("cut %d, %s", cuts, script.name()).isEqualTo(whole);
        move(after, to, 3);
        assertThat(LISTINGS.base(after, DEVICE).startsWith(to)).isTrue();
        assertThat(database(after)).as("again after cut %d", cuts).isEqualTo(whole);
      }
    }
    assertThat(cuts).isGreaterThan(10);
  }

  @Test
  void aMoveTakesFilesLargerThanItsBufferAndLeavesNothingBehind() throws IOException {
    CrashDisk disk = filled(new PowerSwitch(), (1 << 20) + 17);
    Map<Path, String> whole = database(disk);
    move(disk, FIRST, 0xabc);

    assertThat(database(disk).equals(whole)).isTrue();
    assertThat(disk.list(DEVICE)).containsExactly("listings.place");
    assertThat(disk.contents().get(DEVICE.resolve("listings.place")))
        .asString(StandardCharsets.UTF_8)
        .as("the stored form, which never changes")
        .isEqualTo("/first/00000000-0000-0001-0000-000000000002.listings.0000000000000abc\n");
    move(disk, DEVICE, 0);
    assertThat(disk.list(FIRST)).isEmpty();
  }

  @Test
  void aFullDriveKeepsNothingOfAMove() throws IOException {
    CrashDisk disk = filled(new PowerSwitch(), 100_000);
    Map<Path, String> whole = database(disk);
    disk.capacity(150_000);

    assertThatThrownBy(() -> move(disk, FIRST, 1)).isInstanceOf(IOException.class);
    assertThat(disk.list(FIRST)).isEmpty();
    assertThat(database(disk).equals(whole)).isTrue();
  }

  @Test
  void whatWasGivenUpDoesNotComeBackFromTheLeftoversOfAMove() throws IOException {
    CrashDisk disk = filled(new PowerSwitch(), 10);
    LISTINGS.setBase(disk, DEVICE, FIRST.resolve(new FastName(ID, LISTINGS, 1).toString()));
    assertThatThrownBy(() -> LISTINGS.base(disk, DEVICE))
        .isInstanceOf(DeviceRefused.class)
        .hasMessageContainingAll("/first", "martlet disk fast --lost");

    LISTINGS.giveUp(disk, DEVICE);
    assertThat(database(disk)).containsOnlyKeys(Path.of("listings.former-place"));
  }

  @Test
  void aDamagedPlaceLeadsToNoOtherDirectory() throws IOException {
    byte[] sound =
        (FIRST + "/" + new FastName(ID, LISTINGS, 1) + "\n").getBytes(StandardCharsets.UTF_8);
    Random random = new Random(54);
    for (int round = 0; round < 500; round++) {
      byte[] text = Arrays.copyOf(sound, random.nextInt(sound.length) + 1);
      text[random.nextInt(text.length)] = (byte) random.nextInt();
      CrashDisk disk = new CrashDisk(new PowerSwitch(), DEVICE);
      write(disk, "listings.place", text);
      try {
        assertThat(LISTINGS.place(disk, DEVICE).orElseThrow().toString())
            .matches("(?s)/(.*/)?[0-9a-f-]{36}\\.listings\\.[0-9a-f]{16}");
      } catch (DeviceRefused e) {
        assertThat(e).hasMessageContaining("/d1/listings.place does not name");
      }
    }
  }
}
