package org.martlet.cli.ring;

import org.martlet.cli.options.CommandGroup;
import picocli.CommandLine.Command;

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
public final class RingCommand extends CommandGroup {}
