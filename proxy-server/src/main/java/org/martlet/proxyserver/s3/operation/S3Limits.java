package org.martlet.proxyserver.s3.operation;

/// The limits of the S3 API that `/info` shows. They are Amazon's.
public final class S3Limits {
  /// Entries in one page of a bucket's listing.
  public static final int LISTED_KEYS = 1000;

  /// Entries in one page of parts or uploads.
  public static final int LISTED_PARTS = 1000;

  /// Parts of one upload.
  public static final int PARTS = 10_000;

  /// Bytes that every part but the last must have.
  public static final long LEAST_PART = 5 << 20;

  /// Keys in one DeleteObjects.
  public static final int DELETED_KEYS = 1000;

  private S3Limits() {}
}
