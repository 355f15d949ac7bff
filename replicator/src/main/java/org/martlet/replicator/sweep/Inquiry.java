package org.martlet.replicator.sweep;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Table;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.fragment.BodyReferences.Question;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.replicator.sweep.Hearing.Testimony;

/// Asks the primaries of records whether they name bodies.
final class Inquiry {
  private final SweptCluster cluster;
  private final Batches batches;
  private final InstantSource clock;
  private final RemovalRule rule;
  private final Handovers handovers;

  Inquiry(SweptCluster cluster, Batches batches, InstantSource clock, LongSupplier nanos) {
    this.cluster = cluster;
    this.batches = batches;
    this.clock = clock;
    this.handovers =
        new Handovers(cluster.handovers(), new SweepPace(cluster.times()).retry(), nanos);
    this.rule = new RemovalRule(cluster.reclaimAge());
  }

  /// Why some bodies do not go, if primaries of their records have long been silent.
  Optional<String> holdUp() {
    return Optional.of(batches.longAway(new SweepPace(cluster.times())))
        .filter(away -> !away.isEmpty())
        .map(
            away ->
                "deleted bodies keep their space while these primaries of their records are away: "
                    + String.join(", ", away));
  }

  /// Does one round of questions.
  Function<Suspect, Finding> about(List<Suspect> suspects) {
    Map<Suspect, Finding> found = hear(suspects);
    suspects.stream()
        .filter(suspect -> found.get(suspect) == Finding.Kept.UNPROVEN)
        .collect(Collectors.groupingBy(Suspect::recordPolicy))
        .forEach(
            (policy, unproven) -> {
              if (restingRing(policy).filter(ring -> handovers.renew(policy, ring)).isPresent()) {
                found.putAll(hear(unproven));
              }
            });
    return suspect -> found.getOrDefault(suspect, Finding.Kept.IN_DOUBT);
  }

  /// @return lacks the suspects whose rings are not at rest
  private Map<Suspect, Finding> hear(List<Suspect> suspects) {
    Instant now = WitnessedClock.proven(clock);
    Map<Suspect, Finding> found = new HashMap<>();
    List<Hearing> hearings = new ArrayList<>();
    for (Suspect suspect : suspects) {
      if (suspect.isYoung(now)) {
        found.put(suspect, Finding.Kept.YOUNG);
      } else {
        restingRing(suspect.recordPolicy()).ifPresent(ring -> hearings.add(hearing(suspect, ring)));
      }
    }
    // Most bodies are named, and one primary is enough to learn that.
    ask(hearings, each -> each.primaries().stream().limit(1));
    ask(
        hearings.stream().filter(each -> !each.isNamed()).toList(),
        each -> each.primaries().stream().skip(1));
    ask(
        hearings.stream().filter(each -> !each.isNamed() && !each.isReplaced()).toList(),
        each -> each.holders().stream());
    for (Hearing each : hearings) {
      if (restingRing(each.suspect().recordPolicy()).equals(Optional.of(each.ring()))) {
        found.put(each.suspect(), rule.judge(each, now));
      }
    }
    return found;
  }

  private Hearing hearing(Suspect suspect, Ring ring) {
    return new Hearing(
        suspect, ring, handovers.proof(suspect.recordPolicy(), ring), new HashMap<>());
  }

  /// Empty if the record's policy is unknown, or its ring has not rested.
  private Optional<Ring> restingRing(int policy) {
    return cluster
        .recordRings()
        .apply(policy)
        .filter(RingHolder::hasRested)
        .map(RingHolder::current);
  }

  private void ask(List<Hearing> hearings, Function<Hearing, Stream<RingDevice>> whom) {
    SetMultimap<RingDevice, Question> questions = LinkedHashMultimap.create();
    for (Hearing each : hearings) {
      whom.apply(each).forEach(device -> questions.put(device, each.question()));
    }
    Table<RingDevice, Question, Testimony> said = batches.send(questions, this::testimonies);
    for (Hearing each : hearings) {
      for (RingDevice device : whom.apply(each).toList()) {
        Testimony testimony = said.get(device, each.question());
        if (testimony != null) {
          each.heard().put(device, testimony);
        }
      }
    }
  }

  private List<Testimony> testimonies(RingDevice device, List<Question> questions)
      throws ReplicaFault {
    return Testimony.of(cluster.references().apply(device).ask(questions));
  }
}
