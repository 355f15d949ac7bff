package org.martlet.cli.change;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.ClusterFile;
import org.martlet.cli.options.Numbers;
import org.martlet.common.json.Json;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.health.Candidate;
import org.martlet.control.health.Report;
import org.martlet.control.health.StopCheck;
import org.martlet.control.health.Verdict;
import org.martlet.control.log.Logging;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet cluster may-stop`.
@Command(
    name = "may-stop",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Say whether a machine may stop now, so that the others serve all requests.",
      "The other machines need a majority of the replicas of everything, and enough fragments of every erasure-coded object."
    },
    footer = {
      "",
      "Exit code: 0 it may stop; 1 not now; 2 no server answers, or the command line is wrong; 3 the"
          + " cluster can never do without it, and there is nothing to wait for."
    })
public final class MayStopCommand implements Callable<Integer> {
  private static final int FORMAT = 1;
  private static final int MISTAKE = 2;

  @Parameters(
      paramLabel = "MACHINE",
      arity = "0..1",
      description = "Its address, as martlet cluster show prints it. Default: this machine.")
  private @Nullable String name;

  @Option(names = "--wait", description = "Wait until it may stop.")
  private boolean waits;

  @Option(
      names = "--timeout",
      converter = Numbers.WholeSeconds.class,
      paramLabel = "DURATION",
      description = "Stop waiting after this time, with exit code 1; default: never.")
  private @Nullable Integer timeout;

  @Option(
      names = "--reserve",
      description =
          "If it may stop, count it as down for the next two minutes, or until it restarts. This keeps two machines from getting permission to stop at the same time.")
  private boolean reserves;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Mixin private ClusterFile file = new ClusterFile();
  @Spec private CommandSpec spec = CommandSpec.create();

  private record Result(String machine, Verdict verdict) {}

  @Override
  public Integer call() {
    Logging.quiet();
    PrintWriter out = new PrintWriter(spec.commandLine().getOut(), true);
    PrintWriter err = new PrintWriter(spec.commandLine().getErr(), true);
    try {
      if (timeout != null && (!waits || timeout < 0)) {
        throw new UserMistake("--timeout needs --wait, and takes no negative number");
      }
      Result result = waits ? await(err) : look();
      out.println(json ? json(result) : text(result));
      return switch (result.verdict().answer()) {
        case YES -> 0;
        case NOT_NOW -> 1;
        case UNKNOWN -> waits ? 1 : MISTAKE;
        case NEVER -> 3;
      };
    } catch (UserMistake e) {
      err.println("martlet: " + e.getMessage());
      return MISTAKE;
    }
  }

  private Result await(PrintWriter progress) {
    long began = System.nanoTime();
    List<String> told = List.of();
    while (true) {
      Result result = look();
      Duration waited = Duration.ofNanos(System.nanoTime() - began);
      if (!result.verdict().mustWait() || (timeout != null && waited.toSeconds() >= timeout)) {
        return result;
      }
      if (!result.verdict().reasons().equals(told)) {
        told = result.verdict().reasons();
        progress.println("Waiting: " + String.join("; ", told));
      }
      // At random, so that two machines that wait do not reserve at the same moments.
      Pause.of(Duration.ofMillis(ThreadLocalRandom.current().nextLong(500, 3000)));
    }
  }

  /// Reads the rings anew, because they may change during a wait.
  private Result look() {
    Cluster cluster = ServerFiles.cluster(file.path());
    Candidate machine = Candidate.named(name == null ? ownName() : name, cluster);
    try (NodeClient client = new NodeClient(cluster, Report.PATIENCE)) {
      StopCheck check = new StopCheck(cluster, client, machine);
      return new Result(machine.name(), reserves ? check.reserve() : check.look());
    }
  }

  private String ownName() {
    return file.home()
        .map(home -> home.machine().network().storage(RingKind.OBJECT).toString())
        .orElseThrow(
            () ->
                new UserMistake(
                    "name the machine, by its address in the rings: martlet cluster may-stop MACHINE"));
  }

  private static String text(Result result) {
    String head =
        switch (result.verdict().answer()) {
          case YES -> "%s may stop now.";
          case NOT_NOW -> "%s may not stop now, or requests would fail:";
          case NEVER -> "Requests fail whenever %s stops:";
          case UNKNOWN -> "Whether %s may stop is unknown:";
        };
    StringBuilder text = new StringBuilder(head.replace("%s", result.machine()));
    result.verdict().reasons().forEach(reason -> text.append("\n  ").append(reason));
    return text.toString();
  }

  private static String json(Result result) {
    record Shown(
        int format, String machine, boolean mayStop, String answer, List<String> reasons) {}
    Verdict verdict = result.verdict();
    String answer = verdict.answer().name().toLowerCase(Locale.ROOT);
    boolean mayStop = verdict.answer() == Verdict.Answer.YES;
    return Json.indented(new Shown(FORMAT, result.machine(), mayStop, answer, verdict.reasons()));
  }
}
