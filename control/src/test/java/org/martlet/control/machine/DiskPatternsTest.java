package org.martlet.control.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.RealDisk;
import org.martlet.control.operator.UserMistake;

class DiskPatternsTest {
  @TempDir Path work;

  private static List<Path> expand(String text) throws IOException {
    return DiskPatterns.expand(List.of(Path.of(text)));
  }

  @ParameterizedTest
  @CsvSource({
    "e{1...4}, e1 e2 e3 e4",
    "e{1..2}, e1 e2",
    "/mnt/d{09...11}/x, /mnt/d09/x /mnt/d10/x /mnt/d11/x",
    "d{9...10}, d9 d10",
    "a{1...2}/b{0...1}, a1/b0 a1/b1 a2/b0 a2/b1",
    "my disk, my disk"
  })
  void aRangeStandsForItsDirectories(String pattern, String directories) throws IOException {
    assertThat(String.join(" ", expand(pattern).stream().map(Path::toString).toList()))
        .isEqualTo(directories);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "e{4...1}",
        "e{a...d}",
        "e{1,2}",
        "e{1....4}",
        "e{1\u20264}",
        "e1,e2",
        "/none/*",
        "d[1-4]",
        "~/none",
        "$DISKS",
        "/none/d1 /none/d2",
        "http://node{1...4}/data",
        "d{1...999999}"
      })
  void noOtherNotationBecomesADirectory(String pattern) {
    assertThatThrownBy(() -> expand(pattern)).isInstanceOf(UserMistake.class);
  }

  @Test
  void aDiskKeepsANameThatLooksLikeARange() throws IOException {
    Path disk = Files.createDirectory(work.resolve("e{1...4}"));
    assertThat(expand(disk.toString())).hasSize(4);
    DeviceIdentity.create(new RealDisk(), disk, "cluster", UUID.randomUUID());
    assertThat(expand(disk.toString())).containsExactly(disk);
  }

  @Test
  void anyNameIsExpandedOrRefused() throws IOException {
    List<String> pieces = List.of("{", "}", "...", ".", "0", "12", "{1...3}", "{00...2}", "/", "d");
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 500; i++) {
      StringBuilder name = new StringBuilder(work + "/d");
      random.ints(5, 0, pieces.size()).forEach(piece -> name.append(pieces.get(piece)));
      try {
        assertThat(expand(name.toString()).toString()).doesNotContain("{", "}");
      } catch (UserMistake e) {
        assertThat(e).hasMessageContaining("range");
      }
    }
  }
}
