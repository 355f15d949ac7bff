package org.martlet.replicator.plan;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.martlet.common.model.Digest;

/// The digests of a device's partitions or leaves. A missing one means an empty partition or leaf,
/// like [Digest#ZERO].
///
/// - Threads: any; immutable.
///
/// @param <K> [org.martlet.common.model.PartitionId] for roots, [Leaf] for leaves
public final class DigestSet<K extends Comparable<K>> {
  private final NavigableMap<K, Digest> digests;

  private DigestSet(NavigableMap<K, Digest> digests) {
    this.digests = digests;
  }

  /// Copies the map.
  public static <K extends Comparable<K>> DigestSet<K> of(Map<K, Digest> digests) {
    NavigableMap<K, Digest> nonEmpty = new TreeMap<>(digests);
    nonEmpty.values().removeIf(Digest.ZERO::equals);
    return new DigestSet<>(nonEmpty);
  }

  /// [Digest#ZERO] if there is no data.
  public Digest digest(K key) {
    return digests.getOrDefault(key, Digest.ZERO);
  }

  /// The keys with data, in order. For a handoff partition, these are the leaves to give away.
  public List<K> nonEmpty() {
    return List.copyOf(digests.keySet());
  }

  /// The keys in which the two differ, in order.
  public List<K> differing(DigestSet<K> other) {
    NavigableSet<K> either = new TreeSet<>(digests.keySet());
    either.addAll(other.digests.keySet());
    return either.stream().filter(key -> !digest(key).equals(other.digest(key))).toList();
  }
}
