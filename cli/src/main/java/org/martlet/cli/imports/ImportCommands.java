package org.martlet.cli.imports;

import org.martlet.cli.declare.ImportCommand;
import picocli.CommandLine.Command;

/// `martlet import`: with archives it is its superclass, and otherwise it holds the commands for
/// remotes.
@Command(
    name = "import",
    description = {
      "Move in from another store: its buckets, objects, users and keys.",
      "The commands read a remote. With archives in place of a command, it takes over MinIO's users, groups, keys, policies and bucket settings. Nobody gains a right, and no change made here is undone."
    },
    subcommands = {
      OpenCommand.RunCommand.class,
      StatusCommand.class,
      VerifyCommand.class,
      FinishCommand.class,
      CancelCommand.class,
      OpenCommand.AttachCommand.class,
      StartCommand.class
    })
public final class ImportCommands extends ImportCommand {}
