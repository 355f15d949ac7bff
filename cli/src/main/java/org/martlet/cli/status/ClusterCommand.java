package org.martlet.cli.status;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// The common parts of the commands about a running cluster.
///
/// Exit codes: 0: everything is well; 1: something needs attention, with a line on standard error;
/// 2: a mistake in the command line, or no node answers.
abstract class ClusterCommand implements Callable<Integer> {
  static final int WELL = 0;
  static final int UNWELL = 1;
  static final int NO_ANSWER = 2;

  @Spec private CommandSpec spec = CommandSpec.create();

  final CommandLine commandLine() {
    return spec.commandLine();
  }

  /// Asks the cluster, prints the result, and returns the exit code.
  ///
  /// @throws UserMistake if no node answers
  abstract int run(PrintWriter out, PrintWriter err);

  @Override
  public final Integer call() {
    Logging.quiet();
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    try {
      return run(out, err);
    } catch (UserMistake e) {
      err.println("martlet: " + e.getMessage());
      return NO_ANSWER;
    } finally {
      out.flush();
      err.flush();
    }
  }
}
