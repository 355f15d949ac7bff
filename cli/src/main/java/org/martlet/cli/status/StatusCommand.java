package org.martlet.cli.status;

import java.io.PrintWriter;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.Numbers;
import org.martlet.cli.terminal.Screen;
import org.martlet.common.json.Json;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.status.ClusterStatus;
import org.martlet.control.status.Rates;
import org.martlet.ringbuilder.cli.Paint;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `martlet status`: shows whether a cluster is well, and its background work.
@Command(
    name = "status",
    mixinStandardHelpOptions = true,
    description = {
      "Show whether a cluster is healthy, and for each problem what to do about it. Then its capacity and its machines.",
      "The command asks all servers that the rings name, and waits at most five seconds for each."
    },
    footer = {
      "",
      "Exit code: 0 healthy; 1 something needs attention; 2 no server answers, or the command line"
          + " is wrong. With --watch, the code of the last look."
    })
public final class StatusCommand extends ReportCommand {
  private static final double DEFAULT_SECONDS = 2;

  @Option(
      names = "--all",
      description =
          "Also show every process, device and ring, and the progress of repair and the other background services.")
  private boolean all;

  @Option(
      names = "--json",
      description = "Print one JSON object (docs/reference/status.md); with --watch one a line.")
  private boolean json;

  @Option(
      names = "--watch",
      converter = Numbers.Seconds.class,
      arity = "0..1",
      fallbackValue = "2",
      paramLabel = "DURATION",
      description =
          "Look again every DURATION (2 s if you give none) until Ctrl-C. A terminal shows a live"
              + " table; elsewhere each look prints one line.")
  private @Nullable Double watch;

  @Option(names = "--looks", hidden = true, description = "End --watch after so many looks.")
  private int looks = Integer.MAX_VALUE;

  @Override
  int run(ClusterSource cluster, PrintWriter out, PrintWriter err) {
    if (watch != null && !(watch >= 0.1 && watch <= 86_400)) {
      throw new UserMistake("--watch " + watch + ": give seconds from 0.1 to 86400");
    }
    Paint paint = Paint.of(commandLine());
    if (watch == null) {
      ClusterStatus status = cluster.status(true);
      out.println(
          json
              ? Json.indented(status)
              : text(new StatusSheet(status, null, paint)).stripTrailing());
      return status.healthy() ? WELL : UNWELL;
    }
    try (Screen screen = json ? Screen.none(out) : Screen.of(out)) {
      return watch(cluster, screen, paint);
    }
  }

  private String text(StatusSheet sheet) {
    return all ? sheet.all() : sheet.text();
  }

  /// Runs until the process ends, or for a number of looks. If no server answers, it says so and
  /// looks again.
  private int watch(ClusterSource cluster, Screen screen, Paint paint) {
    double seconds = watch == null ? DEFAULT_SECONDS : watch;
    @Nullable ClusterStatus before = null;
    int code = NO_ANSWER;
    for (int look = 0; look < looks; look++) {
      if (look > 0 && !Screen.pause(seconds)) {
        break;
      }
      try {
        ClusterStatus status = cluster.status(false);
        StatusSheet sheet = new StatusSheet(status, Rates.between(before, status), paint);
        if (json) {
          screen.line(Json.text(status));
        } else if (screen.isLive()) {
          screen.draw(text(sheet));
        } else {
          screen.line(sheet.line());
        }
        before = status;
        code = status.healthy() ? WELL : UNWELL;
      } catch (UserMistake e) {
        code = NO_ANSWER;
        String told =
            InstantSource.system().instant().truncatedTo(ChronoUnit.SECONDS) + " " + e.getMessage();
        if (screen.isLive()) {
          screen.draw(paint.red(told));
        } else {
          screen.line(
              json ? "{\"fault\":\"no storage node answers\"}" : told.replaceAll("\n *", " "));
        }
      }
    }
    return code;
  }
}
