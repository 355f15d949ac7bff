package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.terminal.TerminalSecrets;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.auth.api.PasswordRequests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `martlet users password`.
@Command(
    name = "password",
    mixinStandardHelpOptions = true,
    description = {
      "Change your own password.",
      "The old one comes from $ST_KEY, or you type it. Your tokens and sessions end; access keys"
          + " stay. Operators reset a password with 'martlet users reset-password'."
    },
    footer = {"", UserCommand.EXIT_CODES})
final class UsersPasswordCommand extends ApiCommand {
  @Mixin private Login login = new Login();

  @Option(names = "--as", paramLabel = "[ACCOUNT:]USER", description = "You; default: $ST_USER.")
  private @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "A file with the new password, in one line; - for standard input. Default: you type it.")
  private @Nullable String file;

  @Override
  protected void run(PrintWriter out) throws UserApi.Refused {
    String name =
        Login.given(user, "ST_USER")
            .orElseThrow(() -> new UserMistake("whose password? Say --as USER, or set ST_USER"));
    String old = Login.key();
    try (UserApi api = login.logIn(name, old)) {
      String next = file == null ? typed() : GivenFile.line("--password-file", file);
      var change = new PasswordRequests.Change(Optional.of(old), Optional.of(next));
      api.call(PasswordRequests.CHANGE, None.NONE, change);
    }
    out.println("Your password is changed.");
  }

  private static String typed() {
    String first =
        TerminalSecrets.ask("new password: ")
            .orElseThrow(
                () -> new UserMistake("there is no terminal to type at: say --password-file FILE"));
    if (!TerminalSecrets.ask("new password again: ").equals(Optional.of(first))) {
      throw new UserMistake("the two passwords differ, so nothing is changed");
    }
    return first;
  }
}
