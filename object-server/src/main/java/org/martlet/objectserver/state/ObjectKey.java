package org.martlet.objectserver.state;

import java.nio.ByteBuffer;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;

/// The key under which a device stores a record: the storage policy, the hash of the object's path,
/// the variant, and the record's facet.
///
/// Keys have the same order as their encoded forms (big-endian, unsigned; moments inverted, the
/// newest first). So a range of keys of one policy is a range of hashes, for every part power.
///
/// - Shape: policy u16, hash, variant u8; except for the name's own record, also facet u8, and
///   ticks and offset of the moment, each inverted.
///
/// @param policy the storage policy index, 0 to 65,535
/// @param variant [#WHOLE], or the index of an erasure-code fragment, 0 to 254
/// @param moment see [RecordName]; for a fragment, the id of its body
public record ObjectKey(int policy, ObjectHash hash, int variant, Facet facet, Timestamp moment)
    implements Comparable<ObjectKey> {
  /// The variant of an object that is not in fragments.
  public static final int WHOLE = 255;

  /// The size of the encoded key of a name's own record.
  public static final int BYTES = 2 + ObjectHash.BYTES + 1;

  private static final int FACET_BYTES = 1 + 2 * Long.BYTES;

  /// The size of the longest encoded key.
  public static final int MAX_BYTES = BYTES + FACET_BYTES;

  public ObjectKey {
    if (policy < 0 || policy > 0xffff) {
      throw new IllegalArgumentException("policy index is not in 0..65535: " + policy);
    }
    if (variant < 0 || variant > WHOLE) {
      throw new IllegalArgumentException("variant is not in 0..255: " + variant);
    }
    if (facet == Facet.OWN && !moment.equals(Timestamp.ZERO)) {
      throw new IllegalArgumentException("a name's own record has no moment");
    }
  }

  /// The key of a name's own record.
  public ObjectKey(int policy, ObjectHash hash, int variant) {
    this(policy, hash, variant, Facet.OWN, Timestamp.ZERO);
  }

  /// The key of an object that is not in fragments.
  public static ObjectKey whole(int policy, ObjectHash hash) {
    return new ObjectKey(policy, hash, WHOLE);
  }

  public static ObjectKey whole(int policy, RecordName name) {
    return new ObjectKey(policy, name.hash(), WHOLE, name.facet(), name.moment());
  }

  /// Another record of the same name.
  public ObjectKey with(Facet other, Timestamp at) {
    return new ObjectKey(policy, hash, WHOLE, other, at);
  }

  /// The key of the note that a record of this name has stopped naming a body.
  public ObjectKey noteOf(BodyId body) {
    return with(Facet.REPLACED, body.moment());
  }

  /// The record of the same name's fence.
  public ObjectKey fence() {
    return with(Facet.CLAIM, Timestamp.ZERO.nextTick());
  }

  public boolean isFence() {
    return facet == Facet.CLAIM && !moment.equals(Timestamp.ZERO);
  }

  /// The same name's own record.
  public ObjectKey own() {
    return isOwn() ? this : whole(policy, hash);
  }

  public boolean isFragment() {
    return variant != WHOLE;
  }

  public boolean isOwn() {
    return facet == Facet.OWN && variant == WHOLE;
  }

  /// Whether it is the record of a version: a name's own, or one with an id.
  public boolean isOfVersion() {
    return isOwn() || (facet == Facet.VERSION && !isFragment());
  }

  /// Whether replicas share this record, and compare it.
  public boolean isShared() {
    return variant == WHOLE && facet.isShared();
  }

  /// The name of the record between replicas.
  public RecordName name() {
    return new RecordName(hash, facet, moment);
  }

  /// Bytes of the encoded form.
  public int bytes() {
    return facet == Facet.OWN ? BYTES : MAX_BYTES;
  }

  /// Reads a key from a big-endian buffer, and advances it. If enough bytes follow for a facet with
  /// its moment, they belong to the key.
  public static ObjectKey read(ByteBuffer from) {
    int policy = Short.toUnsignedInt(from.getShort());
    ObjectHash hash = ObjectHash.read(from);
    int variant = Byte.toUnsignedInt(from.get());
    if (from.remaining() < FACET_BYTES) {
      return new ObjectKey(policy, hash, variant);
    }
    int code = from.get();
    Facet facet = Facet.of(code);
    if (facet == null) {
      throw new IllegalArgumentException("a key has facet " + code);
    }
    Timestamp moment = new Timestamp(~from.getLong(), ~from.getLong());
    return new ObjectKey(policy, hash, variant, facet, moment);
  }

  /// Writes [#bytes] bytes to a big-endian buffer and advances it.
  public void write(ByteBuffer to) {
    to.putShort((short) policy);
    hash.write(to);
    to.put((byte) variant);
    if (facet != Facet.OWN) {
      to.put((byte) facet.code()).putLong(~moment.ticks()).putLong(~moment.offset());
    }
  }

  @Override
  public int compareTo(ObjectKey other) {
    int order = Integer.compare(policy, other.policy);
    if (order == 0) {
      order = hash.compareTo(other.hash);
    }
    if (order == 0) {
      order = Integer.compare(variant, other.variant);
    }
    if (order == 0) {
      order = Integer.compare(facet.code(), other.facet.code());
    }
    return order == 0 ? other.moment.compareTo(moment) : order;
  }
}
