package org.martlet.cli.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.martlet.cli.options.ClusterFile;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Failures;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.LogPage;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.core.JacksonException;

/// `martlet log-level`: shows and sets the log levels of a running process.
@Command(
    name = "log-level",
    mixinStandardHelpOptions = true,
    description = {
      "Show the levels of a running process's loggers, or set some of them.",
      "Levels that you set last until the process restarts or rereads its configuration."
    },
    footer = {"", "Exit code: 0 done; 1 not done."})
public final class LogLevelCommand implements Callable<Integer> {
  private static final Duration ANSWER = Duration.ofSeconds(10);
  private static final int MAX_BYTES = 1 << 20;

  @Mixin private ClusterFile cluster = new ClusterFile();

  @Parameters(
      index = "0",
      paramLabel = "HOST:PORT",
      description = "Any port of the process except that of its metrics.")
  private String server = "";

  @Parameters(
      index = "1..*",
      paramLabel = "LOGGER=LEVEL",
      description = {
        "e.g. org.martlet.proxyserver=debug; ROOT is all loggers. Levels are off, error, warn,",
        "info, debug and trace. LOGGER= alone removes a level: the logger above it then decides."
      })
  private List<String> changes = new ArrayList<>();

  @Option(names = "--json", description = "Print one JSON object, with the level of each logger.")
  private boolean json;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    Logging.quiet();
    List<String> targets = changes.stream().map(LogLevelCommand::target).toList();
    Endpoint process = NodeClient.endpoint(server);
    try (NodeClient client = new NodeClient(ServerFiles.cluster(cluster.path()), ANSWER)) {
      for (String target : targets) {
        ask(client, process, "POST", target);
      }
      print(ask(client, process, "GET", LogPage.PATH));
    }
    return 0;
  }

  private static String target(String change) {
    int equals = change.indexOf('=');
    try {
      if (equals < 0) {
        throw new IllegalArgumentException(change + " is not of the form LOGGER=LEVEL");
      }
      return LogPage.setting(change.substring(0, equals), change.substring(equals + 1));
    } catch (IllegalArgumentException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }

  private static String ask(NodeClient client, Endpoint process, String method, String target) {
    long deadline = System.nanoTime() + ANSWER.toNanos();
    NodeClient.Answer answer =
        NodeClient.await(client.send(process, method, target), deadline, MAX_BYTES);
    if (answer.fault() != null) {
      throw new UserMistake(process + ": " + answer.fault());
    }
    return answer.body();
  }

  private void print(String levels) {
    PrintWriter out = spec.commandLine().getOut();
    try {
      LogPage.Levels all = Json.read(levels.getBytes(UTF_8), LogPage.Levels.class);
      if (json) {
        out.println(Json.text(all));
      } else {
        all.byLogger().forEach((logger, level) -> out.println(Sheet.shown(logger + " = " + level)));
      }
      out.flush();
    } catch (JacksonException e) {
      throw new UserMistake("its answer could not be read; does it run another version?", e);
    }
  }
}
