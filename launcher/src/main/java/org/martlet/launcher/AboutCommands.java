package org.martlet.launcher;

import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// A command that describes the others, and so needs all of them.
abstract class AboutCommands {
  @Spec private CommandSpec spec = CommandSpec.create();

  final CommandLine root() {
    return spec.root().commandLine();
  }

  final PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
