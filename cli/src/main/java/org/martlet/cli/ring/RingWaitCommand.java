package org.martlet.cli.ring;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.Numbers;
import org.martlet.common.ring.Ring;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.ring.RingProgress;
import org.martlet.control.ring.RingServers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `martlet ring wait`: waits until all data is where the rings place it.
@Command(
    name = "wait",
    mixinStandardHelpOptions = true,
    description = {
      "Wait until every server has the newest rings, has moved all data to its place, and has"
          + " checked that no replica is missing there. The command prints a line at each step"
          + " forward."
    },
    footer = {
      "",
      "Exit code: 0 all data is in its place; 1 not within the time; 2 no server answered in time."
    })
final class RingWaitCommand extends RingServersCommand {
  private static final Duration PERIOD = Duration.ofSeconds(1);
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final Duration LONGEST = Duration.ofDays(365);

  @Option(
      names = "--timeout",
      converter = Numbers.WholeSeconds.class,
      paramLabel = "DURATION",
      description = "Give up after this time; default: never.")
  private @Nullable Integer timeout;

  @Mixin private ServerOptions options = new ServerOptions();

  @Override
  ServerOptions options() {
    return options;
  }

  @Override
  int run(Cluster cluster, NodeClient client, PrintWriter out, PrintWriter err) {
    if (timeout != null && (timeout < 0 || timeout > LONGEST.toSeconds())) {
      throw new UserMistake("--timeout " + timeout + ": is not in 0.." + LONGEST.toSeconds());
    }
    Duration left = timeout == null ? LONGEST : Duration.ofSeconds(timeout);
    long end = System.nanoTime() + left.toNanos();
    RingServers servers = new RingServers(client);
    String told = "";
    boolean heard = false;
    while (true) {
      // The ring files of this machine may be replaced in the meantime.
      cluster.checkRings();
      Map<String, Ring> here = here(cluster);
      List<RingServers.Server> answers =
          servers.ask(
              RingServers.addresses(here.values(), options.servers(cluster)),
              left.compareTo(PATIENCE) < 0 ? left.plus(PERIOD) : PATIENCE);
      heard |= answers.stream().anyMatch(server -> server.rings() != null);
      Map<String, Long> versions = new TreeMap<>();
      here.forEach((name, ring) -> versions.put(name, ring.version()));
      RingProgress progress = RingProgress.of(versions, answers, cluster.proxies());
      if (progress.isDone()) {
        out.println("all data is where the rings place it, and no replica is missing");
        return 0;
      }
      String words = progress.words();
      if (!words.equals(told)) {
        out.println(words);
        out.flush();
        told = words;
      }
      left = Duration.ofNanos(end - System.nanoTime());
      if (!left.isPositive()) {
        err.println(
            "martlet: some data has not moved within "
                + timeout
                + " s; the servers continue to move it");
        return heard ? 1 : 2;
      }
      Pause.of(PERIOD);
    }
  }

  private static Map<String, Ring> here(Cluster cluster) {
    Map<String, Ring> rings = new TreeMap<>();
    cluster.inbox().rings().forEach((name, ring) -> rings.put(name, ring.holder().current()));
    return rings;
  }
}
