package org.martlet.cli.encryption;

import org.martlet.cli.options.CommandGroup;
import org.martlet.cli.status.CompactCommand;
import picocli.CommandLine.Command;

/// `martlet encryption`.
@Command(
    name = "encryption",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Manage the keys of encryption at rest, and encrypt stored objects.",
    subcommands = {
      KeyStatusCommand.class,
      CheckCommand.class,
      RewrapCommand.class,
      RotateCommand.class,
      EraseCommand.class,
      BackupCommand.class,
      RestoreCommand.class,
      EncryptCommand.class,
      CompactCommand.class,
      KeyFileCommand.class,
    })
public final class EncryptionCommand extends CommandGroup {}
