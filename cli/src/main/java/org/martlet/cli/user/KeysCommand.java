package org.martlet.cli.user;

import org.martlet.cli.options.CommandGroup;
import picocli.CommandLine.Command;

/// `martlet keys`.
@Command(
    name = "keys",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Make, import, list, disable and revoke access keys for the S3 API.",
      "A key signs requests with the rights of its user, and stops working when the user is"
          + " disabled or removed."
    },
    subcommands = {
      KeysCreateCommand.class,
      KeysImportCommand.class,
      KeysListCommand.class,
      KeysSwitchCommand.Disable.class,
      KeysSwitchCommand.Enable.class,
      KeysRevokeCommand.class
    })
public final class KeysCommand extends CommandGroup {}
