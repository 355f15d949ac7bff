package org.martlet.jobs.mirror;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.martlet.clusterclient.backend.MirrorBacklogs;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.common.mirror.MirrorSettings;
import org.martlet.common.mirror.Upstream;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.RowClocks;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.hold.Hold;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Mirrors.Listed;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.mirror.Surplus;

/// One bucket with one mirror, whose destination notes the names that it gets.
final class MemorySides implements Sides {
  static final ObjectPath BUCKET = ObjectPath.container("AUTH_a", "b");

  final Headers settings = new Headers();
  final NavigableMap<String, RowClocks> rows = new ConcurrentSkipListMap<>();
  final List<String> sent = new CopyOnWriteArrayList<>();
  final Set<String> failing = ConcurrentHashMap.newKeySet();
  final Set<String> refused = ConcurrentHashMap.newKeySet();
  final List<Surplus.Found> surplus = new CopyOnWriteArrayList<>();
  final List<Listed> listed = new ArrayList<>();
  volatile Predicate<String> isDownAt = name -> false;
  volatile Timestamp heldThere = Timestamp.ZERO;
  volatile Optional<Upstream> toldOfChain = Optional.empty();
  volatile boolean isReleased;
  volatile boolean isForgotten;
  volatile Optional<Instant> oldestQueued = Optional.empty();

  Mirror mirror() {
    return settings(BUCKET).mirrors().all().getFirst();
  }

  void store(Mirror mirror) {
    List.of(
            MirrorSettings.order(mirror),
            MirrorSettings.state(mirror),
            MirrorSettings.progress(mirror))
        .forEach(some -> some.forEach(settings::set));
  }

  void row(String name, RowClocks.Kind kind, Instant at) {
    Timestamp clock = Timestamp.of(at);
    rows.put(name, new RowClocks(name, kind, clock, clock, clock, Timestamp.ZERO, 1));
  }

  private void reach(String name) throws SourceFault {
    if (isDownAt.test(name)) {
      throw new SourceFault(SourceFault.Kind.UNAVAILABLE, "no answer");
    }
  }

  @Override
  public List<Listed> mirrors(String after, int limit) {
    return after.isEmpty() ? listed : List.of();
  }

  @Override
  public ContainerInfo settings(ObjectPath bucket) {
    return ContainerInfo.of(settings);
  }

  @Override
  public List<RowClocks> rows(ObjectPath bucket, String afterName, String afterVersion) {
    return rows.tailMap(afterName, false).values().stream().limit(2).toList();
  }

  @Override
  public boolean isKnown(ObjectPath bucket, MirrorFinding version) {
    return rows.containsKey(version.name());
  }

  @Override
  public Sent send(Subject subject) throws SourceFault {
    reach(subject.name());
    if (failing.contains(subject.name())) {
      throw Failure.unavailable("a fault of the test");
    }
    if (refused.contains(subject.name())) {
      return Sent.refused("No key.");
    }
    sent.add(subject.name());
    return Sent.changed(1);
  }

  @Override
  public Compared compare(Subject subject) {
    return subject.version().isEmpty() || sent.contains(subject.name())
        ? Compared.EQUAL
        : new Compared(Compared.Kind.MISSING, "");
  }

  @Override
  public Surplus surplus(ObjectPath bucket, Mirror mirror, String after) throws SourceFault {
    Optional<Surplus.Found> next =
        surplus.stream().filter(found -> found.name().compareTo(after) > 0).findFirst();
    if (next.isPresent()) {
      reach(next.get().name());
    }
    return new Surplus(next.stream().toList(), next.map(Surplus.Found::name));
  }

  @Override
  public void probe(ObjectPath bucket, Mirror mirror) throws SourceFault {
    if (isForgotten) {
      throw new SourceFault(SourceFault.Kind.REFUSED, "It does not know this mirror.");
    }
  }

  @Override
  public void hold(ObjectPath bucket, Mirror mirror, Timestamp since, Optional<Upstream> upstream)
      throws SourceFault {
    reach("");
    heldThere = since;
    toldOfChain = upstream;
  }

  @Override
  public void advance(ObjectPath bucket, Mirror mirror, Timestamp until) {
    store(mirror.withProgress(mirror.round(), false, until));
  }

  @Override
  public void breakOff(ObjectPath bucket, Mirror mirror) {
    store(mirror.withProgress(mirror.round(), true, mirror.completeUntil()));
  }

  @Override
  public void release(ObjectPath bucket, Mirror mirror) throws SourceFault {
    reach("");
    isReleased = true;
  }

  @Override
  public boolean hasEnded(Listed mirror) {
    return settings(BUCKET).mirrors().all().isEmpty();
  }

  @Override
  public void forget(Listed ended) {
    listed.remove(ended);
  }

  @Override
  public MirrorBacklogs.Survey backlogs() {
    return new MirrorBacklogs.Survey(
        oldestQueued
            .map(
                since ->
                    Map.of(
                        QueueId.parse(mirror().id()),
                        new MirrorBacklogs.Backlog(1, 1, Optional.of(since), false)))
            .orElse(Map.of()),
        Map.of(),
        List.of());
  }

  @Override
  public List<Hold> receiving(int limit) {
    return List.of();
  }
}
