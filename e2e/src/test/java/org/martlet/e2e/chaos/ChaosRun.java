package org.martlet.e2e.chaos;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.runtime.Waiting;

/// Rounds of faults under load; after each everything is mended, replicas must become equal, and
/// the checker compares all that is there with all that was acknowledged. Under faults that the
/// cluster tolerates, every request must have been served.
///
/// The controller's side: it knows what is broken and nothing of what was written.
final class ChaosRun {
  private static final int CONVERGENCE_MILLIS = 120_000;
  private static final int CALM_MILLIS = 1_500;
  private static final int ROUND_MILLIS = 25_000;
  private static final int SHOWN = 10;

  /// Between two comparisons of all devices, which take thirty requests.
  private static final int COMPARING_MILLIS = 500;

  private final ChaosOptions options;
  private final PrintStream out;
  private final Map<FaultKind, Integer> done = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();
  private final List<String> anomalies = new ArrayList<>();
  private final List<String> unserved = new ArrayList<>();
  private final Map<Timeline.Excuse, Integer> excuses = new TreeMap<>();
  private final Timeline timeline;
  private final long began = System.nanoTime();
  private int rounds;
  private long slowestConvergence;

  private interface Comparison {
    List<String> differences() throws IOException;
  }

  ChaosRun(ChaosOptions options, PrintStream out) {
    this.options = options;
    this.out = out;
    this.timeline = new Timeline(InstantSource.system(), options.beat().multipliedBy(2));
  }

  /// What was found; empty if every promise held.
  List<String> run() throws IOException {
    say("seed %d, replay: %s, files: %s", options.seed(), options.replay(), options.work());
    try (MachineCluster cluster = new MachineCluster(network(), options)) {
      // Whoever ends this process early must not find servers, mounts and namespaces left behind.
      Thread mender = new Thread(cluster::close, "mender");
      Runtime.getRuntime().addShutdownHook(mender);
      try {
        cluster.found();
        say("%d machines are a cluster", cluster.size());
        try (CheckerProcess checker = CheckerProcess.start(cluster, options)) {
          rounds(cluster, checker);
          checker.tell("figures");
          checker.reports().forEach(report -> say("%s", report));
        }
      } finally {
        Runtime.getRuntime().removeShutdownHook(mender);
      }
    }
    say(
        "%d rounds, faults %s, slowest convergence %d ms, %d findings, %d anomalies, %d unserved"
            + " requests; others failed with an excuse: %s",
        rounds,
        done,
        slowestConvergence,
        problems.size(),
        anomalies.size(),
        unserved.size(),
        excuses);
    if (options.consistency() == Consistency.STRONG) {
      problems.addAll(anomalies);
    }
    problems.addAll(unserved);
    if (!problems.isEmpty()) {
      problems.forEach(problem -> say("FOUND %s", problem));
      say("replay: %s; logs and history: %s", options.replay(), options.work());
    }
    return List.copyOf(problems);
  }

  private Network network() throws IOException {
    return options.namespaces()
        ? NamespaceNetwork.create(options.machines())
        : new LoopbackNetwork();
  }

  private void rounds(MachineCluster cluster, CheckerProcess checker) throws IOException {
    Schedule schedule =
        new Schedule(
            options.seed(),
            cluster.size(),
            options.mostAway(),
            Faults.present(options.namespaces()));
    say(
        "faults: %s; not possible here, or only by name: %s",
        schedule.kinds(), EnumSet.complementOf(EnumSet.copyOf(schedule.kinds())));
    Stage stage = new Stage(cluster, checker, timeline);
    Faults faults = new Faults(cluster, stage, options);
    Evidence evidence = new Evidence(options.work());
    long end = System.nanoTime() + options.length().toNanos();
    do {
      evidence.rotate();
      timeline.clear();
      stage.ringsChanged();
      try {
        checker.tell("resume " + rounds);
        Waiting.pause(options.stretched(CALM_MILLIS));
        breakThings(faults, schedule);
        checker.tell("pause");
        check(cluster.backend(), checker, stage);
        cluster.machines().getFirst().run("fsck");
      } catch (AssertionError e) {
        problems.add("round " + rounds + ": " + e.getMessage());
      }
      report(checker, unserved(cluster, checker.failures()), evidence);
      rounds++;
    } while (problems.isEmpty() && System.nanoTime() < end);
  }

  private void breakThings(Faults faults, Schedule schedule) throws IOException {
    List<Step> steps =
        options.events().equals(Events.BY_LOT)
            ? schedule.round(rounds, ROUND_MILLIS)
            : schedule.round(rounds, options.events());
    for (Step step : steps) {
      say("round %d: %s", rounds, step);
      faults.play(step);
      step.faults().forEach(fault -> done.merge(fault.kind(), 1, Integer::sum));
    }
    faults.settle();
  }

  private void check(Backend backend, CheckerProcess checker, Stage stage) {
    checker.tell("verify-newest");
    for (int reading = 0; reading < 2; reading++) {
      checker.tell("read-copies");
      Waiting.pause(Duration.ofMillis(CALM_MILLIS));
      converge("replicas are equal", new Convergence(backend)::differences);
    }
    checker.tell("verify-copies");
    checker.tell("verify-listings");
    if (options.erasure().isPresent()) {
      checkFragments(backend);
    }
    stage.end(damage -> true);
    checker.tell("verify-history");
  }

  private void checkFragments(Backend backend) {
    try (FragmentCensus census = new FragmentCensus(backend)) {
      converge("all named fragments, and no others, are in place", census::differences);
      say("round %d: %s", rounds, census.figures());
      if (census.bodies() == 0) {
        problems.add("round " + rounds + ": no body is coded");
      }
    }
  }

  /// Of each request that had to be served: what it was, under which faults, and its log lines.
  private List<String> unserved(MachineCluster cluster, List<Failure> failures) throws IOException {
    LogLines logs =
        new LogLines(
            cluster.machines().stream()
                .collect(Collectors.toMap(ChaosMachine::number, ChaosMachine::logFile)));
    List<String> found = new ArrayList<>();
    for (Failure failure : failures) {
      timeline
          .excuse(failure)
          .ifPresentOrElse(
              excuse -> excuses.merge(excuse, 1, Integer::sum),
              () ->
                  found.add(
                      "UNSERVED %s; faults: %s\n  %s"
                          .formatted(
                              failure,
                              timeline.faultsOf(failure),
                              String.join("\n  ", logs.about(failure)))));
    }
    return found;
  }

  /// A finding ends the run, since the next round would build on it. An anomaly does not, nor does
  /// a request that was not served.
  private void report(CheckerProcess checker, List<String> failed, Evidence evidence)
      throws IOException {
    problems.addAll(checker.findings().stream().map(f -> "round " + rounds + ": " + f).toList());
    List<String> strange = checker.anomalies().stream().map(each -> "ANOMALY " + each).toList();
    show(strange, anomalies);
    show(failed, unserved);
    say(
        "round %d: checked, %d anomalies, %d unserved requests; %s",
        rounds, strange.size(), failed.size(), String.join("; ", checker.reports()));
    List<String> all = Stream.of(problems, strange, failed).flatMap(List::stream).toList();
    if (!all.isEmpty()) {
      evidence
          .keep(rounds, all)
          .ifPresent(directory -> say("round %d: logs and history are in %s", rounds, directory));
    }
  }

  /// @param summary gets the first line of each
  private void show(List<String> found, List<String> summary) {
    found.stream().limit(SHOWN).forEach(each -> say("round %d: %s", rounds, each));
    found.forEach(
        each -> summary.add("round " + rounds + ": " + each.lines().findFirst().orElse("")));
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
