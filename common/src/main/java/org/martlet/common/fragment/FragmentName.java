package org.martlet.common.fragment;

import java.nio.ByteBuffer;
import org.martlet.common.erasure.Scheme;

/// A fragment within its body policy. The order is by hash, body id and index.
public record FragmentName(BodyName body, int index) implements Comparable<FragmentName> {
  public static final int BYTES = BodyName.BYTES + 1;

  public FragmentName {
    checkIndex(index);
  }

  static int checkIndex(int index) {
    if (index < 0 || index >= Scheme.MAX_FRAGMENTS) {
      throw new IllegalArgumentException("no fragment has the index " + index);
    }
    return index;
  }

  public static FragmentName read(ByteBuffer from) {
    return new FragmentName(BodyName.read(from), from.get());
  }

  /// In a big-endian buffer, the bytes have the order of the names.
  public void write(ByteBuffer to) {
    body.write(to);
    to.put((byte) index);
  }

  /// @throws IllegalArgumentException unless it has the form of [#toString]
  public static FragmentName parse(String text) {
    int dash = text.lastIndexOf('-');
    if (dash < 0) {
      throw new IllegalArgumentException("a fragment's name is HASH-ID-INDEX");
    }
    return BodyName.parse(text.substring(0, dash))
        .fragment(Integer.parseInt(text.substring(dash + 1)));
  }

  @Override
  public int compareTo(FragmentName other) {
    int order = body.compareTo(other.body);
    return order != 0 ? order : Integer.compare(index, other.index);
  }

  @Override
  public String toString() {
    return body + "-" + index;
  }
}
