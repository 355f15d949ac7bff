package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.ContentRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.seal.Encryption;
import org.martlet.storageservice.seal.Frames;
import org.martlet.storageservice.seal.SealedHead;
import org.martlet.storageservice.seal.Seals;

/// One read of an encrypted object. It decides the conditions and ranges, as a device does for
/// other objects.
///
/// The request for the head brings the frames that are likely to be needed. Others take a further
/// request, whose response counts only if it has the same body.
final class EncryptedRead {
  private static final RangeRequest FIRST_FRAME = RangeRequest.of(new ByteRange(0, Frames.STORED));
  private static final RangeRequest ALL_FRAMES = new RangeRequest("bytes=0-");

  private final BodyStore below;
  private final ObjectTarget target;
  private final Reading how;
  private final Timestamp now;
  private final Found stored;

  /// Whether the body of the first response has found its reader.
  private boolean isTaken;

  /// @param stored the response to the first request; this reads or discards its body
  EncryptedRead(BodyStore below, ObjectTarget target, Reading how, Timestamp now, Found stored) {
    this.below = below;
    this.target = target;
    this.how = how;
    this.now = now;
    this.stored = stored;
  }

  /// The first request. A client that validates its cache will probably need no body.
  static Reading forLikelyFrames(Reading how) {
    Conditions conditions = how.conditions();
    if (how.range().isPresent()) {
      return asking(how, Frames.around(how.range().get()));
    }
    boolean validates =
        conditions.ifNoneMatch().isPresent() || conditions.ifModifiedSince().isPresent();
    return validates ? asking(how, FIRST_FRAME) : how;
  }

  /// A first request that has whatever is needed, for an object that changes fast.
  static Reading forAllFrames(Reading how) {
    return asking(how, ALL_FRAMES);
  }

  private static Reading asking(Reading how, RangeRequest frames) {
    return how.with(how.selection().withEncryptedRange(Optional.of(frames)));
  }

  /// @return empty if the object was replaced between two requests
  Optional<Found> open(Seals seals) throws InterruptedException {
    try {
      return open(seals.head(target.path(), stored.attributes()));
    } finally {
      if (!isTaken) {
        stored.discard();
      }
    }
  }

  private Optional<Found> open(SealedHead head) throws InterruptedException {
    Encryption mode = head.encryption();
    if (mode instanceof Encryption.Customer customer && how.keys().use() == ReadingKeys.Use.ALL) {
      mode = customer.unlockedBy(how.customerKey());
    }
    Headers attributes = how.usesKeys() ? head.open() : head.clear();
    if (mode instanceof Encryption.None) {
      isTaken = true;
      return Optional.of(stored.showing(stored.result(), attributes, stored.body()));
    }
    attributes.remove("Content-Range").set("Content-Length", head.size());
    Found found =
        new Found(Found.Result.WHOLE, attributes, Body.empty(), target.path(), false, mode);
    int status =
        how.conditions().equals(Conditions.NONE) ? 200 : how.selection().status(found.head());
    if (status != 200) {
      return Optional.of(
          RangedRead.without(
              found, status == 304 ? Found.Result.UNCHANGED : Found.Result.CONDITION_FAILED));
    }
    return how.withBody() ? content(found, head) : Optional.of(found);
  }

  private Optional<Found> content(Found found, SealedHead head) throws InterruptedException {
    long frames = Frames.storedSize(head.size());
    long total =
        stored.result() == Found.Result.WHOLE
            ? stored.body().length()
            : stored.head().size().orElse(-1);
    long appendix = total - frames;
    if (found.attributes().contains(Attributes.SLO_FLAG) ? appendix <= 0 : appendix != 0) {
      throw Seals.damaged(target.path(), "it has " + total + " bytes, and its frames " + frames);
    }
    if (!how.usesKeys()) {
      return appendix == 0
          ? Optional.of(found)
          : select(
              found,
              appendix,
              range -> fetch(new ByteRange(frames + range.start(), frames + range.end())));
    }
    return select(found, head.size(), range -> decrypt(head, range));
  }

  private Optional<Found> select(Found found, long size, RangedRead.Ranges content)
      throws InterruptedException {
    return new RangedRead(
            RangedRead.rangeOf(how, found, now), target.transactionId() + stored.head().etag())
        .select(found, size, content);
  }

  private Optional<Body> decrypt(SealedHead head, ByteRange range) throws InterruptedException {
    SealedHead.Decryption decryption = head.decryption(how.customerKey());
    ByteRange needed = Frames.around(range, head.size());
    if (!isTaken) {
      isTaken = true;
      long start =
          ContentRange.parse(stored.attributes().get("Content-Range"))
              .map(ContentRange::first)
              .orElse(0L);
      if (stored.isContent()
          && start <= needed.start()
          && needed.end() <= start + stored.body().length()) {
        return stored.begins()
            ? Optional.of(decryption.of(stored.body(), start, range))
            : Optional.empty();
      }
      stored.discard();
    }
    return fetch(needed).map(frames -> decryption.of(frames, needed.start(), range));
  }

  /// The attribute has a salt that is new for each body, and that a move between policies keeps.
  private boolean hasSameFrames(Found other) {
    return stored
        .attributes()
        .getOr(Attributes.CRYPTO, "")
        .equals(other.attributes().get(Attributes.CRYPTO));
  }

  /// Reads stored bytes of the same body; empty if it is gone.
  private Optional<Body> fetch(ByteRange bytes) throws InterruptedException {
    ObjectHead first = stored.head();
    Optional<VersionId> version =
        target.versioning() == Versioning.NEVER ? how.version() : Optional.of(first.version());
    Reading exactly =
        Reading.content().with(how.consistency()).withVersion(version).withRange(bytes);
    try {
      Found found = below.read(target, exactly, now, admitted -> {});
      if (found.result() == Found.Result.PART && hasSameFrames(found) && found.begins()) {
        return Optional.of(found.body());
      }
      found.discard();
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.MISSING) {
        throw failure;
      }
    }
    return Optional.empty();
  }
}
