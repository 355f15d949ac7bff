package org.martlet.control.health;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;

/// Says whether the others can rely on this machine, for a platform that stops a machine whenever
/// all are ready.
///
/// Such a platform also sends no clients to a machine that is not ready. So each reason ends by
/// itself, or applies to one machine at most.
///
/// - Threads: any; never blocks. One look runs at a time.
public final class MemberCheck {
  /// How long a machine that has started waits to be reached. Caches of names keep its old address
  /// for up to a minute.
  static final Duration ARRIVAL = Duration.ofSeconds(90);

  /// After this time, the result of the last look is used.
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private final Cluster cluster;
  private final NodeClient client;
  private final Endpoint self;
  private final Ticker ticker;
  private final Executor threads;
  private final long started;
  private CompletableFuture<List<String>> look = CompletableFuture.completedFuture(List.of());
  private long lookBegan;
  private volatile List<String> last = List.of("starting: it has not asked the other machines yet");
  private volatile boolean hasArrived;

  /// @param self this machine's object server
  /// @param threads may block
  public MemberCheck(
      Cluster cluster, NodeClient client, Endpoint self, Ticker ticker, Executor threads) {
    this.cluster = cluster;
    this.client = client;
    this.self = self;
    this.ticker = ticker;
    this.threads = threads;
    this.started = ticker.read();
    this.lookBegan = started - Reach.FRESH.toNanos();
  }

  /// Empty if they can. The reasons name no machine, because anybody may ask.
  public synchronized CompletableFuture<List<String>> whyNot() {
    if (look.isDone() && ticker.read() - lookBegan >= Reach.FRESH.toNanos()) {
      lookBegan = ticker.read();
      look = CompletableFuture.supplyAsync(this::look, threads);
    }
    return look.copy().completeOnTimeout(last, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
  }

  private List<String> look() {
    last = cluster.layout().flatMap(this::whyNot).stream().toList();
    return last;
  }

  private Optional<String> whyNot(Layout layout) {
    List<Member> members = layout.living().stream().filter(layout::isInRings).toList();
    List<Member> others = members.stream().filter(one -> !one.endpoint().equals(self)).toList();
    Optional<Member> own = members.stream().filter(one -> !others.contains(one)).findFirst();
    if (own.isEmpty() || others.isEmpty()) {
      return Optional.empty();
    }
    hasArrived = hasArrived || ticker.read() - started >= ARRIVAL.toNanos() || isReachedBy(others);
    if (!hasArrived) {
      return Optional.of("starting: not all running machines have reached it yet");
    }
    return isFirstToLackDisks(own.get(), members)
        ? Optional.of(
            "degraded: a disk is offline or being filled, so no other machine should stop")
        : Optional.empty();
  }

  private boolean isReachedBy(List<Member> others) {
    return Report.askAbout(self, client, others.stream().map(Member::endpoint).toList())
        .values()
        .stream()
        .noneMatch(report -> report.misses(self).isPresent());
  }

  /// One machine that is not ready holds the platform back, as does one that is down.
  private boolean isFirstToLackDisks(Member own, List<Member> members) {
    if (isWhole(own, votes(List.of(own)))) {
      return false;
    }
    Votes votes = votes(members);
    return votes.haveAllTold()
        && members.stream().filter(one -> !isWhole(one, votes)).limit(1).anyMatch(own::equals);
  }

  private Votes votes(List<Member> members) {
    List<Candidate> machines = members.stream().map(Candidate::of).toList();
    List<Endpoint> servers =
        Quorum.servers(Quorum.of(cluster)).stream()
            .filter(server -> machines.stream().anyMatch(one -> one.servers().contains(server)))
            .toList();
    return Votes.ask(cluster, client, servers);
  }

  private static boolean isWhole(Member member, Votes votes) {
    return votes.areWhole(Candidate.of(member)::has);
  }
}
