package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.martlet.control.operator.Sheet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet users remove`.
@Command(
    name = "remove",
    mixinStandardHelpOptions = true,
    description = {
      "Remove users with all their access keys.",
      "Within seconds, no proxy accepts them any more. The objects that they have stored are kept."
    },
    footer = {"", UserCommand.EXIT_CODES})
final class UsersRemoveCommand extends LoginCommand {
  @Parameters(paramLabel = "[ACCOUNT:]USER", arity = "1..*", description = "The users.")
  private List<String> users = new ArrayList<>();

  @Option(
      names = "--force",
      description =
          "Remove a user even if the key in MARTLET_ACCESS_KEY belongs to that user, or if the cluster knows nothing of a former user of proxy-server.toml.")
  private boolean force;

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    for (String user : new DefaultAccount(api).logins(users)) {
      api.removeUser(user, force);
      out.println(Sheet.shown(user) + " is removed");
    }
  }
}
