package org.martlet.control.health;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import com.google.common.base.Ticker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.martlet.clusterclient.backend.AnsweringClient;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.ErasureWish;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Ports;
import org.martlet.control.layout.Steps;
import tools.jackson.databind.json.JsonMapper;

/// Machines `m1`, `m2`… with the disks `d1` and `d2`, as their pages show them. Disks are named
/// like `m1/d2`.
final class FakeMachines extends Ticker {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final List<String> DISKS = List.of("d1", "d2");

  final Set<String> down = new HashSet<>();
  final Set<String> stopping = new HashSet<>();
  final Set<String> offline = new HashSet<>();
  final Set<String> voteless = new HashSet<>();
  final Set<String> unfilled = new HashSet<>();

  /// Their reports on peers have no fields.
  final Set<String> vague = new HashSet<>();

  /// As `m1>m2`, where the first does not reach the second.
  final Set<String> cuts = new HashSet<>();

  /// By disk, what its last pass over fragments has missed.
  final Map<String, List<String>> missedByPass = new HashMap<>();

  BiConsumer<String, Request> afterAnswer = (host, request) -> {};
  UnaryOperator<String> garbling = UnaryOperator.identity();

  final Cluster cluster;
  final NodeClient client;
  private final Path file;
  private final Map<String, PeersPage> pages = new HashMap<>();
  private long nanos;

  FakeMachines(Path directory, Layout layout) throws Exception {
    String settings =
        """
        [cluster]
        hash_prefix = "p"
        secret = "0123456789abcdef"
        ring_directory = "."
        """;
    new LayoutFile(directory).install(layout);
    file = Files.writeString(directory.resolve("cluster.toml"), settings);
    cluster = Cluster.load(file);
    client = NodeClient.over(new AnsweringClient(this::answer), cluster, Duration.ofSeconds(1));
  }

  /// The first machine has all data, and the others have only joined.
  static Layout joined(int machines) {
    Layout layout = Layout.first(member(1));
    for (int number = 2; number <= machines; number++) {
      layout = layout.with(member(number));
    }
    return layout;
  }

  static Layout replicated(int machines) {
    return Steps.all(joined(machines), NOW).getLast();
  }

  static Layout coded(int machines) {
    return ErasureWish.founding(joined(machines), new Scheme(4, 2), NOW);
  }

  private static Member member(int number) {
    List<Disk> disks = DISKS.stream().map(name -> Disk.of(name, 1L << 30)).toList();
    return Member.of("m" + number, Ports.USUAL, Optional.empty(), "", disks);
  }

  @Override
  public long read() {
    return nanos;
  }

  void pass(Duration time) {
    nanos += time.toNanos();
  }

  /// After so much time that no process has a result from before.
  StopCheck check(String machine) {
    pass(Reach.FRESH);
    return new StopCheck(cluster, client, Candidate.named(machine, cluster));
  }

  /// The command, on a machine that knows no previous ring.
  StopCheck checkElsewhere(String machine) throws Exception {
    Cluster other = Cluster.load(file);
    return new StopCheck(other, client, Candidate.named(machine, other));
  }

  void restart(String host) {
    pages.remove(host);
  }

  Reach reach(String host) {
    return new Reach(
        () -> Quorum.of(cluster),
        server ->
            Optional.of("no answer from " + server)
                .filter(
                    fault ->
                        down.contains(server.host()) || cuts.contains(host + ">" + server.host())),
        this,
        Runnable::run);
  }

  private CompletableFuture<Response> answer(Endpoint server, Request request) {
    String host = server.host();
    if (down.contains(host)) {
      return failedFuture(new HttpFault(HttpFault.Kind.CONNECT, "cannot connect to " + server));
    }
    CompletableFuture<Response> answer =
        switch (request.rawPath()) {
          case "/ready" ->
              completedFuture(
                  stopping.contains(host)
                      ? Response.text(503, "stopping")
                      : Response.text(200, "ready"));
          case "/recon/martlet/devices" -> json(Map.of("devices", devices(host)));
          case "/recon/martlet/replication" -> json(replication(host));
          default -> vague.contains(host) ? json(Map.of()) : page(host).answer(request);
        };
    afterAnswer.accept(host, request);
    return answer;
  }

  private PeersPage page(String host) {
    return pages.computeIfAbsent(
        host,
        first ->
            new PeersPage(cluster, reach(host), cluster.signature(InstantSource.system()), this));
  }

  private CompletableFuture<Response> json(Object content) {
    String text = garbling.apply(JsonMapper.shared().writeValueAsString(content));
    return completedFuture(Response.text(200, text));
  }

  private List<Map<String, Object>> devices(String host) {
    return DISKS.stream().map(disk -> device(host + "/" + disk, disk)).toList();
  }

  private Map<String, Object> device(String full, String name) {
    return Map.of(
        "device",
        name,
        "state",
        offline.contains(full) ? "offline" : "online",
        "votes_in",
        IntStream.range(0, voteless.contains(full) ? 0 : 2).boxed().toList());
  }

  private Map<String, Object> replication(String host) {
    List<Map<String, Object>> repairs =
        Quorum.of(cluster).stream()
            .filter(ring -> ring.of() instanceof Quorum.Of.Fragments)
            .flatMap(ring -> DISKS.stream().map(disk -> repair(host, disk, ring.name())))
            .toList();
    return Map.of("fragments", repairs);
  }

  private Map<String, Object> repair(String host, String disk, String ring) {
    String name = host + "/" + disk;
    return Map.of(
        "device",
        disk,
        "space",
        ring,
        "filled",
        !unfilled.contains(name),
        "unreached",
        missedByPass.getOrDefault(name, List.of()));
  }
}
