package org.martlet.cli.change;

import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.control.change.LoneMachine;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Location;
import org.martlet.control.layout.Pending;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet cluster place`: notes in the record where machines are.
@Command(
    name = "place",
    mixinStandardHelpOptions = true,
    description =
        "Give machines another zone or region. martlet cluster apply then moves the data.")
public final class PlaceCommand extends LayoutCommand {
  @Parameters(
      paramLabel = "MACHINE",
      arity = "1..*",
      description = "Its address, as martlet cluster show prints it.")
  private List<String> names = List.of();

  @Option(
      names = "--zone",
      paramLabel = "NAME",
      description = "What fails together, such as a rack; \"\" makes each machine a zone.")
  private @Nullable String zone;

  @Option(names = "--region", paramLabel = "NAME", description = "The site, such as a data centre.")
  private @Nullable String region;

  @Override
  void run(Cluster cluster, NodeClient client, PrintWriter out, PrintWriter err) {
    if (zone == null && region == null) {
      throw new UserMistake("say where the machines are: give --zone, --region, or both");
    }
    Layout layout = LoneMachine.store(cluster, client).change(this::placed);
    List<String> pending = Pending.of(layout).lines();
    out.println(
        pending.isEmpty() ? "Nothing is pending." : "Pending: " + String.join("; ", pending) + ".");
    Location.lack(layout).ifPresent(lack -> out.println("So far, " + lack));
    if (!pending.isEmpty()) {
      out.println("Next: martlet cluster apply");
    }
  }

  private Layout placed(Layout layout) {
    Location location = new Location(Optional.ofNullable(zone), Optional.ofNullable(region));
    Layout placed = layout;
    for (String name : names) {
      placed = location.applyTo(placed, layout.named(name).endpoint());
    }
    return placed;
  }
}
