package org.martlet.cli.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.Json;
import org.martlet.common.ring.AtomicFile;
import org.martlet.common.runtime.Failures;
import org.martlet.control.change.Overview;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.layout.Pending;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `martlet cluster show`: the newest copy of the record, also if the cluster is down.
@Command(
    name = "show",
    mixinStandardHelpOptions = true,
    description = "Show the cluster's machines and disks, and what is pending.")
public final class ShowCommand extends LayoutCommand {
  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @Option(
      names = "--builders",
      paramLabel = "DIR",
      description = "Also write the builder files there, for martlet ring-builder.")
  private @Nullable Path builders;

  @Override
  void run(Cluster cluster, NodeClient client, PrintWriter out, PrintWriter err) {
    Layout layout = new LayoutStore(cluster, client).withoutMajority().read();
    if (builders != null) {
      write(layout, builders);
    }
    Overview overview = new Overview(layout);
    if (json) {
      out.println(Json.indented(overview.report()));
      return;
    }
    Sheet sheet = new Sheet().section("Machines");
    overview.machines(sheet);
    sheet.section("The cluster").rows(overview.facts());
    List<String> pending = Pending.of(layout).lines();
    if (!pending.isEmpty()) {
      sheet.section("Pending, for martlet cluster apply");
      pending.forEach(sheet::line);
    }
    out.print(sheet);
  }

  private static void write(Layout layout, Path directory) {
    try {
      Files.createDirectories(directory);
      for (LayoutRing ring : layout.rings()) {
        AtomicFile.write(
            directory.resolve(ring.name() + ".builder"), out -> out.write(ring.builderFile()));
      }
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }
}
