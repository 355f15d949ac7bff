package org.martlet.clusterclient.scan;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.martlet.common.model.RecordName;
import org.martlet.common.replication.DataClock;
import org.martlet.common.replication.RecordClocks;
import org.martlet.common.ring.RingDevice;

/// What the devices' indexes have of one record.
///
/// @param states at least one
public record RecordReplicas(RecordName name, Map<RingDevice, RecordClocks> states) {
  private static final Comparator<RecordClocks> ORDER =
      Comparator.comparing(RecordClocks::data).thenComparing(RecordClocks::newest);

  /// The body or tombstone that wins the merge.
  public DataClock newest() {
    return Collections.max(states.values(), ORDER).data();
  }

  /// The devices that have it, those with the newest metadata first. Equal ones share the work.
  public List<RingDevice> holders() {
    DataClock newest = newest();
    var equal =
        new ArrayList<>(Maps.filterValues(states, state -> state.data().equals(newest)).entrySet());
    Collections.rotate(equal, name.hash().hashCode());
    return equal.stream()
        .sorted(Map.Entry.comparingByValue(ORDER.reversed()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
