package org.martlet.remote;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.martlet.common.model.Timestamp;

/// A version as the headers of its GET or HEAD describe it. Values of headers are as on the wire,
/// one char for each byte.
///
/// @param id [ListedVersion#NULL] without versioning
/// @param modified whole seconds in S3, whose listings can be more exact
/// @param etag without quotes
/// @param size of the whole body, also if a range was asked for; -1 if a dynamic large object was
///     followed, and has too many segments to tell
/// @param headers `content-type`, `cache-control` and their like, by their names in lower case
/// @param metadata the user's, by names in lower case, without the API's prefix
public record SourceVersion(
    String bucket,
    String name,
    String id,
    Instant modified,
    String etag,
    long size,
    Map<String, String> headers,
    Map<String, String> metadata,
    Details details) {

  /// Exactly this version: reading it fails if it has been overwritten.
  public ObjectRef ref() {
    return new ObjectRef(bucket, name, Optional.of(id), Optional.of(etag), isJoined());
  }

  /// See [Joined].
  public boolean isJoined() {
    return details instanceof Swift swift && swift.form instanceof Joined;
  }

  /// What only one of the APIs has.
  public sealed interface Details {}

  /// @param checksums by algorithm, such as `CRC32C`, in Base64; a composite one ends with `-N`.
  ///     A range has none
  /// @param tagCount empty if the source does not tell it
  /// @param encryption such as `AES256` or `aws:kms`
  /// @param otherLocks the names of the headers of locks that Martlet lacks, such as an event hold
  public record S3(
      Map<String, String> checksums,
      OptionalInt tagCount,
      Optional<Retained> retention,
      boolean legalHold,
      String storageClass,
      Optional<String> encryption,
      Optional<String> kmsKey,
      List<String> otherLocks)
      implements Details {
    public static final S3 PLAIN =
        new S3(
            Map.of(),
            OptionalInt.of(0),
            Optional.empty(),
            false,
            "STANDARD",
            Optional.empty(),
            Optional.empty());

    public S3(
        Map<String, String> checksums,
        OptionalInt tagCount,
        Optional<Retained> retention,
        boolean legalHold,
        String storageClass,
        Optional<String> encryption,
        Optional<String> kmsKey) {
      this(checksums, tagCount, retention, legalHold, storageClass, encryption, kmsKey, List.of());
    }
  }

  /// The retention of Object Lock, in compliance mode or else in governance mode.
  public record Retained(boolean compliance, Instant until) {}

  /// @param timestamp `X-Timestamp`
  public record Swift(Timestamp timestamp, Optional<Instant> deleteAt, Form form)
      implements Details {}

  /// What kind of object it is in Swift.
  public sealed interface Form {}

  public record Plain() implements Form {}

  /// A static large object. Body, size and ETag are those of the stored manifest, as
  /// `?multipart-manifest=get` sends it: JSON with `name`, `hash`, `bytes`, `range`, `sub_slo` or
  /// `data`.
  public record StaticManifest() implements Form {}

  /// The content of a static large object, whose ETag is no MD5. It stands in for a manifest that
  /// the source does not show.
  public record Joined() implements Form {}

  /// A dynamic large object. Body, size and ETag are the manifest's own.
  ///
  /// @param segments `X-Object-Manifest`, percent-encoded
  public record DynamicManifest(String segments) implements Form {}

  /// @param target `container/object`, percent-encoded like the account
  /// @param etag the target's, if the link is static; the same holds for `bytes`
  public record Symlink(
      String target, Optional<String> account, Optional<String> etag, OptionalLong bytes)
      implements Form {}
}
