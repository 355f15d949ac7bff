package org.martlet.storageservice.container;

/// A body that is larger than an object may be.
public final class SizeFailure extends Failure {
  private static final long serialVersionUID = 1;

  private final long size;
  private final long limit;

  /// @param size in bytes; of a body without a length, as far as it was read
  public SizeFailure(long size, long limit) {
    super(Plain.TOO_LARGE);
    this.size = size;
    this.limit = limit;
  }

  public SizeFailure(String text, long size, long limit) {
    super(Kind.TOO_LARGE, text);
    this.size = size;
    this.limit = limit;
  }

  public long size() {
    return size;
  }

  public long limit() {
    return limit;
  }
}
