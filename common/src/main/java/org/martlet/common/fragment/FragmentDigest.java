package org.martlet.common.fragment;

import java.nio.ByteBuffer;
import org.martlet.common.model.Digest;
import org.martlet.common.model.PartitionId;

/// Sums up the fragments of one index that a device has in one partition.
///
/// @param digest of their bodies' names only: it is equal on devices that have different fragments
///     of the same bodies
public record FragmentDigest(PartitionId partition, int index, long count, Digest digest) {
  static final int BYTES = Integer.BYTES + 1 + Long.BYTES + Digest.BYTES;

  public FragmentDigest {
    FragmentName.checkIndex(index);
  }

  static FragmentDigest read(ByteBuffer from) {
    return new FragmentDigest(
        new PartitionId(from.getInt()), from.get(), from.getLong(), Digest.read(from));
  }

  void write(ByteBuffer to) {
    digest.write(to.putInt(partition.value()).put((byte) index).putLong(count));
  }
}
