package org.martlet.e2e.collectors;

import java.util.List;
import java.util.SplittableRandom;

/// One version of an object, whose bytes follow from its description.
///
/// @param isCurrent false for the one noncurrent version of its name
record Sample(String name, Shape shape, int seed, boolean isCurrent) {
  /// How a client uploads it.
  enum Shape {
    /// Stays with its record, in a volume.
    SMALL(1_000),
    /// Becomes a blob, or fragments.
    LARGE(300_000),
    ONE_PART(300_000),
    TWO_PARTS(5 << 20, 1_000);

    final List<Integer> sizes;

    Shape(Integer... sizes) {
      this.sizes = List.of(sizes);
    }

    boolean isMultipart() {
      return this == ONE_PART || this == TWO_PARTS;
    }
  }

  static Sample of(String name, Shape shape) {
    return new Sample(name, shape, name.hashCode(), true);
  }

  Sample named(String other) {
    return new Sample(other, shape, seed, isCurrent);
  }

  byte[] bytes() {
    byte[] bytes = new byte[shape.sizes.stream().mapToInt(Integer::intValue).sum()];
    new SplittableRandom(seed).nextBytes(bytes);
    return bytes;
  }
}
