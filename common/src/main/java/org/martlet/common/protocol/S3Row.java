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
/// @param isIndirect whether it may be a symlink or a dynamic large object. Rows that come from
///     container servers lack the size and the ETag of their content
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
    String foreignId,
    boolean isIndirect) {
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
    this(name, isPrefix, bytes, etag, modified, version, isLatest, isDeletion, "", "", false);
  }

  public static S3Row prefix(String name) {
    return new S3Row(name, true, 0, "", 0, "", false, false);
  }

  public String shownClass() {
    return storageClass.isEmpty() ? StoragePolicy.STANDARD : storageClass;
  }

  public S3Row withEtag(String other) {
    return with(bytes, other, foreignId, isIndirect);
  }

  public S3Row withForeignId(String id) {
    return with(bytes, etag, id, isIndirect);
  }

  /// Returns this row with the size and the ETag that a read of the object has shown.
  public S3Row withContent(long size, String tag, boolean indirect) {
    return with(size, tag, foreignId, indirect);
  }

  /// The size by which lifecycle rules select the object.
  public long sizeForRules() {
    return isIndirect ? ListingRow.UNKNOWN_SIZE : bytes;
  }

  private S3Row with(long size, String tag, String id, boolean indirect) {
    return new S3Row(
        name,
        isPrefix,
        size,
        tag,
        modified,
        version,
        isLatest,
        isDeletion,
        storageClass,
        id,
        indirect);
  }

  /// The version's id for clients.
  public String shownVersion() {
    return foreignId.isEmpty() ? version : foreignId;
  }
}
