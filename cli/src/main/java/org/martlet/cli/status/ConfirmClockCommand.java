package org.martlet.cli.status;

import java.io.PrintWriter;
import org.martlet.control.status.StorageNodes;
import org.martlet.control.witness.ClockWatch;
import picocli.CommandLine.Command;

/// `martlet confirm-clock`: ends the servers' doubt about their clocks.
@Command(
    name = "confirm-clock",
    mixinStandardHelpOptions = true,
    description = {
      "Tell the servers that their clocks are right, after a leap or a long stop.",
      "Expiry, lifecycle rules and the ends of locks then follow the clocks at once. Check the",
      "date first: what a wrong clock deletes is gone."
    },
    footer = {"", "Exit code: 0 all nodes did so; 1 some did not; 2 no node answers."})
public final class ConfirmClockCommand extends DirectCommand {
  @Override
  int run(StorageNodes nodes, PrintWriter out, PrintWriter err) {
    return report(
        nodes.ask(nodes.witnesses(), "POST", ClockWatch.PATH, (question, time) -> time),
        "its clock is confirmed",
        out,
        err);
  }
}
