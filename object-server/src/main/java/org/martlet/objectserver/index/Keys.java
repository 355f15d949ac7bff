package org.martlet.objectserver.index;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueFamily;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.replication.RecordRange;
import org.martlet.objectserver.state.ObjectKey;

/// The key spaces of the index and the form of their keys: big-endian, so that bytes sort as
/// values do. `docs/internals/disk-format.md`, "Index".
final class Keys {
  static final KeyValueFamily OBJECTS = KeyValueFamily.forProbes("objects");
  static final KeyValueFamily DUE = KeyValueFamily.forScans("due");
  static final KeyValueFamily EXPIRIES = KeyValueFamily.forScans("expiries");
  static final KeyValueFamily DIGESTS = KeyValueFamily.forPoints("digests");
  static final KeyValueFamily BLOBS = KeyValueFamily.forPoints("blobs");
  static final KeyValueFamily META = KeyValueFamily.forPoints("meta");

  static final byte[] POSITION = {'p'};
  static final byte[] IDENTITY = {'i'};
  static final byte[] AUDIT = {'a'};
  static final byte[] NAMES = {'n'};
  static final byte POLICY_PREFIX = 'c';
  static final byte VOLUME_PREFIX = 'v';
  static final byte GONE_PREFIX = 'g';
  static final byte FENCES_PREFIX = 'f';
  static final byte LOSSES_PREFIX = 'l';

  /// The first byte of keys in the queue; no sequence begins with it.
  private static final byte QUEUE = (byte) 0xff;

  /// The same for the notes of coded bodies that were replaced.
  private static final byte NOTES = (byte) 0xfe;

  /// The same for the [MirrorIndex].
  static final byte MIRRORS = (byte) 0xfd;

  private Keys() {}

  static byte[] object(ObjectKey key) {
    byte[] bytes = new byte[key.bytes()];
    key.write(ByteBuffer.wrap(bytes));
    return bytes;
  }

  /// All records of all hashes from one to another, both inclusive.
  static KeyRange objects(int policy, ObjectHash from, ObjectHash to) {
    byte[] last = object(new ObjectKey(policy, to, ObjectKey.WHOLE));
    return KeyRange.of(object(new ObjectKey(policy, from, 0)), KeyRange.successor(last));
  }

  /// The records of a range that replicas share, and all others between them.
  static KeyRange shared(int policy, RecordRange range) {
    RecordName until = range.until();
    byte[] behind =
        until == null
            ? KeyRange.successor(new byte[] {(byte) (policy >>> 8), (byte) policy})
            : object(ObjectKey.whole(policy, until));
    return KeyRange.of(object(ObjectKey.whole(policy, range.first())), behind);
  }

  /// The key of a name's [CurrentVersion].
  ///
  /// @param own the key of the name's own record
  static byte[] name(ObjectKey own) {
    return Arrays.copyOf(object(own), ObjectKey.BYTES + 1);
  }

  static boolean isOfName(byte[] key) {
    return key.length == ObjectKey.BYTES + 1;
  }

  /// The records of a name that replicas share.
  static KeyRange sharedOf(ObjectKey own) {
    byte[] behind = name(own);
    behind[ObjectKey.BYTES] = (byte) Facet.EVENT.code();
    return KeyRange.of(object(own), behind);
  }

  /// All versions of a name.
  ///
  /// @param own the key of the name's own record
  static KeyRange versions(ObjectKey own) {
    byte[] prefix = name(own);
    prefix[ObjectKey.BYTES] = (byte) Facet.VERSION.code();
    return KeyRange.startingWith(prefix);
  }

  static byte[] due(long sequence, ObjectKey key, int target) {
    ByteBuffer to = ByteBuffer.allocate(Long.BYTES + key.bytes() + 1).putLong(sequence);
    key.write(to);
    return to.put((byte) target).array();
  }

  /// All marks of listing updates from this one on.
  static KeyRange dueFrom(byte @Nullable [] from) {
    return KeyRange.of(from, new byte[] {MIRRORS});
  }

  /// The key of an entry in the queue or among the notes of coded bodies, oldest first.
  static byte[] queued(ObjectKey key, IndexEntry entry) {
    ByteBuffer to = ByteBuffer.allocate(1 + Long.BYTES + key.bytes());
    to.put(entry.codedBody() == null ? QUEUE : NOTES).putLong(entry.sequence());
    key.write(to);
    return to.array();
  }

  /// All entries of the queue after a sequence.
  static KeyRange queuedAfter(long sequence) {
    byte[] from = ByteBuffer.allocate(1 + Long.BYTES).put(QUEUE).putLong(sequence + 1).array();
    return KeyRange.of(from, null);
  }

  /// All notes of coded bodies after a sequence.
  static KeyRange notesAfter(long sequence) {
    byte[] from = ByteBuffer.allocate(1 + Long.BYTES).put(NOTES).putLong(sequence + 1).array();
    return KeyRange.of(from, new byte[] {QUEUE});
  }

  static byte[] expiry(long deleteAt, ObjectKey key) {
    ByteBuffer to = ByteBuffer.allocate(Long.BYTES + key.bytes()).putLong(deleteAt);
    key.write(to);
    return to.array();
  }

  static byte[] blob(long id) {
    return ByteBuffer.allocate(Long.BYTES).putLong(id).array();
  }

  static byte[] policy(int policy) {
    return ByteBuffer.allocate(3).put(POLICY_PREFIX).putShort((short) policy).array();
  }

  static byte[] volume(int number) {
    return ByteBuffer.allocate(5).put(VOLUME_PREFIX).putInt(number).array();
  }
}
