package org.martlet.cli.user;

import org.martlet.cli.options.CommandGroup;
import picocli.CommandLine.Command;

/// `martlet identity`.
@Command(
    name = "identity",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Check OpenID Connect, LDAP and Keystone; revoke temporary keys.",
    subcommands = {IdentityCheckCommand.class, IdentityRevokeCommand.class})
public final class IdentityCommand extends CommandGroup {}
