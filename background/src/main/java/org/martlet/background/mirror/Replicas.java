package org.martlet.background.mirror;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Place;
import org.martlet.background.backend.Workers;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Standing;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.common.work.MirrorEntry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Agrees with the other replicas of changes who sends them, and when. It needs one request to each
/// device for many changes.
///
/// A change is sent by the first primary on which it waits, once a majority has it: before that, a
/// read may show the earlier state. The sender then takes the entries that it saw on all replicas.
///
/// - Threads: any; blocks.
final class Replicas {
  /// How long the others leave a change to the first primary, without asking.
  static final Duration PATIENCE = Duration.ofSeconds(3);

  /// How long a device that has failed is not asked, besides five times as long as it has made a
  /// round wait.
  private static final Duration SILENCE = Duration.ofSeconds(10);

  private static final Logger LOG = LoggerFactory.getLogger(Replicas.class);

  private final Backends backends;
  private final Function<RingDevice, DeviceQueues> peers;
  private final Workers workers;
  private final InstantSource clock;
  private final Map<RingDevice, Instant> silent = new ConcurrentHashMap<>();

  enum Turn {
    SEND,
    /// Another device sends it, or has done so.
    LEAVE,
    /// Too few replicas have the change.
    EARLY,
    /// The same, although all have answered.
    DENIED
  }

  /// @param others the ids of its entries on other primaries
  record Verdict(Waiting waiting, Turn turn, Map<RingDevice, String> others) {}

  /// What the replicas have said of one change.
  private record Inquiry(
      Waiting waiting, Place place, int self, Map<RingDevice, MirrorEntry.Copy> copies) {
    MirrorEntry.Change change() {
      return waiting.entry().change();
    }

    boolean waitsOnEarlier() {
      return place.primaries().stream()
          .limit(self < 0 ? Long.MAX_VALUE : self)
          .map(copies::get)
          .anyMatch(copy -> copy != null && copy.waiting().isPresent());
    }

    /// A tombstone or a crash may have left the device itself with less than the change. The others
    /// need no more than it has.
    Verdict verdict(MirrorEntry.Copy own) {
      if (own.waiting().isEmpty()) {
        return new Verdict(waiting, Turn.LEAVE, Map.of());
      }

      Map<RingDevice, String> others = new HashMap<>();
      copies.forEach(
          (peer, copy) ->
              copy.waiting()
                  .filter(id -> !copy.reached().isAfter(own.reached()))
                  .ifPresent(id -> others.put(peer, id)));
      Turn lacking =
          copies.size() + (self < 0 ? 0 : 1) < place.primaries().size() ? Turn.EARLY : Turn.DENIED;
      return new Verdict(waiting, isReadable(own) ? Turn.SEND : lacking, others);
    }

    /// Every read hears the ring in force, and a device that shows a change has not lost it.
    private boolean isReadable(MirrorEntry.Copy own) {
      Map<String, Standing> holders = new HashMap<>();
      for (RingDevice primary : place.primaries()) {
        MirrorEntry.@Nullable Copy copy =
            waiting.device().isIt().test(primary) ? own : copies.get(primary);
        if (copy != null && !own.reached().isAfter(copy.reached())) {
          holders.put(BackendNode.key(primary), Standing.VOTER);
        }
      }
      return new Electorate(place.placement().electorate().rings().subList(0, 1)).isHeard(holders);
    }
  }

  Replicas(
      Backends backends,
      Function<RingDevice, DeviceQueues> peers,
      Workers workers,
      InstantSource clock) {
    this.backends = backends;
    this.peers = peers;
    this.workers = workers;
    this.clock = clock;
  }

  /// @return verdicts in the order of the entries; one that is left to others may have none
  List<Verdict> judge(List<Waiting> entries) throws ReplicaFault {
    Instant now = clock.instant();
    List<Inquiry> inquiries = new ArrayList<>();
    for (Waiting one : entries) {
      Place place = backends.place(one.entry().object(), one.entry().policy());
      int self = place.indexOf(one.device().isIt());
      if (self == 0 || !one.isYoungerThan(PATIENCE, now)) {
        inquiries.add(new Inquiry(one, place, self, new ConcurrentHashMap<>()));
      }
    }
    // Most of a backlog waits on the first primary, and then the others need not be asked.
    ask(inquiries, primaries -> primaries.subList(0, 1));
    inquiries.removeIf(Inquiry::waitsOnEarlier);
    ask(inquiries, primaries -> primaries.subList(1, primaries.size()));
    inquiries.removeIf(Inquiry::waitsOnEarlier);
    Map<Waiting, MirrorEntry.Copy> own =
        lookAgain(
            inquiries.stream()
                .map(Inquiry::waiting)
                .filter(one -> !one.isYoungerThan(PATIENCE, now))
                .toList());
    return inquiries.stream()
        .map(
            one ->
                one.verdict(
                    own.getOrDefault(
                        one.waiting,
                        new MirrorEntry.Copy(Optional.of(one.change().id()), one.change().at()))))
        .toList();
  }

  private void ask(List<Inquiry> inquiries, UnaryOperator<List<RingDevice>> whom) {
    Map<RingDevice, List<Inquiry>> questions = new LinkedHashMap<>();
    for (Inquiry one : inquiries) {
      whom.apply(one.place.primaries()).stream()
          .filter(one.waiting.device().isIt().negate())
          .forEach(peer -> questions.computeIfAbsent(peer, first -> new ArrayList<>()).add(one));
    }
    withEach(
        questions,
        question -> {
          Iterator<MirrorEntry.Copy> copies =
              peers
                  .apply(question.getKey())
                  .compare(question.getValue().stream().map(Inquiry::change).toList())
                  .iterator();
          question.getValue().forEach(one -> one.copies.put(question.getKey(), copies.next()));
        });
  }

  /// Senders take their own entry last. So one that an earlier primary has just sent is gone here,
  /// too.
  private static Map<Waiting, MirrorEntry.Copy> lookAgain(List<Waiting> entries)
      throws ReplicaFault {
    Map<Waiting, MirrorEntry.Copy> found = new HashMap<>();
    for (List<Waiting> some : byDevice(entries)) {
      Iterator<MirrorEntry.Copy> copies =
          some.getFirst()
              .device()
              .source()
              .compare(some.stream().map(one -> one.entry().change()).toList())
              .iterator();
      some.forEach(one -> found.put(one, copies.next()));
    }
    return found;
  }

  /// Takes the entries of changes that need no more work. One that stays is sent again.
  void take(List<Verdict> done) throws ReplicaFault {
    Map<RingDevice, List<String>> others = new HashMap<>();
    done.forEach(
        one ->
            one.others.forEach(
                (peer, id) -> others.computeIfAbsent(peer, first -> new ArrayList<>()).add(id)));
    withEach(others, ids -> peers.apply(ids.getKey()).take(ids.getValue()));
    workers.eachOrFault(
        byDevice(done.stream().map(Verdict::waiting).toList()),
        some ->
            some.getFirst()
                .device()
                .source()
                .take(some.stream().map(one -> one.entry().change().id()).toList()));
  }

  private static Collection<List<Waiting>> byDevice(List<Waiting> entries) {
    return entries.stream().collect(Collectors.groupingBy(one -> one.device().name())).values();
  }

  private <T> void withEach(
      Map<RingDevice, T> work, Workers.Step<Map.Entry<RingDevice, T>> request) {
    Instant now = clock.instant();
    silent.values().removeIf(end -> !WitnessedClock.isToCome(end, now));
    workers.each(
        work.entrySet().stream().filter(one -> !silent.containsKey(one.getKey())).toList(),
        one -> {
          try {
            request.run(one);
          } catch (ReplicaFault e) {
            LOG.debug("a replica does not answer about its queues: {}", e.getMessage());
            Instant failed = clock.instant();
            silent.put(
                one.getKey(),
                failed.plus(SILENCE).plus(Duration.between(now, failed).multipliedBy(5)));
          }
        });
  }
}
