package org.martlet.launcher;

import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `martlet completion`.
@Command(
    name = "completion",
    mixinStandardHelpOptions = true,
    description = "Print a script with which the shell completes commands and options.",
    footer = {"", "source <(martlet completion bash)"})
final class CompletionCommand extends AboutCommands implements Runnable {
  @Parameters(paramLabel = "SHELL", description = "Only bash.")
  private String shell = "";

  @Override
  public void run() {
    if (!shell.equals("bash")) {
      throw new CommandLine.ParameterException(
          root().getSubcommands().get("completion"), "The shell must be bash.");
    }
    out().append(AutoComplete.bash("martlet", root())).flush();
  }
}
