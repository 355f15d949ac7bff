package org.martlet.cli.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.Json;
import org.martlet.common.ring.AtomicFile;
import org.martlet.common.runtime.Failures;
import org.martlet.control.api.ClusterChanges;
import org.martlet.control.change.Overview;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `martlet cluster show`: the newest copy of the record, also if the cluster is down.
@Command(
    name = "show",
    mixinStandardHelpOptions = true,
    description = "Show the cluster's machines and disks, and what is pending.")
public final class ShowCommand extends PortableCommand {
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
    out.print(overview.text());
  }

  @Override
  Set<String> optionsOfApi() {
    return Set.of("--json");
  }

  @Override
  void run(ApiChanges cluster, PrintWriter out, PrintWriter err) {
    ClusterChanges.Shown shown = cluster.show();
    if (json) {
      out.println(Json.indented(shown.layout()));
    } else {
      shown.text().lines().map(Sheet::shown).forEach(out::println);
    }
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
