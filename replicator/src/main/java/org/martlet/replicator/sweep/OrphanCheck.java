package org.martlet.replicator.sweep;

import com.google.common.cache.CacheBuilder;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Table;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.fragment.BodyCheck;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.BodyReferences.Question;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.replication.MergeResult.Outcome;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.sweep.Pinning.Presence;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps *orphans* from spreading: records that no majority has, and whose body is missing.
///
/// - Bound: remembers the age of [#MAX_ORPHANS] orphans.
public final class OrphanCheck implements BodyCheck {
  private static final Logger LOG = LoggerFactory.getLogger(OrphanCheck.class);
  private static final int MAX_ORPHANS = 10_000;

  /// @param heard lacks the primaries that have not responded
  private record Votes(int primaries, List<Verdict> heard) {
    int named() {
      return Collections.frequency(heard, Verdict.NAMED);
    }

    boolean hasMajority() {
      return named() > primaries / 2;
    }

    boolean mayHaveMajority() {
      return named() + primaries - heard.size() > primaries / 2;
    }

    /// Of two primaries, the one that is being filled can only believe the other.
    boolean isUnopposed() {
      return heard.size() == primaries
          && named() == primaries - 1
          && heard.stream().noneMatch(Verdict::denies);
    }
  }

  private final SweptCluster cluster;
  private final LongSupplier nanos;
  private final Batches batches;
  private final Map<BodyName, Long> missingSince =
      CacheBuilder.newBuilder().maximumSize(MAX_ORPHANS).<BodyName, Long>build().asMap();

  /// @param cluster with short timeouts: a merge waits for its responses
  /// @param nanos a monotonic clock
  /// @param executor runs the requests to different devices
  public OrphanCheck(SweptCluster cluster, LongSupplier nanos, Executor executor) {
    this.cluster = cluster;
    this.nanos = nanos;
    this.batches = new Batches(executor, nanos, new SweepPace(cluster.times()).tick());
  }

  @Override
  public Map<Offer, Outcome> refusals(List<Offer> offers) {
    Map<Offer, Votes> votes = votes(offers, 0);
    addFormerMajorities(votes);
    Map<Offer, Presence> bodies = search(withoutMajority(votes));
    Map<Offer, Outcome> refusals = new HashMap<>();
    votes.forEach(
        (offer, its) ->
            refusal(offer, its, bodies.getOrDefault(offer, Presence.IN_DOUBT))
                .ifPresentOrElse(
                    why -> refusals.put(offer, why), () -> missingSince.remove(offer.name())));
    return refusals;
  }

  private Optional<Outcome> refusal(Offer offer, Votes votes, Presence body) {
    if (votes.hasMajority() || body == Presence.WHOLE) {
      return Optional.empty();
    }
    if (body == Presence.MISSING && !votes.mayHaveMajority()) {
      return Optional.of(orphan(offer));
    }
    return offer.replaces() == Replaces.NO_OBJECT && votes.isUnopposed()
        ? Optional.empty()
        : Optional.of(Outcome.BODY_AWAY);
  }

  /// It may be the last record of a body whose disks are out. So it goes only if its content exists
  /// in another form, or when those disks cannot come back any more.
  private Outcome orphan(Offer offer) {
    long now = nanos.getAsLong();
    Long since = missingSince.putIfAbsent(offer.name(), now);
    if (since == null) {
      LOG.warn(
          "a record of {} is not replicated: no majority has it, and its body {} is missing",
          offer.owner(),
          offer.body().id());
    }
    boolean isOld =
        since != null && Duration.ofNanos(now - since).compareTo(cluster.reclaimAge()) > 0;
    return isOld || hasAnotherForm(offer) ? Outcome.BODY_GONE : Outcome.BODY_MISSING;
  }

  /// The earlier form may come from a snapshot, and have lost its own body long ago.
  private boolean hasAnotherForm(Offer offer) {
    return offer.replaces() == Replaces.ANOTHER_FORM
        && offer.replaced().stream()
            .map(
                body ->
                    new Offer(
                        offer.owner(), offer.hash(), body, Replaces.NO_OBJECT, Optional.empty()))
            .allMatch(earlier -> search(List.of(earlier)).get(earlier) == Presence.WHOLE);
  }

  /// While a record moves, its majority may still be on the primaries of a previous ring.
  private void addFormerMajorities(Map<Offer, Votes> votes) {
    int rings = votes.keySet().stream().mapToInt(offer -> rings(offer).size()).max().orElse(0);
    for (int age = 1; age < rings; age++) {
      votes.putAll(Maps.filterValues(votes(withoutMajority(votes), age), Votes::hasMajority));
    }
  }

  private static List<Offer> withoutMajority(Map<Offer, Votes> votes) {
    return List.copyOf(Maps.filterValues(votes, its -> !its.hasMajority()).keySet());
  }

  /// @param age 0 for the current ring, 1 for the one before it
  private Map<Offer, Votes> votes(List<Offer> offers, int age) {
    Map<Offer, List<RingDevice>> voters = Maps.toMap(offers, offer -> primaries(offer, age));
    SetMultimap<RingDevice, Question> questions = LinkedHashMultimap.create();
    voters.forEach((offer, all) -> all.forEach(one -> questions.put(one, question(offer, all))));
    Table<RingDevice, Question, Verdict> said =
        batches.send(
            questions, (device, some) -> cluster.references().apply(device).ask(some).verdicts());
    Map<Offer, Votes> votes = new LinkedHashMap<>();
    voters.forEach(
        (offer, all) ->
            votes.put(
                offer,
                new Votes(all.size(), List.copyOf(said.column(question(offer, all)).values()))));
    return votes;
  }

  private static Question question(Offer offer, List<RingDevice> primaries) {
    return new Question(offer.hash(), offer.body(), primaries.size());
  }

  private List<RingDevice> primaries(Offer offer, int age) {
    return rings(offer).stream()
        .skip(age)
        .findFirst()
        .map(ring -> ring.primaries(ring.partition(offer.hash())))
        .orElse(List.of());
  }

  private List<Ring> rings(Offer offer) {
    return cluster.recordRings().apply(offer.body().recordPolicy()).stream()
        .flatMap(rings -> Stream.concat(Stream.of(rings.current()), rings.previous().stream()))
        .toList();
  }

  /// @return lacks the bodies of unknown policies, and those whose pins may end too early
  private Map<Offer, Presence> search(List<Offer> offers) {
    long began = nanos.getAsLong();
    Map<Offer, Presence> found = new HashMap<>();
    offers.stream()
        .collect(Collectors.groupingBy(offer -> offer.body().policy()))
        .forEach((policy, its) -> found.putAll(search(policy, its)));
    if (nanos.getAsLong() - began > cluster.times().grace().toNanos()) {
      found.values().removeIf(body -> body == Presence.WHOLE);
    }
    return found;
  }

  private Map<Offer, Presence> search(int policy, List<Offer> offers) {
    Batches.Call<BodyName, Integer> pin =
        (device, names) -> cluster.fragments().apply(device).pin(policy, names);
    return cluster
        .bodyRings()
        .apply(policy)
        .map(rings -> new Pinning(batches, pin, rings).search(offers))
        .orElse(Map.of());
  }
}
