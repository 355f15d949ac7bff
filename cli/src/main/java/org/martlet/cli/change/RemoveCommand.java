package org.martlet.cli.change;

import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.control.api.ClusterChanges.Act;
import org.martlet.control.api.ClusterChanges.Wish;
import org.martlet.control.change.LoneMachine;
import org.martlet.control.change.Removal;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Pending;
import org.martlet.control.layout.Presence;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet cluster remove`: notes in the record that machines leave.
@Command(
    name = "remove",
    mixinStandardHelpOptions = true,
    description = {
      "Mark machines to leave the cluster. martlet cluster apply then drains them: they hand over"
          + " their data, and must run until it has ended."
    })
public final class RemoveCommand extends PortableCommand {
  @Parameters(
      paramLabel = "MACHINE",
      arity = "1..*",
      description = "Its address, as martlet cluster show prints it.")
  private List<String> names = List.of();

  @Option(names = "--disk", paramLabel = "NAME", description = "Only this disk of the machine.")
  private @Nullable String disk;

  @Option(
      names = "--dead",
      description =
          "The machine or disk is permanently lost: its data is copied from the other replicas.")
  private boolean dead;

  @Option(names = "--cancel", description = "Cancel a removal that has not finished.")
  private boolean cancel;

  @Option(
      names = "--force",
      description = "With --dead: change the cluster layout even if most of its replicas are lost.")
  private boolean force;

  @Override
  void run(Cluster cluster, NodeClient client, PrintWriter out, PrintWriter err) {
    checkOptions();
    Presence presence = cancel ? Presence.STAYING : dead ? Presence.LOST : Presence.DRAINING;
    Removal removal = new Removal(names, Optional.ofNullable(disk), presence);
    LayoutStore store = LoneMachine.store(cluster, client);
    Layout layout =
        (force ? store.withoutMajority() : store).change(now -> removal.marked(now, client, force));
    print(Pending.of(layout).lines(), out);
  }

  @Override
  Set<String> optionsOfApi() {
    return Set.of("--disk", "--dead", "--cancel");
  }

  @Override
  void run(ApiChanges cluster, PrintWriter out, PrintWriter err) {
    checkOptions();
    if (names.size() > 1) {
      throw new UserMistake("with a log-in, name one machine at a time");
    }
    Act act = cancel ? Act.KEEP : dead ? Act.DROP : Act.DRAIN;
    print(cluster.mark(new Wish(act, names.getFirst(), Optional.ofNullable(disk))), out);
  }

  private void checkOptions() {
    if (dead && cancel) {
      throw new UserMistake("--dead and --cancel exclude each other");
    }
    if (force && !dead) {
      throw new UserMistake("--force is only for machines that are gone for good: add --dead");
    }
  }

  private void print(List<String> pending, PrintWriter out) {
    if (pending.isEmpty()) {
      out.println("Nothing is pending.");
      return;
    }
    out.println("Pending: " + String.join("; ", pending) + ".");
    out.println("Next: martlet cluster apply" + (force ? " --force" : ""));
  }
}
