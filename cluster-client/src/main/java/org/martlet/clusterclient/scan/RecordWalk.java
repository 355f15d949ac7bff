package org.martlet.clusterclient.scan;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Standing;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordList;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Goes through the records of a storage policy in the order of their names, by merging the indexes
/// of all devices. It leaves out promises, and what a handoff has kept for longer than deletions
/// are remembered.
///
/// - Bound: one page of each device.
/// - Errors: a [ReplicaFault] if too many devices are silent, or the ring has changed.
/// - Threads: one at a time; blocks.
public final class RecordWalk {
  private static final int PAGE = 500;
  private static final int BUFFERED = 10_000;
  private static final int LEAST_OF_A_DEVICE = 20;

  private final PolicyRecords records;
  private final Ring ring;
  private final ObjectHash last;
  private final int limit;
  private final NavigableMap<RecordName, RecordReplicas> buffered = new TreeMap<>();
  private final Set<String> filling = new HashSet<>();

  /// Where the next page begins, for each device that has one.
  private final Map<RingDevice, RecordName> positions = new HashMap<>();

  private record Page(List<RecordEntry> entries, Optional<RecordName> next, Standing standing) {}

  /// Both bounds are inclusive.
  public RecordWalk(PolicyRecords records, RecordName first, ObjectHash last) throws ReplicaFault {
    this.records = records;
    this.ring = records.ring().current();
    this.last = last;
    Devices.of(records.ring()).forEach(device -> positions.put(device, first));
    this.limit = Math.clamp(BUFFERED / Math.max(1, positions.size()), LEAST_OF_A_DEVICE, PAGE);
  }

  /// Empty at the end.
  public List<RecordReplicas> next() throws InterruptedException, ReplicaFault {
    List<RecordReplicas> page = new ArrayList<>();
    while (page.size() < PAGE && !(positions.isEmpty() && buffered.isEmpty())) {
      Optional<RecordName> unread = positions.values().stream().min(Comparator.naturalOrder());
      if (unread.isPresent() && buffered.lowerKey(unread.get()) == null) {
        read(List.copyOf(Maps.filterValues(positions, unread.get()::equals).keySet()));
      } else {
        page.add(buffered.pollFirstEntry().getValue());
      }
    }
    Ring now = records.ring().current();
    if (ring.version() != now.version() && !ring.hasPrimariesOf(now)) {
      throw new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, "the ring has changed");
    }
    return page;
  }

  private void read(List<RingDevice> behind) throws InterruptedException, ReplicaFault {
    Map<RingDevice, Page> pages =
        records
            .devices()
            .ask(
                behind,
                (device, calls) ->
                    calls.get(
                        "/replication/records?policy=%s&from=%s&to=%s&limit=%s"
                            .formatted(records.policy(), positions.get(device), last, limit),
                        RecordList.MAX_BYTES,
                        answer ->
                            new Page(
                                RecordList.decode(answer.body()),
                                Optional.ofNullable(answer.headers().get(BackendHeaders.NEXT_HASH))
                                    .map(RecordName::parse),
                                Standing.of(answer.headers()))));
    behind.forEach(positions::remove);
    for (Map.Entry<RingDevice, Page> page : pages.entrySet()) {
      take(page.getKey(), page.getValue());
    }
    if (pages.size() < behind.size()) {
      records
          .devices()
          .mustMeetEveryMajority(
              records.ring(), device -> !filling.contains(BackendNode.key(device)));
    }
  }

  private void take(RingDevice device, Page page) throws ReplicaFault {
    String key = BackendNode.key(device);
    page.next
        .filter(next -> next.hash().compareTo(last) <= 0)
        .ifPresent(next -> positions.put(device, next));
    if (page.standing == Standing.FILLING) {
      filling.add(key);
    }
    Timestamp forgotten = records.devices().cluster().reclaimedBefore();
    for (RecordEntry entry : page.entries) {
      if (entry.name().facet() != Facet.CLAIM
          && (entry.clocks().newest().isAfter(forgotten)
              || records.place(entry.hash()).electorate().contains(key))) {
        PolicyRecords.add(buffered, device, entry);
      }
    }
  }
}
