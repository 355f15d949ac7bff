package org.martlet.common.roots;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.martlet.common.model.Digest;
import org.martlet.common.ring.Ring;

/// Asks for the root digests that one device has by one ring.
///
/// @param device its name, as in the ring
/// @param policy 0 for listings
/// @param partitions ascending; none stands for all
public record RootQuestion(
    String device, Kind kind, int policy, int partPower, List<Integer> partitions) {
  private static final int MAX_POLICY = 0xffff;

  /// What the digests are of.
  public enum Kind {
    /// Objects, containers or accounts, by the service that is asked.
    RECORDS,
    FRAGMENTS
  }

  public RootQuestion {
    if (policy < 0 || policy > MAX_POLICY) {
      throw new IllegalArgumentException("there is no policy " + policy);
    }
    if (partPower < 0 || partPower > Ring.MAX_PART_POWER) {
      throw new IllegalArgumentException("there is no part power " + partPower);
    }
    int before = -1;
    for (Integer partition : partitions) {
      if (partition == null || partition <= before || partition >>> partPower != 0) {
        throw new IllegalArgumentException("partition " + partition + " is out of order or range");
      }
      before = partition;
    }
    partitions = List.copyOf(partitions);
  }

  /// The first partition that it asks for, from one on; -1 if there is none.
  public int firstFrom(int partition) {
    if (partitions.isEmpty()) {
      return partition;
    }
    int found = Collections.binarySearch(partitions, partition);
    int at = found < 0 ? -found - 1 : found;
    return at < partitions.size() ? partitions.get(at) : -1;
  }

  /// The answer of a device that has these digests, by partition.
  public Roots answerFrom(SortedMap<Integer, Digest> all) {
    SortedMap<Integer, Digest> asked = new TreeMap<>(all);
    asked.keySet().removeIf(partition -> firstFrom(partition) != partition);
    return new Roots.OfRecords(asked);
  }
}
