package org.martlet.cli.ring;

import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.martlet.common.config.ConfigException;
import org.martlet.common.ring.RingWatcher;
import org.martlet.common.runtime.Failures;
import org.martlet.common.tls.TlsProblem;
import org.martlet.common.tls.Trust;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.RingPuller;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `martlet ring pull`: fetches newer rings into the ring directory of this machine.
@Command(
    name = "pull",
    mixinStandardHelpOptions = true,
    description = {
      "Fetch rings into this machine's ring directory: newer ones, and those that are missing or"
          + " cannot be read. Servers here notice them within 15 seconds."
    },
    footer = {"", "Exit code: 0 this machine has the newest rings; 1 a ring could not be fetched."})
final class RingPullCommand extends RingServersCommand {
  @Mixin private ServerOptions options = new ServerOptions();

  @Parameters(
      paramLabel = "SOURCE",
      arity = "0..*",
      description = {
        "Where to look: a storage server such as 10.0.0.1:6200, or a URL. The newest ring of all"
            + " places wins. Default: ring_sources of the cluster's file."
      })
  private List<String> sources = List.of();

  @Override
  ServerOptions options() {
    return options;
  }

  @Override
  void prepare(PrintWriter out, PrintWriter err) {
    List<URI> urls = urls();
    try {
      Cluster.fetchMissingRings(options.clusterFile(), urls)
          .forEach(
              (ring, look) -> {
                if (look.result() == RingPuller.Result.TAKEN) {
                  out.println(ring + ": now " + look.words());
                } else {
                  err.println("martlet: " + ring + " was not fetched: " + look.words());
                }
              });
    } catch (ConfigException | TlsProblem e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }

  @Override
  int run(Cluster cluster, NodeClient client, PrintWriter out, PrintWriter err) {
    List<URI> urls = sources.isEmpty() ? cluster.ringUrls() : urls();
    if (urls.isEmpty()) {
      throw new UserMistake("no source: name one, or set ring_sources in the cluster's file");
    }
    Map<String, RingPuller.Look> looks =
        new RingPuller(
                urls,
                cluster.inbox(),
                cluster.ringSeal(),
                cluster.tls().trust().map(Trust::withPublicAuthorities))
            .look();
    int failed = 0;
    for (Map.Entry<String, RingWatcher> ring : cluster.inbox().rings().entrySet()) {
      RingPuller.Look look =
          looks.getOrDefault(
              ring.getKey(), new RingPuller.Look(RingPuller.Result.FAILED, "interrupted"));
      long version = ring.getValue().loaded().ring().version();
      switch (look.result()) {
        case TAKEN -> out.println(ring.getKey() + ": now " + look.words());
        case SAME -> out.println(ring.getKey() + ": version " + version + ", " + look.words());
        case FAILED -> {
          failed++;
          err.println(
              "martlet: " + ring.getKey() + " stays at version " + version + ": " + look.words());
        }
      }
    }
    return failed == 0 ? 0 : 1;
  }

  private List<URI> urls() {
    try {
      return sources.isEmpty() ? List.of() : Cluster.ringUrls(options.clusterFile(), sources);
    } catch (ConfigException | IllegalArgumentException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }
}
