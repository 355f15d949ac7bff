package org.martlet.common.replication;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.RowLimits;

/// Names of rows, and the order that all listings have: that of their UTF-8 bytes.
///
/// - Shape of a list: `MRN`, u8 version (1), u32 count, each u16 bytes and UTF-8.
public final class RowNames {
  /// The most names of one list.
  public static final int MAX_NAMES = 1_000;

  /// The longest name.
  public static final int MAX_NAME_BYTES = RowLimits.MAX_NAME_BYTES;

  /// The bytes of the longest list.
  public static final int MAX_BYTES = MAX_NAMES * (2 + MAX_NAME_BYTES) + 64;

  /// Comes after every name.
  public static final String PAST_ALL = "\udfff";

  private static final String LETTERS = "MRN";

  private RowNames() {}

  public static byte[] encode(List<String> names) {
    FrameWriter out = new FrameWriter(LETTERS).u32(names.size());
    names.forEach(out::name);
    return out.toBytes();
  }

  /// @throws IllegalArgumentException with a message for the sender, if this is not a valid list
  public static List<String> decode(byte[] bytes) {
    FrameParser in = new FrameParser(LETTERS, bytes);
    int count = in.count(MAX_NAMES);
    List<String> names = new ArrayList<>();
    for (int n = 0; n < count; n++) {
      names.add(in.name());
    }
    in.end();
    return names;
  }

  /// The last name of a part, or [#PAST_ALL] for an empty name, which means the end of the listing.
  public static String orPastAll(String last) {
    return last.isEmpty() ? PAST_ALL : last;
  }

  /// The opposite of [#orPastAll].
  public static String orEmpty(String last) {
    return last.equals(PAST_ALL) ? "" : last;
  }

  /// Compares two names in the order of a listing, which is that of their bytes in UTF-8.
  public static int compare(String a, String b) {
    int both = Math.min(a.length(), b.length());
    for (int i = 0; i < both; i++) {
      if (a.charAt(i) != b.charAt(i)) {
        return inOrder(a.charAt(i)) - inOrder(b.charAt(i));
      }
    }
    return a.length() - b.length();
  }

  /// Surrogates belong to the last code points, although some chars have greater values.
  private static int inOrder(char c) {
    if (c < Character.MIN_SURROGATE) {
      return c;
    }
    return c > Character.MAX_SURROGATE ? c - 0x800 : c + 0x2000;
  }

  /// Checks that names are in order, without repetitions.
  static final class Order {
    private @Nullable String before;

    void next(String name) {
      if (before != null && compare(before, name) >= 0) {
        throw new IllegalArgumentException("rows are out of order");
      }
      before = name;
    }
  }
}
