package org.martlet.common.replication;

import java.util.Comparator;
import org.martlet.common.model.Timestamp;

/// Which body or tombstone a replica has.
///
/// - Order: timestamp with its offset, tombstone over data, larger ETag, larger size. Merging keeps
///   the larger value in this order. If all are equal, the headers that stay with the body decide.
///   A clock does not show them, only [RecordClocks#headersTag] does.
///
/// @param deleted true for a tombstone, which has no size, and either no ETag or [BodyEtag#MARKER]
/// @param size of the body in bytes
public record DataClock(Timestamp timestamp, boolean deleted, BodyEtag etag, long size)
    implements Comparable<DataClock> {
  private static final Comparator<DataClock> ORDER =
      Comparator.comparing(DataClock::timestamp)
          .thenComparing(DataClock::deleted)
          .thenComparing(DataClock::etag)
          .thenComparingLong(DataClock::size);

  public DataClock {
    if (size < 0) {
      throw new IllegalArgumentException("size is negative: " + size);
    }
    boolean empty = etag.equals(BodyEtag.NONE) || etag.equals(BodyEtag.MARKER);
    if (deleted && (size != 0 || !empty)) {
      throw new IllegalArgumentException("a tombstone has no ETag and no size");
    }
  }

  public static DataClock tombstone(Timestamp timestamp) {
    return new DataClock(timestamp, true, BodyEtag.NONE, 0);
  }

  public boolean isLoss() {
    return Loss.of(etag.high(), etag.low(), size).isPresent();
  }

  /// Whether it is a tombstone that is forgotten when it is old enough.
  public boolean isForgettable() {
    return deleted && !etag.equals(BodyEtag.MARKER);
  }

  @Override
  public int compareTo(DataClock other) {
    return ORDER.compare(this, other);
  }
}
