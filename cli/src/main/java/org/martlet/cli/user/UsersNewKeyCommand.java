package org.martlet.cli.user;

import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// `martlet users new-key`.
@Command(
    name = "new-key",
    mixinStandardHelpOptions = true,
    description = {
      "Give a user another key to log in with.",
      "Within seconds, the old key, its tokens and its sessions end. Access keys stay."
    },
    footer = {"", UserCommand.EXIT_CODES})
final class UsersNewKeyCommand extends LoginCommand {
  @Parameters(paramLabel = "[ACCOUNT:]USER", description = "The user.")
  private String user = "";

  @Mixin private GivenKey key = new GivenKey();

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    ObjectNode wanted = UserApi.object();
    key.addTo(wanted);
    String login = new DefaultAccount(api).login(user);
    JsonNode changed = api.changeKey(login, wanted.toString());
    warn(login, PolicyApi.texts(changed, "warnings"));
    key.print(changed, "has a new key", out);
  }
}
