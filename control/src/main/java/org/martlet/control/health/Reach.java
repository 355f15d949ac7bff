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
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.log.LogPage;

/// Finds out which storage servers this process reaches, over the connections of its requests.
///
/// - Bound: it probes only when it is asked, and each server at most once in [#FRESH], however many
///   ask. No probe touches a disk.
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

  /// An odd number, whose multiples spread evenly over the partitions.
  private static final int SPREAD = 0x9E3779B9;

  private final Supplier<List<Quorum>> quorums;
  private final Function<Endpoint, Optional<String>> probe;
  private final Ticker ticker;
  private final Executor threads;
  private @Nullable Round last;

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
    // Servers of every release check the signature of this page, which shows a wrong clock, too.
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
    return round().whyIsolated.copy();
  }

  /// The servers that this process does not reach, each with the reason.
  CompletableFuture<Map<Endpoint, String>> unreached() {
    return round().unreached.copy();
  }

  private synchronized Round round() {
    long now = ticker.read();
    if (last == null || now - last.began >= FRESH.toNanos()) {
      last = new Round(now, quorums.get());
      last.begin();
    }
    return last;
  }

  /// One probe of every server.
  private final class Round {
    private final long began;
    private final List<Quorum> rings;
    private final List<Endpoint> servers;
    private final Map<Endpoint, Optional<String>> faults = new ConcurrentHashMap<>();
    private final CompletableFuture<List<String>> whyIsolated = new CompletableFuture<>();
    private final CompletableFuture<Map<Endpoint, String>> unreached = new CompletableFuture<>();

    Round(long began, List<Quorum> rings) {
      this.began = began;
      this.rings = rings;
      this.servers = Quorum.servers(rings);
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
      Ring ring = quorum.ring();
      int sample = Math.min(SAMPLE, ring.partitionCount());
      long met =
          IntStream.range(0, sample)
              .mapToObj(i -> new PartitionId((i * SPREAD) & (ring.partitionCount() - 1)))
              .map(ring::primaries)
              .filter(primaries -> quorum.isMet(primaries, one -> isReached(Quorum.server(one))))
              .count();
      return met >= ENOUGH * sample;
    }

    private boolean isReached(Endpoint server) {
      return Optional.empty().equals(faults.get(server));
    }
  }
}
