package org.martlet.launcher;

import java.io.PrintWriter;
import java.util.Optional;
import org.martlet.control.operator.Sheet;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/// Says that a word is no command or option. Picocli would say "Unmatched argument at index 0", and
/// propose whatever has two letters in common with it.
///
/// @param others handles all other mistakes in a command line
record UnknownCommands(IParameterExceptionHandler others) implements IParameterExceptionHandler {
  @Override
  public int handleParseException(ParameterException mistake, String[] arguments) throws Exception {
    if (!(mistake instanceof UnmatchedArgumentException unmatched)) {
      return others.handleParseException(mistake, arguments);
    }
    CommandSpec parent = mistake.getCommandLine().getCommandSpec();
    String name = parent.qualifiedName();
    String word = unmatched.getUnmatched().getFirst();
    String problem;
    Optional<String> advice;
    if (unmatched.isUnknownOption()) {
      problem = mistake.getMessage() + ".";
      advice = Suggestions.forOption(parent, word);
    } else if (!parent.subcommands().isEmpty() && parent.positionalParameters().isEmpty()) {
      problem = "there is no command \"" + name + " " + word + "\".";
      advice = Suggestions.forCommand(parent, word);
    } else {
      return others.handleParseException(mistake, arguments);
    }
    PrintWriter err = mistake.getCommandLine().getErr();
    err.printf(
        "martlet: %s%s \"%s\" lists all.%n",
        Sheet.shown(problem),
        advice.map(" "::concat).orElse(""),
        parent.parent() == null && !unmatched.isUnknownOption()
            ? "martlet help all"
            : name + " --help");
    err.flush();
    return parent.exitCodeOnInvalidInput();
  }
}
