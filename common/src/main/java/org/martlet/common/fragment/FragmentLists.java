package org.martlet.common.fragment;

import java.nio.ByteBuffer;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.ItemList;

/// The lists in requests and responses about fragments.
public final class FragmentLists {
  /// The most items of a list, except for digests.
  public static final int MAX_ITEMS = 1000;

  /// The most digests of a response: those of [#MAX_ITEMS] partitions.
  public static final int MAX_DIGESTS = MAX_ITEMS * Scheme.MAX_FRAGMENTS;

  public static final ItemList<BodyName> BODIES =
      new ItemList<>("FBO", BodyName.BYTES, BodyName::write, BodyName::read);
  public static final ItemList<FragmentName> NAMES =
      new ItemList<>("FNA", FragmentName.BYTES, FragmentName::write, FragmentName::read);
  public static final ItemList<ListedFragment> LISTED =
      new ItemList<>("FLI", ListedFragment.BYTES, ListedFragment::write, ListedFragment::read);
  public static final ItemList<PartitionId> PARTITIONS =
      new ItemList<>(
          "FPA",
          Integer.BYTES,
          (partition, to) -> to.putInt(partition.value()),
          from -> new PartitionId(from.getInt()));
  public static final ItemList<FragmentDigest> DIGESTS =
      new ItemList<>("FDG", FragmentDigest.BYTES, FragmentDigest::write, FragmentDigest::read);
  public static final ItemList<FragmentHint> HINTS =
      new ItemList<>("FHI", FragmentHint.BYTES, FragmentHint::write, FragmentHint::read);
  public static final ItemList<DropResult> DROPS =
      new ItemList<>("FDR", 1, FragmentLists::write, from -> read(DropResult.values(), from));

  public static final ItemList<HashRange> RANGES =
      new ItemList<>(
          "FRA",
          2 * ObjectHash.BYTES,
          (range, to) -> {
            range.first().write(to);
            range.last().write(to);
          },
          from -> new HashRange(ObjectHash.read(from), ObjectHash.read(from)));

  /// Whether a device has stored a fragment of a page.
  public static final ItemList<Boolean> STORED =
      new ItemList<>(
          "FST",
          1,
          (isStored, to) -> to.put((byte) (isStored ? 1 : 0)),
          from -> read(new Boolean[] {false, true}, from));

  /// Bit i stands for fragment i of a body.
  public static final ItemList<Integer> INDEXES =
      new ItemList<>("FIN", Integer.BYTES, (bits, to) -> to.putInt(bits), ByteBuffer::getInt);

  private FragmentLists() {}

  @SuppressWarnings("EnumOrdinal") // a test holds the bytes
  static void write(Enum<?> value, ByteBuffer to) {
    to.put((byte) value.ordinal());
  }

  static <E> E read(E[] values, ByteBuffer from) {
    int code = Byte.toUnsignedInt(from.get());
    if (code >= values.length) {
      throw new IllegalArgumentException("a list has the unknown code " + code);
    }
    return values[code];
  }
}
