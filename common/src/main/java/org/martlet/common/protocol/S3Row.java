package org.martlet.common.protocol;

/// A row of a listing as the S3 API shows it: an object, a version, a bucket, or a common prefix of
/// names.
///
/// @param name its name, or the common prefix
/// @param isPrefix whether it is a common prefix; then the fields below mean nothing
/// @param bytes the object's length
/// @param etag with quotes
/// @param modified in seconds since 1970, rounded up as in `Last-Modified`: if the two differed,
///     tools would copy unchanged objects again and again. For a bucket, its creation time
/// @param version empty if the listing has no versions
/// @param isLatest whether this version is the current one
/// @param isDeletion whether this version is a delete marker
/// @param storageClass empty for `STANDARD`
/// @param foreignId the id that an imported version had at its source; otherwise empty
public record S3Row(
    String name,
    boolean isPrefix,
    long bytes,
    String etag,
    long modified,
    String version,
    boolean isLatest,
    boolean isDeletion,
    String storageClass,
    String foreignId) {
  /// A row that was not imported.
  public S3Row(
      String name,
      boolean isPrefix,
      long bytes,
      String etag,
      long modified,
      String version,
      boolean isLatest,
      boolean isDeletion,
      String storageClass) {
    this(name, isPrefix, bytes, etag, modified, version, isLatest, isDeletion, storageClass, "");
  }

  /// A row without a storage class.
  public S3Row(
      String name,
      boolean isPrefix,
      long bytes,
      String etag,
      long modified,
      String version,
      boolean isLatest,
      boolean isDeletion) {
    this(name, isPrefix, bytes, etag, modified, version, isLatest, isDeletion, "");
  }

  public static S3Row prefix(String name) {
    return new S3Row(name, true, 0, "", 0, "", false, false);
  }

  public String shownClass() {
    return storageClass.isEmpty() ? StoragePolicy.STANDARD : storageClass;
  }

  public S3Row withEtag(String other) {
    return new S3Row(
        name,
        isPrefix,
        bytes,
        other,
        modified,
        version,
        isLatest,
        isDeletion,
        storageClass,
        foreignId);
  }

  public S3Row withForeignId(String id) {
    return id.equals(foreignId)
        ? this
        : new S3Row(
            name, isPrefix, bytes, etag, modified, version, isLatest, isDeletion, storageClass, id);
  }

  /// The version's id for clients.
  public String shownVersion() {
    return foreignId.isEmpty() ? version : foreignId;
  }
}
