package org.martlet.e2e.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.compare.Replay.Outcome;
import org.martlet.e2e.machine.UpMachine;

/// Martlet answers as Swift did when the scenarios were recorded.
///
/// `pending.txt` names scenarios, one a line, of features that are not built yet: they are not
/// played. `SCENARIOS=slo-put,ranges` in the environment plays these alone, pending or not. What
/// differs is in `e2e/target/swift-answers.txt`, too.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SwiftAnswersIT {
  /// What the recorded Swift was configured for; and a JVM that is quick to start with.
  private static final Map<String, String> LIKE_SWIFT =
      Map.of(
          "MARTLET_JVM_OPTS", MartletProcess.QUICK_START,
          "MARTLET_CLUSTER__STORAGE_POLICY", "[{index = 0, name = \"gold\", default = true}]",
          "MARTLET_PROXY_SERVER__CLIENT_API__ALLOW_ACCOUNT_MANAGEMENT", "true",
          "MARTLET_PROXY_SERVER__DOMAIN_REMAP__STORAGE_DOMAIN", "[\"example.net\"]");

  /// No text has it by chance.
  private static final long FIRST_ID = 0xa1b2_c3d4_0000L;

  private final List<Scenario> scenarios = new ArrayList<>();
  private List<String> pending = List.of();

  @BeforeAll
  void readScenarios() throws IOException {
    for (Path file : ScenarioFiles.all()) {
      scenarios.add(ScenarioFiles.read(file));
    }
    pending =
        Files.readAllLines(ScenarioFiles.directory().resolve("pending.txt")).stream()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
  }

  @Test
  void answersAsSwiftDoes(@TempDir Path data) throws Exception {
    List<Scenario> chosen = scenarios.stream().filter(this::isChosen).toList();
    List<Outcome> outcomes;
    try (UpMachine cluster = UpMachine.up(data, LIKE_SWIFT)) {
      Player player = new Player(URI.create(cluster.url()), InstantSource.system(), FIRST_ID);
      outcomes = new Replay(player).play(chosen);
    }
    String report = outcomes.stream().map(Outcome::report).collect(Collectors.joining());
    Path file = MartletProcess.home().resolve("e2e/target/swift-answers.txt");
    Files.createDirectories(file.getParent());
    Files.writeString(file, report);
    assertThat(report).withFailMessage(() -> "Not as Swift answers:\n" + report).isEmpty();
  }

  private boolean isChosen(Scenario scenario) {
    return Optional.ofNullable(System.getenv("SCENARIOS"))
        .map(names -> List.of(names.split(",")).contains(scenario.name()))
        .orElse(!pending.contains(scenario.name()));
  }

  @Test
  void whatIsPendingIsRecorded() {
    assertThat(scenarios).extracting(Scenario::name).containsAll(pending);
  }

  @Test
  void everyDifferenceHasAReasonAndEveryReasonADifference() throws IOException {
    assertThat(Reasons.read().loose(scenarios)).isEmpty();
  }
}
