package org.martlet.cli.terminal;

import java.util.Optional;
import org.martlet.control.operator.UserMistake;

/// The refusal of a command that would give up what nothing else has.
public final class LastCopy {
  /// Describes the option `--force`.
  public static final String FORCE = "Also if that gives up the last copy of some data.";

  private LastCopy() {}

  /// @param loss what would be lost; empty if nothing
  public static void refuse(Optional<String> loss) {
    if (loss.isEmpty()) {
      return;
    }
    throw new UserMistake(
        "this may give up the last copy: "
            + loss.get()
            + ". Nothing was given up. Bring back what is away, or accept that loss with --force");
  }
}
