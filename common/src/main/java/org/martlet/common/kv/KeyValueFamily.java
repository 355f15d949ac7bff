package org.martlet.common.kv;

import org.jspecify.annotations.Nullable;

/// A key space of its own within a database, with its own tuning; batches span families atomically.
///
/// @param name unique in the database
/// @param access the kind of reads for which it is tuned; may be another one the next time it is
///     opened
public record KeyValueFamily(String name, Access access) {
  /// How a family is mostly read.
  public enum Access {
    /// Single keys in random order: small blocks, not compressed.
    POINT,
    /// The same, but most keys are looked up before they exist. A filter in memory answers that. It
    /// takes 2 % of a write buffer (up to 0.7 MiB), even while the family is empty.
    PROBE,
    /// Ranges of neighbours: larger blocks, compressed.
    SCAN,
    /// The same, with the filter of [#PROBE]. Long runs of deleted keys are compacted when a cursor
    /// meets them.
    SCAN_AND_PROBE
  }

  public KeyValueFamily {
    if (name.isEmpty() || name.equals("default")) {
      throw new IllegalArgumentException("not a name for a family: \"" + name + "\"");
    }
  }

  /// Every read and write looks its family up. The methods that a record has by itself are slow
  /// where they are not inlined.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof KeyValueFamily that && name.equals(that.name) && access == that.access;
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  public static KeyValueFamily forPoints(String name) {
    return new KeyValueFamily(name, Access.POINT);
  }

  public static KeyValueFamily forProbes(String name) {
    return new KeyValueFamily(name, Access.PROBE);
  }

  public static KeyValueFamily forScans(String name) {
    return new KeyValueFamily(name, Access.SCAN);
  }

  public static KeyValueFamily forScansAndProbes(String name) {
    return new KeyValueFamily(name, Access.SCAN_AND_PROBE);
  }
}
