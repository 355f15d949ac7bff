package org.martlet.control.health;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.log.LogPage;

/// Finds out which storage servers this process reaches, over the connections of its requests.
///
/// - Bound: it probes only when it is asked, and each server at most once in [#FRESH], however many
///   ask. No probe touches a disk.
/// - Cost: load balancers ask every machine. So in a large cluster, a process first probes the
///   servers of a few partitions, and all servers only if one of those lacks its quorum.
/// - Threads: any; never blocks.
public final class Reach {
  static final Duration FRESH = Duration.ofSeconds(2);
  private static final Duration PATIENCE = Duration.ofSeconds(4);
  private static final int MAX_ANSWER = 1 << 20;

  /// No answer, a refused signature, another machine at that address, a server that stops.
  private static final Set<Integer> NOT_REACHED = Set.of(0, 401, 421, 503);

  /// The share of a ring's partitions that must have a quorum. It is below a half, so that both
  /// sides of an even split go on with the half that they can serve.
  private static final double ENOUGH = 0.4;

  private static final int SAMPLE = 512;
  private static final int GLANCE = 4;

  /// An odd number, whose multiples spread evenly over the partitions.
  private static final int SPREAD = 0x9E3779B9;

  private final Supplier<List<Quorum>> quorums;
  private final Function<Endpoint, Optional<String>> probe;
  private final Ticker ticker;
  private final Executor threads;
  private @Nullable Round last;
  private @Nullable Round lastGlance;
  private int glances;

  /// @param probe blocks for a limited time, and returns why a server was not reached
  /// @param threads one for each probe
  Reach(
      Supplier<List<Quorum>> quorums,
      Function<Endpoint, Optional<String>> probe,
      Ticker ticker,
      Executor threads) {
    this.quorums = quorums;
    this.probe = probe;
    this.ticker = ticker;
    this.threads = threads;
  }

  public static Reach of(Cluster cluster, HttpClient http) {
    NodeClient client = NodeClient.over(http, cluster, PATIENCE);
    // Servers check the signature of this page, which shows a wrong clock, too.
    String page = cluster.signs() ? LogPage.PATH : "/recon/version";
    return new Reach(
        () -> Quorum.of(cluster),
        server -> {
          long deadline = System.nanoTime() + PATIENCE.toNanos();
          NodeClient.Reply reply =
              NodeClient.reply(client.send(server, "GET", page), deadline, MAX_ANSWER);
          return Optional.ofNullable(reply.fault())
              .filter(fault -> NOT_REACHED.contains(reply.status()));
        },
        Ticker.systemTicker(),
        Thread::startVirtualThread);
  }

  /// Why this process should get no clients; empty if it reaches enough servers. It does not wait
  /// for servers that it can do without. The reason names none, because anybody may ask.
  public CompletableFuture<List<String>> whyIsolated() {
    return glance()
        .map(
            few ->
                few.whyIsolated.thenCompose(
                    why -> why.isEmpty() ? few.whyIsolated : round().whyIsolated))
        .orElseGet(() -> round().whyIsolated.copy());
  }

  /// The servers that this process does not reach, each with the reason.
  CompletableFuture<Map<Endpoint, String>> unreached() {
    return round().unreached.copy();
  }

  /// The same about one server, which alone is probed.
  CompletableFuture<Map<Endpoint, String>> unreached(String server) {
    return CompletableFuture.supplyAsync(
        () ->
            Quorum.servers(quorums.get()).stream()
                .filter(one -> one.toString().equals(server))
                .findFirst()
                .flatMap(one -> probe.apply(one).map(why -> Map.of(one, why)))
                .orElse(Map.of()),
        threads);
  }

  private synchronized Round round() {
    long now = ticker.read();
    if (last == null || now - last.began >= FRESH.toNanos()) {
      List<Quorum> rings = quorums.get();
      last = new Round(now, rings, Quorum.servers(rings), new Sample(0, SAMPLE, ENOUGH));
      last.begin();
    }
    return last;
  }

  /// Empty if it would save less than half of the probes.
  private synchronized Optional<Round> glance() {
    long now = ticker.read();
    if (lastGlance == null || now - lastGlance.began >= FRESH.toNanos()) {
      List<Quorum> rings = quorums.get();
      Sample sample = new Sample(GLANCE * glances++, GLANCE, 1);
      List<Endpoint> servers =
          rings.stream()
              .filter(quorum -> !(quorum.of() instanceof Quorum.Of.Fragments))
              .flatMap(quorum -> sample.of(quorum.ring()).stream())
              .flatMap(List::stream)
              .map(Quorum::server)
              .distinct()
              .toList();
      if (2 * servers.size() > Quorum.servers(rings).size()) {
        return Optional.empty();
      }
      lastGlance = new Round(now, rings, servers, sample);
      lastGlance.begin();
    }
    return Optional.of(lastGlance);
  }

  /// Some partitions of each ring.
  ///
  /// @param enough the share of them that must have a quorum
  private record Sample(int first, int count, double enough) {

    /// Their primaries.
    List<List<RingDevice>> of(Ring ring) {
      return IntStream.range(0, Math.min(count, ring.partitionCount()))
          .mapToObj(i -> new PartitionId(((first + i) * SPREAD) & (ring.partitionCount() - 1)))
          .map(ring::primaries)
          .toList();
    }
  }

  /// One probe of each of some servers.
  private final class Round {
    private final long began;
    private final List<Quorum> rings;
    private final List<Endpoint> servers;
    private final Sample sample;

    private final Map<Endpoint, Optional<String>> faults = new ConcurrentHashMap<>();
    private final CompletableFuture<List<String>> whyIsolated = new CompletableFuture<>();
    private final CompletableFuture<Map<Endpoint, String>> unreached = new CompletableFuture<>();

    Round(long began, List<Quorum> rings, List<Endpoint> servers, Sample sample) {
      this.began = began;
      this.rings = rings;
      this.servers = servers;
      this.sample = sample;
    }

    void begin() {
      servers.forEach(server -> threads.execute(() -> ask(server)));
    }

    private void ask(Endpoint server) {
      Optional<String> fault = Optional.of("it could not be asked");
      try {
        fault = probe.apply(server);
      } finally {
        heard(server, fault);
      }
    }

    private void heard(Endpoint server, Optional<String> fault) {
      faults.put(server, fault);
      boolean isLast = faults.size() == servers.size();
      if (!whyIsolated.isDone() && isEnough()) {
        whyIsolated.complete(List.of());
      }
      if (isLast) {
        Map<Endpoint, String> missed = new LinkedHashMap<>();
        faults.forEach((one, why) -> why.ifPresent(text -> missed.put(one, text)));
        whyIsolated.complete(
            List.of(
                "isolated: it reaches %d of %d storage servers, too few for most requests"
                    .formatted(servers.size() - missed.size(), servers.size())));
        unreached.complete(missed);
      }
    }

    /// A policy on a few machines of its own may be out of reach for all, while the others serve.
    private boolean isEnough() {
      return rings.stream()
              .filter(quorum -> quorum.of() instanceof Quorum.Of.Listings)
              .allMatch(this::isEnough)
          && rings.stream()
              .filter(quorum -> quorum.of() instanceof Quorum.Of.Records)
              .anyMatch(this::isEnough);
    }

    private boolean isEnough(Quorum quorum) {
      List<List<RingDevice>> partitions = sample.of(quorum.ring());
      long met =
          partitions.stream()
              .filter(primaries -> quorum.isMet(primaries, one -> isReached(Quorum.server(one))))
              .count();
      return met >= sample.enough() * partitions.size();
    }

    private boolean isReached(Endpoint server) {
      return Optional.empty().equals(faults.get(server));
    }
  }
}
