package org.martlet.clusterclient.backend;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The result of a write-back.
///
/// @param among the devices that took part
/// @param complete those that now have all that any of them had. The others were full; after any
///     other failure, this is empty
/// @param orphaned the devices with a record that another has refused, because its body is gone
record Levelled(Set<String> among, Set<String> complete, Set<BackendNode> orphaned) {
  /// Where there was nothing to copy.
  static Levelled whole(List<BackendNode> nodes) {
    return new Levelled(keys(nodes), keys(nodes), Set.of());
  }

  static Levelled failed(List<BackendNode> nodes) {
    return new Levelled(keys(nodes), Set.of(), Set.of());
  }

  static Set<String> keys(List<BackendNode> nodes) {
    return nodes.stream().map(BackendNode::key).collect(Collectors.toUnmodifiableSet());
  }

  /// Whether everything was copied.
  boolean isWhole() {
    return complete.equals(among);
  }

  /// With the result for another record, on the same devices.
  Levelled and(Levelled other) {
    return new Levelled(
        among,
        Set.copyOf(Sets.intersection(complete, other.complete)),
        Set.copyOf(Sets.union(orphaned, other.orphaned)));
  }
}
