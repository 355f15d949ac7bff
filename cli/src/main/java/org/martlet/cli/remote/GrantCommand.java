package org.martlet.cli.remote;

import java.io.PrintWriter;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.UserApi;
import org.martlet.proxyserver.remote.RemoteRequests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet remote allow` and `disallow`.
abstract class GrantCommand extends RemoteSubcommand {
  @Parameters(paramLabel = "NAME", description = "The remote.")
  private String name = "";

  @Option(
      names = "--account",
      required = true,
      paramLabel = "ACCOUNT",
      description = "Of this cluster.")
  private String account = "";

  @Option(
      names = "--bucket",
      required = true,
      paramLabel = "NAME",
      description = "Of the remote. With * at its end, all that begin so.")
  private String bucket = "";

  final RemoteRequests.Granting grant() {
    return new RemoteRequests.Granting(name, account, bucket);
  }

  final String sentence(String verb) {
    return "%s %s set replication to %s at %s".formatted(account, verb, bucket, name);
  }

  @Command(
      name = "allow",
      mixinStandardHelpOptions = true,
      description = "Let an account replicate to buckets of a remote.",
      footer = {"", ApiCommand.EXIT_CODES})
  static final class Allow extends GrantCommand {
    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      api.call(RemoteRequests.ALLOW, grant());
      out.println(sentence("may"));
    }
  }

  @Command(
      name = "disallow",
      mixinStandardHelpOptions = true,
      description = "Take back what 'allow' has granted, and stop the mirrors that need it.",
      footer = {"", ApiCommand.EXIT_CODES})
  static final class Disallow extends GrantCommand {
    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      api.call(RemoteRequests.DISALLOW, grant());
      out.println(sentence("has lost the grant to") + ". Mirrors that needed it are now broken.");
    }
  }
}
