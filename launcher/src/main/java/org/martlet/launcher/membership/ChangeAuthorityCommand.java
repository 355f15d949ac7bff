package org.martlet.launcher.membership;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.martlet.cli.options.HomeOption;
import org.martlet.common.runtime.Failures;
import org.martlet.control.log.Logging;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.rotation.Rotation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `martlet cluster change-ca`.
@Command(
    name = "change-ca",
    mixinStandardHelpOptions = true,
    description = {
      "Give the cluster a new certificate authority (CA), while it serves.",
      "All machines must run. Clients that trust the old CA keep working. If it is interrupted, run"
          + " it again on the same machine."
    })
public final class ChangeAuthorityCommand implements Callable<Integer> {
  @Mixin private HomeOption homes = new HomeOption();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    Logging.quiet();
    Home home = homes.existing();
    PrintWriter out = new PrintWriter(spec.commandLine().getOut(), true);
    try {
      new Rotation(home, out::println).changeAuthority();
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
    out.println(
        """
        Give clients %s in place of the old one. Until then they keep working,
        but still trust whoever has the old key. Join tokens have ended.
        Next: martlet cluster backup NEW_FILE"""
            .formatted(home.authority()));
    return 0;
  }
}
