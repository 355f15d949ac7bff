package org.martlet.objectserver.index;

import java.nio.ByteBuffer;
import java.util.List;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.model.ObjectHash;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;

/// The keys that list and sum up a device's fragments. They follow from its entries.
///
/// They are the last keys of the family `meta`: with a family of their own, the release before
/// could not open the index any more.
final class FragmentKeys {
  /// How many leading bits of the hash select a sum, at each level.
  static final List<Integer> LEVELS = List.of(10, 15, 20);

  private static final byte LISTED = 'x';
  private static final byte SUM = 'y';
  private static final int PREFIX_BYTES = 1 + Short.BYTES;

  /// The rest of the family, which is small.
  static final KeyRange OTHERS = KeyRange.of(null, new byte[] {LISTED});

  static final KeyRange ALL = KeyRange.of(new byte[] {LISTED}, null);

  private FragmentKeys() {}

  /// The fragments of one index whose hashes begin with the same bits.
  record Leaf(int policy, int bits, int number, int index) {
    static Leaf of(ObjectKey fragment, int bits) {
      return new Leaf(
          fragment.policy(), bits, LeafForm.leafOf(fragment.hash(), bits), fragment.variant());
    }

    static Leaf read(byte[] key) {
      ByteBuffer from = ByteBuffer.wrap(key).position(1);
      return new Leaf(Short.toUnsignedInt(from.getShort()), from.get(), from.getInt(), from.get());
    }

    byte[] key() {
      return begin(SUM, policy, 2 + Integer.BYTES)
          .put((byte) bits)
          .putInt(number)
          .put((byte) index)
          .array();
    }
  }

  static byte[] listed(int policy, FragmentName name) {
    ByteBuffer to = ByteBuffer.allocate(PREFIX_BYTES + FragmentName.BYTES);
    name.write(to.put(LISTED).putShort((short) policy));
    return to.array();
  }

  /// What the keys of all fragments of a hash begin with.
  static byte[] listed(int policy, ObjectHash hash) {
    return begin(LISTED, policy, ObjectHash.BYTES).put(hash.bytes()).array();
  }

  static FragmentName name(byte[] listed) {
    return FragmentName.read(ByteBuffer.wrap(listed).position(PREFIX_BYTES));
  }

  static byte[] value(ObjectClocks fragment) {
    ByteBuffer to = ByteBuffer.allocate(Etag.BYTES + Long.BYTES);
    fragment.etag().write(to);
    return to.putLong(fragment.size()).array();
  }

  static ListedFragment fragment(byte[] listed, byte[] value) {
    ByteBuffer from = ByteBuffer.wrap(value);
    return FragmentRecords.listed(name(listed), Etag.read(from), from.getLong());
  }

  private static ByteBuffer begin(byte kind, int policy, int moreBytes) {
    return ByteBuffer.allocate(PREFIX_BYTES + moreBytes).put(kind).putShort((short) policy);
  }
}
