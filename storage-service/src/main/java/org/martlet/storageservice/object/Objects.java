package org.martlet.storageservice.object;

import java.util.Optional;
import java.util.function.Supplier;
import org.martlet.clusterclient.parts.ManifestWrite;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.DigestFailure;
import org.martlet.storageservice.seal.Encryption;

/// Operations on objects.
///
/// An object's *attributes* are the fields that are stored with it, in their stored form (see
/// [org.martlet.common.protocol.Attributes]). Each API decides which of them it shows, and
/// under which names.
///
/// - Errors: a [Failure], or the caller's own exception if a right is missing.
/// - Threads: any; blocks.
public interface Objects {
  /// Finds an object, and opens its body if requested.
  ///
  /// @return the object; read its body to the end or close it
  Found read(Caller caller, ObjectPath path, Reading how) throws InterruptedException;

  /// Stores a body under a name, or a [Symlink] if the attributes describe one.
  Stored write(Caller caller, ObjectPath path, NewObject object, Body body)
      throws InterruptedException;

  /// Replaces the attributes that can change without a new body.
  Changed updateMetadata(Caller caller, ObjectPath path, Headers attributes)
      throws InterruptedException;

  /// Deletes the object with this name.
  default Deleted delete(Caller caller, ObjectPath path) throws InterruptedException {
    return delete(caller, path, Optional.empty());
  }

  /// The same, if a condition holds.
  Deleted delete(Caller caller, ObjectPath path, Optional<WriteCondition> condition)
      throws InterruptedException;

  /// A new object.
  ///
  /// @param attributes the attributes to store with it
  /// @param etag the MD5 that the body must have, in hexadecimal
  /// @param condition an exclusive condition, see [WriteCondition]
  /// @param later further attributes, which replace those of the same name. Read once, after the
  ///     whole body was read, since they may depend on it
  /// @param bucket the container whose keys and default encryption count, if it is not the
  ///     object's own. Without it, nothing in the cluster's own accounts is encrypted by default
  /// @param repeats the ETag of the object under this name, if the body was read from that one and
  ///     `later` would change nothing. The body may then stay unread
  record NewObject(
      Headers attributes,
      Optional<String> etag,
      Optional<WriteCondition> condition,
      Supplier<Headers> later,
      Encryption encryption,
      Optional<ObjectPath> bucket,
      Optional<String> repeats) {
    public NewObject(Headers attributes, Optional<String> etag, Supplier<Headers> later) {
      this(
          attributes,
          etag,
          Optional.empty(),
          later,
          Encryption.BY_DEFAULT,
          Optional.empty(),
          Optional.empty());
    }

    public NewObject(Headers attributes, Optional<String> etag) {
      this(attributes, etag, Headers::new);
    }

    /// The further attributes, once the whole body was read.
    ///
    /// @throws DigestFailure if its MD5 is not the announced one
    Headers completed(String md5) {
      if (etag.isPresent() && !etag.get().equals(md5)) {
        throw new DigestFailure(etag.get(), md5);
      }
      return later.get();
    }

    /// The same with other attributes and another ETag of the body.
    public NewObject with(Headers others, Optional<String> otherEtag) {
      return new NewObject(others, otherEtag, condition, later, encryption, bucket, repeats);
    }

    /// The same, if a condition holds.
    public NewObject onlyIf(Optional<WriteCondition> holds) {
      return new NewObject(attributes, etag, holds, later, encryption, bucket, repeats);
    }

    public NewObject withLater(Supplier<Headers> others) {
      return new NewObject(attributes, etag, condition, others, encryption, bucket, repeats);
    }

    public NewObject encrypted(Encryption how) {
      return new NewObject(attributes, etag, condition, later, how, bucket, repeats);
    }

    /// The same as data of a bucket that is stored elsewhere, such as a part.
    ///
    /// @param path of that bucket, or of an object in it
    public NewObject inScopeOf(ObjectPath path) {
      return new NewObject(
          attributes, etag, condition, later, encryption, Optional.of(path), repeats);
    }

    public NewObject repeating(Optional<String> current) {
      return new NewObject(attributes, etag, condition, later, encryption, bucket, current);
    }
  }

  /// Tells scans for unreferenced segments that a manifest or a link has been copied.
  ///
  /// @param account that of the objects to which it refers
  default void copiedReference(Caller caller, String account) throws InterruptedException {}

  /// Keeps scans from removing the parts of an upload until its next manifest is stored.
  ///
  /// @param mark that of the record which refers to the parts now
  /// @return the deadline of the manifest; empty if the parts may be gone already
  default Optional<Timestamp> reserveParts(
      Caller caller, String upload, Optional<LedgerMark> mark, PartsCheck check)
      throws InterruptedException {
    return Optional.of(ManifestWrite.deadline(Timestamp.of(caller.at())));
  }

  /// Reads the open upload or the manifest that has kept some parts so far.
  @FunctionalInterface
  interface PartsCheck {
    boolean areStillReferenced() throws InterruptedException;
  }

  /// Whether an object that was read is encrypted, or any of its segments is.
  default boolean hasEncryptedContent(Caller caller, Found found) throws InterruptedException {
    return found.isEncrypted();
  }

  /// The result of a write.
  ///
  /// @param etag the body's MD5, in hexadecimal; with SSE-C other digits of that length
  /// @param at the object's timestamp
  /// @param isVersion whether it is a version, with that timestamp as its name
  record Stored(String etag, Timestamp at, boolean isVersion, Encryption encryption) {
    public Stored(String etag, Timestamp at, boolean isVersion) {
      this(etag, at, isVersion, Encryption.NONE);
    }

    public Stored(String etag, Timestamp at) {
      this(etag, at, false);
    }

    /// The same result with another ETag.
    public Stored withEtag(String other) {
      return new Stored(other, at, isVersion, encryption);
    }
  }

  /// The result of a change of metadata.
  ///
  /// @param attributes the attributes that belong to the object's body. If they contain a
  ///     [Symlink], the link itself was changed, not its target
  record Changed(Headers attributes) {}

  /// The result of a deletion.
  ///
  /// @param marker the delete marker that was written, or that was the deleted version
  record Deleted(Optional<VersionId> marker) {
    public static final Deleted WITHOUT_MARKER = new Deleted(Optional.empty());

    static Deleted marked(VersionId marker) {
      return new Deleted(Optional.of(marker));
    }
  }
}
