package org.martlet.control.layout;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// A disk of a machine: a device in the rings.
///
/// @param name of its directory under `devices`
/// @param bytes its size, from which its weight follows
/// @param weights by ring, where an operator has chosen them; with 0, it has no part in that ring
public record Disk(String name, long bytes, Presence presence, Map<String, Double> weights) {
  public Disk {
    if (name.isBlank() || name.contains("/") || name.equals(".") || name.equals("..")) {
      throw new IllegalArgumentException("not the name of a disk: \"" + name + "\"");
    }
    if (bytes <= 0) {
      throw new IllegalArgumentException("the disk " + name + " has a size of " + bytes + " bytes");
    }
    if (!weights.values().stream().allMatch(weight -> weight >= 0 && Double.isFinite(weight))) {
      throw new IllegalArgumentException(
          "the disk " + name + " has a weight that is not 0 or more");
    }
    weights = Collections.unmodifiableMap(new TreeMap<>(weights));
  }

  /// A disk as its machine reports it.
  public static Disk of(String name, long bytes) {
    return new Disk(name, bytes, Presence.STAYING, Map.of());
  }

  public Disk with(Presence other) {
    return new Disk(name, bytes, other, weights);
  }

  /// With a weight that an operator has chosen for one ring.
  public Disk withWeight(String ring, double weight) {
    Map<String, Double> chosen = new TreeMap<>(weights);
    chosen.put(ring, weight);
    return new Disk(name, bytes, presence, chosen);
  }

  /// The disk after it was replaced by one of another size. Some file systems report a size that
  /// varies a little, which must not move data.
  Disk resized(long size) {
    if (Math.abs(size - bytes) <= bytes / 20) {
      return this;
    }
    Map<String, Double> scaled = new TreeMap<>(weights);
    scaled.replaceAll((ring, weight) -> weight * size / bytes);
    return new Disk(name, size, presence, scaled);
  }
}
