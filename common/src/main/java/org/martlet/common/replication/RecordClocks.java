package org.martlet.common.replication;

import org.martlet.common.model.Timestamp;

/// The short form of an object's state that replicas exchange: the clocks of its three registers,
/// and a checksum over their values. Merging keeps the largest value of each register. So one
/// replica may be ahead in one register, and behind in another.
///
/// Two registers with equal clocks may still have different values, if two proxies used the same
/// tick. Only equal checksums show that the values are equal, and the checksum covers all registers
/// together. So [#covers] returns false if it cannot know.
///
/// @param contentType the clock of the content type
/// @param metadata the clock of the metadata that a POST replaces
/// @param headersTag CRC-32C over data headers, content type and metadata
public record RecordClocks(
    DataClock data, Timestamp contentType, Timestamp metadata, int headersTag) {

  /// How the states of two replicas compare.
  public enum Order {
    /// Both have the same state.
    SAME,
    /// The first has something newer and, as far as clocks show, nothing older.
    NEWER,
    /// The second has something newer and, as far as clocks show, nothing older.
    OLDER,
    /// Each has something newer, or all clocks are equal but the values are not. Each needs the
    /// other's state.
    APART
  }

  public Order orderTo(RecordClocks other) {
    boolean ahead = isAheadOf(other);
    boolean behind = other.isAheadOf(this);
    if (ahead == behind) {
      return equals(other) ? Order.SAME : Order.APART;
    }
    return ahead ? Order.NEWER : Order.OLDER;
  }

  /// Whether any register's clock is newer than the other's.
  public boolean isAheadOf(RecordClocks other) {
    return data.compareTo(other.data) > 0
        || contentType.isAfter(other.contentType)
        || metadata.isAfter(other.metadata);
  }

  /// Whether these clocks show that this state contains the other one, so that merging it would
  /// change nothing.
  ///
  /// @return false also if equal clocks leave this open; a push of the other state then decides it
  public boolean covers(RecordClocks other) {
    if (other.isAheadOf(this)) {
      return false;
    }
    // Another form of the same body may have tags or locks that this one lacks.
    boolean replacesBody =
        data.deleted()
            ? data.compareTo(other.data) > 0
            : data.timestamp().isAfter(other.data.timestamp());
    boolean everyRegisterNewer =
        replacesBody && contentType.isAfter(other.contentType) && metadata.isAfter(other.metadata);
    return headersTag == other.headersTag || everyRegisterNewer;
  }

  /// The latest of the three clocks.
  public Timestamp newest() {
    return Timestamp.max(data.timestamp(), Timestamp.max(contentType, metadata));
  }
}
