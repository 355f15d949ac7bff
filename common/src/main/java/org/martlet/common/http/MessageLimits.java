package org.martlet.common.http;

/// The size at which a message is refused.
///
/// @param startLine bytes of the request or status line
/// @param fieldLine bytes of one header or trailer line
/// @param fieldBytes bytes of all header lines together; the same again for trailers
/// @param fieldCount header lines; the same again for trailers
public record MessageLimits(int startLine, int fieldLine, int fieldBytes, int fieldCount) {
  public static final MessageLimits DEFAULT = new MessageLimits(8192, 16_384, 65_536, 256);

  /// For the cluster's own servers and their clients. It has room for all that a proxy accepts,
  /// after encryption, percent-encoding and the fields of the protocol have been added. A response
  /// that is refused here would fail a write after its commit, or leave an object unreadable.
  public static final MessageLimits BETWEEN_SERVERS =
      new MessageLimits(64 << 10, 64 << 10, 256 << 10, 2048);

  public MessageLimits {
    if (startLine < 64 || fieldLine < 64 || fieldBytes < fieldLine || fieldCount < 1) {
      throw new IllegalArgumentException("message limits are too small or contradict each other");
    }
  }
}
