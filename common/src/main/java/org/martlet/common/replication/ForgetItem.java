package org.martlet.common.replication;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.nio.ByteBuffer;
import java.util.List;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;

/// A record that a device should forget, if it has not changed.
///
/// - Shape of a list: an [ItemList] `MFL` of 16 bytes of hash and u64 sequence. In version 2,
///   [RecordName#BYTES] of name replace the hash; it is used unless all are own records. Shape of
///   the outcomes: an [ItemList] `MFR` of u8 each, in the same order.
///
/// @param sequence the sequence that it must still have
public record ForgetItem(RecordName name, long sequence) {
  /// For an object's own record.
  public ForgetItem(ObjectHash hash, long sequence) {
    this(RecordName.of(hash), sequence);
  }

  /// For a tombstone on another device, whose sequence is unknown. A hash takes its place. It
  /// differs if that device has other clocks, or other primaries in its ring.
  public static ForgetItem lapsed(RecordName name, RecordClocks clocks, List<DeviceId> primaries) {
    ByteBuffer state = ByteBuffer.allocate(RecordList.CLOCK_BYTES);
    ClockCodec.write(clocks, state);
    Hasher hasher = Hashing.sipHash24().newHasher().putBytes(state.array());
    primaries.stream().mapToInt(DeviceId::value).sorted().forEach(hasher::putInt);
    return new ForgetItem(name, hasher.hash().asLong());
  }

  public ObjectHash hash() {
    return name.hash();
  }

  /// The outcome for one record, with its number on the wire.
  public enum Outcome implements Coded {
    /// The record is gone, durably.
    FORGOTTEN(0),
    /// The record has changed since, and stays.
    CHANGED(1),
    /// There was no such record.
    GONE(2),
    /// A listing still needs an update for the record, so it stays.
    LISTING_DUE(3),
    /// The device is busy, full, or unusable now.
    TRY_LATER(4);

    private final int code;

    Outcome(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }
  }

  private static final ItemList<ForgetItem> LIST =
      new ItemList<>("MFL", ObjectHash.BYTES + Long.BYTES, ForgetItem::write, ForgetItem::read);
  private static final ItemList<ForgetItem> NAMED =
      new ItemList<>(
          "MFL",
          2,
          RecordName.BYTES + Long.BYTES,
          (item, to) -> {
            item.name.write(to);
            to.putLong(item.sequence);
          },
          from -> new ForgetItem(RecordName.read(from), from.getLong()));
  private static final ItemList<Outcome> OUTCOMES =
      new ItemList<>(
          "MFR",
          1,
          (outcome, to) -> to.put((byte) outcome.code()),
          from -> Coded.read(Outcome.values(), from));

  /// The bytes of the longest list.
  public static final int MAX_BYTES = (int) NAMED.bytes(HashList.MAX_ENTRIES);

  public static byte[] encode(List<ForgetItem> items) {
    boolean allOwn = items.stream().allMatch(item -> item.name.isOwn());
    return (allOwn ? LIST : NAMED).encode(items);
  }

  /// @throws IllegalArgumentException with a message for the sender, if this is not a valid list
  public static List<ForgetItem> decode(byte[] bytes) {
    return (NAMED.isOfVersion(bytes) ? NAMED : LIST).decode(bytes, HashList.MAX_ENTRIES);
  }

  public static byte[] encodeOutcomes(List<Outcome> outcomes) {
    return OUTCOMES.encode(outcomes);
  }

  /// @throws IllegalArgumentException with a message for the sender, if this is not a valid list
  public static List<Outcome> decodeOutcomes(byte[] bytes) {
    return OUTCOMES.decode(bytes, HashList.MAX_ENTRIES);
  }

  private static void write(ForgetItem item, ByteBuffer to) {
    item.name.hash().write(to);
    to.putLong(item.sequence);
  }

  private static ForgetItem read(ByteBuffer from) {
    return new ForgetItem(ObjectHash.read(from), from.getLong());
  }
}
