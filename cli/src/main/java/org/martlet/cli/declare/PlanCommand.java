package org.martlet.cli.declare;

import java.io.PrintWriter;
import java.util.List;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.control.operator.Sheet;
import picocli.CommandLine.Option;

/// A command that makes a [Plan], and then takes and prints its steps.
abstract class PlanCommand extends ApiCommand {
  @Option(names = "--dry-run", description = "Show the difference, and change nothing.")
  private boolean dryRun;

  @Option(names = "--json", description = "Print one JSON object per line, one for each change.")
  private boolean json;

  final boolean isDryRun() {
    return dryRun;
  }

  final void warn(List<String> warnings) {
    warnings.forEach(warning -> tell("warning: " + Sheet.shown(warning)));
  }

  final void tell(String text) {
    err().println("martlet: " + text);
    err().flush();
  }

  final void carryOut(Plan plan, PrintWriter out) throws Refused {
    warn(plan.warnings());
    List<Step> steps = plan.steps();
    for (Step step : steps) {
      if (!dryRun) {
        plan.take(step);
      }
      print(step, out);
      out.flush();
    }
    if (!json) {
      String changes = steps.size() + (steps.size() == 1 ? " change" : " changes");
      out.println(
          steps.isEmpty()
              ? "Nothing to change."
              : changes + (dryRun ? " to make; none was made." : " made."));
    }
  }

  private void print(Step step, PrintWriter out) {
    if (json) {
      out.println(step.json(!dryRun));
    } else {
      step.print(out);
    }
  }
}
