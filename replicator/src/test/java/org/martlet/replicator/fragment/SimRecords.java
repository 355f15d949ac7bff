package org.martlet.replicator.fragment;

import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.martlet.common.fragment.BodyCheck.Offer;
import org.martlet.common.fragment.BodyCheck.Replaces;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.replication.MergeResult.Outcome;

/// A model of the records on one device, and of their replication.
final class SimRecords implements BodyReferences {
  /// One version of a name. Later times win, and then later rewrites.
  ///
  /// @param body empty for a deletion
  record Entry(ObjectHash hash, long time, long rewrite, Optional<SimBody> body) {
    boolean isAfter(Entry other) {
      return other == null || time > other.time || (time == other.time && rewrite > other.rewrite);
    }
  }

  final SortedMap<ObjectHash, Entry> entries = new TreeMap<>();

  /// Bodies of older versions, which stay.
  final Set<BodyName> versions = new HashSet<>();

  /// Records that have come back with a disk, and need not have a body.
  final Set<Entry> returned = new HashSet<>();

  /// How many records it has forgotten because their bodies were gone.
  long orphans;

  boolean filling;
  private final Set<Entry> held = new HashSet<>();

  private final NavigableMap<Long, Note> notes = new TreeMap<>();
  private final Set<BodyName> noted = new HashSet<>();
  private final SimNode node;
  private Instant since = Instant.EPOCH;
  private long sequence;

  SimRecords(SimNode node) {
    this.node = node;
  }

  void wipe() {
    entries.clear();
    versions.clear();
    returned.clear();
    held.clear();
    notes.clear();
    noted.clear();
    filling = true;
    since = node.now();
  }

  List<SimNode> primaries(ObjectHash hash) {
    return node.cluster.primaries(node.recordRings.current(), hash);
  }

  boolean isPrimary(ObjectHash hash) {
    return primaries(hash).contains(node);
  }

  boolean isSettled() {
    return entries.values().stream().allMatch(one -> isPrimary(one.hash()) || held.contains(one));
  }

  /// Whether it has a record, or a later one that must have its body.
  boolean covers(Entry entry) {
    Entry here = entries.get(entry.hash());
    return !entry.isAfter(here) && (entry.equals(here) || !returned.contains(here));
  }

  /// A replica's push.
  private Outcome receive(Entry entry) {
    Entry here = entries.get(entry.hash());
    SimBody body = entry.body().orElse(null);
    if (body != null && entry.isAfter(here) && isPast(body.coded().commitBy())) {
      Replaces replaces =
          here == null || here.body().isEmpty()
              ? Replaces.NO_OBJECT
              : here.time() == entry.time() ? Replaces.ANOTHER_FORM : Replaces.ANOTHER_WRITE;
      var replaced = Optional.ofNullable(here).flatMap(Entry::body).map(SimBody::coded);
      Offer offer = new Offer(body.owner(), entry.hash(), body.coded(), replaces, replaced);
      Outcome refusal = node.orphans.refusals(List.of(offer)).get(offer);
      if (refusal != null) {
        return refusal;
      }
    }
    merge(entry);
    return Outcome.MERGED;
  }

  /// A proxy's write.
  boolean commit(Entry entry) {
    if (!isPrimary(entry.hash())
        || entry.body().filter(body -> isPast(body.coded().commitBy())).isPresent()) {
      return false;
    }
    merge(entry);
    return true;
  }

  private boolean isPast(Instant moment) {
    return node.now().isAfter(moment);
  }

  private void merge(Entry entry) {
    if (entry.isAfter(entries.get(entry.hash()))) {
      Optional.ofNullable(entries.put(entry.hash(), entry))
          .flatMap(Entry::body)
          .ifPresent(this::note);
    }
  }

  private void note(SimBody old) {
    notes.put(++sequence, new Note(sequence, old.name().hash(), old.coded()));
    noted.add(old.name());
  }

  /// Sends all records to their primaries, and forgets those that belong elsewhere.
  void replicate() {
    for (Entry entry : List.copyOf(entries.values())) {
      List<SimNode> all = primaries(entry.hash());
      List<SimNode> taking =
          all.stream()
              .filter(peer -> node.reaches(peer) && peer.records.isPrimary(entry.hash()))
              .toList();
      List<Outcome> outcomes = taking.stream().map(peer -> peer.records.receive(entry)).toList();
      if (outcomes.contains(Outcome.BODY_GONE)) {
        entries.remove(entry.hash(), entry);
        orphans++;
      } else if (outcomes.contains(Outcome.BODY_MISSING)) {
        held.add(entry);
      } else if (Collections.frequency(outcomes, Outcome.MERGED) == all.size()
          && !isPrimary(entry.hash())) {
        entries.remove(entry.hash(), entry);
      }
    }
    if (filling && node.cluster.nodes.stream().allMatch(node::reaches)) {
      List<Entry> wanted =
          node.cluster.nodes.stream()
              .flatMap(peer -> peer.records.entries.values().stream())
              .filter(entry -> isPrimary(entry.hash()))
              .toList();
      filling = wanted.stream().map(this::receive).toList().contains(Outcome.BODY_AWAY);
    }
  }

  @Override
  public Answer ask(List<Question> questions) {
    return new Answer(
        questions.stream().map(this::verdict).toList(), since, node.recordRings.age());
  }

  private Verdict verdict(Question question) {
    BodyName body = question.body();
    Optional<BodyName> named =
        Optional.ofNullable(entries.get(body.hash())).flatMap(Entry::body).map(SimBody::name);
    if (named.equals(Optional.of(body)) || versions.contains(body)) {
      return Verdict.NAMED;
    }
    boolean votes = isPrimary(body.hash()) && !filling && node.recordRings.hasRested();
    if (!votes || !isPast(question.commitBy())) {
      return Verdict.UNSURE;
    }
    return noted.contains(body) && entries.containsKey(body.hash())
        ? Verdict.REPLACED
        : Verdict.DENIED;
  }

  @Override
  public List<Note> notes(long after, int limit) {
    return notes.tailMap(after, false).values().stream().limit(limit).toList();
  }

  @Override
  public void take(List<Note> taken) {
    taken.forEach(note -> notes.remove(note.sequence()));
  }
}
