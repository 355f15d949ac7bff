package org.martlet.storageservice.checksum;

import java.nio.LongBuffer;
import java.util.Arrays;

/// Shortens a long message to [#SPAN] words that have the same CRC-64/NVME, without tables.
///
/// With `z` as `x` to the power of 64, the CRC's polynomial divides `z^1795 + z^(1795 - 152) + … +
/// 1`, which has a term for each of the [#DISTANCES]. So a word can be dropped if it is added to
/// the words at these distances behind it. That is a loop of XORs, which the JVM vectorizes.
///
/// - Source: Sam Russell, "Chorba: A novel CRC32 implementation" (2024), for the method.
/// - Threads: one at a time.
final class Crc64Fold {
  private static final int SPAN = 1795;
  private static final int[] DISTANCES = {152, 315, 805, 919, 1070, 1127, SPAN};

  /// The last [#SPAN] words before [#end], each with all that was added to it, and room for more.
  private final long[] words = new long[SPAN + 4096];

  private int end = SPAN;
  private long carried;

  /// @param state the CRC's register after the bytes before the first word
  Crc64Fold(long state) {
    this.carried = state;
  }

  /// Takes the words, which are little-endian.
  void add(LongBuffer more) {
    while (more.hasRemaining()) {
      if (end == words.length) {
        System.arraycopy(words, end - SPAN, words, 0, SPAN);
        end = SPAN;
      }
      int count = Math.min(more.remaining(), words.length - end);
      more.get(words, end, count);
      words[end] ^= carried;
      carried = 0;
      fold(words, end, end + count);
      end += count;
    }
  }

  /// The distances are written out: only with constants does the compiler see that words do not
  /// depend on their neighbours.
  private static void fold(long[] w, int from, int to) {
    for (int i = from; i < to; i++) {
      w[i] ^=
          w[i - 152]
              ^ w[i - 315]
              ^ w[i - 805]
              ^ w[i - 919]
              ^ w[i - 1070]
              ^ w[i - 1127]
              ^ w[i - SPAN];
    }
  }

  /// The words that take a register of 0 to where the whole message does. At least one word must
  /// have been added.
  long[] rest() {
    int first = end - SPAN;
    long[] rest = Arrays.copyOfRange(words, first, end);
    // These words are not dropped, so what they added to each other is taken back.
    for (int distance : DISTANCES) {
      for (int i = distance; i < SPAN; i++) {
        rest[i] ^= words[first + i - distance];
      }
    }
    return rest;
  }
}
