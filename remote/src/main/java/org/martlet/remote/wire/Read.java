package org.martlet.remote.wire;

/// The only requests that can be sent to a source.
public enum Read {
  HEAD("HEAD", 0),
  /// A GET whose body the caller streams.
  STREAM("GET", 0),
  /// A GET of a page or a setting.
  DOCUMENT("GET", 8 << 20),
  /// A GET of one of MinIO's exports.
  ARCHIVE("GET", 64 << 20);

  private final String method;
  final int maxBytes;

  Read(String method, int maxBytes) {
    this.method = method;
    this.maxBytes = maxBytes;
  }

  public String method() {
    return method;
  }
}
