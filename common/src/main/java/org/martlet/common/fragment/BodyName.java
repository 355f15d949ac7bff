package org.martlet.common.fragment;

import java.nio.ByteBuffer;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;

/// A coded body within its body policy.
///
/// @param hash of the path of the object that owns it
public record BodyName(ObjectHash hash, BodyId id) implements Comparable<BodyName> {
  public static final int BYTES = ObjectHash.BYTES + 2 * Long.BYTES;

  public static BodyName read(ByteBuffer from) {
    return new BodyName(
        ObjectHash.read(from), new BodyId(new Timestamp(from.getLong(), from.getLong())));
  }

  /// In a big-endian buffer, the bytes have the order of the names.
  public void write(ByteBuffer to) {
    hash.write(to);
    to.putLong(id.moment().ticks()).putLong(id.moment().offset());
  }

  /// @throws IllegalArgumentException unless it has the form of [#toString]
  public static BodyName parse(String text) {
    int dash = text.indexOf('-');
    if (dash < 0) {
      throw new IllegalArgumentException("a body's name is HASH-ID");
    }
    return new BodyName(
        ObjectHash.parse(text.substring(0, dash)), BodyId.parse(text.substring(dash + 1)));
  }

  public FragmentName fragment(int index) {
    return new FragmentName(this, index);
  }

  @Override
  public int compareTo(BodyName other) {
    int order = hash.compareTo(other.hash);
    return order != 0 ? order : id.compareTo(other.id);
  }

  @Override
  public String toString() {
    return hash + "-" + id;
  }
}
