package org.martlet.common.replication;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result for a pushed record.
///
/// - Shape of a list: an [ItemList] `MMR` of u8 outcome, u8 1 if clocks follow, and the clocks as
///   in [RecordList], zeros if there are none.
///
/// @param now the receiver's present state on stable storage; null if it has none, or did not check
public record MergeResult(Outcome outcome, @Nullable RecordClocks now) {
  /// The outcome, with its number on the wire.
  public enum Outcome implements Coded {
    /// The receiver's present state contains the record, on stable storage.
    MERGED(0),
    /// By its own ring, the receiver is not a primary of the record. It stored nothing.
    NOT_PRIMARY(1),
    /// The sender did not send the body, and the receiver does not have it.
    BODY_NEEDED(2),
    /// The receiver is busy or unusable now.
    TRY_LATER(3),

    /// The receiver has no room for it.
    FULL(8),
    /// The record does not fit its description, or can never be stored: it is no use to send it
    /// again.
    REFUSED(4),
    /// Too few devices answer to show that the coded body of the record exists.
    BODY_AWAY(5),
    /// Its coded body does not exist. The sender keeps the record, since disks may come back, and
    /// nobody waits for it.
    BODY_MISSING(6),
    /// Its coded body does not exist, and the sender should forget the record.
    BODY_GONE(7);

    private final int code;

    Outcome(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }
  }

  private static final int ITEM_BYTES = 2 + RecordList.CLOCK_BYTES;
  private static final ItemList<MergeResult> LIST =
      new ItemList<>("MMR", ITEM_BYTES, MergeResult::write, MergeResult::read);

  /// The bytes of the longest list.
  public static final int MAX_BYTES = (int) LIST.bytes(HashList.MAX_ENTRIES);

  public static byte[] encode(List<MergeResult> results) {
    return LIST.encode(results);
  }

  /// @throws IllegalArgumentException with a message for the sender, if this is not a valid list
  public static List<MergeResult> decode(byte[] bytes) {
    return LIST.decode(bytes, HashList.MAX_ENTRIES);
  }

  private static void write(MergeResult result, ByteBuffer to) {
    RecordClocks now = result.now;
    to.put((byte) result.outcome.code()).put((byte) (now == null ? 0 : 1));
    if (now == null) {
      to.put(new byte[RecordList.CLOCK_BYTES]);
    } else {
      ClockCodec.write(now, to);
    }
  }

  private static MergeResult read(ByteBuffer from) {
    Outcome outcome = Coded.read(Outcome.values(), from);
    byte known = from.get();
    if (known == 1) {
      return new MergeResult(outcome, ClockCodec.read(from));
    }
    from.position(from.position() + RecordList.CLOCK_BYTES);
    return new MergeResult(outcome, null);
  }
}
