package org.martlet.storageservice.sync;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Replica;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.Archive;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.CustomerKeyFailure;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.content.ContentRepair;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.Manifest;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.large.References;
import org.martlet.storageservice.object.ContainerVersioning;
import org.martlet.storageservice.object.ForeignWrites;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Symlink;
import org.martlet.storageservice.seal.Encryption;

/// Stores what container sync brings, with the sender's timestamps. These are a tenant's writes:
/// they pass all layers, with quotas, policies and the container's encryption.
///
/// Only ticks are compared, since clusters show each other no offsets. Within one tick a deletion
/// wins. What is not newer is not written, and that ends loops between clusters.
///
/// - Errors: a [Failure], or the caller's own exception. A refusal is never `CONFLICT` or
///   `MISSING`, which senders take for a successful deletion.
/// - Threads: any; blocks.
///
/// @param objects the uppermost layer
public record SyncedWrites(
    Objects objects, ForeignWrites records, ContentRepair repair, ObjectAccess access) {

  private static final Duration AHEAD = Duration.ofMinutes(5);

  /// The [Replica#from] of a copy that lies just above the tombstone of an earlier container.
  private static final String REVIVED = "sync-revived";

  /// Places within a tick, see [ForeignClock#of].
  private static final int OF_BODY = 0;

  private static final int OF_DELETION = 999;

  /// @return empty if the name has a state that is as new; the body is then not read
  public Optional<Stored> put(
      Caller caller, ObjectPath path, Timestamp at, NewObject object, Body body)
      throws InterruptedException {
    ContainerInfo container = access.writable(caller, path);
    mustAdmit(caller, container, at);
    ObjectHead held = records.lookEvenIfLost(caller, path);
    // A body replaces the same write, or an earlier one, whose bytes are lost here.
    boolean mends =
        held.stored().ticks() >= at.ticks()
            && held.data().ticks() <= at.ticks()
            && isLost(caller, path, held);
    boolean isOutranked = !mends && held.stored().ticks() >= at.ticks();
    if (isOutranked && (held.isLost() || !isOfEarlierContainer(held, container))) {
      return Optional.empty();
    }
    Timestamp clock = isOutranked ? Timestamp.ofTicks(held.stored().ticks() + 1) : at;
    Replica mark =
        new Replica(clock.ticks(), isOutranked ? REVIVED : "sync", Timestamp.of(caller.at()));
    NewObject marked =
        object.with(object.attributes().copy().set(Attributes.REPLICA, mark.text()), object.etag());
    Dated dated = Dated.of(caller, clock, OF_BODY);
    try {
      return Optional.of(
          objects.write(mends ? dated.above(held.data()) : dated, path, marked, body));
    } catch (KeyFailure locked) {
      // Unlike an outage, this must not hold up the sender's other objects.
      boolean lasts =
          locked.reason() == KeyFailure.Reason.NOT_CONFIGURED
              && object.encryption() instanceof Encryption.ServerKey;
      throw lasts
          ? new Failure(
              Failure.Kind.INVALID, requireNonNullElse(locked.text(), "The version is locked."))
          : locked;
    }
  }

  /// Whether the name has lost its record, its parts or its fragments. A sender must send it again.
  public boolean isLost(Caller caller, ObjectPath path) throws InterruptedException {
    return isLost(caller, path, records.lookEvenIfLost(caller, path));
  }

  private boolean isLost(Caller caller, ObjectPath path, ObjectHead held)
      throws InterruptedException {
    return held.isLost()
        || (repair.ownsBytes(held) && repair.damage(caller, path, held).isPresent());
  }

  private ObjectHead look(Caller caller, ObjectPath path) throws InterruptedException {
    return ForeignWrites.unlessLost(() -> records.lookSettled(caller, path, Optional.empty()));
  }

  /// Such a tombstone says nothing about the container that has its name now.
  static boolean isOfEarlierContainer(ObjectHead held, ContainerInfo container) {
    return !held.isLive()
        && !ForeignClock.is(held.data())
        && !held.data().isAfter(container.life());
  }

  /// Whether its clock is later than its body is.
  static boolean isRevived(ObjectHead held) {
    return Replica.of(held).filter(mark -> mark.from().equals(REVIVED)).isPresent();
  }

  /// Carries out a POST that travels as a PUT, if its body is here. So the object keeps its tags,
  /// ACL and ETag, and the PUT is then no longer new.
  ///
  /// @param written when the sender's body was
  public void post(
      Caller caller,
      ObjectPath path,
      Timestamp at,
      Timestamp written,
      NewObject object,
      boolean isManifest)
      throws InterruptedException {
    ContainerInfo container = access.writable(caller, path);
    mustAdmit(caller, container, at);
    ObjectHead held = look(caller, path);
    long known = held.stored().ticks();
    if (!held.isLive()
        || held.hasExpired(Timestamp.of(caller.at()), false)
        || Symlink.of(held.attributes()).isPresent()
        || written.ticks() > known
        || known >= at.ticks()) {
      return;
    }
    Found own;
    try {
      own = records.read(caller, path, Reading.head().withVersion(VersionId.NULL));
    } catch (CustomerKeyFailure | KeyFailure unreadable) {
      return;
    }
    own.discard();
    boolean isSame =
        (own.attributes().contains(Attributes.SLO_FLAG) == isManifest
                && object.etag().equals(Optional.of(own.head().etag())))
            || container.mirrors().containerSync().stream()
                .flatMap(mirror -> Delivery.etagThere(mirror, held).stream())
                .anyMatch(etag -> object.etag().equals(Optional.of(etag)));
    if (isSame && (own.isEncrypted() || !(object.encryption() instanceof Encryption.ServerKey))) {
      Headers metadata = new Headers();
      object
          .attributes()
          .forEach(
              (name, value) -> {
                if (Outgoing.travels(name)) {
                  metadata.set(name, value);
                }
              });
      objects.updateMetadata(Dated.of(caller, at, OF_BODY), path, metadata);
    }
  }

  /// As the other `put`, for a static large object, whose segments need not be here yet.
  public Optional<Stored> put(
      Caller caller, ObjectPath path, Timestamp at, NewObject object, List<ManifestEntry> entries)
      throws InterruptedException {
    Manifest manifest = Manifest.of(entries.stream().map(new SyncSegments(path)::arrived).toList());
    new References(objects, access).mustAllow(caller, path, manifest);
    Headers attributes = object.attributes().copy();
    LargeObjects.Text text = LargeObjects.asStored(manifest, attributes);
    return put(caller, path, at, object.with(attributes, Optional.of(text.etag())), text.body());
  }

  /// @return false if the name has a state that is as new
  /// @throws Failure `MISSING` if there was no object; the tombstone is stored
  public boolean delete(Caller caller, ObjectPath path, Timestamp at) throws InterruptedException {
    mustAdmit(caller, access.deletable(caller, path), at);
    ObjectHead held = records.lookEvenIfLost(caller, path);
    boolean isNews =
        (held.isLive() || held.isLost())
            ? at.ticks() >= held.data().ticks()
                && !isStaleExpiry(access.containerOf(path), held, at)
            : at.ticks() > held.stored().ticks();
    if (isNews) {
      objects.delete(Dated.of(caller, at, OF_DELETION), path);
    }
    return isNews;
  }

  /// Whether a copy has expired there that lacked the last change here. Such a tombstone is later
  /// than that change, but must not undo it. It is known by its whole second.
  private static boolean isStaleExpiry(ContainerInfo container, ObjectHead held, Timestamp at) {
    boolean isAsItCame =
        Replica.of(held).filter(mark -> mark.ticks() == held.stored().ticks()).isPresent();
    return at.ticks() % Timestamp.TICKS_PER_SECOND == 0
        && !isAsItCame
        && container.mirrors().containerSync().stream()
            .anyMatch(mirror -> !Delivery.of(mirror, held).equals(Optional.of(Delivery.ARRIVED)));
  }

  private static void mustAdmit(Caller caller, ContainerInfo container, Timestamp at) {
    if (at.ticks() == 0) {
      throw new Failure(Failure.Kind.INVALID, "Container sync needs an X-Timestamp after 0.");
    }
    if (at.toInstant().isAfter(caller.at().plus(AHEAD))) {
      throw new Failure(
          Failure.Kind.UNAVAILABLE,
          "X-Timestamp is over five minutes ahead: check the clocks of both clusters.");
    }
    if (ContainerVersioning.of(container) != Versioning.NEVER
        || Archive.of(container).isPresent()) {
      throw new Failure(
          Failure.Kind.DENIED, "Container sync cannot write into a container that keeps versions.");
    }
    if (BucketImport.isOpenIn(container)) {
      throw new Failure(
          Failure.Kind.UNAVAILABLE, "Container sync waits until the container's import has ended.");
    }
  }

  /// A caller whose write has a given clock.
  private record Dated(Caller caller, Optional<Timestamp> givenClock) implements Caller {

    /// Senders repeat a write, also at the same time. Each gets an offset of its own, so that two
    /// encryptions of one body never share a clock.
    static Dated of(Caller caller, Timestamp at, int place) {
      return new Dated(
          caller,
          Optional.of(
              ForeignClock.of(at.ticks(), place, caller.transactionId().hashCode(), false)));
    }

    /// This caller with a clock that also beats another copy of the same tick.
    Dated above(Timestamp other) {
      return ForeignClock.is(other)
          ? new Dated(caller, givenClock.map(own -> ForeignClock.above(own, other)))
          : this;
    }

    @Override
    public String transactionId() {
      return caller.transactionId();
    }

    @Override
    public Instant at() {
      return caller.at();
    }

    /// The container may have changed since the first look.
    @Override
    public void must(Effect effect, ContainerInfo container) {
      caller.must(effect, container);
      if (!effect.action().reads()) {
        mustAdmit(caller, container, givenClock.orElseThrow());
      }
    }

    @Override
    public boolean may(Effect effect, ContainerInfo container) {
      return caller.may(effect, container);
    }

    @Override
    public boolean isDenied(Effect effect, ContainerInfo container) {
      return caller.isDenied(effect, container);
    }

    @Override
    public boolean needsTags(ContainerInfo container) {
      return caller.needsTags(container);
    }

    @Override
    public void concerns(int policyIndex) {
      caller.concerns(policyIndex);
    }
  }
}
