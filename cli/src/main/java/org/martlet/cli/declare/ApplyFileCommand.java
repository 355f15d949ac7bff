package org.martlet.cli.declare;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.GivenFile;
import org.martlet.cli.user.NamedLogin;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.DurationText;
import org.martlet.common.config.LoadedConfig;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet apply`.
@Command(
    name = "apply",
    mixinStandardHelpOptions = true,
    description = {
      "Create and update buckets, users, policies and access keys to match a file.",
      "The whole file is checked before anything changes. Anything that the file does not name is left unchanged: no"
          + " bucket, object, user or key is deleted. The command can be repeated."
    },
    footer = {"", ApiCommand.EXIT_CODES})
public final class ApplyFileCommand extends PlanCommand {
  private static final Duration PAUSE = Duration.ofSeconds(2);

  @Parameters(
      paramLabel = "FILE",
      description =
          "Tables [[user]], [[group]], [[key]], [[policy]], [[account]] and [[bucket]], in TOML or JSON; - for standard"
              + " input.")
  private String file = "";

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      description = "Try again for this long while the cluster does not answer, e.g. \"5 min\".")
  private String wait = "0 s";

  @Mixin private NamedLogin login = new NamedLogin();

  @Override
  protected void run(PrintWriter out) throws Refused {
    Declaration declared = read();
    Duration patience = patience();
    long start = System.nanoTime();
    boolean hasTold = false;
    while (true) {
      try (UserApi api = login.open()) {
        carryOut(Plan.of(declared, api, Instant.now()), out);
        return;
      } catch (Refused | UserMistake e) {
        if (!mayPass(e) || Duration.ofNanos(System.nanoTime() - start).compareTo(patience) >= 0) {
          throw e;
        }
        if (!hasTold) {
          tell("waiting: " + e.getMessage());
          hasTold = true;
        }
        Pause.of(PAUSE);
      }
    }
  }

  private static boolean mayPass(Exception fault) {
    return Throwables.getCausalChain(fault).stream()
        .anyMatch(
            cause ->
                cause instanceof IOException
                    || (cause instanceof Refused refused && refused.status() == 503));
  }

  private Declaration read() {
    String name = GivenFile.name(file);
    try {
      LoadedConfig<Declaration> loaded =
          Declaration.parse(name, GivenFile.text(file, name), System.getenv());
      warn(loaded.warnings());
      return loaded.config();
    } catch (ConfigException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  private Duration patience() {
    try {
      return DurationText.parse(wait);
    } catch (IllegalArgumentException e) {
      throw new UserMistake("--wait: " + e.getMessage(), e);
    }
  }
}
