package org.martlet.storageservice.object;

import java.util.Optional;
import java.util.stream.IntStream;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.digest.Md5Groups;
import org.martlet.storageservice.object.Encrypter.Result;
import org.martlet.storageservice.seal.Encryption;

/// Reads a version as it is stored, and writes it through the [EncryptingStore] as its next form.
/// No device commits before the content has shown the MD5 with which it was first written.
public record InPlaceEncrypter(
    CodingStore coded,
    EncryptingStore encrypting,
    DefaultEncryption defaults,
    Md5Groups hashing,
    TimestampSource timestamps) {

  /// Encrypts the content that a version stands for.
  public interface Segments {
    /// @param stored the version's clear attributes
    /// @return a new value for [Attributes#SLO_ENCRYPTION]; empty to leave it
    Optional<String> encrypt(Headers stored) throws InterruptedException;
  }

  /// See [Encrypter#encrypt].
  ///
  /// @param bucket of the object whose content this version is. Its default counts for a part, and
  ///     for a segment whose container has none
  public Result encrypt(
      ObjectPath path, VersionId version, ObjectPath bucket, Segments segments, Budget budget)
      throws InterruptedException {
    try {
      StoredVersion stored =
          StoredVersion.of(defaults.access(), path, version, Encrypter.TRANSACTION, timestamps);
      ObjectHead head = stored.head(coded);
      Optional<String> noted = segments.encrypt(head.attributes());
      if (noted.isEmpty() && isWhollyEncrypted(head.attributes())) {
        return Result.ENCRYPTED_BEFORE;
      }
      Found found = stored.open(encrypting);
      boolean isStatic = noted.isPresent() || found.attributes().contains(Attributes.SLO_FLAG);
      if (isStatic && !found.head().data().equals(head.data())) {
        found.body().close();
        throw new Failure(Failure.Kind.RIVAL, "It changed while its segments were encrypted.");
      }
      rewrite(stored.target(), found, scope(path, bucket), noted, budget);
      return Result.ENCRYPTED_NOW;
    } catch (Failure failure) {
      return switch (failure.kind()) {
        case MISSING -> Result.MISSING;
        case WRONG_DIGEST ->
            throw new Failure(
                failure.kind(),
                "Its content does not have the MD5 of its ETag, so it stays as it is.");
        default -> throw StoredVersion.withoutClient(failure);
      };
    }
  }

  /// A POST that meets a rewrite can leave clear metadata on an encrypted body.
  private static boolean isWhollyEncrypted(Headers stored) {
    return stored.contains(Attributes.CRYPTO)
        && (stored.contains(Attributes.CRYPTO_META)
            || IntStream.range(0, stored.size())
                .mapToObj(stored::nameAt)
                .noneMatch(
                    name -> Attributes.kind(name).isReplacedByPost() && Attributes.isSecret(name)));
  }

  private ObjectPath scope(ObjectPath path, ObjectPath bucket) {
    ObjectPath own = UploadNames.bucketOf(path);
    boolean isPart = UploadNames.ownerOf(path.account()).isPresent();
    return isPart || defaults.of(own) instanceof Encryption.None ? bucket : own;
  }

  private void rewrite(
      ObjectTarget target, Found found, ObjectPath bucket, Optional<String> noted, Budget budget)
      throws InterruptedException {
    // The limit for new objects may have been lowered since.
    try (ClientContent content =
        new Intake(new ByteSize(Long.MAX_VALUE), hashing).open(found.body())) {
      Headers attributes = StoredVersion.attributes(found.head());
      noted.ifPresent(text -> attributes.set(Attributes.SLO_ENCRYPTION, text));
      Objects.NewObject same =
          new Objects.NewObject(attributes, Optional.of(found.head().etag()))
              .encrypted(mode(found, bucket))
              .inScopeOf(bucket);
      encrypting
          .over(coded.rewriting(found.head()).fallingBack())
          .put(target, same, new PacedContent(content, budget));
    } finally {
      found.body().close();
    }
  }

  private Encryption mode(Found found, ObjectPath bucket) {
    Encryption mode =
        found.encryption() instanceof Encryption.None ? defaults.of(bucket) : found.encryption();
    return mode instanceof Encryption.None ? Encryption.SERVER_KEY : mode;
  }
}
