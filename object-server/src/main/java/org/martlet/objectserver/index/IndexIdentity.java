package org.martlet.objectserver.index;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Sha256;

/// The device that an index belongs to, and the way in which its digests are made.
///
/// @param form of the digests
/// @param secretCheck shows whether the digests were made with another secret
record IndexIdentity(UUID device, LeafForm form, byte digestVersion, long secretCheck) {
  /// The version of the whole index. An index of another version is rebuilt from the log: version 1
  /// counted gone records as live bytes, and version 2 did not know expiry times. Version 4 is
  /// version 3 with leaves in the second key space: a program that does not know it rebuilds the
  /// index.
  private static final byte VERSION = 3;

  private static final byte VERSION_SECOND_SPACE = 4;
  private static final int BYTES = 1 + 16 + 1 + 1 + Long.BYTES;
  static final int MAX_LEAF_BITS = 24;
  private static final long RECORDS_PER_LEAF = 1000;

  /// A short check value of the cluster's secret.
  record Secret(long check) {
    Secret(byte[] secret) {
      this(checkOf(secret));
    }

    private static long checkOf(byte[] secret) {
      MessageDigest sha256 = Sha256.digest();
      sha256.update(new byte[] {'c', 'h', 'e', 'c', 'k'});
      return ByteBuffer.wrap(sha256.digest(secret)).getLong();
    }
  }

  /// The right identity for this number of records: leaves of about a thousand.
  ///
  /// @param records as many as the device would have with all partitions
  static IndexIdentity wanted(UUID device, Secret secret, int minimumLeafBits, long records) {
    long leaves = Math.max(1, records / RECORDS_PER_LEAF);
    int bits = Long.SIZE - Long.numberOfLeadingZeros(leaves - 1);
    int leafBits = Math.clamp(Math.max(bits, minimumLeafBits), 0, MAX_LEAF_BITS);
    return new IndexIdentity(
        device, new LeafForm(leafBits, 0), StateDigest.VERSION, secret.check());
  }

  /// The same with other digests.
  IndexIdentity with(LeafForm other) {
    return new IndexIdentity(device, other, digestVersion, secretCheck);
  }

  /// Whether the digests can stay as they are. Leaves may be up to four times too large, and may be
  /// too small by any amount, but must never be larger than a partition.
  boolean isGoodEnough(IndexIdentity wanted, int minimumLeafBits) {
    return device.equals(wanted.device)
        && digestVersion == wanted.digestVersion
        && secretCheck == wanted.secretCheck
        && form.bits() >= Math.min(minimumLeafBits, MAX_LEAF_BITS)
        && form.bits() >= wanted.form.bits() - 2;
  }

  byte[] encode() {
    return ByteBuffer.allocate(BYTES)
        .put(form.generation() == 0 ? VERSION : VERSION_SECOND_SPACE)
        .putLong(device.getMostSignificantBits())
        .putLong(device.getLeastSignificantBits())
        .put((byte) form.bits())
        .put(digestVersion)
        .putLong(secretCheck)
        .array();
  }

  static @Nullable IndexIdentity decode(byte @Nullable [] bytes) {
    if (bytes == null
        || bytes.length != BYTES
        || (bytes[0] != VERSION && bytes[0] != VERSION_SECOND_SPACE)) {
      return null;
    }
    ByteBuffer from = ByteBuffer.wrap(bytes, 1, BYTES - 1);
    UUID device = new UUID(from.getLong(), from.getLong());
    LeafForm form = new LeafForm(from.get(), bytes[0] == VERSION ? 0 : 1);
    return new IndexIdentity(device, form, from.get(), from.getLong());
  }
}
