package org.martlet.cli.user;

import org.martlet.cli.options.CommandGroup;
import picocli.CommandLine.Command;

/// `martlet users`.
@Command(
    name = "users",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Create, list, change, disable and remove users while the cluster runs.",
      "Run these commands as root on a machine of the cluster, or log in as an operator or as an owner of the account. Users of proxy-server.toml stay in that file: these commands neither"
          + " show nor change them."
    },
    subcommands = {
      UsersCreateCommand.class,
      UsersListCommand.class,
      UsersShowCommand.class,
      UsersSetGroupsCommand.class,
      UsersResetPasswordCommand.class,
      UsersPasswordCommand.class,
      UsersSwitchCommand.Disable.class,
      UsersSwitchCommand.Enable.class,
      UsersRemoveCommand.class
    })
public final class UsersCommand extends CommandGroup {}
