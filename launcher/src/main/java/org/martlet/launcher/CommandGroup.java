package org.martlet.launcher;

import java.util.List;
import java.util.function.Predicate;
import org.martlet.control.operator.Sheet;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;

/// Commands that `martlet --help` lists under one heading.
record CommandGroup(String heading, List<Object> commands) {
  private static final int INDENT = 20;

  static CommandGroup of(String heading, Object... commands) {
    return new CommandGroup(heading, List.of(commands));
  }

  static String name(Object command) {
    return command.getClass().getAnnotation(Command.class).name();
  }

  /// The heading, and a line for each chosen command; nothing if there is no such line.
  ///
  /// @param help of the command that has them all
  String listed(Help help, Predicate<String> which) {
    StringBuilder text = new StringBuilder();
    for (Object command : commands) {
      CommandLine known = help.commandSpec().subcommands().get(name(command));
      if (known != null && which.test(known.getCommandName())) {
        String name = "  " + known.getCommandName();
        text.append(
            Sheet.wrapped(
                name + " ".repeat(Math.max(1, INDENT - name.length())),
                summary(known),
                " ".repeat(INDENT)));
      }
    }
    return text.isEmpty() ? "" : "%n%s:%n%s".formatted(heading, text);
  }

  /// The description up to its first full stop or colon.
  static String summary(CommandLine command) {
    return command.getCommandSpec().usageMessage().description()[0].split("[.:]( |$)", 2)[0];
  }

  /// The description up to its first full stop.
  static String firstSentence(CommandLine command) {
    return command.getCommandSpec().usageMessage().description()[0].split("\\.( |$)", 2)[0];
  }
}
