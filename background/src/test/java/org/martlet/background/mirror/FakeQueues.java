package org.martlet.background.mirror;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.work.MirrorEntry;
import org.martlet.common.work.MirrorQueues;

/// The queues of a device, as an object server keeps them. A change is known by its entry's id.
final class FakeQueues implements DeviceQueues {
  private final Map<QueueId, TreeMap<Timestamp, MirrorEntry>> queues = new LinkedHashMap<>();
  private final Set<String> waiting = new HashSet<>();
  private Timestamp last = Timestamp.ZERO;
  final Set<String> stored = ConcurrentHashMap.newKeySet();
  final Map<QueueId, String> gaps = new HashMap<>();
  boolean isUp = true;
  int entriesRead;

  synchronized void add(QueueId queue, String id, String name, Timestamp version, Instant now) {
    last = Timestamp.max(last.nextTick(), Timestamp.of(now));
    var change =
        new MirrorEntry.Change(id, RecordName.version(new ObjectHash(0, 0), version), version);
    queues
        .computeIfAbsent(queue, first -> new TreeMap<>())
        .put(last, new MirrorEntry(change, last, 0, "/a/c/" + name, 1));
    stored.add(id);
    waiting.add(id);
  }

  synchronized int size() {
    return waiting.size();
  }

  private void mustBeUp() throws ReplicaFault {
    if (!isUp) {
      throw new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, "down");
    }
  }

  @Override
  public synchronized List<MirrorQueues.Backlog> backlogs() throws ReplicaFault {
    mustBeUp();
    List<MirrorQueues.Backlog> all = new ArrayList<>();
    queues.forEach(
        (queue, entries) -> {
          if (!entries.isEmpty() || gaps.containsKey(queue)) {
            all.add(
                new MirrorQueues.Backlog(
                    queue,
                    0,
                    entries.size(),
                    entries.size(),
                    entries.isEmpty() ? last : entries.firstKey(),
                    last,
                    Optional.ofNullable(gaps.get(queue))));
          }
        });
    return all;
  }

  @Override
  public synchronized MirrorEntry.Page entries(QueueId queue, Timestamp after, int limit)
      throws ReplicaFault {
    mustBeUp();
    List<MirrorEntry> page =
        queues.get(queue).tailMap(after, false).values().stream().limit(limit).toList();
    entriesRead += page.size();
    return new MirrorEntry.Page(
        page, page.isEmpty() ? after : page.getLast().position(), page.size() == limit);
  }

  @Override
  public synchronized List<MirrorEntry.Copy> compare(List<MirrorEntry.Change> changes)
      throws ReplicaFault {
    mustBeUp();
    return changes.stream()
        .map(
            one ->
                new MirrorEntry.Copy(
                    Optional.of(one.id()).filter(waiting::contains),
                    stored.contains(one.id()) ? one.at() : Timestamp.ZERO))
        .toList();
  }

  @Override
  public synchronized void take(List<String> ids) throws ReplicaFault {
    mustBeUp();
    ids.forEach(waiting::remove);
    gaps.values().removeAll(ids);
    queues
        .values()
        .forEach(entries -> entries.values().removeIf(one -> !waiting.contains(one.change().id())));
  }
}
