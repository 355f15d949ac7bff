package org.martlet.storageservice.attach;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourcePart;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.DeletedContainerFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ImportFailure;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.copy.ForeignIds;
import org.martlet.storageservice.copy.NameCopy;
import org.martlet.storageservice.copy.StandIns;
import org.martlet.storageservice.object.ContainerVersioning;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectVersions;
import org.martlet.storageservice.object.Objects.Deleted;
import org.martlet.storageservice.object.ReadThrough;
import org.martlet.storageservice.object.Reading;

/// Decides for each name of an attached bucket whether this cluster or the source has its state.
///
/// @param isForStranger see [#forStranger]
record AttachedBucket(
    Attachments shared, BucketImport of, ContainerInfo container, boolean isForStranger)
    implements ReadThrough {
  private static final VersionId UNKNOWN = VersionId.parse(ForeignIds.UNKNOWN);

  @Override
  public ReadThrough forStranger() {
    return BucketImport.mayOpenObjectsOf(container)
        ? new AttachedBucket(shared, of, container, true)
        : NONE;
  }

  SourceCalls reads() {
    return isForStranger ? shared.readsOfStrangers : shared.reads;
  }

  @Override
  public Found read(
      Caller caller, ObjectPath path, Reading how, Consumer<Headers> admission, Here here)
      throws InterruptedException {
    Optional<VersionId> version = how.version();
    SourceRead there = new SourceRead(this, caller, path, how, admission);
    if (version.filter(StandIns::is).isEmpty()) {
      boolean isHere =
          version.isEmpty()
              ? isCurrentHere(caller, path)
              : !version.get().isNull() || hasRecord(caller, path, version);
      return isHere ? here.read(how) : there.run(version.map(VersionId::toString));
    }
    Optional<ListedVersion> listed = listed(path, version.orElseThrow());
    Optional<VersionId> copy = listed.isEmpty() ? Optional.of(UNKNOWN) : locate(path, listed.get());
    if (copy.isPresent()) {
      return here.read(how.withVersion(copy));
    }
    if (listed.orElseThrow().deleteMarker()) {
      admission.accept(new Headers());
      throw Failure.deleted(Timestamp.of(listed.get().modified()).internal());
    }
    return there.run(listed.get().id());
  }

  /// Devices know nothing of a name whose versions are all removed, but its rows tell.
  private boolean isCurrentHere(Caller caller, ObjectPath path) throws InterruptedException {
    return hasRecord(caller, path, Optional.empty()) || (hasVersions() && isSettled(caller, path));
  }

  private boolean hasVersions() {
    return ContainerVersioning.of(container) != Versioning.NEVER;
  }

  private boolean hasRecord(Caller caller, ObjectPath path, Optional<VersionId> version)
      throws InterruptedException {
    ObjectHead head = shared.copies.writes().look(caller, path, version);
    return head.isLive() || head.isMarker() || head.data().isAfter(container.life());
  }

  private boolean isSettled(Caller caller, ObjectPath path) throws InterruptedException {
    return shared
        .rows(
            BackendRequest.of(
                "GET", UploadNames.bucketOf(path), new Headers(), caller.transactionId()))
        .known(ListingPart.first(1).withPrefix(name(path)), true)
        .stream()
        .anyMatch(known -> known.name().equals(name(path)) && known.settled());
  }

  private Optional<ListedVersion> listed(ObjectPath path, VersionId standIn)
      throws InterruptedException {
    BooleanSupplier isLate = shared.deadline();
    for (var next = Optional.of(VersionMarker.START); next.isPresent(); ) {
      if (isLate.getAsBoolean()) {
        throw ImportFailure.delay(
            "The object has too many versions to find this one before its import. Try again later.");
      }
      VersionPage page = versionsOf(name(path), next.get(), Source.MAX_PAGE);
      Optional<ListedVersion> found =
          page.versions().stream()
              .filter(version -> StandIns.of(version).equals(standIn))
              .findFirst();
      if (found.isPresent()) {
        return found;
      }
      next = page.next();
    }
    return Optional.empty();
  }

  VersionPage versionsOf(String name, VersionMarker after, int limit) throws InterruptedException {
    return reads().ask(of, source -> source.versionsOf(of.bucket(), name, after, limit));
  }

  /// See [NameCopy#locate].
  Optional<VersionId> locate(ObjectPath path, ListedVersion version) throws InterruptedException {
    return reads().ask(of, source -> copier(path, source).locate(version));
  }

  private NameCopy copier(ObjectPath path, Source source) {
    Caller cluster =
        new ClusterCaller(UUID.randomUUID().toString(), shared.copies.clock().instant());
    return shared.copies.into(cluster, UploadNames.bucketOf(path), source);
  }

  @Override
  public List<SourcePart> parts(Found whole) throws InterruptedException {
    if (!whole.isJoined()
        || whole.attributes().contains(Attributes.SLO_FLAG)
        || whole.attributes().contains(Attributes.DLO_MANIFEST)) {
      return List.of();
    }
    return shared.parts.of(
        of,
        new ObjectRef(
            of.bucket(),
            name(whole.path()),
            Optional.of(ObjectVersions.nameIn(whole.attributes())),
            Optional.of(whole.head().etag())));
  }

  @Override
  public void admitChange() {
    if (of.state() == BucketImport.State.ATTACHED) {
      throw ImportFailure.delay(
          "The bucket is being imported. It takes changes when the cluster's operator has run 'martlet import start'.");
    }
  }

  @Override
  public void bringCurrent(Caller caller, ObjectPath path) throws InterruptedException {
    admitChange();
    if (!isCurrentHere(caller, path) && isAtSource(path)) {
      copy(path);
    }
  }

  @Override
  public void bringAll(Caller caller, ObjectPath path) throws InterruptedException {
    admitChange();
    if (!hasVersions()) {
      bringCurrent(caller, path);
    } else if (!isSettled(caller, path)
        && !versionsOf(name(path), VersionMarker.START, 1).versions().isEmpty()) {
      copy(path);
    }
  }

  @Override
  public VersionId bring(Caller caller, ObjectPath path, VersionId version)
      throws InterruptedException {
    admitChange();
    if (!hasVersions()) {
      // The only version can only be removed, and its tombstone needs no copy.
      return StandIns.is(version) ? UNKNOWN : version;
    }
    bringAll(caller, path);
    if (!StandIns.is(version)) {
      return version;
    }
    Optional<ListedVersion> listed = listed(path, version);
    return listed.isEmpty()
        ? UNKNOWN
        : locate(path, listed.get()).orElseThrow(ImportFailure::ofSource);
  }

  /// A rival that has copied the name aborts this one's upload. The next attempt finds its work.
  private void copy(ObjectPath path) throws InterruptedException {
    shared.copying.share(
        of,
        List.of(of, path),
        source -> {
          for (boolean isFirst = true; ; isFirst = false) {
            try {
              return copier(path, source).copy(name(path));
            } catch (Failure failure) {
              if (failure.kind() == Failure.Kind.FULL) {
                throw failure;
              }
              if (failure.kind() != Failure.Kind.RIVAL || !isFirst) {
                throw new SourceFault(
                    SourceFault.Kind.UNAVAILABLE,
                    "a copy has failed: " + failure.getMessage(),
                    failure);
              }
            }
          }
        });
  }

  private boolean isAtSource(ObjectPath path) throws InterruptedException {
    return reads()
        .ask(
            of,
            source -> {
              try {
                source.describe(ObjectRef.current(of.bucket(), name(path)));
                return true;
              } catch (SourceFault fault) {
                if (fault.kind() != SourceFault.Kind.NO_SUCH_KEY) {
                  throw fault;
                }
                return false;
              }
            });
  }

  @Override
  public Deleted delete(Caller caller, ObjectPath path, Failure.Blocking<Deleted> here)
      throws InterruptedException {
    admitChange();
    if (caller.ignoresMissing() || isCurrentHere(caller, path)) {
      return here.get();
    }
    try {
      return here.get();
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.MISSING
          || failure instanceof DeletedContainerFailure
          || !mayBeAtSource(path)) {
        throw failure;
      }
      return new Deleted(failure.marker().map(VersionId::parse));
    }
  }

  private boolean mayBeAtSource(ObjectPath path) throws InterruptedException {
    try {
      return isAtSource(path);
    } catch (ImportFailure unknown) {
      return true;
    }
  }

  static String name(ObjectPath path) {
    return String.valueOf(path.object());
  }
}
