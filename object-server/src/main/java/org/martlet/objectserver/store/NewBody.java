package org.martlet.objectserver.store;

import java.nio.ByteBuffer;
import java.util.List;

/// The body of a mutation, with its checksums.
public sealed interface NewBody permits InlineBody, StagedBlob, FragmentedBody, KeptBody {
  /// Bytes of the body.
  long size();

  /// CRC-32C of the whole body.
  int crc32c();

  /// A body that this device knows but does not have: it is in fragments, each with its own key.
  static NewBody inFragments(long size, int crc32c) {
    return new FragmentedBody(size, crc32c);
  }

  /// A small body that will be written into the volume. The bytes are read now, for the checksums,
  /// and again by the committer. So they must not change until the mutation's future completes.
  /// Positions and limits stay as they are.
  ///
  /// @param chunks the bytes in order, at most [DeviceStore#longInlineLimit] in total
  static NewBody inline(List<ByteBuffer> chunks) {
    return InlineBody.of(chunks);
  }
}
