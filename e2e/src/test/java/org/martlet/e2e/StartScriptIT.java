package org.martlet.e2e;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the script `martlet` passes to Java, which here only prints its arguments.
class StartScriptIT {
  @TempDir Path installation;

  @BeforeEach
  void install() throws IOException {
    Files.copy(
        MartletProcess.home().resolve("martlet"), installation.resolve("martlet"), COPY_ATTRIBUTES);
    Files.createDirectory(installation.resolve("lib"));
    java("runtime");
  }

  @ParameterizedTest
  @CsvSource({
    "'', 384",
    "512m, 512",
    "1G, 1024",
    "524288k, 512",
    "536870912, 512",
    "512Mi, 512",
    "512 MiB, 512",
    "1.5GiB, 1536",
    "1GB, 953",
    "'0512m\r', 512"
  })
  void theHeapTakesTheUnitsOfJavaKubernetesAndTheFiles(String given, int mebibytes) {
    assertThat(start("MARTLET_HEAP=" + given).output()).contains(" -Xmx" + mebibytes + "m ");
  }

  @ParameterizedTest
  @CsvSource({
    "512, 'bytes, but the heap needs at least 64 MiB'",
    "32m, at least 64 MiB",
    "-Xmx1g, not a size",
    "'1,5g', not a size",
    "50%, not a size",
    "999999999999999T, too large"
  })
  void anotherHeapIsRefusedByName(String given, String reason) {
    MartletProcess.Finished refused = start("MARTLET_HEAP=" + given);
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.output())
        .startsWith("martlet: MARTLET_HEAP is \"" + given + "\"")
        .contains(reason)
        .hasLineCount(1);
  }

  @Test
  void thePackagesJavaYieldsOnlyToMartletsOwnVariable() throws IOException {
    Path other = java("other");
    assertThat(start("JAVA_HOME=" + other).output()).startsWith("runtime ");
    assertThat(start("MARTLET_JAVA_HOME=" + other).output()).startsWith("other ");
  }

  @Test
  void theCacheOfTheJvmHasNoCodeForOneProcessor() {
    assertThat(start().output()).contains(" -XX:-AOTAdapterCaching ");
  }

  private Path java(String name) throws IOException {
    Path home = installation.resolve(name);
    Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25\"\n");
    Files.writeString(java, "#!/bin/sh\necho " + name + " \"$@\"\n");
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    return home;
  }

  private MartletProcess.Finished start(String... variables) {
    List<String> command = new ArrayList<>(List.of("env", "-u", "MARTLET_JAVA_HOME"));
    command.addAll(List.of(variables));
    command.add(installation.resolve("martlet").toString());
    return MartletProcess.run(command, null);
  }
}
