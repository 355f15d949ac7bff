package org.martlet.objectserver.index;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.model.Digest;
import org.martlet.common.model.Sha256;

/// The number of some fragments, and the digest of their bodies' names.
///
/// The digest needs no secret: a body's id has 63 random bits that no client chooses.
record FragmentSum(long count, Digest digest) {
  static final FragmentSum ZERO = new FragmentSum(0, Digest.ZERO);

  /// @param sign 1 for a fragment that comes, -1 for one that goes
  static FragmentSum of(BodyName body, int sign) {
    ByteBuffer name = ByteBuffer.allocate(BodyName.BYTES);
    body.write(name);
    return new FragmentSum(
        sign, Digest.read(ByteBuffer.wrap(Sha256.digest().digest(name.array()))));
  }

  static FragmentSum decode(byte @Nullable [] value) {
    if (value == null) {
      return ZERO;
    }
    ByteBuffer from = ByteBuffer.wrap(value);
    return new FragmentSum(from.getLong(), Digest.read(from));
  }

  byte[] encode() {
    ByteBuffer to = ByteBuffer.allocate(Long.BYTES + Digest.BYTES).putLong(count);
    digest.write(to);
    return to.array();
  }

  FragmentSum plus(FragmentSum other) {
    return new FragmentSum(count + other.count, digest.xor(other.digest));
  }
}
