package org.martlet.storageservice.copy;

import java.time.Instant;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.ForeignWrites;
import org.martlet.storageservice.object.ObjectVersions;

/// Finds an imported version by its pin, or else among the rows of its name.
public record StoredForeignIds(Containers containers, ForeignWrites writes, Pins pins)
    implements ForeignIds {
  /// These reads have no time: they also see what has expired.
  private static final Caller CLUSTER = new ClusterCaller("-", Instant.EPOCH);

  @Override
  public String resolve(ObjectPath object, String id) {
    ContainerInfo bucket = containers.known(object);
    if ((BucketImport.of(bucket).isEmpty() && !hasMirrored(bucket))
        || id.equals(ObjectVersions.UNVERSIONED)
        || !POSSIBLE.matcher(id).matches()) {
      return id;
    }
    return Failure.ifInterrupted(() -> find(object, bucket, id));
  }

  private static boolean hasMirrored(ContainerInfo bucket) {
    return bucket.header(ListingAttributes.MIRRORED_IDS) != null;
  }

  /// A merged listing finds the place of an id by itself.
  @Override
  public String resolveMarker(ObjectPath bucket, String name, String id) {
    if (id.isEmpty() || BucketImport.attachedTo(containers.known(bucket)).isEmpty()) {
      return ForeignIds.super.resolveMarker(bucket, name, id);
    }
    return own(id).isPresent() || !POSSIBLE.matcher(id).matches() ? id : StandIns.of(id).toString();
  }

  private static Optional<VersionId> own(String id) {
    return Optional.ofNullable(ObjectHead.parseClock(id))
        .map(VersionId::new)
        .filter(version -> version.toString().equals(id));
  }

  private String find(ObjectPath object, ContainerInfo bucket, String id)
      throws InterruptedException {
    // The ids of Swift and of another Martlet look like those of this one.
    Optional<VersionId> own = own(id);
    if (own.isPresent()) {
      ObjectHead head = writes.look(CLUSTER, object, own);
      if (head.isLive() || head.isMarker()) {
        return id;
      }
    }
    Optional<Timestamp> mirrored =
        hasMirrored(bucket) ? pins.findMirrored(object, bucket, id) : Optional.empty();
    if (mirrored.isPresent()) {
      return mirrored.get().internal();
    }
    String otherwise = own.isPresent() ? id : UNKNOWN;
    Optional<BucketImport> record = BucketImport.of(bucket);
    return record.isPresent() ? imported(object, record.get(), id, otherwise) : otherwise;
  }

  private String imported(ObjectPath object, BucketImport record, String id, String otherwise)
      throws InterruptedException {
    Optional<Timestamp> pin = pins.find(object, record, id);
    // A pin comes before its copy.
    if (pin.isPresent()
        && (!record.readsThrough()
            || writes.look(CLUSTER, object, pin.map(VersionId::new)).isKnown())) {
      return pin.get().internal();
    }
    for (var rows = new NameRows(containers, CLUSTER, object); rows.hasNext(); ) {
      S3Row row = rows.next();
      if (row.foreignId().equals(id)) {
        return row.version();
      }
    }
    if (record.readsThrough()) {
      return StandIns.of(id).toString();
    }
    return otherwise;
  }
}
