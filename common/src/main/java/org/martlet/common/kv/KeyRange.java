package org.martlet.common.kv;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A range of keys in the order of unsigned bytes, with or without ends.
public final class KeyRange {
  private static final KeyRange ALL = new KeyRange(null, null, false);

  private final byte @Nullable [] lower;
  private final byte @Nullable [] upper;
  private final boolean isReadOnce;

  private KeyRange(byte @Nullable [] lower, byte @Nullable [] upper, boolean isReadOnce) {
    this.lower = lower;
    this.upper = upper;
    this.isReadOnce = isReadOnce;
  }

  public static KeyRange all() {
    return ALL;
  }

  /// From `lower`, inclusive, to `upper`, exclusive. Null is no bound.
  public static KeyRange of(byte @Nullable [] lower, byte @Nullable [] upper) {
    return new KeyRange(
        lower == null ? null : lower.clone(), upper == null ? null : upper.clone(), false);
  }

  /// All keys that begin with these bytes.
  public static KeyRange startingWith(byte[] prefix) {
    return new KeyRange(prefix.clone(), successor(prefix), false);
  }

  /// The same keys, for a scan that does not come back soon, or for one page of it. A cursor then
  /// uses the cache but adds nothing to it, so that lookups keep their blocks.
  public KeyRange readOnce() {
    return new KeyRange(lower, upper, true);
  }

  boolean isReadOnce() {
    return isReadOnce;
  }

  /// The least key above every key that begins with these bytes; null if there is none.
  public static byte @Nullable [] successor(byte[] prefix) {
    for (int i = prefix.length - 1; i >= 0; i--) {
      if (prefix[i] != (byte) 0xff) {
        byte[] next = Arrays.copyOf(prefix, i + 1);
        next[i]++;
        return next;
      }
    }
    return null;
  }

  /// The first key that may be in the range; null if there is no bound. Do not change the array.
  public byte @Nullable [] lower() {
    return lower;
  }

  /// The first key after the range; null if there is no bound. Do not change the array.
  public byte @Nullable [] upper() {
    return upper;
  }

  public boolean contains(byte[] key) {
    return (lower == null || Arrays.compareUnsigned(key, lower) >= 0)
        && (upper == null || Arrays.compareUnsigned(key, upper) < 0);
  }
}
