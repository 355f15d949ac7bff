package org.martlet.launcher;

import java.util.function.Supplier;
import org.martlet.cli.change.AdoptCommand;
import org.martlet.cli.change.ApplyCommand;
import org.martlet.cli.change.MayStopCommand;
import org.martlet.cli.change.PlaceCommand;
import org.martlet.cli.change.RemoveCommand;
import org.martlet.cli.change.ShowCommand;
import org.martlet.cli.options.CommandGroup;
import org.martlet.launcher.membership.BackupCommand;
import org.martlet.launcher.membership.ChangeAuthorityCommand;
import org.martlet.launcher.membership.ChangeSecretCommand;
import org.martlet.launcher.membership.InitCommand;
import org.martlet.launcher.membership.InviteCommand;
import org.martlet.launcher.membership.JoinCommand;
import org.martlet.launcher.membership.ReaddressCommand;
import org.martlet.launcher.membership.RestoreCommand;
import org.martlet.launcher.serve.MachineServer;
import picocli.CommandLine.Command;

/// `martlet cluster`: the commands that make and change a cluster.
@Command(
    name = "cluster",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Make a cluster, and add or remove machines.",
    subcommands = {
      InitCommand.class,
      InviteCommand.class,
      JoinCommand.class,
      ShowCommand.class,
      ApplyCommand.class,
      MayStopCommand.class,
      RemoveCommand.class,
      PlaceCommand.class,
      ReaddressCommand.class,
      ChangeSecretCommand.class,
      ChangeAuthorityCommand.class,
      BackupCommand.class,
      RestoreCommand.class,
      AdoptCommand.class
    })
final class ClusterCommands extends CommandGroup implements Supplier<MachineServer> {
  /// The server that `init`, `join` and `restore` become with `--serve`.
  @Override
  public MachineServer get() {
    return MachineServices.server();
  }
}
