package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Variables of the environment take the place of configuration keys in every command, whatever the
/// files are called.
@Tag("operations")
class VariablesIT {
  @TempDir private Path directory;

  @Test
  void theHashPrefixOfTheEnvironmentPlacesNames() throws IOException {
    Path builder = directory.resolve("object.builder");
    run(Map.of(), "ring-builder", builder.toString(), "create", "8", "1", "1");
    run(Map.of(), "ring-builder", builder.toString(), "add", "r1z1-127.0.0.1:6200/d1", "100");
    run(Map.of(), "ring-builder", builder.toString(), "rebalance");
    Path file = directory.resolve("cluster.toml");
    Files.writeString(file, "[cluster]\nhash_prefix = \"one\"\n");
    String ring = directory.resolve("object.ring.gz").toString();
    String[] command = {"get-nodes", "--cluster", file.toString(), ring, "AUTH_a", "c", "o"};

    String byFile = run(Map.of(), command);
    String byVariable = run(Map.of("MARTLET_CLUSTER__CLUSTER__HASH_PREFIX", "two"), command);
    Files.writeString(file, "[cluster]\nhash_prefix = \"two\"\n");

    assertThat(hash(byVariable)).isNotEqualTo(hash(byFile)).isEqualTo(hash(run(Map.of(), command)));
  }

  private static String hash(String output) {
    return output.lines().filter(line -> line.startsWith("Hash")).findFirst().orElseThrow();
  }

  @Test
  void aFileOfAnotherNameIsReadWithTheVariablesOfItsRole() throws IOException {
    Path file = directory.resolve("object-server-a.toml");
    Files.copy(MartletProcess.home().resolve("etc/object-server.toml"), file);
    try (MartletProcess check =
        MartletProcess.start(
            Map.of("MARTLET_OBJECT_SERVER__SERVER__PORT", "99999"),
            "object-server",
            "--check",
            file.toString())) {
      assertThat(check.exitCode()).as(check.output()).isNotZero();
      assertThat(check.output()).contains("MARTLET_OBJECT_SERVER__SERVER__PORT", "99999");
    }
  }

  private static String run(Map<String, String> variables, String... arguments) {
    try (MartletProcess process = MartletProcess.start(variables, arguments)) {
      assertThat(process.exitCode()).as(process.output()).isZero();
      return process.output();
    }
  }
}
