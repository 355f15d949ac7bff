package org.martlet.cli.ring;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingWatcher;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.ring.GivenRing;
import org.martlet.control.ring.RingServers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet ring push`: sends rings to all servers.
@Command(
    name = "push",
    mixinStandardHelpOptions = true,
    description = {
      "Send rings to all servers that appear in them or in the current rings, to the proxies that"
          + " cluster.toml names, and to those given with --server. A server accepts a ring that is"
          + " newer than its own and sealed with the cluster's secret."
    },
    footer = {
      "",
      "Exit code: 0 all servers have them; 1 some do not, or data still moves; 2 none has them."
    })
final class RingPushCommand extends RingServersCommand {
  @Mixin private ServerOptions options = new ServerOptions();

  @Option(
      names = "--force",
      description =
          "Push even if data from the previous change is still moving, or if the new ring could bring back objects that were deleted long ago.")
  private boolean force;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..*",
      description = "Ring files; default: all in the cluster's ring directory.")
  private List<Path> files = List.of();

  @Override
  ServerOptions options() {
    return options;
  }

  @Override
  int run(Cluster cluster, NodeClient client, PrintWriter out, PrintWriter err) {
    Map<String, RingWatcher> here = cluster.inbox().rings();
    List<Path> named =
        files.isEmpty() ? here.values().stream().map(RingWatcher::file).toList() : files;
    List<GivenRing> rings = named.stream().map(GivenRing::read).toList();
    List<Ring> known =
        new ArrayList<>(here.values().stream().map(w -> w.holder().current()).toList());
    rings.forEach(ring -> known.add(ring.ring()));
    Set<Endpoint> needed = needed(cluster, here, rings);
    RingServers servers = new RingServers(client);
    List<RingServers.Server> found =
        servers.ask(RingServers.addresses(known, options.servers(cluster)));
    if (!force && refused(servers, found, cluster.proxies(), rings, err)) {
      return 1;
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("server", "ring", "version", ""));
    int failed = silent(found, needed, rows) * rings.size();
    List<RingServers.Server> alive = found.stream().filter(s -> s.fault() == null).toList();
    List<String> outdated = new ArrayList<>();
    for (GivenRing ring : rings) {
      List<NodeClient.Answer> answers =
          servers.send(
              alive.stream().map(RingServers.Server::address).toList(),
              ring,
              ring.seal(cluster.ringSeal()));
      failed += tell(alive, ring, answers, rows);
      if (answers.stream().anyMatch(answer -> answer.status() == 409)) {
        outdated.add(ring.name());
      }
    }
    out.println(new Sheet().table(rows).toString().stripTrailing());
    if (failed == 0) {
      return 0;
    }
    for (String ring : outdated) {
      err.println(
          ("martlet: the servers' ring %1$s is not older than this one, which comes from an old"
                  + " copy of the builder. Use the newest builder, or make one from the servers' ring"
                  + " (/rings/%1$s.ring.gz of each server): martlet ring-builder %1$s.ring.gz"
                  + " write_builder")
              .formatted(ring));
    }
    int all = found.size() * rings.size();
    err.println(
        "martlet: %d of %d failed; fix the cause and push again: servers keep the rings they got"
            .formatted(failed, all));
    return failed == all ? 2 : 1;
  }

  /// Adds a row for each server that does not answer.
  ///
  /// @return how many of them should have answered
  private static int silent(
      List<RingServers.Server> found, Set<Endpoint> needed, List<List<String>> rows) {
    int failed = 0;
    for (RingServers.Server server : found) {
      String fault = server.fault();
      if (fault != null) {
        boolean gone = !needed.contains(server.address());
        failed += gone ? 0 : 1;
        rows.add(
            List.of(
                server.address().toString(),
                "all",
                "-",
                gone ? "gone, and not in the new rings" : fault));
      }
    }
    return failed;
  }

  /// Adds each server's answer about a ring.
  ///
  /// @return how many have not accepted it
  private static int tell(
      List<RingServers.Server> servers,
      GivenRing ring,
      List<NodeClient.Answer> answers,
      List<List<String>> rows) {
    int failed = 0;
    for (int i = 0; i < servers.size(); i++) {
      String fault = answers.get(i).fault();
      String said = answers.get(i).status() == 201 ? "taken" : "had it";
      failed += fault == null ? 0 : 1;
      rows.add(
          List.of(
              servers.get(i).address().toString(),
              ring.name(),
              Long.toString(ring.ring().version()),
              fault == null ? said : fault));
    }
    return failed;
  }

  /// The addresses that must answer: those in the rings after this push, and those on the command
  /// line. Others, such as the old address of a machine that has moved, may no longer exist.
  private Set<Endpoint> needed(
      Cluster cluster, Map<String, RingWatcher> here, List<GivenRing> rings) {
    Map<String, Ring> soon = new HashMap<>();
    here.forEach((name, watcher) -> soon.put(name, watcher.holder().current()));
    rings.forEach(ring -> soon.put(ring.name(), ring.ring()));
    return Set.copyOf(RingServers.addresses(soon.values(), options.servers(cluster)));
  }

  private static boolean refused(
      RingServers servers,
      List<RingServers.Server> found,
      List<Endpoint> proxies,
      List<GivenRing> rings,
      PrintWriter err) {
    Map<String, Ring> given = new LinkedHashMap<>();
    rings.forEach(ring -> given.put(ring.name(), ring.ring()));
    Optional<String> objection = servers.holders(found).objection(given);
    if (objection.isPresent()) {
      err.println("martlet: nothing was pushed: " + objection.get() + ". --force pushes anyway");
      return true;
    }
    List<String> moving;
    try {
      moving = servers.moving(found, proxies, given);
    } catch (IOException e) {
      throw new UserMistake("cannot write a temporary copy of a ring: " + e.getMessage(), e);
    }
    if (moving.isEmpty()) {
      return false;
    }
    moving.forEach(each -> err.println("martlet: " + each + " has not moved all data yet"));
    err.println(
        "martlet: nothing was pushed. Data that moves twice is slow to find, and after three"
            + " changes in a row it may not be found. Wait until martlet ring show says that all"
            + " has moved, or use --force");
    return true;
  }
}
