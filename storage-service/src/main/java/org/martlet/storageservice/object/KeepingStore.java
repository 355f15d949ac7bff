package org.martlet.storageservice.object;

import java.util.Optional;
import java.util.function.Consumer;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Objects.Deleted;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;
import org.martlet.storageservice.seal.Encryption;
import org.martlet.storageservice.seal.SealedHead;
import org.martlet.storageservice.seal.Seals;

/// Stores a copy of an object onto itself without its body, if the stores below would only write
/// the same content under the same key into the same policy. It is a PUT like any other, which a
/// device takes only if it has those bytes. If that fails, the body is sent after all.
///
/// - Source: `docs/adr/0082-a-copy-keeps-its-body.md`.
public final class KeepingStore implements BodyStore {
  private final BodyStore below;
  private final CodingStore coded;
  private final ObjectWriter writer;
  private final Seals seals;
  private final DefaultEncryption defaults;
  private final ObjectConfig config;

  public KeepingStore(
      BodyStore below,
      CodingStore coded,
      ObjectWriter writer,
      Seals seals,
      DefaultEncryption defaults,
      ObjectConfig config) {
    this.below = below;
    this.coded = coded;
    this.writer = writer;
    this.seals = seals;
    this.defaults = defaults;
    this.config = config;
  }

  @Override
  public Stored put(ObjectTarget target, NewObject object, Content content)
      throws InterruptedException {
    // A short body costs less than a further read of the record.
    boolean mayStay =
        object.repeats().isPresent()
            && content.length() > config.wholeBody().bytes()
            && target.versioning() == Versioning.NEVER
            && object.condition().isEmpty();
    Optional<Stored> kept = mayStay ? keep(target, object) : Optional.empty();
    return kept.isPresent() ? kept.get() : below.put(target, object, content);
  }

  private Optional<Stored> keep(ObjectTarget target, NewObject object) throws InterruptedException {
    BackendAnswer found = writer.read(target, Optional.empty());
    if (!found.isSuccess() || found.isLost() || !isInPlace(target, object, found.head())) {
      return Optional.empty();
    }
    Encryption how =
        object.encryption() instanceof Encryption.ByDefault
            ? defaults.of(target.path())
            : object.encryption();
    Optional<Put> put = command(target, object, how, found.head());
    if (put.isEmpty()) {
      return Optional.empty();
    }
    Timestamp at;
    try {
      at = writer.put(target, put.get(), Optional.empty(), round -> round.send(new byte[0]));
    } catch (Failure refused) {
      // Devices have another body by now.
      return Optional.empty();
    }
    if (!isInPlace(target, object, found.head())) {
      coded.reportMisplaced(target, at);
    }
    return Optional.of(new Stored(object.repeats().orElseThrow(), at, false, how));
  }

  /// Whether the stored body lies where a new one would go.
  private boolean isInPlace(ObjectTarget target, NewObject object, ObjectHead stored) {
    Headers wanted = object.attributes();
    try {
      return Attributes.storageClass(wanted).equals(Attributes.storageClass(stored.attributes()))
          && coded
              .destination(target, wanted, stored.size().orElse(-1))
              .map(StoragePolicy::index)
              .equals(CodedBody.in(stored.attributes()).map(CodedBody::policy));
    } catch (Failure unknown) {
      return false;
    }
  }

  /// Empty if the stored body is another one than the copy has read, or has another encryption.
  private Optional<Put> command(
      ObjectTarget target, NewObject object, Encryption how, ObjectHead stored) {
    SealedHead head = seals.head(target.path(), stored.attributes());
    if (head.encryption() instanceof Encryption.None) {
      return (how instanceof Encryption.None && isSource(object, stored.attributes()))
          ? Optional.of(command(object.attributes().copy(), object.repeats().orElseThrow(), stored))
          : Optional.empty();
    }
    return head.sealAgain(target.path(), how, object.attributes())
        .filter(attributes -> isSource(object, head.open()))
        .map(attributes -> command(attributes, head.storedEtag(), stored));
  }

  private static boolean isSource(NewObject object, Headers shown) {
    return object.repeats().orElseThrow().equals(Conditions.unquoted(shown.getOr("ETag", "")))
        && shown
            .getOr(Attributes.CHECKSUM, "")
            .equals(object.attributes().get(Attributes.CHECKSUM));
  }

  private static Put command(Headers attributes, String etag, ObjectHead stored) {
    CodedBody.in(stored.attributes())
        .ifPresent(body -> attributes.set(Attributes.CODED, body.text()));
    Transfer kept = Transfer.kept(etag, stored.size().orElseThrow());
    return new Put(Versioning.NEVER, Optional.empty(), attributes, Register.in(attributes), kept);
  }

  @Override
  public Found read(ObjectTarget target, Reading how, Timestamp now, Consumer<Headers> admission)
      throws InterruptedException {
    return below.read(target, how, now, admission);
  }

  @Override
  public Headers post(ObjectTarget target, Headers metadata, Optional<Found> seen)
      throws InterruptedException {
    return below.post(target, metadata, seen);
  }

  @Override
  public Deleted delete(ObjectTarget target, Optional<WriteCondition> condition)
      throws InterruptedException {
    return below.delete(target, condition);
  }
}
