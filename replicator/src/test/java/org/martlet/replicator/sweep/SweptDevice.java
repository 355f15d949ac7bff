package org.martlet.replicator.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.BodyReferences.Note;
import org.martlet.common.fragment.BodyReferences.Question;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.DropResult;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.fragment.FragmentFrame;
import org.martlet.common.fragment.FragmentHint;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentsHere;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.fragment.PageParser;
import org.martlet.common.http.Body;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.replication.HashRange;

/// A device with no caution of its own: it denies whatever it was not told to name.
final class SweptDevice implements BodyReferences, DeviceFragments {
  final Map<BodyName, Verdict> verdicts = new HashMap<>();
  final NavigableMap<Long, Note> notes = new TreeMap<>();
  final NavigableMap<FragmentName, ListedFragment> fragments = new TreeMap<>();
  final Set<BodyName> held = new HashSet<>();
  Instant since = Instant.EPOCH;
  Supplier<Duration> ringAge = () -> Duration.ofDays(365);
  boolean away;
  int requests;
  int questions;
  Runnable whenAsked = () -> {};

  private void request() throws ReplicaFault {
    requests++;
    if (away) {
      throw new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, "away");
    }
  }

  @Override
  public Answer ask(List<Question> asked) throws ReplicaFault {
    request();
    assertThat(asked.size()).isBetween(1, MAX_BATCH);
    questions += asked.size();
    whenAsked.run();
    return new Answer(
        asked.stream().map(one -> verdicts.getOrDefault(one.body(), Verdict.DENIED)).toList(),
        since,
        ringAge.get());
  }

  @Override
  public List<Note> notes(long after, int limit) throws ReplicaFault {
    request();
    return notes.tailMap(after, false).entrySet().stream()
        .limit(limit)
        .map(Map.Entry::getValue)
        .toList();
  }

  @Override
  public void take(List<Note> taken) throws ReplicaFault {
    request();
    taken.forEach(note -> notes.remove(note.sequence()));
  }

  @Override
  public List<ListedFragment> list(
      int policy, HashRange range, Optional<FragmentName> after, int limit) throws ReplicaFault {
    request();
    return after.map(name -> fragments.tailMap(name, false)).orElse(fragments).values().stream()
        .filter(each -> range.contains(each.name().body().hash()))
        .limit(limit)
        .toList();
  }

  @Override
  public List<ListedFragment> listAll(
      int policy, List<HashRange> ranges, Optional<FragmentName> after, int limit) {
    throw new AssertionError("a sweep lists one range at a time");
  }

  @Override
  public List<Integer> pin(int policy, List<BodyName> bodies) throws ReplicaFault {
    request();
    whenAsked.run();
    held.addAll(bodies);
    return bodies.stream()
        .map(
            body ->
                fragments.subMap(body.fragment(0), body.fragment(9)).keySet().stream()
                    .mapToInt(name -> 1 << name.index())
                    .sum())
        .toList();
  }

  @Override
  public List<DropResult> dropGarbage(int policy, List<BodyName> bodies) throws ReplicaFault {
    request();
    bodies.stream()
        .filter(body -> !held.contains(body))
        .forEach(body -> fragments.subMap(body.fragment(0), body.fragment(9)).clear());
    return bodies.stream()
        .map(body -> held.contains(body) ? DropResult.KEPT : DropResult.GONE)
        .toList();
  }

  @Override
  public List<FragmentDigest> digests(int policy, int partPower) {
    throw new AssertionError("not for a sweeper");
  }

  @Override
  public List<FragmentDigest> digests(
      int policy, int partPower, Collection<PartitionId> partitions) {
    throw new AssertionError("not for a sweeper");
  }

  @Override
  public FragmentsHere look(int policy, BodyName body) {
    throw new AssertionError("not for a sweeper");
  }

  @Override
  public Optional<Body> read(int policy, FragmentName name) {
    throw new AssertionError("not for a sweeper");
  }

  @Override
  public boolean write(ObjectPath owner, CodedBody body, int index, Body bytes) {
    throw new AssertionError("not for a sweeper");
  }

  @Override
  public void readPage(int policy, List<FragmentName> names, PageParser.Sink sink) {
    throw new AssertionError("not for a sweeper");
  }

  @Override
  public List<Boolean> writePage(int policy, List<FragmentFrame.Whole> page) {
    throw new AssertionError("not for a sweeper");
  }

  @Override
  public List<DropResult> dropHandedOver(int policy, List<FragmentName> names) {
    throw new AssertionError("not for a sweeper");
  }

  @Override
  public void hintMissed(int policy, List<FragmentName> names) {
    throw new AssertionError("not for a sweeper");
  }

  @Override
  public List<FragmentHint> takeHints(int limit) {
    throw new AssertionError("not for a sweeper");
  }
}
