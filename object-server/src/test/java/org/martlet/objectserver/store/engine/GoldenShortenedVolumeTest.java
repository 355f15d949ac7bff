package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A device whose first volume was shortened by compaction. It got six objects, of which the second
/// and the last were deleted after a restart.
class GoldenShortenedVolumeTest {
  private static final Path FOLDER = Path.of("src/test/resources/golden/format-5-shortened");
  private static final List<String> FILES =
      List.of("device.json", "volumes/00000001.vol", "volumes/00000002.vol");

  private static ByteBuffer golden(String file) throws IOException {
    return ByteBuffer.wrap(Files.readAllBytes(FOLDER.resolve(file))).order(ByteOrder.LITTLE_ENDIAN);
  }

  @Test
  void bothCopiesOfItsHeaderHaveAnEndBeforeThatWhichItsSuccessorStates() throws IOException {
    ByteBuffer first = golden("volumes/00000001.vol");

    assertThat(first.getLong(64))
        .isEqualTo(first.getLong(512 + 64))
        .isEqualTo(first.limit())
        .isLessThan(golden("volumes/00000002.vol").getLong(48));
  }

  @Test
  void aRebuildFindsEverythingAndNoDamage() throws IOException {
    Reference expected = new Reference();
    for (int n = 0; n < 6; n++) {
      expected.apply(Samples.put(n, 100, Samples.body(n, 2900)));
    }
    expected.apply(Samples.delete(1, 200));
    expected.apply(Samples.delete(5, 200));
    Machine machine = Machine.fresh();
    for (String file : FILES) {
      GoldenDevice.install(machine, file, golden(file).array());
    }

    try (LogDeviceStore store = machine.open()) {
      assertThat(store.recovery().indexRebuilt()).isTrue();
      assertThat(store.recovery().damagedBytes()).isZero();
      Checks.holdsExactly(store, expected);
    }
    assertThat(machine.disk.list(Machine.ROOT.resolve("quarantine"))).isEmpty();
  }
}
