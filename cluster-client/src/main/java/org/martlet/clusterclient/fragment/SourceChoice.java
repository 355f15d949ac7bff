package org.martlet.clusterclient.fragment;

import java.util.BitSet;
import java.util.List;

/// Which fragments a read asks for.
///
/// @param slots indexes of fragments, or numbers of whole copies
record SourceChoice(Way way, BitSet slots) {
  /// What a read knows of one fragment.
  enum Prospect {
    /// A device is sending it, and is not late.
    OPEN,
    /// It was not asked for, and nothing speaks against its device.
    LIKELY,
    /// Its device is late, or has failed lately.
    DOUBTFUL,
    /// No device is known to have it.
    GONE
  }

  /// How the bytes are got.
  enum Way {
    /// From the data fragments that hold them.
    DIRECT,
    /// From k fragments.
    DECODE,
    /// From whatever answers, while other devices are searched.
    SEARCH
  }

  /// @param needed the data fragments that hold the wanted bytes
  /// @param prospects by slot
  static SourceChoice of(int k, BitSet needed, List<Prospect> prospects) {
    if (needed.stream()
        .mapToObj(prospects::get)
        .allMatch(one -> one == Prospect.OPEN || one == Prospect.LIKELY)) {
      return new SourceChoice(Way.DIRECT, needed);
    }
    BitSet slots = new BitSet();
    add(prospects, Prospect.OPEN, k, slots);
    add(prospects, Prospect.LIKELY, k, slots);
    if (slots.cardinality() == k) {
      return new SourceChoice(Way.DECODE, slots);
    }
    add(prospects, Prospect.DOUBTFUL, prospects.size(), slots);
    return new SourceChoice(Way.SEARCH, slots);
  }

  private static void add(List<Prospect> prospects, Prospect kind, int most, BitSet slots) {
    for (int slot = 0; slot < prospects.size() && slots.cardinality() < most; slot++) {
      if (prospects.get(slot) == kind) {
        slots.set(slot);
      }
    }
  }
}
