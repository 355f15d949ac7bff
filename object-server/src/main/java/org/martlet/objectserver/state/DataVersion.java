package org.martlet.objectserver.state;

import java.util.Optional;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.replication.Loss;

/// The part of the state that a PUT or a DELETE sets: a body's identity with the headers that stay
/// with it, or a tombstone.
///
/// - Order: timestamp with its offset, tombstone over data, larger ETag, larger size, larger
///   headers.
///
/// @param deleted true for a tombstone. A tombstone has no size and no headers; that of a delete
///     marker has the ETag [Etag#MARKER]
/// @param size of the body in bytes
/// @param headers the headers that stay with the body after a POST: `X-Object-Sysmeta-*`,
///     `X-Static-Large-Object`
public record DataVersion(
    Timestamp timestamp, boolean deleted, Etag etag, long size, HeaderMap headers)
    implements Comparable<DataVersion> {
  public DataVersion {
    if (size < 0) {
      throw new IllegalArgumentException("size is negative: " + size);
    }
    boolean empty = etag.equals(Etag.NONE) || etag.equals(Etag.MARKER);
    if (deleted && (size != 0 || !empty || !headers.isEmpty())) {
      throw new IllegalArgumentException("a tombstone has no ETag, no size and no headers");
    }
  }

  public static DataVersion tombstone(Timestamp timestamp) {
    return new DataVersion(timestamp, true, Etag.NONE, 0, HeaderMap.EMPTY);
  }

  /// A tombstone that is a version: it hides older ones, and is never forgotten.
  public static DataVersion marker(Timestamp timestamp) {
    return new DataVersion(timestamp, true, Etag.MARKER, 0, HeaderMap.EMPTY);
  }

  public boolean isMarker() {
    return deleted && etag.equals(Etag.MARKER);
  }

  /// Whether the body lies in fragments, and not with its record.
  public boolean isCoded() {
    return headers.get(Attributes.CODED) != null;
  }

  /// @throws IllegalArgumentException if the attribute is malformed
  public Optional<CodedBody> coded() {
    return Optional.ofNullable(headers.get(Attributes.CODED)).map(CodedBody::parse);
  }

  @Override
  public int compareTo(DataVersion other) {
    int order = timestamp.compareTo(other.timestamp);
    if (order == 0) {
      order = Boolean.compare(deleted, other.deleted);
    }
    if (order == 0) {
      order = etag.compareTo(other.etag);
    }
    if (order == 0) {
      order = Long.compare(size, other.size);
    }
    return order == 0 ? headers.compareTo(other.headers) : order;
  }

  /// Empty unless this is of a loss record.
  public Optional<Loss> loss() {
    return Loss.of(etag.high(), etag.low(), size);
  }
}
