package org.martlet.launcher.membership;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.martlet.cli.options.HomeOption;
import org.martlet.common.config.DurationText;
import org.martlet.common.runtime.Failures;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.rotation.Rotation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `martlet cluster change-secret`.
@Command(
    name = "change-secret",
    mixinStandardHelpOptions = true,
    description = {
      "Give all machines a new cluster secret, while they serve.",
      "All machines must run. If it is interrupted, run it again."
    })
public final class ChangeSecretCommand implements Callable<Integer> {
  private static final Duration LONGEST = Duration.ofDays(90);

  @Option(
      names = "--keep-old",
      paramLabel = "DURATION",
      description =
          "How long the old secret, and so the tokens of clients, stay valid. Default: 1d. After a"
              + " leak give 0s: clients must then log in again.")
  private String keepOld = "1 d";

  @Option(
      names = "--sealing-key",
      description = "After a leak: also change the key that seals stored secrets.")
  private boolean withSealingKey;

  @Mixin private HomeOption homes = new HomeOption();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    Logging.quiet();
    Duration grace = grace();
    PrintWriter out = new PrintWriter(spec.commandLine().getOut(), true);
    try {
      Instant end =
          new Rotation(homes.existing(), out::println).changeSecret(grace, withSealingKey);
      out.println("The old secret ends by itself at " + end + ".");
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
    if (withSealingKey) {
      out.println(
          "Whoever has the old sealing key can read the secrets that are stored now: replace them, as"
              + " \"After a leak\" in docs/run/security.md says.");
    }
    out.println("Next: martlet cluster backup NEW_FILE");
    return 0;
  }

  private Duration grace() {
    try {
      Duration grace = DurationText.parse(keepOld);
      if (grace.compareTo(LONGEST) > 0) {
        throw new IllegalArgumentException("an old secret is kept for at most 90 d");
      }
      return grace;
    } catch (IllegalArgumentException e) {
      throw new UserMistake("--keep-old: " + e.getMessage(), e);
    }
  }
}
