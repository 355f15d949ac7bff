package org.martlet.cli.ring;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.ring.RingWatcher;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.RingVersions;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.ring.RingServers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `martlet ring show`: shows the rings of all servers.
@Command(
    name = "show",
    mixinStandardHelpOptions = true,
    description = "Show which rings every server uses, and which servers are behind.",
    footer = {
      "",
      "Exit code: 0 all have the same; 1 some are behind, differ or do not answer; 2 none answers."
    })
final class RingShowCommand extends RingServersCommand {
  private static final int MD5_SHOWN = 8;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Mixin private ServerOptions options = new ServerOptions();

  @Override
  ServerOptions options() {
    return options;
  }

  @Override
  int run(Cluster cluster, NodeClient client, PrintWriter out, PrintWriter err) {
    Map<String, RingWatcher> rings = cluster.inbox().rings();
    List<Endpoint> addresses =
        RingServers.addresses(
            rings.values().stream().map(ring -> ring.holder().current()).toList(),
            options.servers(cluster));
    List<RingServers.Server> servers = new RingServers(client).ask(addresses);
    if (servers.stream().allMatch(server -> server.rings() == null)) {
      StringBuilder told = new StringBuilder("no server answers:");
      servers.forEach(
          server ->
              told.append("\n  ").append(server.address()).append(": ").append(server.fault()));
      throw new UserMistake(told.toString());
    }
    List<String> complaints = new ArrayList<>();
    Sheet sheet = new Sheet();
    for (String name : rings.keySet()) {
      sheet.section(name).table(rows(name, servers, complaints));
    }
    servers.stream()
        .filter(server -> server.fault() != null)
        .forEach(server -> complaints.add(server.address() + ": " + server.fault()));
    out.println(json ? asJson(servers) : sheet.toString().stripTrailing());
    complaints.forEach(complaint -> err.println("martlet: " + complaint));
    return complaints.isEmpty() ? 0 : 1;
  }

  private static List<List<String>> rows(
      String name, List<RingServers.Server> servers, List<String> complaints) {
    long newest = servers.stream().mapToLong(server -> server.version(name)).max().orElse(-1);
    Map<String, Integer> md5s = new TreeMap<>();
    servers.stream()
        .filter(server -> server.version(name) == newest)
        .forEach(server -> md5s.merge(server.md5(name), 1, Integer::sum));
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("server", "version", "md5", "moved", ""));
    for (RingServers.Server server : servers) {
      if (server.rings() == null) {
        rows.add(List.of(server.address().toString(), "-", "-", "-", "does not answer"));
        continue;
      }
      String md5 = server.md5(name);
      String note = "";
      if (server.version(name) < newest) {
        note = "behind";
      } else if (md5s.size() > 1) {
        note = "differs";
      }
      if (!note.isEmpty()) {
        complaints.add(
            server.address()
                + ": ring "
                + name
                + (note.equals("behind")
                    ? " is at version " + server.version(name) + ", others at " + newest
                    : ", version " + newest + ", is not the same file everywhere"));
      }
      rows.add(
          List.of(
              server.address().toString(),
              Long.toString(server.version(name)),
              md5.substring(0, Math.min(MD5_SHOWN, md5.length())),
              server.ring(name).map(RingVersions.State::settled).orElse(true) ? "all" : "not yet",
              note));
    }
    return rows;
  }

  private static String asJson(List<RingServers.Server> servers) {
    Map<String, Shown> shown = new LinkedHashMap<>();
    servers.forEach(server -> shown.put(server.address().toString(), Shown.of(server)));
    return Json.indented(shown);
  }

  @JsonInclude(NON_NULL)
  private record Shown(@Nullable Map<String, RingVersions.State> rings, @Nullable String fault) {
    static Shown of(RingServers.Server server) {
      return new Shown(server.rings() == null ? null : server.rings().rings(), server.fault());
    }
  }
}
