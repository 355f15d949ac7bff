package org.martlet.cli.user;

import org.martlet.cli.options.CommandGroup;
import picocli.CommandLine.Command;

/// `martlet access`.
@Command(
    name = "access",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Explain access to your buckets by policies and ACLs.",
    subcommands = AccessExplainCommand.class)
public final class AccessCommand extends CommandGroup {}
