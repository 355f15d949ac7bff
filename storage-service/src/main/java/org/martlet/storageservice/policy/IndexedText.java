package org.martlet.storageservice.policy;

import java.util.HashMap;
import java.util.Map;

/// A text in which pieces of patterns are searched; [#ANY] stands for any character.
///
/// The places of each wanted character are kept as bits, so that a search tries 64 places at once,
/// and all patterns share the work of reading the text.
///
/// - Threads: one at a time.
final class IndexedText {
  static final int ANY = -1;
  private static final long[] NOWHERE = {};

  private final String text;
  private final Map<Integer, long[]> places = new HashMap<>();

  IndexedText(String text) {
    this.text = text;
  }

  int length() {
    return text.length();
  }

  /// @param start a place that leaves room for the piece
  boolean hasAt(int[] piece, int start) {
    for (int i = 0; i < piece.length; i++) {
      if (piece[i] != ANY && piece[i] != text.charAt(start + i)) {
        return false;
      }
    }
    return true;
  }

  /// The first place of the piece within `from` and `end`, or -1.
  int find(int[] piece, int from, int end) {

    int last = end - piece.length;
    long[][] wanted = new long[piece.length][];
    for (int i = 0; i < wanted.length; i++) {
      int letter = piece[i];
      wanted[i] = letter == ANY ? NOWHERE : places.computeIfAbsent(letter, this::placesOf);
    }
    for (int start = from; start <= last; start += Long.SIZE) {
      long starts = -1;
      for (int i = 0; i < wanted.length && starts != 0; i++) {
        starts &= piece[i] == ANY ? -1 : window(wanted[i], start + i);
      }
      if (starts != 0) {
        int found = start + Long.numberOfTrailingZeros(starts);
        return found <= last ? found : -1;
      }
    }
    return -1;
  }

  private long[] placesOf(int letter) {
    int first = text.indexOf(letter);
    if (first < 0) {
      return NOWHERE;
    }
    long[] bits = new long[Math.ceilDiv(text.length(), Long.SIZE)];
    for (int at = first; at >= 0; at = text.indexOf(letter, at + 1)) {
      bits[at / Long.SIZE] |= 1L << (at % Long.SIZE);
    }
    return bits;
  }

  /// The 64 bits from this one on.
  private static long window(long[] bits, int first) {
    int word = first / Long.SIZE;
    int shift = first % Long.SIZE;
    long low = word < bits.length ? bits[word] >>> shift : 0;
    long high = shift > 0 && word + 1 < bits.length ? bits[word + 1] << (Long.SIZE - shift) : 0;
    return low | high;
  }
}
