package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.martlet.control.operator.Sheet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands that disable and enable access keys.
abstract class KeysSwitchCommand extends LoginCommand {
  @Parameters(
      paramLabel = "ACCESS_KEY",
      arity = "1..*",
      description = "The access keys, as 'martlet keys list' shows them.")
  private List<String> ids = new ArrayList<>();

  final void set(UserApi api, boolean disabled, boolean force, PrintWriter out)
      throws UserApi.Refused {
    for (String id : ids) {
      api.setKeyDisabled(id, disabled, force);
      out.println(Sheet.shown(id) + (disabled ? " is disabled" : " is enabled"));
    }
  }

  /// `martlet keys disable`.
  @Command(
      name = "disable",
      mixinStandardHelpOptions = true,
      description = {
        "Disable access keys until you enable them.",
        "At once, no proxy accepts them, their temporary keys or their presigned URLs."
      },
      footer = {"", UserCommand.EXIT_CODES})
  static final class Disable extends KeysSwitchCommand {
    @Option(
        names = "--force",
        description = "Also the key of MARTLET_ACCESS_KEY, or one whose secret is a password, too.")
    private boolean force;

    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      set(api, true, force, out);
    }
  }

  /// `martlet keys enable`.
  @Command(
      name = "enable",
      mixinStandardHelpOptions = true,
      description = "Enable access keys that are disabled.",
      footer = {"", UserCommand.EXIT_CODES})
  static final class Enable extends KeysSwitchCommand {
    @Override
    void run(UserApi api, PrintWriter out) throws UserApi.Refused {
      set(api, false, false, out);
    }
  }
}
