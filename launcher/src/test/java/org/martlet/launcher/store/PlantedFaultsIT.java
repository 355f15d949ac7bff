package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.common.runtime.Seeds;
import org.martlet.launcher.store.steps.Run;

/// Shows that [WholeStoreIT] bites: with each planted fault, a seed must break a promise that the
/// same steps keep without it. `-Dstore.faults=PATTERN` chooses some.
@Tag("planted")
@Isolated
class PlantedFaultsIT {
  private static final String ALL = "org.martlet.launcher.store.PlantedFault#all";

  @Test
  @Tag("short")
  void everyFaultStillFitsTheSources() throws IOException {
    for (PlantedFault fault : PlantedFault.all()) {
      assertThat(fault.sources()).as("%s", fault).isNotEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource(ALL)
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void isCaught(PlantedFault fault, @TempDir Path directory) throws Exception {
    Path script = directory.resolve("script");
    Path output = directory.resolve("output");
    List<String> command =
        new ArrayList<>(List.of(ProcessHandle.current().info().command().orElseThrow()));
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    fault.features().ifPresent(features -> command.add("-Dstore.features=" + features));
    command.addAll(
        List.of("-cp", fault.compileInto(directory), Search.class.getName(), script.toString()));
    Process search =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      search.waitFor();
    } finally {
      search.destroyForcibly();
    }

    assertThat(script).as("%s survives: %s", fault, Files.readAllLines(output).getLast()).exists();
    System.out.println(fault + " " + Files.readAllLines(script).getFirst().substring(2));
    Run sound = Run.replay(Files.readAllLines(script));
    assertThat(sound.broken()).as("without the fault: %s", sound.report()).isEmpty();
  }

  /// Tries seeds until one fails, and writes its script.
  static final class Search {
    public static void main(String[] arguments) throws IOException {
      int steps = 0;
      try {
        for (long seed : Seeds.from(1, 100, 100)) {
          Run run = Run.of(seed, WholeStoreIT.STEPS);
          steps += run.script.size();
          if (run.broken().isPresent()) {
            Files.writeString(
                Path.of(arguments[0]),
                "# is caught after %d steps, by seed %d: %s%n%s"
                    .formatted(steps, seed, run.broken().get(), String.join("\n", run.script)));
            break;
          }
        }
        System.out.println(steps + " steps");
      } catch (RuntimeException e) {
        System.out.println(Throwables.getRootCause(e));
      }
      System.exit(0);
    }
  }
}
