package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet keys revoke`.
@Command(
    name = "revoke",
    mixinStandardHelpOptions = true,
    description = "Revoke access keys permanently. Within seconds, no proxy accepts them any more.",
    footer = {"", UserCommand.EXIT_CODES})
final class KeysRevokeCommand extends LoginCommand {
  @Parameters(
      paramLabel = "ACCESS_KEY",
      arity = "1..*",
      description = "The access keys, as 'martlet keys list' shows them.")
  private List<String> ids = new ArrayList<>();

  @Option(
      names = "--force",
      description =
          "Revoke a key even if it is the one in MARTLET_ACCESS_KEY, or if its secret is also a password.")
  private boolean force;

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    for (String id : ids) {
      api.revoke(id, force);
      out.println(id + " is revoked");
    }
  }
}
