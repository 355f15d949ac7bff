package org.martlet.launcher;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet help`: the same as `--help`, for commands at any depth.
@Command(
    name = "help",
    mixinStandardHelpOptions = true,
    description = "Show the options and arguments of a command.")
final class HelpCommand implements Runnable {
  @Parameters(paramLabel = "COMMAND", description = "For example: status, or ring push.")
  private List<String> words = List.of();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    CommandLine command = spec.root().commandLine();
    for (String word : words) {
      CommandLine below = command.getSubcommands().get(word);
      if (below == null) {
        throw new CommandLine.UnmatchedArgumentException(command, List.of(word));
      }
      command = below;
    }
    command.usage(spec.commandLine().getOut());
  }
}
