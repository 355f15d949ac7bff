package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.machine.Machine;

/// The limit of direct memory that a real server ends up with.
@Tag("resources")
class NetworkMemoryIT {
  private static final String OUTGOING = "MARTLET_OBJECT_SERVER__MEMORY__OUTGOING";
  private static final String FLAGS = "MARTLET_JVM_OPTS";

  @Test
  void filesAndVariablesAskForIt(@TempDir Path root) throws IOException {
    try (Machine machine = new Machine(root, "127.0.67.1", 1).set("MARTLET_MEMORY", "2g")) {
      machine.init().stop();
      assertThat(machine.log()).contains("direct 256 MiB");
      assertThat(logOf(machine, Map.of(OUTGOING, "1GiB"))).contains("direct 1152 MiB");
      assertThat(logOf(machine, Map.of(OUTGOING, "8MiB"))).contains("direct 136 MiB");

      Files.writeString(
          machine.home().resolve("etc/object-server.toml"),
          "\r\n[ \"memory\" ] # spelled as no pattern expects\r\n'incoming'='1 GiB'\r\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
      String many = MartletProcess.QUICK_START + " -XX:ActiveProcessorCount=16";
      assertThat(logOf(machine, Map.of(OUTGOING, "512MiB", FLAGS, many)))
          .contains("direct " + (1024 + 512 + 16 * 8) + " MiB");
      String limited = MartletProcess.QUICK_START + " -XX:MaxDirectMemorySize=300m";
      assertThat(logOf(machine, Map.of(FLAGS, limited))).contains("direct 300 MiB");
    }
  }

  private static String logOf(Machine machine, Map<String, String> variables) {
    machine.begin(variables, "serve").awaitStart();
    machine.stop();
    return machine.log();
  }
}
