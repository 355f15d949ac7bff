package org.martlet.proxyserver.service.object;

import java.util.Optional;
import java.util.stream.IntStream;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.proxyserver.service.container.ContainerInfo;
import org.martlet.proxyserver.service.container.Failure;
import org.martlet.proxyserver.service.digest.Md5Workers;
import org.martlet.proxyserver.service.seal.Encryption;

/// Reads a version as it is stored, and writes it through the [EncryptingStore] as its next form.
/// No device commits before the content has shown the MD5 with which it was first written.
public record InPlaceEncrypter(
    CodingStore coded,
    EncryptingStore encrypting,
    DefaultEncryption defaults,
    Md5Workers hashing,
    TimestampSource timestamps)
    implements Encrypter {

  @Override
  public Result encrypt(ObjectPath path, VersionId version, Budget budget)
      throws InterruptedException {
    ContainerInfo container = defaults.access().containerOf(path);
    if (!container.exists()) {
      return Result.MISSING;
    }
    ObjectTarget target =
        new ObjectTarget(path, container.policy(), TRANSACTION, true, Versioning.NEVER);
    try {
      Found stored = read(coded, target, Reading.head().withVersion(version));
      stored.discard();
      if (isWhollyEncrypted(stored.attributes())) {
        return Result.ENCRYPTED_BEFORE;
      }
      rewrite(target, read(encrypting, target, Reading.content().withVersion(version)), budget);
      return Result.ENCRYPTED_NOW;
    } catch (Failure failure) {
      return switch (failure.kind()) {
        case MISSING -> Result.MISSING;
        case WRONG_DIGEST ->
            throw new Failure(
                failure.kind(),
                "Its content does not have the MD5 of its ETag, so it stays as it is.");
        case CLIENT_GONE, CLIENT_TOO_SLOW -> throw new Failure(Failure.Kind.UNAVAILABLE);
        default -> throw failure;
      };
    }
  }

  private Found read(BodyStore store, ObjectTarget target, Reading how)
      throws InterruptedException {
    return store.read(target, how, timestamps.next(), registers -> {});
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

  private void rewrite(ObjectTarget target, Found found, Budget budget)
      throws InterruptedException {
    // The limit for new objects may have been lowered since.
    try (ClientContent content =
        new Intake(new ByteSize(Long.MAX_VALUE), hashing).open(found.body())) {
      ObjectPath bucket = UploadNames.bucketOf(target.path());
      Headers attributes =
          found
              .attributes()
              .copy()
              .removeIf(
                  name ->
                      !Attributes.kind(name).isStored() && !FieldName.same(name, "Content-Type"));
      Objects.NewObject same =
          new Objects.NewObject(attributes, Optional.of(found.head().etag()), false)
              .encrypted(mode(found, bucket))
              .inScopeOf(bucket);
      encrypting
          .over(coded.rewriting(found.head()).fallingBack())
          .put(target, same, new Paced(content, budget));
    } finally {
      found.body().close();
    }
  }

  private Encryption mode(Found found, ObjectPath bucket) {
    Encryption mode =
        found.encryption() instanceof Encryption.None ? defaults.of(bucket) : found.encryption();
    return mode instanceof Encryption.None ? Encryption.SERVER_KEY : mode;
  }

  private record Paced(Content content, Budget budget) implements Content {
    @Override
    public long length() {
      return content.length();
    }

    @Override
    public Optional<byte[]> whole(ByteSize enough) throws InterruptedException {
      awaitTurn();
      Optional<byte[]> whole = content.whole(enough);
      whole.ifPresent(bytes -> budget.owe(bytes.length));
      return whole;
    }

    @Override
    public Chunk read() throws InterruptedException {
      awaitTurn();
      Chunk chunk = content.read();
      budget.owe(chunk.size());
      return chunk;
    }

    private void awaitTurn() throws InterruptedException {
      try {
        budget.takeBytes(1);
      } catch (ReplicaFault stopped) {
        throw new InterruptedException();
      }
    }

    @Override
    public String etag() throws InterruptedException {
      return content.etag();
    }
  }
}
