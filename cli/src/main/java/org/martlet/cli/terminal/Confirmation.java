package org.martlet.cli.terminal;

import java.io.Console;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.martlet.control.operator.UserMistake;

/// The question before a change, for commands that have `--yes`.
public final class Confirmation {
  private Confirmation() {}

  /// @throws UserMistake unless somebody at a terminal agrees
  public static void ask() {
    Console console =
        Optional.ofNullable(System.console())
            .filter(Console::isTerminal)
            .orElseThrow(
                () -> new UserMistake("nothing was changed: without a terminal, add --yes"));
    String answer = String.valueOf(console.readLine("Go on? [y/N] "));
    if (!List.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT))) {
      throw new UserMistake("nothing was changed");
    }
  }
}
