package org.martlet.replicator.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Endpoint;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.ring.Departure;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingHolder;

/// All servers of a large ring check the same change.
@Tag("slow")
class SharedReportsTest implements HandoverReports {
  private static final Report DONE = new Report(2, Set.of("d1"), Set.of(), Set.of());
  private static final Report MOVING = new Report(2, Set.of(), Set.of("d1"), Set.of(), false);

  private final Map<Endpoint, HandoverCollector> collectors = new HashMap<>();
  private final Map<String, Report> unusual = new HashMap<>();
  private final Set<String> away = new HashSet<>();
  private Ring ring = RestCheckTest.ring(30);
  private Report usual = DONE;
  private Executor laps = Runnable::run;
  private long nanos;
  private int requests;

  private void reach(Endpoint server) throws ReplicaFault {
    requests++;
    if (away.contains(server.host())) {
      throw new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, "away");
    }
  }

  @Override
  public Report of(Endpoint server, int policy) throws ReplicaFault {
    reach(server);
    return unusual.getOrDefault(server.host(), usual);
  }

  @Override
  public HandoverSummary summary(Endpoint collector, int policy) throws ReplicaFault {
    reach(collector);
    return collectors
        .computeIfAbsent(
            collector,
            any -> new HandoverCollector(cluster(new RingHolder(ring), this), () -> nanos, laps))
        .summary(policy)
        .orElseThrow();
  }

  private static SweptCluster cluster(RingHolder rings, HandoverReports reports) {
    return new SweptCluster(
        policy -> Optional.of(rings),
        null,
        null,
        null,
        reports,
        ErasureTimes.DEFAULT,
        Duration.ofDays(7));
  }

  private final class Machine {
    final RingHolder rings = new RingHolder(ring);
    final RestCheck rest;
    final HandoverProof proof;
    boolean isProven;

    Machine(HandoverReports reports) {
      rest =
          new RestCheck(
              cluster(rings, reports),
              0,
              () -> Instant.EPOCH.plus(Duration.ofDays(8)),
              () -> nanos);
      proof = new HandoverProof(ring, 0, reports, Duration.ofSeconds(30), () -> nanos);
    }

    List<Boolean> findings() {
      return List.of(rings.hasRested(), rings.awaited().isEmpty(), isProven);
    }
  }

  private void run(int minutes, List<Machine> machines) {
    for (int minute = 0; minute < minutes; minute++) {
      for (Machine one : machines) {
        nanos += Duration.ofMinutes(1).toNanos() / machines.size();
        one.rest.runIfDue();
        one.isProven = one.isProven || one.proof.isComplete();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 300})
  void aMachinesRequestsForAChangeDoNotGrowWithTheMachines(int count) {
    ring = RestCheckTest.ring(count);
    List<Machine> all = Stream.generate(() -> new Machine(this)).limit(count).toList();
    usual = MOVING;
    run(5, all);
    assertThat(all).noneMatch(one -> one.findings().contains(true));
    usual = DONE;
    run(5, all);
    assertThat(all).noneMatch(one -> one.findings().contains(false));
    System.out.printf("%d machines: %d requests%n", count, requests);
    assertThat(requests / count).isLessThan(70);
  }

  @Test
  void reportsFromBeforeTheQuestionDoNotCount() throws Exception {
    summary(new Endpoint("m0", 6200), 0);
    nanos += Duration.ofSeconds(1).toNanos();
    unusual.putAll(Map.of("m20", MOVING, "m21", MOVING));
    Machine late = new Machine(this);
    run(5, List.of(late));
    assertThat(late.findings()).containsOnly(false);
  }

  @Test
  void collectorsThatNeverFinishOnlyDelay() {
    laps = never -> {};
    Machine one = new Machine(this);
    run(20, List.of(one));
    assertThat(one.findings()).containsOnly(true);
  }

  @Test
  void theNextCollectorStandsInForOneThatIsStuck() {
    collectors.put(
        new Endpoint("m0", 6200),
        new HandoverCollector(cluster(new RingHolder(ring), this), () -> nanos, never -> {}));
    Machine one = new Machine(this);
    run(5, List.of(one));
    assertThat(one.findings()).containsOnly(true);
  }

  @Test
  void aServerWithAnotherRingSaysNothingAboutThisOne() {
    usual = new Report(3, Set.of("d1"), Set.of(), Set.of());
    assertThat(HandoverSummary.collect(ring, 0, this).reports(ring, List.of()).values())
        .isNotEmpty()
        .noneMatch(said -> said.version() == ring.version());
  }

  @Test
  void summariesLeadToTheSameFindingsAsAskingAll() {
    Departure unknown = new Departure("m9", 6200, List.of("dead"), Instant.EPOCH, 0.6);
    List<Report> kinds =
        List.of(
            MOVING,
            new Report(
                2, Set.of(), Set.of("d1"), Set.of(), true, Set.of(), List.of(), Set.of("d1")),
            new Report(1, Set.of("d1"), Set.of(), Set.of()),
            new Report(2, Set.of(), Set.of(), Set.of()),
            new Report(2, Set.of("d1"), Set.of(), Set.of(), false),
            new Report(2, Set.of("d1"), Set.of("dead"), Set.of(), false),
            new Report(2, Set.of("d1"), Set.of(), Set.of(new Endpoint("m30", 6200))),
            new Report(2, Set.of(), Set.of("d1"), Set.of(), false, Set.of("d1"), List.of()),
            new Report(2, Set.of("d1"), Set.of(), Set.of(), true, Set.of(), List.of(unknown)));
    Set<List<Boolean>> seen = new HashSet<>();
    Random random = new Random(1);
    for (int round = 0; round < 600; round++) {
      collectors.clear();
      unusual.clear();
      away.clear();
      random
          .ints(random.nextInt(round % 4 == 0 ? 40 : 6), 0, 31)
          .forEach(n -> unusual.put("m" + n, kinds.get(random.nextInt(kinds.size()))));
      random.ints(random.nextInt(4) / 3, 0, 31).forEach(n -> away.add("m" + n));
      Machine sharing = new Machine(this);
      Machine asking = new Machine(this::of);
      run(5, List.of(sharing, asking));
      assertThat(sharing.findings()).as("%s, away: %s", unusual, away).isEqualTo(asking.findings());
      seen.add(asking.findings());
    }
    assertThat(seen).hasSizeGreaterThanOrEqualTo(4);
  }
}
