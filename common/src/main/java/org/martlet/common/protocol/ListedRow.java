package org.martlet.common.protocol;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.martlet.common.model.Timestamp;

/// A row of a listing in JSON: a container, an object, a version, or the common prefix of several
/// names. Each kind has only some of the fields, and at least a name.
///
/// - Shape: Swift's, with the fields that `ListingWriter` of the container server adds.
///   [ListedRows] reads it.
///
/// @param subdir a common prefix, up to the delimiter
/// @param item the name of anything else
/// @param count the objects of a container
/// @param sealedWith the id of the key that encrypts the object, if a proxy was asked for it
/// @param created the time of a container's creation
/// @param versionSymlink whether `symlinkPath` only leads to the object's current version
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record ListedRow(
    Optional<String> subdir,
    @JsonProperty("name") Optional<String> item,
    Optional<Long> count,
    Optional<Long> bytes,
    Optional<String> hash,
    Optional<String> sealedWith,
    Optional<String> storageClass,
    Optional<String> s3Etag,
    Optional<String> sloEtag,
    Optional<String> symlinkPath,
    Optional<Long> symlinkBytes,
    Optional<String> symlinkEtag,
    Optional<String> contentType,
    Optional<String> lastModified,
    Optional<Integer> storagePolicyIndex,
    Optional<String> created,
    Optional<Boolean> versionSymlink,
    Optional<String> versionId,
    Optional<Boolean> isLatest) {
  /// The name, or the common prefix.
  public String name() {
    return subdir.isPresent() ? subdir.get() : item.orElseThrow();
  }

  public boolean isPrefix() {
    return subdir.isPresent();
  }

  /// In bytes; of a large object, that of all its segments. A common prefix has 0.
  public long size() {
    return bytes.orElse(0L);
  }

  /// Empty unless it is an object.
  public String type() {
    return contentType.orElse("");
  }

  public String shownClass() {
    return storageClass.orElse(StoragePolicy.STANDARD);
  }

  /// Whether it is a static large object, or the result of a multipart upload.
  public boolean isManifest() {
    return sloEtag.isPresent();
  }

  public boolean isLink() {
    return symlinkPath.isPresent();
  }

  /// Returns the id in a listing of versions, and the version `null` for a row without one.
  ///
  /// @throws IllegalArgumentException if the id is malformed
  public VersionId version() {
    return versionId.map(VersionId::parse).orElse(VersionId.NULL);
  }

  /// Its newest clock, without an offset.
  ///
  /// @throws IllegalArgumentException if the row has none, so that it never counts as old
  public Timestamp modified() {
    try {
      return Timestamp.of(LocalDateTime.parse(lastModified.orElse("")).toInstant(ZoneOffset.UTC));
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException("a row has no time", e);
    }
  }
}
