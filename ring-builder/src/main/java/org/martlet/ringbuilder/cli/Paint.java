package org.martlet.ringbuilder.cli;

import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/// Colours for a terminal. Otherwise, or if `NO_COLOR` is set, text stays as it is.
///
/// @param on whether to colour
public record Paint(boolean on) {
  /// The same rule as for help texts: only if standard output is a terminal, unless
  /// `CLICOLOR_FORCE` is set.
  public static Paint of(CommandLine command) {
    Ansi ansi = command.getColorScheme().ansi();
    return new Paint(ansi.enabled());
  }

  String bold(String text) {
    return with(1, text);
  }

  public String red(String text) {
    return with(31, text);
  }

  public String green(String text) {
    return with(32, text);
  }

  public String yellow(String text) {
    return with(33, text);
  }

  String cyan(String text) {
    return with(36, text);
  }

  private String with(int code, String text) {
    return on && !text.isEmpty() ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
  }
}
