package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.martlet.control.operator.Sheet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The commands that disable and enable users.
abstract class UsersSwitchCommand extends LoginCommand {
  @Parameters(paramLabel = "[ACCOUNT:]USER", arity = "1..*", description = "The users.")
  private List<String> users = new ArrayList<>();

  final void set(UserApi api, boolean disabled, PrintWriter out) throws UserApi.Refused {
    for (String user : new DefaultAccount(api).logins(users)) {
      api.setUserDisabled(user, disabled);
      out.println(Sheet.shown(user) + (disabled ? " is disabled" : " is enabled"));
    }
  }

  /// `martlet users disable`.
  @Command(
      name = "disable",
      mixinStandardHelpOptions = true,
      description = {
        "Disable users until you enable them.",
        "At once, no proxy accepts their passwords, tokens, sessions, access keys, temporary keys or presigned URLs."
      },
      footer = {"", UserCommand.EXIT_CODES})
  static final class Disable extends UsersSwitchCommand {
    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      set(api, true, out);
    }
  }

  /// `martlet users enable`.
  @Command(
      name = "enable",
      mixinStandardHelpOptions = true,
      description = "Enable users, with all their credentials that have not ended.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class Enable extends UsersSwitchCommand {
    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      set(api, false, out);
    }
  }
}
