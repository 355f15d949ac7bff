package org.martlet.cli.ring;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `martlet ring`: brings rings to servers.
@Command(
    name = "ring",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Send rings to the servers, and show which rings each server has.",
      "create makes the first rings of equal machines; martlet ring-builder makes any others."
    },
    subcommands = {
      RingCreateCommand.class,
      RingShowCommand.class,
      RingPushCommand.class,
      RingWaitCommand.class,
      RingPullCommand.class,
      RingSealCommand.class
    })
public final class RingCommand implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
