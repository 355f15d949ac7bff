package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.Optional;
import org.martlet.proxyserver.auth.api.UserRequests.User;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `martlet users new-key`.
@Command(
    name = "new-key",
    mixinStandardHelpOptions = true,
    description = {
      "Give a user another key to log in with.",
      "Within seconds, the old key, its tokens and its sessions end. Access keys stay,",
      "but one with the user's name whose secret is the old key gets the new one."
    },
    footer = {"", UserCommand.EXIT_CODES})
final class UsersNewKeyCommand extends LoginCommand {
  @Parameters(paramLabel = "[ACCOUNT:]USER", description = "The user.")
  private String user = "";

  @Mixin private GivenKey key = new GivenKey();

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    Optional<String> wanted = key.read();
    String login = new DefaultAccount(api).login(user);
    JsonNode changed = api.changeKey(login, wanted);
    warn(login, api.read(changed, User.class).warnings());
    key.print(api, changed, "has a new key", out);
  }
}
