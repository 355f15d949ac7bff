package org.martlet.launcher;

import java.io.PrintWriter;
import java.util.List;
import org.martlet.launcher.terminal.Sheet;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/// Says that a word is no command, where picocli would say "Unmatched argument at index 0".
///
/// @param others handles all other mistakes in a command line
record UnknownCommands(IParameterExceptionHandler others) implements IParameterExceptionHandler {
  @Override
  public int handleParseException(ParameterException mistake, String[] arguments) throws Exception {
    CommandSpec parent = mistake.getCommandLine().getCommandSpec();
    if (!(mistake instanceof UnmatchedArgumentException unmatched)
        || unmatched.isUnknownOption()
        || parent.subcommands().isEmpty()
        || !parent.positionalParameters().isEmpty()) {
      return others.handleParseException(mistake, arguments);
    }
    String name = parent.qualifiedName();
    List<String> similar = unmatched.getSuggestions();
    PrintWriter err = mistake.getCommandLine().getErr();
    err.printf(
        "martlet: there is no command \"%s %s\".%s \"%s --help\" lists all.%n",
        name,
        Sheet.shown(unmatched.getUnmatched().getFirst()),
        similar.isEmpty() ? "" : " Did you mean \"" + similar.getFirst() + "\"?",
        name);
    err.flush();
    return parent.exitCodeOnInvalidInput();
  }
}
