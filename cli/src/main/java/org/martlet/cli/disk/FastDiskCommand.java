package org.martlet.cli.disk;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.martlet.cli.options.HomeOption;
import org.martlet.cli.terminal.LastCopy;
import org.martlet.common.device.Database;
import org.martlet.common.runtime.Failures;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.health.Votes;
import org.martlet.control.log.Logging;
import org.martlet.control.machine.FastDirectories;
import org.martlet.control.machine.FastDirectories.Lying;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet disk fast`.
@Command(
    name = "fast",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Show or change the SSDs for the indexes and listings of this machine.",
      "The indexes and listings move at the next start of the server. An SSD gets at most one replica of a listing."
    })
final class FastDiskCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "DIR",
      description = "The directories of all SSDs that this machine should use from now on.")
  private List<Path> drives = List.of();

  @Option(names = "--none", description = "Move everything back to the disks.")
  private boolean none;

  @Option(
      names = "--lost",
      description = {
        "Give up the data on a missing SSD. Indexes are built again from the disks, and"
            + " listings from their other replicas or from the objects."
      })
  private boolean lost;

  @Option(names = "--force", description = LastCopy.FORCE)
  private boolean force;

  @Mixin private HomeOption homes = new HomeOption();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    Logging.quiet();
    if (none && !drives.isEmpty()) {
      throw new UserMistake("give directories or --none, not both");
    }
    try {
      run(homes.existing(), new PrintWriter(spec.commandLine().getOut(), true));
      return 0;
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }

  private void run(Home home, PrintWriter out) throws IOException {
    List<Lying> all = FastDirectories.survey(home.machine());
    List<Lying> missing = all.stream().filter(Lying::isMissing).toList();
    if (lost && missing.isEmpty()) {
      throw new UserMistake(
          "no index and no listing is missing. Unmount an SSD that fails first; to leave a sound one, use --none");
    }
    if (lost && !force) {
      mustKeepSettings(home, missing);
    }
    List<Path> before = home.machine().fast();
    if (none || !drives.isEmpty()) {
      FastDirectories.set(home, drives);
    }
    if (lost) {
      for (Lying database : missing) {
        FastDirectories.giveUp(database);
        out.printf(
            "%s: %s%n",
            database.disk().name(),
            database.database() == Database.INDEX
                ? "the index is built again from the disk"
                : "the listings are filled again, from other replicas or from the objects");
      }
    } else {
      all.forEach(database -> out.println(inWords(database)));
    }
    if (!home.machine().fast().equals(before)) {
      out.println("They move when this machine's server starts again.");
    }
  }

  /// All else can be built again. Earlier releases keep no copy of them on the disk.
  private static void mustKeepSettings(Home home, List<Lying> missing) {
    if (missing.stream()
        .anyMatch(
            one ->
                one.database() == Database.LISTINGS
                    && Files.notExists(one.disk().path().resolve(Database.SETTINGS)))) {
      Cluster cluster = ServerFiles.cluster(home.clusterFile());
      try (NodeClient client = new NodeClient(cluster, Duration.ofSeconds(30))) {
        LastCopy.refuse(
            Votes.ask(cluster, client)
                .lastListingsOffline()
                .map(loss -> "the disks have no copy of the buckets' settings, and " + loss));
      }
    }
  }

  private static String inWords(Lying database) {
    return "%-12s %-9s %s%s"
        .formatted(
            database.disk().name(),
            database.database().directoryName(),
            database.drive().orElse(database.disk().path()),
            database.isMissing() ? " (MISSING)" : "");
  }
}
