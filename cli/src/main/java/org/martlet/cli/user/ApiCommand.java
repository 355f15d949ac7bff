package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// The common parts of the commands that use a proxy's APIs.
///
/// Exit codes: 0: done; 1: refused; 2: a mistake in the command line, or no answer.
public abstract class ApiCommand implements Callable<Integer> {
  public static final String EXIT_CODES =
      "Exit code: 0 done; 1 refused, and why; 2 the command line is wrong, or no answer.";

  private static final int DONE = 0;
  private static final int REFUSED = 1;
  private static final int NO_ANSWER = 2;

  @Spec private CommandSpec spec = CommandSpec.create();

  protected abstract void run(PrintWriter out) throws UserApi.Refused;

  protected final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  @Override
  public final Integer call() {
    Logging.quiet();
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = err();
    try {
      run(out);
      return DONE;
    } catch (UserApi.Refused e) {
      err.println("martlet: " + e.getMessage());
      return REFUSED;
    } catch (UserMistake e) {
      err.println("martlet: " + e.getMessage());
      return NO_ANSWER;
    } finally {
      out.flush();
      err.flush();
    }
  }
}
