package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.Optional;
import org.martlet.proxyserver.auth.api.UserRequests.User;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `martlet users reset-password`.
@Command(
    name = "reset-password",
    mixinStandardHelpOptions = true,
    description = {
      "Give a user another password.",
      "Within seconds, the old password, its tokens and its sessions stop working.",
      "Access keys keep working. If a key has the user's name as its id and the old password as its secret, the new password becomes its secret."
    },
    footer = {"", UserCommand.EXIT_CODES})
final class UsersResetPasswordCommand extends LoginCommand {
  @Parameters(paramLabel = "[ACCOUNT:]USER", description = "The user.")
  private String user = "";

  @Mixin private GivenKey key = new GivenKey();

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    Optional<String> wanted = key.read();
    String login = new DefaultAccount(api).login(user);
    JsonNode changed = api.changeKey(login, wanted);
    warn(login, api.read(changed, User.class).warnings());
    key.print(api, changed, "has a new password", out);
  }
}
