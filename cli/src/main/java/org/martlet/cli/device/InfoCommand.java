package org.martlet.cli.device;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// The common parts of the commands about one device.
///
/// Exit codes: 0: found and sound; 1: missing or damaged, with a line on standard error; 2: a
/// mistake in the command line, or nobody could answer.
abstract class InfoCommand implements Callable<Integer> {
  static final int SOUND = 0;
  static final int UNSOUND = 1;
  private static final int NO_ANSWER = 2;

  @Parameters(
      index = "0",
      paramLabel = "DEVICE",
      description = "The device's directory, e.g. /srv/martlet/d1.")
  private Path directory = Path.of("");

  @Option(names = "--cluster", paramLabel = "FILE", description = DeviceRequest.CLUSTER_OPTION)
  private @Nullable Path clusterFile;

  @Option(
      names = "--server",
      paramLabel = "HOST:PORT",
      description = "The address of the device's server, if the object rings do not have it.")
  private @Nullable String server;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Spec private CommandSpec spec = CommandSpec.create();

  /// The output and the result.
  ///
  /// @param report as JSON
  /// @param complaint for standard error; empty for none
  record Outcome(String text, Object report, String complaint) {}

  abstract Outcome run(DeviceRequest request, @Nullable Endpoint onlyServer);

  @Override
  public final Integer call() {
    Logging.quiet();
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    try {
      Path cluster = clusterFile == null ? DeviceRequest.clusterFileFor(directory) : clusterFile;
      Outcome outcome = run(new DeviceRequest(directory, cluster), endpoint());
      out.println(json ? Json.indented(outcome.report()) : outcome.text().stripTrailing());
      out.flush();
      if (outcome.complaint().isEmpty()) {
        return SOUND;
      }
      err.println("martlet: " + outcome.complaint());
      err.flush();
      return UNSOUND;
    } catch (UserMistake e) {
      err.println("martlet: " + e.getMessage());
      err.flush();
      return NO_ANSWER;
    }
  }

  private @Nullable Endpoint endpoint() {
    String text = server;
    if (text == null) {
      return null;
    }
    int colon = text.lastIndexOf(':');
    try {
      String host = text.substring(0, Math.max(colon, 0)).replace("[", "").replace("]", "");
      return new Endpoint(host, Integer.parseInt(text.substring(colon + 1)));
    } catch (IllegalArgumentException e) {
      throw new UserMistake("--server is not of the form HOST:PORT: " + text, e);
    }
  }
}
