package org.martlet.launcher;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `martlet help`: the same as `--help`, for commands at any depth.
@Command(
    name = "help",
    mixinStandardHelpOptions = true,
    description = "Show the options and arguments of a command.")
final class HelpCommand extends AboutCommands implements Runnable {
  @Parameters(
      paramLabel = "COMMAND",
      description = "For example: status, or ring push. The word all lists all commands.")
  private List<String> words = List.of();

  @Override
  public void run() {
    CommandLine command = root();
    if (words.equals(List.of("all"))) {
      Martlet.listInHelp(command, any -> true);
      command.usage(out());
      return;
    }
    for (String word : words) {
      CommandLine below = command.getSubcommands().get(word);
      if (below == null) {
        throw new CommandLine.UnmatchedArgumentException(command, List.of(word));
      }
      command = below;
    }
    command.usage(out());
  }
}
