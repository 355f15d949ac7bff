package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.device.ServedDevices;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.model.ByteSize;
import org.martlet.control.operator.UserMistake;

class ProcessMemoryTest {
  @TempDir private Path root;

  private ProcessMemory memory(String given, long heap, long direct, int disks) throws IOException {
    for (int i = 0; i < disks; i++) {
      Files.createDirectories(root.resolve("d" + i));
    }
    ServedDevices devices = ServedDevices.in(root);
    return new ProcessMemory(
        ProcessMemory.Given.parse(given),
        heap,
        direct,
        ProcessMemory.Disks.of(disks == 0 ? List.of() : List.of(devices, devices)),
        262_144);
  }

  /// The first columns are what the script passes: see `StartScriptIT`.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cgroup,512,512,0       | 192  | 88   | 4  | 45
          cgroup,2048,2048,0     | 768  | 256  | 1  | 657
          cgroup,2048,2048,0     | 1400 | 256  | 1  | 183
          machine,2048,1024,0    | 384  | 256  | 4  | 256
          machine,8192,4096,0    | 1536 | 512  | 4  | 1407
          machine,65536,32768,0  | 4096 | 4096 | 24 | 18183
          machine,65536,32768,0  | 4096 | 4096 | 1  | 2048
          machine,65536,32768,99 | 4096 | 4096 | 1  | 99
          machine,65536,16384,0  | 4096 | 2048 | 0  | 0
          """)
  void theCacheGetsMostOfWhatIsLeftAndTheSumFits(
      String given, long heap, long direct, int disks, long cache) throws IOException {
    ProcessMemory memory = memory(given, heap, direct, disks);
    assertThat(memory.cache()).isEqualTo(cache);
    assertThat(memory.warning()).isEmpty();
    assertThat(memory.databases().cache()).isEqualTo(ByteSize.ofMiB(Math.max(16, cache)));
  }

  @Test
  void aMachineOfARackKeepsAllItsTablesOpen() throws IOException {
    ProcessMemory memory = memory("machine,65536,32768,0", 4096, 4096, 24);
    assertThat(memory.databases())
        .isEqualTo(new KeyValueConfig(ByteSize.ofMiB(18183), ByteSize.ofMiB(256), 2, 1365));
    assertThat(memory.summary())
        .isEqualTo(
            "memory: heap 4096 MiB, direct 4096 MiB, cache 18183 MiB for 24 disks, 1365 open tables a database; at most 26707 of the machine's 65536 MiB");
  }

  @Test
  void aSumThatCannotFitIsSaidAndSettingsStillWin() throws IOException {
    ProcessMemory memory = memory("cgroup,512,512,300", 384, 88, 4);
    assertThat(memory.cache()).isEqualTo(300);
    assertThat(memory.warning().orElseThrow())
        .contains("944 MiB, more than the container's or unit's 512 MiB", "MARTLET_HEAP");

    assertThat(memory("cgroup,512,512,0", 192, 208, 24).warning()).isPresent();
    assertThat(memory("machine,9000,4500,16", 192, 208, 24).warning().orElseThrow())
        .contains("MARTLET_CACHE is 16 MiB", "144 MiB");
  }

  @Test
  void anotherPropertyIsRefusedOrGivesAUsableCache() throws IOException {
    assertThatThrownBy(() -> ProcessMemory.Given.parse("2g"))
        .hasMessageContaining("MARTLET_MEMORY");
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      StringBuilder text = new StringBuilder("cgroup,2048,2048,100");
      text.setCharAt(random.nextInt(text.length()), "09,-x ".charAt(random.nextInt(6)));
      try {
        assertThat(memory(text.toString(), 768, 256, 1).databases()).isNotNull();
      } catch (UserMistake refused) {
        assertThat(refused).hasMessageContaining(text.toString());
      }
    }
  }
}
