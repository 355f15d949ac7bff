package org.martlet.e2e.chaos;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.chaos.FaultKind.Need;

/// Rounds of faults under load; after each everything is mended, replicas must become equal, and
/// the checker compares all that is there with all that was acknowledged.
///
/// The controller's side: it knows what is broken and nothing of what was written.
final class ChaosRun {
  private static final int CONVERGENCE_MILLIS = 120_000;
  private static final int PASS_MILLIS = 3_000;
  private static final int CALM_MILLIS = 1_500;
  private static final int ROUND_MILLIS = 25_000;
  private static final int STRIDE_WHILE_STARTING = 4;
  private static final int ANOMALIES_SHOWN = 10;

  /// Between two comparisons of all devices, which take thirty requests.
  private static final int COMPARING_MILLIS = 500;

  private final ChaosOptions options;
  private final PrintStream out;
  private final Map<FaultKind, Integer> done = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();
  private final List<String> anomalies = new ArrayList<>();
  private final long began = System.nanoTime();
  private int rounds;
  private long slowestConvergence;

  private interface Comparison {
    List<String> differences() throws IOException;
  }

  ChaosRun(ChaosOptions options, PrintStream out) {
    this.options = options;
    this.out = out;
  }

  /// What was found; empty if every promise held.
  List<String> run() throws IOException {
    say("seed %d, replay: %s, files: %s", options.seed(), options.replay(), options.work());
    Map<String, String> passes =
        Map.of(
            "MARTLET_REPLICATOR__REPLICATION__INTERVAL",
            options.stretched(PASS_MILLIS).toMillis() + " ms");
    try (ChaosCluster cluster =
        ChaosCluster.start(options.work(), network(), options.shape(), passes)) {
      say("%d nodes and two proxies are up", cluster.size());
      // Whoever ends this process early must not find servers, mounts and namespaces left behind.
      Thread mender = new Thread(cluster::close, "mender");
      Runtime.getRuntime().addShutdownHook(mender);
      try (CheckerProcess checker = CheckerProcess.start(cluster, options)) {
        // Else the first fault may leave no majority, and nothing to check.
        ProbeCluster.around(cluster, options.shape().policies().size()).awaitVotes();
        rounds(cluster, checker, new Convergence(cluster));
        checker.tell("figures");
        checker.reports().forEach(report -> say("%s", report));
      } finally {
        Runtime.getRuntime().removeShutdownHook(mender);
      }
    }
    say(
        "%d rounds, faults %s, slowest convergence %d ms, %d findings, %d anomalies",
        rounds, done, slowestConvergence, problems.size(), anomalies.size());
    if (options.consistency() == Consistency.STRONG) {
      problems.addAll(anomalies);
    }
    if (!problems.isEmpty()) {
      problems.forEach(problem -> say("FOUND %s", problem));
      say("replay: %s; logs and history: %s", options.replay(), options.work());
    }
    return List.copyOf(problems);
  }

  private Network network() throws IOException {
    return options.namespaces()
        ? NamespaceNetwork.create(options.shape().members())
        : new LoopbackNetwork();
  }

  private void rounds(ChaosCluster cluster, CheckerProcess checker, Convergence convergence)
      throws IOException {
    Set<Need> present = EnumSet.noneOf(Need.class);
    present.addAll(Faults.present(cluster.network()));
    if (convergence.isComplete()) {
      present.add(Need.REPAIR);
    }
    Schedule schedule = new Schedule(options.seed(), cluster.size(), options.mostAway(), present);
    say(
        "faults: %s; not possible here: %s",
        schedule.kinds(),
        EnumSet.complementOf(
            schedule.kinds().isEmpty()
                ? EnumSet.noneOf(FaultKind.class)
                : EnumSet.copyOf(schedule.kinds())));
    Faults faults = new Faults(cluster);
    Evidence evidence = new Evidence(options.work());
    long end = System.nanoTime() + options.length().toNanos();
    do {
      evidence.rotate();
      checker.tell("resume " + rounds);
      Waiting.pause(options.stretched(CALM_MILLIS));
      breakThings(cluster, checker, faults, schedule.round(rounds, ROUND_MILLIS));
      checker.tell("pause");
      check(checker, convergence);
      if (options.erasure().isPresent()) {
        checkFragments(cluster);
      }
      report(checker, evidence);
      rounds++;
    } while (problems.isEmpty() && System.nanoTime() < end);
  }

  private void breakThings(
      ChaosCluster cluster, CheckerProcess checker, Faults faults, List<Step> steps)
      throws IOException {
    Grade resting = Grade.CALM;
    for (Step step : steps) {
      say("round %d: %s", rounds, step);
      if (step.faults().stream().anyMatch(fault -> fault.kind().isLossy())) {
        resting = Grade.LOSS;
      }
      checker.grade(step.grade().worse(resting));
      checker.tell("beat");
      for (Fault fault : step.faults()) {
        faults.begin(fault);
        done.merge(fault.kind(), 1, Integer::sum);
      }
      Waiting.pause(options.stretched(step.length()));
      for (Fault fault : step.faults()) {
        faults.end(fault);
      }
      // Clients must not starve the processes that start, nor do more work on a slower machine.
      checker.tell("stride " + STRIDE_WHILE_STARTING);
      cluster.awaitWell();
      checker.tell("stride 1");
      checker.grade(resting);
      Waiting.pause(options.stretched(step.rest()));
    }
  }

  private void check(CheckerProcess checker, Convergence convergence) throws IOException {
    checker.tell("verify-newest");
    if (convergence.isComplete()) {
      for (int reading = 0; reading < 2; reading++) {
        checker.tell("read-copies");
        Waiting.pause(Duration.ofMillis(CALM_MILLIS));
        converge("replicas are equal", convergence::differences);
      }
      checker.tell("verify-copies");
      checker.tell("verify-listings");
    }
    checker.grade(Grade.CALM);
    checker.tell("verify-history");
  }

  private void checkFragments(ChaosCluster cluster) {
    try (FragmentCensus census = new FragmentCensus(cluster)) {
      converge("all named fragments, and no others, are in place", census::differences);
      say("round %d: %s", rounds, census.figures());
      if (census.bodies() == 0) {
        problems.add("round " + rounds + ": no body is coded");
      }
    }
  }

  /// A finding ends the run, since the next round would build on it. An anomaly does not.
  private void report(CheckerProcess checker, Evidence evidence) throws IOException {
    problems.addAll(checker.findings().stream().map(f -> "round " + rounds + ": " + f).toList());
    List<String> found = checker.anomalies();
    found.stream()
        .limit(ANOMALIES_SHOWN)
        .forEach(each -> say("round %d: ANOMALY %s", rounds, each));
    found.forEach(
        each -> anomalies.add("round " + rounds + ": " + each.lines().findFirst().orElse("")));
    say(
        "round %d: checked, %d anomalies; %s",
        rounds, found.size(), String.join("; ", checker.reports()));
    if (!found.isEmpty() || !problems.isEmpty()) {
      evidence
          .keep(rounds, Stream.concat(problems.stream(), found.stream()).toList())
          .ifPresent(directory -> say("round %d: logs and history are in %s", rounds, directory));
    }
  }

  private void converge(String goal, Comparison comparison) {
    long waiting = System.nanoTime();
    List<List<String>> last = new ArrayList<>();
    boolean converged =
        Waiting.until(
            options.stretched(CONVERGENCE_MILLIS),
            () -> {
              Waiting.pause(last.isEmpty() ? Duration.ZERO : options.stretched(COMPARING_MILLIS));
              last.clear();
              last.add(differences(comparison));
              return last.getFirst().isEmpty();
            });
    long took = Duration.ofNanos(System.nanoTime() - waiting).toMillis();
    slowestConvergence = Math.max(slowestConvergence, took);
    say("round %d: %s after %d ms: %s", rounds, goal, took, converged);
    if (!converged) {
      problems.add("round " + rounds + ": not true that " + goal + ": " + last.getFirst());
    }
  }

  private static List<String> differences(Comparison comparison) {
    try {
      return comparison.differences();
    } catch (IOException e) {
      return List.of(e.toString());
    }
  }

  private void say(String format, Object... values) {
    out.println(since(began) + ": " + String.format(format, values));
  }

  private static String since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos).toMillis() / 1000.0 + " s";
  }
}
