package org.martlet.cli.terminal;

import java.io.Console;
import java.io.IOException;
import java.util.Optional;
import org.martlet.control.machine.Home;

/// Exchanges secrets with a person, and keeps them out of logs and arguments.
public final class TerminalSecrets {
  private TerminalSecrets() {}

  /// Asks for a secret without showing it; empty if there is no terminal.
  public static Optional<String> ask(String prompt) {
    return terminal().map(console -> console.readPassword("%s", prompt)).map(String::new);
  }

  /// Returns what to print for the operator's first password. Without a terminal, the output may be
  /// a log, so the password goes to a private file, and the text names only that file.
  ///
  /// @param text has the password
  public static String firstPassword(Home home, String login, String text) throws IOException {
    if (terminal().isPresent()) {
      return text;
    }
    home.write(home.firstPassword(), text);
    return "The password of the operator %s is in %s\nSave it elsewhere, and delete that file.\n"
        .formatted(login, home.firstPassword());
  }

  private static Optional<Console> terminal() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal);
  }
}
