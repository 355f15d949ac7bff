package org.martlet.storageservice.object;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.ClearMetadataFailure;
import org.martlet.storageservice.container.CustomerKeyFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.object.Objects.Deleted;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;
import org.martlet.storageservice.seal.Encryption;
import org.martlet.storageservice.seal.SealedHead;
import org.martlet.storageservice.seal.Sealer;
import org.martlet.storageservice.seal.Seals;

/// Encrypts the objects that ask for it, and opens those that are encrypted. Above it everything is
/// plaintext, and no attribute of encryption passes it in either direction.
///
/// - Source: `docs/internals/encryption.md`.
public final class EncryptingStore implements BodyStore {
  /// How often metadata is sent while rivals replace the body.
  private static final int POSTS = 8;

  private final BodyStore below;
  private final Seals seals;
  private final DefaultEncryption defaults;
  private final TimestampSource timestamps;
  private final SharedMemory heap;

  public EncryptingStore(
      BodyStore below,
      Seals seals,
      DefaultEncryption defaults,
      TimestampSource timestamps,
      SharedMemory heap) {
    this.below = below;
    this.seals = seals;
    this.defaults = defaults;
    this.timestamps = timestamps;
    this.heap = heap;
  }

  /// The same over another store.
  EncryptingStore over(BodyStore other) {
    return new EncryptingStore(other, seals, defaults, timestamps, heap);
  }

  @Override
  public Found read(ObjectTarget target, Reading how, Timestamp now, Consumer<Headers> admission)
      throws InterruptedException {
    Reading asked = EncryptedRead.forLikelyFrames(how);
    for (int attempt = 0; attempt < 2; attempt++) {
      Found stored = below.read(target, asked, now, admission);
      if (!Seals.areIn(stored.attributes())) {
        return stored;
      }
      Optional<Found> found = new EncryptedRead(below, target, how, now, stored).open(seals);
      if (found.isPresent()) {
        return found.get();
      }
      asked = EncryptedRead.forAllFrames(how);
    }
    throw Failure.unavailable("the encrypted object changed during each attempt to read it");
  }

  @Override
  public Stored put(ObjectTarget target, NewObject wanted, Content plain)
      throws InterruptedException {
    mustBePlaintext(wanted.attributes());
    ObjectPath path = target.path();
    ObjectPath bucket = wanted.bucket().orElse(path);
    NewObject object = wanted.onlyIf(onPlaintext(path, wanted.condition()));
    Encryption how =
        object.encryption() instanceof Encryption.ByDefault
            ? defaults.of(bucket)
            : object.encryption();
    if (how instanceof Encryption.None) {
      return below.put(target, object, plain);
    }
    Sealer sealer = seals.begin(path, bucket, how, object.attributes());
    try (var frames =
        new EncryptedContent(plain, sealer, heap.part(Payer.writersOf(bucket.account())))) {
      NewObject sealed =
          object
              .with(sealer.head(), Optional.empty())
              .withLater(() -> sealer.trailer(frames.md5(), object.completed(frames.md5())));
      Stored stored = below.put(target, sealed, frames);
      return new Stored(sealer.etag(plain.etag()), stored.at(), stored.isVersion(), how);
    }
  }

  /// Metadata is sealed if the body is. Devices refuse clear metadata for an encrypted body, which
  /// may have come since the read, and gone again before the next one.
  @Override
  public Headers post(ObjectTarget target, Headers metadata, Optional<Found> seen)
      throws InterruptedException {
    mustBePlaintext(metadata);
    boolean isLikelyClear =
        seen.isPresent()
            ? seen.get().encryption() instanceof Encryption.None
            : !defaults.keys().isConfigured();
    Optional<Found> stored = isLikelyClear ? seen : Optional.of(storedHead(target, seen));
    for (int attempt = 0; attempt < POSTS; attempt++) {
      try {
        return postOnto(target, metadata, stored);
      } catch (ClearMetadataFailure refused) {
        if (isEncrypted(stored)) {
          throw refused;
        }
        Optional<Timestamp> before = stored.map(found -> found.head().data());
        stored = Optional.of(storedHead(target, seen));
        if (!isEncrypted(stored) && before.equals(stored.map(found -> found.head().data()))) {
          throw refused;
        }
      }
    }
    throw Failure.unavailable("the encrypted object changed during each attempt to update it");
  }

  private Headers postOnto(ObjectTarget target, Headers metadata, Optional<Found> stored)
      throws InterruptedException {
    Headers sent = isEncrypted(stored) ? sealed(target, metadata, stored.orElseThrow()) : metadata;
    Headers kept = below.post(target, sent, stored);
    if (!Seals.areIn(kept)) {
      return kept;
    }
    SealedHead head = seals.head(target.path(), kept);
    return isEncrypted(stored) ? head.open() : head.clear();
  }

  /// With `X-Object-Manifest`, a POST could give other content to the owner of a customer's key.
  private Headers sealed(ObjectTarget target, Headers metadata, Found stored) {
    SealedHead head = seals.head(target.path(), stored.attributes());
    if (head.encryption() instanceof Encryption.Customer) {
      throw CustomerKeyFailure.missing();
    }
    return head.sealPost(metadata);
  }

  private static boolean isEncrypted(Optional<Found> stored) {
    return stored.isPresent() && stored.get().attributes().contains(Attributes.CRYPTO);
  }

  private Found storedHead(ObjectTarget target, Optional<Found> seen) throws InterruptedException {
    Reading head =
        seen.map(found -> Reading.head().newest().withVersion(found.head().version()))
            .orElseGet(Reading::head);
    Found stored = below.read(target, head, timestamps.next(), admitted -> {});
    stored.discard();
    return stored;
  }

  @Override
  public Deleted delete(ObjectTarget target, Optional<WriteCondition> condition)
      throws InterruptedException {
    return below.delete(target, onPlaintext(target.path(), condition));
  }

  private static void mustBePlaintext(Headers attributes) {
    if (Seals.areIn(attributes)) {
      throw new Failure(Failure.Kind.INVALID, "The attributes of encryption cannot be set.");
    }
  }

  private Optional<WriteCondition> onPlaintext(
      ObjectPath path, Optional<WriteCondition> condition) {
    return condition.map(wanted -> new OnPlaintext(wanted, seals, path));
  }

  /// Shows a condition the current object as a read would.
  private record OnPlaintext(WriteCondition wanted, Seals seals, ObjectPath path)
      implements WriteCondition {
    @Override
    public void mustHold(Optional<CurrentObject> found) {
      if (found.isPresent() && Seals.areIn(found.get().stored())) {
        SealedHead head = seals.head(path, found.get().stored());
        wanted.mustHold(CurrentObject.in(wanted.needsKeys() ? head.open() : head.clear()));
      } else {
        wanted.mustHold(found);
      }
    }

    @Override
    public OptionalLong deleteAt() {
      return wanted.deleteAt();
    }
  }
}
