package org.martlet.ringbuilder.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.common.ring.AtomicFile;
import org.martlet.ringbuilder.builder.RebalanceResult;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;
import org.martlet.ringbuilder.file.BuilderFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/// `ring-builder [BUILDER] analyze SCENARIO`: plays changes on a ring that exists only in
/// memory.
@Command(
    name = "analyze",
    header = "Simulate a list of changes and show what moves.",
    synopsisHeading = "%nUsage: ",
    customSynopsis = {
      "martlet ring-builder analyze <scenario> [--html=<file>]",
      "       martlet ring-builder <builder> analyze <scenario> ..."
    },
    descriptionHeading = "%n",
    parameterListHeading = "%n",
    description = {
      "Simulate rounds of changes, and show balance, dispersion and movement after each. Nothing"
          + " is changed. If you name a builder, the scenario starts with its ring.",
      "A scenario has the JSON format of swift-ring-builder-analyzer: part_power, replicas,"
          + " overload, random_seed, rounds; docs/reference/ring-builder.md has an example."
    })
@SuppressWarnings("NullAway.Init") // picocli fills the injected fields in before call()
final class AnalyzeCommand extends CliCommand {
  @ParentCommand private RingBuilderCommand parent;

  @Parameters(index = "0", paramLabel = "<scenario>", description = "A JSON file.")
  private Path scenarioFile;

  @Option(
      names = {"-c", "--check"},
      description = "Only check the scenario.")
  private boolean check;

  @Option(
      names = "--html",
      paramLabel = "<file>",
      description = "Also write an HTML page with charts; it needs no other file.")
  private @Nullable Path html;

  @Override
  boolean forPrograms() {
    return super.forPrograms() || parent.forPrograms();
  }

  @Override
  int run() throws CliException, RingBuilderException, IOException {
    Path builder = parent.builderOrNull();
    RingBuilder start = builder == null ? null : BuilderFile.read(BuilderFile.builderPath(builder));
    Scenario scenario = Scenario.read(scenarioFile, start);
    if (check) {
      report().put("valid", true);
      return ExitCode.SUCCESS;
    }
    ScenarioRun run = ScenarioRun.play(scenario, parent.clock(), report().progress());
    if (html != null) {
      writePage(html, run);
    }
    report().put("rounds", run.rounds().stream().map(ShownRound::of).toList());
    print(run);
    return ExitCode.SUCCESS;
  }

  private void writePage(Path file, ScenarioRun run) throws IOException {
    String page = ScenarioPage.of(String.valueOf(scenarioFile.getFileName()), run);
    AtomicFile.write(file, out -> out.write(page.getBytes(StandardCharsets.UTF_8)));
  }

  private void print(ScenarioRun run) {
    for (ScenarioRun.Round round : run.rounds()) {
      print("Round %d: %s", round.number(), summary(round));
      for (int n = 0; n < round.steps().size(); n++) {
        ScenarioRun.Step step = round.steps().get(n);
        RebalanceResult result = step.result();
        print(
            "\tRebalance %d: moved %d replicas (%.2f%% of the data), fewest possible %d, left %d,"
                + " balance is %.6f, dispersion is %.6f, %d removed devs",
            n + 1,
            result.changed(),
            step.movement().percent(),
            result.fewest(),
            result.left(),
            result.balance(),
            result.dispersion(),
            result.removedDevices());
      }
    }
  }

  /// The changes of a round in a few words.
  static String summary(ScenarioRun.Round round) {
    int shown = Math.min(3, round.changes().size());
    String changes = String.join(", ", round.changes().subList(0, shown));
    int more = round.changes().size() - shown;
    return (more > 0 ? changes + " and " + more + " more" : changes)
        + "; "
        + round.devices()
        + " devices";
  }

  private record ShownRound(
      int round, List<String> changes, int devices, List<ShownStep> rebalances) {
    static ShownRound of(ScenarioRun.Round round) {
      List<ShownStep> steps = round.steps().stream().map(ShownStep::of).toList();
      return new ShownRound(round.number(), round.changes(), round.devices(), steps);
    }
  }

  private record ShownStep(
      int movedReplicas,
      int totalReplicas,
      double movedPercent,
      int fewestMoves,
      int aboveFewest,
      int left,
      int removedDevices,
      double balance,
      double dispersion,
      List<Integer> partitionsByReplicasMovingAtOnce) {
    static ShownStep of(ScenarioRun.Step step) {
      RebalanceResult result = step.result();
      return new ShownStep(
          result.changed(),
          step.movement().total(),
          step.movement().percent(),
          result.fewest(),
          result.aboveFewest(),
          result.left(),
          result.removedDevices(),
          result.balance(),
          result.dispersion(),
          step.movement().partitionsMoving());
    }
  }
}
