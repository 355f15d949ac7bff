package org.martlet.storageservice.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.HttpFault;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.object.ForeignWrites;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.seal.Encryption;
import org.martlet.storageservice.seal.Seals;

/// The [NameRecords] on this cluster's devices.
public record LocalVersions(
    ForeignWrites store, Containers containers, Caller caller, ObjectPath path)
    implements NameRecords {
  /// The longest stored manifest that travels: twice what Swift accepts by default.
  public static final int MAX_MANIFEST = 16 << 20;

  @Override
  public ObjectHead look(Optional<VersionId> version) throws InterruptedException {
    return store.lookSettled(caller, path, version);
  }

  @Override
  public VersionState describe(VersionId version, ObjectHead seen) throws InterruptedException {
    if (seen.isLive() && Seals.areIn(seen.attributes())) {
      Found opened =
          store.read(caller, path, Reading.head().withVersion(version).withoutCustomerKey());
      opened.discard();
      return VersionState.of(version, opened.head(), opened.encryption());
    }
    VersionState state = VersionState.of(version, seen, Encryption.NONE);
    if (!seen.isMarker() || !ForeignClock.is(version.moment())) {
      return state;
    }
    // Only the row shows the old id of a delete marker.
    return rowOf(version)
        .map(row -> state.withForeignId(row.foreignId()))
        .orElseThrow(
            () -> new Failure(Failure.Kind.UNAVAILABLE, "A delete marker is not listed yet."));
  }

  @Override
  public boolean isListed(VersionId version, Timestamp written) throws InterruptedException {
    if (!version.isNull()) {
      return rowOf(version).isPresent();
    }
    return containers
        .allRows(new FollowUp(caller), UploadNames.bucketOf(path), oneRow(), "")
        .stream()
        .filter(row -> row.kind() == RowClocks.Kind.OBJECT || row.kind() == RowClocks.Kind.MARKER)
        .anyMatch(row -> row.version().isNull() && row.data().ticks() == written.ticks());
  }

  private ListingPart oneRow() {
    String name = String.valueOf(path.object());
    return ListingPart.first(1).withPrefix(name).before(name + '\1');
  }

  private Optional<S3Row> rowOf(VersionId version) throws InterruptedException {
    var above =
        new VersionId(new Timestamp(version.moment().ticks(), version.moment().offset() + 1));
    return rowAfter(above).filter(row -> row.version().equals(version.toString()));
  }

  @Override
  public Optional<VersionId> bodyBelow(VersionId version) throws InterruptedException {
    return rowAfter(version)
        .filter(row -> !row.isDeletion())
        .map(row -> VersionId.parse(row.version()));
  }

  private Optional<S3Row> rowAfter(VersionId version) throws InterruptedException {
    List<S3Row> rows = new ArrayList<>();
    ListingPart part = oneRow().after(String.valueOf(path.object()));
    containers
        .versionRows(new FollowUp(caller), UploadNames.bucketOf(path), part, version.toString())
        .read(rows::add);
    return rows.stream().findFirst();
  }

  @Override
  public Body open(VersionId version) throws InterruptedException {
    return store.read(caller, path, Reading.content().withVersion(version)).body();
  }

  @Override
  public List<ManifestEntry.Segment> parts(VersionId version) throws InterruptedException {
    try (Body manifest = open(version)) {
      return LargeObjects.entries(new BlockingBody(manifest).readAll(MAX_MANIFEST)).stream()
          .map(ManifestEntry.Segment.class::cast)
          .toList();
    } catch (HttpFault e) {
      throw Failure.unavailable("the manifest broke off", e);
    }
  }

  @Override
  public Body openPart(ManifestEntry.Segment part) throws InterruptedException {
    return store
        .read(
            caller,
            ObjectPath.object(UploadNames.account(path.account()), part.container(), part.object()),
            Reading.content())
        .body();
  }

  @Override
  public void note(Mirror mirror, ObjectHead seen, SentNote note) throws InterruptedException {
    store.note(
        caller, path, seen, mirror.register(), note.text(mirror), SentNote.clockFor(mirror, seen));
  }
}
