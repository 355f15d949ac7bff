package org.martlet.objectserver.index;

import java.util.Arrays;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/// The bytes of each [VolumeUse] that has any, in 16 bytes of heap for each.
///
/// Threads: any.
final class UsedBytes {
  private static final long LIVE = 1L << 40;
  private static final int SPARE = 64;

  /// In the order of the index's keys, so that loading only appends.
  private long[] uses = {};

  private long[] bytes = {};
  private int count;

  private static long code(VolumeUse use) {
    return ((long) use.volume() << Byte.SIZE) | (use.isLive() ? LIVE : use.reach());
  }

  private static int volume(long code) {
    return (int) (code >>> Byte.SIZE);
  }

  private int place(VolumeUse use) {
    return Arrays.binarySearch(uses, 0, count, code(use));
  }

  synchronized long get(VolumeUse use) {
    int at = place(use);
    return at < 0 ? 0 : bytes[at];
  }

  synchronized void set(VolumeUse use, long value) {
    int at = place(use);
    if (value == 0) {
      if (at >= 0) {
        move(at + 1, at);
      }
      return;
    }
    if (at < 0) {
      at = -at - 1;
      move(at, at + 1);
      uses[at] = code(use);
    }
    bytes[at] = value;
  }

  /// Moves all counts from one place on to another.
  private void move(int from, int to) {
    if (count == uses.length) {
      uses = Arrays.copyOf(uses, count + count / 8 + SPARE);
      bytes = Arrays.copyOf(bytes, uses.length);
    }
    System.arraycopy(uses, from, uses, to, count - from);
    System.arraycopy(bytes, from, bytes, to, count - from);
    count += to - from;
  }

  /// See [ObjectIndex#goneBytes(int, IntPredicate)].
  synchronized long gone(int volume, IntPredicate olderFrom) {
    int first = place(new VolumeUse(volume, 0));
    long sum = 0;
    for (int at = first < 0 ? -first - 1 : first;
        at < count && uses[at] >>> Byte.SIZE == volume;
        at++) {
      sum += olderFrom.test(new VolumeUse(volume, (byte) uses[at]).oldest()) ? bytes[at] : 0;
    }
    return sum;
  }

  synchronized Set<Integer> volumes() {
    return Arrays.stream(uses, 0, count).mapToObj(UsedBytes::volume).collect(Collectors.toSet());
  }

  synchronized void clear() {
    count = 0;
  }
}
