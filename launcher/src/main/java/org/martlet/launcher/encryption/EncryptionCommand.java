package org.martlet.launcher.encryption;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `martlet encryption`.
@Command(
    name = "encryption",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Check, rotate, back up and erase the keys of encryption at rest.",
    subcommands = {
      KeyStatusCommand.class,
      CheckCommand.class,
      RewrapCommand.class,
      RotateCommand.class,
      EraseCommand.class,
      BackupCommand.class,
      RestoreCommand.class,
      KeyFileCommand.class,
    })
public final class EncryptionCommand implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
