package org.martlet.replicator.run;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.martlet.common.model.RecordName;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.PushContent;
import org.martlet.replicator.plan.RecordDifference;

/// The tombstones that primaries show for live handoff copies.
///
/// A copy that cannot leave yet takes such a tombstone. Otherwise the primaries could purge theirs
/// while it waits, and the copy would then be held as one that no primary knows.
///
/// - Threads: one.
final class NewerTombstones {
  private record Shown(RingDevice primary, RecordEntry tombstone) {}

  private final Map<RecordName, RecordEntry> live = new HashMap<>();
  private final Map<RecordName, Shown> shown = new HashMap<>();

  NewerTombstones(List<RecordEntry> copies) {
    copies.stream()
        .filter(copy -> !copy.clocks().data().isForgettable())
        .forEach(copy -> live.put(copy.name(), copy));
  }

  /// @param listed records of that primary
  void note(RingDevice primary, List<RecordEntry> listed) {
    for (RecordEntry theirs : listed) {
      RecordEntry ours = live.get(theirs.name());
      if (ours != null
          && theirs.clocks().data().isForgettable()
          && theirs.clocks().data().compareTo(ours.clocks().data()) > 0) {
        shown.putIfAbsent(theirs.name(), new Shown(primary, theirs));
      }
    }
  }

  /// What each primary has to send for these copies.
  ListMultimap<RingDevice, RecordDifference.Push> of(Set<RecordName> copies) {
    ListMultimap<RingDevice, RecordDifference.Push> wanted = ArrayListMultimap.create();
    shown.forEach(
        (name, one) -> {
          if (copies.contains(name)) {
            wanted.put(one.primary, new RecordDifference.Push(one.tombstone, PushContent.STATE));
          }
        });
    return wanted;
  }
}
