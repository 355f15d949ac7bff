package org.martlet.launcher.membership;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import org.martlet.cli.options.HomeOption;
import org.martlet.common.config.DurationText;
import org.martlet.common.runtime.Failures;
import org.martlet.control.log.Logging;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `martlet cluster invite`.
@Command(
    name = "invite",
    mixinStandardHelpOptions = true,
    description = {
      "Print the command with which new machines join.",
      "Run it on any machine of the cluster. Whoever has the token and reaches this machine's"
          + " storage port gets the cluster's secrets. The token ends when it expires, or with the"
          + " first command that has it as an argument."
    })
public final class InviteCommand implements Callable<Integer> {
  private static final Duration LONGEST = Duration.ofDays(7);

  @Option(
      names = "--valid",
      paramLabel = "DURATION",
      description = "How long the token works, such as 10min; at most 7d. Default: 1h.")
  private String valid = DurationText.format(Invitation.USUAL);

  @Option(names = "--json", description = "Print address, token and expiry as JSON.")
  private boolean json;

  @Mixin private HomeOption homes = new HomeOption();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    Logging.quiet();
    Duration life = life();
    Home home = homes.existing();
    if (!home.hasAuthority()) {
      throw new UserMistake(
          "other machines cannot reach this one yet: run martlet cluster init first. It keeps the"
              + " data");
    }
    try {
      Invitation invitation = Invitation.of(home, InstantSource.system().instant().plus(life));
      PrintWriter err = spec.commandLine().getErr();
      if (!json) {
        err.println(invitation.heading());
        err.flush();
      }
      spec.commandLine().getOut().println(json ? invitation.json() : invitation.forOneMachine());
      if (!home.isServed()) {
        err.println("This machine's server does not run: start it, or invite on another machine.");
      }
      return 0;
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }

  private Duration life() {
    try {
      Duration life = DurationText.parse(valid);
      if (life.toSeconds() < 1 || life.compareTo(LONGEST) > 0) {
        throw new IllegalArgumentException("a token works between 1 s and 7 d, not " + valid);
      }
      return life;
    } catch (IllegalArgumentException e) {
      throw new UserMistake("--valid: " + e.getMessage(), e);
    }
  }
}
