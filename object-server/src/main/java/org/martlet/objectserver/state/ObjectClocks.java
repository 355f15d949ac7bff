package org.martlet.objectserver.state;

import java.util.Optional;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.Loss;

/// The short form of an [ObjectState]. The index of a device stores it, and replicas compare it.
///
/// @param data the clock of the body or of the tombstone
/// @param deleted true for a tombstone
/// @param etag [Etag#NONE] for a tombstone, [Etag#MARKER] for a delete marker
/// @param size of the body in bytes, 0 for a tombstone
/// @param headersTag CRC-32C over the encoded forms of data headers, content type, metadata and any
///     registers: it shows that two replicas differ although all clocks are equal
public record ObjectClocks(
    Timestamp data,
    boolean deleted,
    Etag etag,
    long size,
    Timestamp contentType,
    Timestamp metadata,
    int headersTag) {

  /// Whether there is a body for clients. Does not check the expiry.
  public boolean isLive() {
    return !deleted;
  }

  /// Whether it is a tombstone that is a version.
  public boolean isMarker() {
    return deleted && etag.equals(Etag.MARKER);
  }

  /// The latest of the three clocks: Swift's `X-Backend-Timestamp`.
  public Timestamp newest() {
    return Timestamp.max(data, Timestamp.max(contentType, metadata));
  }

  /// The earliest of the three clocks.
  public Timestamp oldest() {
    Timestamp older = data.isAfter(contentType) ? contentType : data;
    return older.isAfter(metadata) ? metadata : older;
  }

  /// Empty unless this is of a loss record.
  public Optional<Loss> loss() {
    return Loss.of(etag.high(), etag.low(), size);
  }
}
