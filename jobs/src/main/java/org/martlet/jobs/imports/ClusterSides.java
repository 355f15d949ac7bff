package org.martlet.jobs.imports;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.S3Row;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.copy.Comparison;
import org.martlet.storageservice.copy.Copied;
import org.martlet.storageservice.copy.Depth;
import org.martlet.storageservice.copy.Leftover;
import org.martlet.storageservice.copy.NameCopy;
import org.martlet.storageservice.copy.UnlistedNames;
import org.martlet.storageservice.wiring.StorageService;

/// This cluster, and its remotes.
record ClusterSides(StorageService service) implements Sides {
  private Caller caller() {
    return new ClusterCaller("import-" + UUID.randomUUID(), service.own().clock().instant());
  }

  @Override
  public Optional<BucketImport> known(String remote, ObjectPath bucket) {
    return service.imports().of(bucket).filter(of -> of.remote().equals(remote));
  }

  @Override
  public void begin(String remote, BucketPair pair, BucketImport.State state)
      throws InterruptedException {
    if (!service.containers().known(pair.path()).exists()) {
      throw new Failure(
          Failure.Kind.MISSING,
          "There is no bucket " + ImportStore.key(pair.path()) + " here. Create it first.");
    }
    service
        .imports()
        .begin(caller(), pair.path(), remote, pair.sourceAccount(), pair.sourceBucket(), state);
  }

  @Override
  public void change(ObjectPath bucket, BucketImport.State state) throws InterruptedException {
    service.imports().change(caller(), bucket, state);
  }

  @Override
  public Source source(BucketImport of) throws SourceFault {
    Source source = service.remotes().source(of.remote());
    return of.account().isEmpty() ? source : source.account(of.account());
  }

  @Override
  public List<S3Row> rows(ObjectPath bucket, String afterName, int limit)
      throws InterruptedException {
    List<S3Row> rows = new ArrayList<>();
    try {
      service
          .containers()
          .versionRows(caller(), bucket, ListingPart.first(limit).after(afterName), "")
          .read(rows::add);
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.UNAVAILABLE && !(failure instanceof KeyFailure)) {
        throw failure;
      }
    }
    return rows;
  }

  @Override
  public void eachUnlisted(ObjectPath bucket, BucketImport of, UnlistedNames.Visitor visitor)
      throws InterruptedException {
    new UnlistedNames(service.copies().pins()).each(bucket, of, visitor);
  }

  @Override
  public void leftovers(SourceName name, Source source, boolean removes, Consumer<Leftover> found)
      throws SourceFault, InterruptedException {
    service.copies().into(caller(), name.bucket(), source).leftovers(name.name(), removes, found);
  }

  @Override
  public Copied copy(SourceName name, Source source) throws SourceFault, InterruptedException {
    NameCopy copy = service.copies().into(caller(), name.bucket(), source);
    Copied copied = name.isWhole() ? copy.copy(name.versions()) : copy.copy(name.name());
    if (copied.present() + copied.changedHere() > 0) {
      if (name.isWhole()) {
        copy.copyRegisters(name.versions());
      } else {
        copy.copyRegisters(name.name());
      }
    }
    return copied;
  }

  @Override
  public Copied repair(ObjectPath bucket, Source source, ListedVersion version, boolean isThorough)
      throws SourceFault, InterruptedException {
    return service.copies().into(caller(), bucket, source).repair(version, isThorough);
  }

  @Override
  public Comparison compare(ObjectPath bucket, Source source, ListedVersion version, Depth depth)
      throws SourceFault, InterruptedException {
    return service.copies().into(caller(), bucket, source).compare(version, depth);
  }

  @Override
  public void removeAbandonedPins(Instant now) throws InterruptedException {
    service.copies().pins().owners().removeAbandoned(now);
  }
}
