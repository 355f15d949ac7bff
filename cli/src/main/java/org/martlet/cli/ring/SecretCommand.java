package org.martlet.cli.ring;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.json.Json;
import org.martlet.common.ring.RingWatcher;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.log.LogPage;
import org.martlet.control.operator.Sheet;
import org.martlet.control.ring.RingServers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `martlet secret`: shows which servers already know the cluster's new secret.
///
/// It does not ask the servers, but tests them. It sends requests signed with each of the secrets,
/// and reads the seal of a ring, which shows the secret with which a server signs.
@Command(
    name = "secret",
    mixinStandardHelpOptions = true,
    description = {
      "Show which secrets each server accepts, and which one it signs with. Use it while you change the secret, to see whether you can take the next step. Name proxies with"
          + " --server, unless cluster.toml names them."
    },
    footer = {
      "",
      "Exit code: 0 you can take the next step; 1 not yet, and why; 2 the command line is wrong."
    })
public final class SecretCommand extends RingServersCommand {
  private static final List<String> KEYS = List.of("secret", "other_secret");
  private static final int MAX_BYTES = 1 << 20;
  private static final long PATIENCE_NANOS = 10_000_000_000L;

  @Mixin private ServerOptions options = new ServerOptions();

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  private record Report(boolean signs, boolean ready, List<Server> servers) {}

  private record Server(
      String server, Optional<String> signsWith, List<String> accepts, List<String> problems) {}

  /// One of the secrets, with a client that knows only this one.
  private record Holder(String key, Cluster cluster, NodeClient client) {
    /// Whether a seal was made with this secret.
    boolean sealed(String line) {
      try {
        return !cluster.ringSeal().read(line).name().isEmpty();
      } catch (IllegalArgumentException e) {
        return false;
      }
    }
  }

  @Override
  ServerOptions options() {
    return options;
  }

  @Override
  int run(Cluster cluster, NodeClient client, PrintWriter out, PrintWriter err) {
    if (!cluster.signs()) {
      out.println(
          json
              ? Json.text(new Report(false, true, List.of()))
              : "backend_auth is none: servers sign nothing.");
      return 0;
    }
    List<Holder> holders = new ArrayList<>();
    try {
      for (Cluster one : cluster.bySecret()) {
        holders.add(new Holder(KEYS.get(holders.size()), one, new NodeClient(one, ANSWER)));
      }
      return look(cluster, holders, out, err);
    } finally {
      holders.forEach(holder -> holder.client().close());
    }
  }

  private int look(Cluster cluster, List<Holder> holders, PrintWriter out, PrintWriter err) {
    Map<String, RingWatcher> rings = cluster.inbox().rings();
    List<Endpoint> servers =
        RingServers.addresses(
            rings.values().stream().map(ring -> ring.holder().current()).toList(),
            options.servers(cluster));
    String seal = "/rings/" + rings.keySet().iterator().next() + ".ring.gz.seal";
    Map<Endpoint, Seen> seen = new LinkedHashMap<>();
    servers.forEach(server -> seen.put(server, new Seen()));
    for (Holder holder : holders) {
      Map<Endpoint, NodeClient.Answer> accepted = ask(servers, holder, LogPage.PATH);
      Map<Endpoint, NodeClient.Answer> sealed = ask(servers, holder, seal);
      seen.forEach(
          (server, what) -> {
            what.tried(holder.key(), accepted.get(server));
            what.sealed(holders, sealed.get(server));
          });
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("server", "signs with", "accepts"));
    seen.forEach(
        (server, what) ->
            rows.add(List.of(server.toString(), what.signer, String.join(", ", what.accepted))));
    boolean ready = seen.values().stream().allMatch(what -> what.complaints().isEmpty());
    List<Server> all =
        seen.entrySet().stream().map(one -> one.getValue().of(one.getKey())).toList();
    out.println(
        json
            ? Json.text(new Report(true, ready, all))
            : new Sheet().section("secrets").table(rows).toString().stripTrailing());
    seen.forEach(
        (server, what) ->
            what.complaints().forEach(why -> err.println("martlet: " + server + " " + why)));
    if (ready && !json) {
      out.println();
      out.println(verdict(holders.size()));
    }
    return ready ? 0 : 1;
  }

  /// The findings about one server.
  private static final class Seen {
    private static final String UNKNOWN = "-";

    private final List<String> accepted = new ArrayList<>();
    private final List<String> refused = new ArrayList<>();
    private String signer = UNKNOWN;

    void tried(String key, NodeClient.@Nullable Answer answer) {
      if (answer != null && answer.fault() == null) {
        accepted.add(key);
      } else {
        refused.add("does not accept " + key + (answer == null ? "" : ": " + answer.fault()));
      }
    }

    void sealed(List<Holder> holders, NodeClient.@Nullable Answer answer) {
      if (answer != null && answer.fault() == null) {
        signer =
            holders.stream()
                .filter(holder -> holder.sealed(answer.body()))
                .map(Holder::key)
                .findFirst()
                .orElse("another one");
      }
    }

    Server of(Endpoint server) {
      return new Server(
          server.toString(),
          Optional.of(signer).filter(key -> !key.equals(UNKNOWN)),
          accepted,
          complaints());
    }

    List<String> complaints() {
      List<String> all = new ArrayList<>(refused);
      if (!signer.equals(KEYS.getFirst()) && !signer.equals(UNKNOWN)) {
        all.add("signs with " + signer);
      }
      return all;
    }
  }

  private static Map<Endpoint, NodeClient.Answer> ask(
      List<Endpoint> servers, Holder holder, String target) {
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    Map<Endpoint, HttpClient.Call> calls = new LinkedHashMap<>();
    servers.forEach(server -> calls.put(server, holder.client().send(server, "GET", target)));
    Map<Endpoint, NodeClient.Answer> answers = new LinkedHashMap<>();
    calls.forEach(
        (server, call) -> answers.put(server, NodeClient.await(call, deadline, MAX_BYTES)));
    return answers;
  }

  private static String verdict(int secrets) {
    return secrets == 1
        ? "All servers sign with the secret."
        : """
        All servers accept both secrets and sign with `secret`. You can now exchange the two. Or remove
        `other_secret` once the tokens that it signed have expired: token_life after the last proxy stopped
        signing with it.\
        """;
  }
}
