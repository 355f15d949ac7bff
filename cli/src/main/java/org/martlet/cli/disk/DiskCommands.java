package org.martlet.cli.disk;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `martlet disk`: the commands that change this machine's disks.
@Command(
    name = "disk",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Add, replace or remove disks of this machine while it serves.",
    subcommands = {
      ListDisksCommand.class,
      AddDiskCommand.class,
      ReplaceDiskCommand.class,
      RemoveDiskCommand.class,
      CloseDiskCommand.class,
      FastDiskCommand.class
    })
public final class DiskCommands implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
