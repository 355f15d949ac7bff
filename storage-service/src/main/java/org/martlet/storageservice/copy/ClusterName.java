package org.martlet.storageservice.copy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.remote.SourceAcl;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.object.ContainerVersioning;
import org.martlet.storageservice.object.ForeignWrites;
import org.martlet.storageservice.object.ForeignWrites.Slot;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.ReadThrough;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.seal.Seals;

/// A name of this cluster, with the source from which it is imported.
record ClusterName(Copies cluster, Caller caller, ObjectPath path, BucketImport of, Source source)
    implements LocalName {
  ContainerInfo container() {
    return cluster.containers().info(path);
  }

  /// The attributes that the copy of a version must have.
  Headers translate(SourceVersion version, Optional<SourceAcl> acl) throws SourceFault {
    var protections = new Protections(this, version);
    protections.mustHaveKnownLocks();
    Headers all = SourceAttributes.of(version, source.tags(version), acl, container());
    return protections.losesLocks()
        ? all.remove(Register.RETENTION.header()).remove(Register.LEGAL_HOLD.header())
        : all;
  }

  /// Prepares the bucket for a copy with this ACL.
  void allowAcl(Optional<String> acl) throws InterruptedException {
    if (acl.filter(PublicAcl::isOpen).isPresent()) {
      cluster.containers().allowOpenObjects(caller, UploadNames.bucketOf(path), acl.orElseThrow());
    }
  }

  @Override
  public Held current() throws InterruptedException {
    try {
      return held(cluster.writes().look(caller, path, Optional.empty()));
    } catch (LostFailure lost) {
      ObjectHead head = cluster.writes().lookEvenIfLost(caller, path);
      return new Held(Held.Kind.BODY, head.data(), false, "", head.madeCurrent());
    }
  }

  @Override
  public Held look(VersionId version) throws InterruptedException {
    return held(ForeignWrites.unlessLost(() -> record(version)));
  }

  /// The parts, or the erasure-coded body, that a copy has lost: see [ContentRepair#lostPieces].
  List<Integer> lostPieces(VersionId version) throws InterruptedException {
    ObjectHead head = record(version);
    return cluster.repair().ownsBytes(head)
        ? cluster.repair().lostPieces(caller, path, head)
        : List.of();
  }

  /// As it is stored, perhaps sealed.
  ObjectHead record(VersionId version) throws InterruptedException {
    return cluster.writes().look(caller, path, Optional.of(version));
  }

  private Held held(ObjectHead head) throws InterruptedException {
    Timestamp clock = head.data();
    if (head.isLive()) {
      boolean isTouched =
          head.stored().isAfter(clock)
              || Register.OF_CLIENTS.stream()
                  .anyMatch(kind -> RegisterCopy.isSetByClient(head, kind));
      return new Held(Held.Kind.BODY, clock, isTouched, origin(head), head.madeCurrent());
    }
    boolean isOfClient = clock.isAfter(container().life()) && !ForeignClock.is(clock);
    Held.Kind ended = isOfClient ? Held.Kind.TOMBSTONE : Held.Kind.NOTHING;
    return new Held(head.isMarker() ? Held.Kind.MARKER : ended, clock, false, "", Timestamp.ZERO);
  }

  private String origin(ObjectHead head) throws InterruptedException {
    if (!ForeignClock.is(head.data()) || !head.version().isNull()) {
      return head.foreignId().orElse("");
    }
    Headers opened =
        Seals.areIn(head.attributes()) ? attributes(VersionId.NULL) : head.attributes();
    return opened.getOr(Attributes.FOREIGN_ETAG, "");
  }

  /// What a client's HEAD shows; empty if the object, or what it stands for, is not stored here.
  Optional<Found> served(ObjectPath object, Optional<VersionId> version)
      throws InterruptedException {
    try {
      Found found =
          cluster
              .objects()
              .read(
                  new Importer(caller),
                  object,
                  Reading.head().withVersion(version).withoutCustomerKey());
      found.discard();
      return Optional.of(found).filter(any -> !ReadThrough.isFromSource(found));
    } catch (Failure failure) {
      if (failure instanceof KeyFailure
          || (failure.kind() != Failure.Kind.MISSING && failure.kind() != Failure.Kind.CONFLICT)) {
        throw failure;
      }
      return Optional.empty();
    }
  }

  /// The attributes of a version in plaintext; none if it has just been removed.
  Headers attributes(VersionId version) throws InterruptedException {
    try {
      Found found =
          cluster
              .writes()
              .read(caller, path, Reading.head().withVersion(version).withoutCustomerKey());
      found.discard();
      return found.attributes();
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.MISSING) {
        throw failure;
      }
      return new Headers();
    }
  }

  @Override
  public Optional<Timestamp> oldestOfClients() throws InterruptedException {
    Optional<Timestamp> oldest = Optional.empty();
    for (var rows = new NameRows(cluster.containers(), caller, path); rows.hasNext(); ) {
      VersionId version = VersionId.parse(rows.next().version());
      if (ForeignClock.is(version.moment())) {
        break;
      }
      oldest = version.isNull() ? oldest : Optional.of(version.moment());
    }
    return oldest;
  }

  @Override
  public Timestamp barrier(Timestamp above) throws InterruptedException {
    return cluster.writes().barrier(caller, new Slot(path, of, above, false));
  }

  @Override
  public Optional<Timestamp> pinned(String id) throws InterruptedException {
    return cluster.pins().find(path, of, id);
  }

  @Override
  public Timestamp pin(String id, Timestamp clock) throws InterruptedException {
    return cluster.pins().add(path, of, id, clock);
  }

  @Override
  public Copied store(ListedVersion version, Timestamp clock, boolean replaces)
      throws SourceFault, InterruptedException {
    if (!ForeignIds.POSSIBLE.matcher(SourceClocks.id(version)).matches()) {
      throw new Failure(
          Failure.Kind.INVALID,
          "A version id can have up to 1024 letters, digits and signs of ._+/=~:-");
    }
    Slot slot = new Slot(path, of, clock, !SourceClocks.isNull(version));
    if (version.deleteMarker()) {
      cluster.writes().mark(caller, slot, slot.version(), SourceClocks.id(version));
      return Copied.one(0, Set.of());
    }
    return new BodyCopy(
            this,
            version,
            slot,
            (object, body) ->
                cluster.writes().put(caller, slot, replaces ? unlessTouched(object) : object, body))
        .run();
  }

  /// Tags and metadata pass a barrier, so this looks again after the last byte.
  private NewObject unlessTouched(NewObject object) {
    return object.withLater(
        () -> {
          if (Failure.ifInterrupted(() -> look(VersionId.NULL)).isTouched()) {
            throw new Failure(Failure.Kind.RIVAL, "A client has just changed the object here.");
          }
          return object.later().get();
        });
  }

  @Override
  public void hide(Timestamp clock) throws InterruptedException {
    if (ContainerVersioning.of(container()) != Versioning.NEVER) {
      cluster
          .writes()
          .mark(caller, new Slot(path, of, clock, false), VersionId.NULL, ListedVersion.NULL);
    }
  }

  @Override
  public void choose(VersionId version, Timestamp clock) throws InterruptedException {
    cluster.writes().choose(caller, new Slot(path, of, clock, true), version);
  }
}
