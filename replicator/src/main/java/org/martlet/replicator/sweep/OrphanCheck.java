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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyCheck;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.BodyReferences.Question;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.replication.MergeResult.Outcome;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.sweep.Hearing.Testimony;
import org.martlet.replicator.sweep.Pinning.Found;
import org.martlet.replicator.sweep.Pinning.Presence;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps *orphans* from spreading: records that no majority has, and whose body is missing.
///
/// - Bound: remembers the age of [#MAX_ORPHANS] orphans.
public final class OrphanCheck implements BodyCheck {
  private static final Logger LOG = LoggerFactory.getLogger(OrphanCheck.class);
  private static final int MAX_ORPHANS = 10_000;

  /// An orphan that no pass has offered for so long was replaced, or its disk is gone.
  private static final Duration OUT_OF_SIGHT = Duration.ofHours(1);

  /// When an orphan was offered first, and last.
  private record Sight(long first, long last, boolean isKept) {}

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
  private final Map<BodyName, Sight> orphans =
      CacheBuilder.newBuilder().maximumSize(MAX_ORPHANS).<BodyName, Sight>build().asMap();
  private final LongAdder found = new LongAdder();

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
    Map<Offer, Found> bodies = search(withoutMajority(votes));
    Set<Offer> swept = swept(bodies);
    Map<Offer, Outcome> refusals = new HashMap<>();
    votes.forEach(
        (offer, its) ->
            refusal(offer, its, bodies.getOrDefault(offer, Found.NOTHING).presence(), swept)
                .ifPresentOrElse(
                    why -> refusals.put(offer, why), () -> orphans.remove(offer.name())));
    return refusals;
  }

  /// How many different orphans it has been offered since the start.
  public long found() {
    return found.sum();
  }

  /// How many of them their devices have to keep for now.
  public long kept() {
    long now = nanos.getAsLong();
    return orphans.values().stream()
        .filter(sight -> sight.isKept() && now - sight.last() < OUT_OF_SIGHT.toNanos())
        .count();
  }

  private Optional<Outcome> refusal(Offer offer, Votes votes, Presence body, Set<Offer> swept) {
    if (votes.hasMajority() || body == Presence.WHOLE) {
      return Optional.empty();
    }
    if (swept.contains(offer) || (body == Presence.MISSING && !votes.mayHaveMajority())) {
      return Optional.of(orphan(offer, swept.contains(offer)));
    }
    return offer.replaces() == Replaces.NO_OBJECT && votes.isUnopposed()
        ? Optional.empty()
        : Optional.of(Outcome.BODY_AWAY);
  }

  /// It may be the last record of a body whose disks are out. So it goes only if that is ruled out,
  /// if its content exists in another form, or when those disks cannot come back any more.
  private Outcome orphan(Offer offer, boolean wasSwept) {
    long now = nanos.getAsLong();
    Sight before = orphans.get(offer.name());
    if (before == null) {
      found.increment();
      LOG.warn(
          "a record of {} is not replicated: no majority has it, and its body {} is missing",
          offer.owner(),
          offer.body().id());
    }
    long first = before == null ? now : before.first();
    boolean goes =
        now - first > cluster.reclaimAge().toNanos()
            || ((wasSwept || offer.replaces() == Replaces.ANOTHER_FORM)
                && replacesAWholeBody(offer));
    orphans.put(offer.name(), new Sight(first, now, !goes));
    return goes ? Outcome.BODY_GONE : Outcome.BODY_MISSING;
  }

  /// The earlier record may come from a snapshot, and have lost its own body long ago.
  private boolean replacesAWholeBody(Offer offer) {
    return offer.replaced().stream()
        .map(
            body ->
                new Offer(offer.owner(), offer.hash(), body, Replaces.NO_OBJECT, Optional.empty()))
        .map(earlier -> search(List.of(earlier)).getOrDefault(earlier, Found.NOTHING))
        .allMatch(body -> body.presence() == Presence.WHOLE);
  }

  /// The records whose bodies have gone from disks that are still there, and that such disks deny.
  /// New disks lack everything, and so say nothing.
  private Set<Offer> swept(Map<Offer, Found> bodies) {
    Map<Offer, Found> suspects = Maps.filterValues(bodies, body -> !body.lacking().isEmpty());
    SetMultimap<RingDevice, Offer> asked = LinkedHashMultimap.create();
    suspects.forEach(
        (offer, body) ->
            Stream.concat(primaries(offer, 0).stream(), body.lacking().stream())
                .forEach(device -> asked.put(device, offer)));
    Table<RingDevice, Offer, Testimony> said =
        batches.send(
            asked,
            (device, some) ->
                Testimony.of(
                    cluster
                        .references()
                        .apply(device)
                        .ask(some.stream().map(one -> question(one, primaries(one, 0))).toList())));
    return Set.copyOf(
        Maps.filterEntries(
                suspects, one -> wasSwept(one.getKey(), one.getValue(), said.column(one.getKey())))
            .keySet());
  }

  private boolean wasSwept(Offer offer, Found body, Map<RingDevice, Testimony> said) {
    Predicate<Testimony> isOld = one -> one.since().isBefore(offer.body().commitBy());
    Scheme scheme = offer.body().scheme();
    List<RingDevice> primaries = primaries(offer, 0);
    List<Testimony> votes = primaries.stream().map(said::get).filter(Objects::nonNull).toList();
    long naming = votes.stream().filter(one -> one.verdict() == Verdict.NAMED).count();
    long denying = votes.stream().filter(one -> one.verdict().denies()).filter(isOld).count();
    long lacking =
        body.lacking().stream().map(said::get).filter(Objects::nonNull).filter(isOld).count();
    return lacking >= Math.min(scheme.parity() + 1, scheme.fragments() - 1)
        && lacking > 0
        && naming <= primaries.size() / 2
        && naming + denying > primaries.size() / 2;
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
  private Map<Offer, Found> search(List<Offer> offers) {
    long began = nanos.getAsLong();
    Map<Offer, Found> bodies = new HashMap<>();
    offers.stream()
        .collect(Collectors.groupingBy(offer -> offer.body().policy()))
        .forEach((policy, its) -> bodies.putAll(search(policy, its)));
    if (nanos.getAsLong() - began > cluster.times().grace().toNanos()) {
      bodies.values().removeIf(body -> body.presence() == Presence.WHOLE);
    }
    return bodies;
  }

  private Map<Offer, Found> search(int policy, List<Offer> offers) {
    Batches.Call<BodyName, Integer> pin =
        (device, names) -> cluster.fragments().apply(device).pin(policy, names);
    return cluster
        .bodyRings()
        .apply(policy)
        .map(rings -> new Pinning(batches, pin, rings).search(offers))
        .orElse(Map.of());
  }
}
