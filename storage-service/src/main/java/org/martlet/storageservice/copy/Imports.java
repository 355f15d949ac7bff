package org.martlet.storageservice.copy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.hold.Hold;
import org.martlet.storageservice.hold.Holds;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.policy.Action;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Begins, changes and ends the imports of buckets. Every proxy knows a change when it returns.
///
/// - Errors: a [Failure], or the caller's own exception unless it is an operator.
/// - Threads: any; blocks.
public final class Imports {
  private static final Logger LOG = LoggerFactory.getLogger(Imports.class);

  private final Containers containers;
  private final Holds holds;
  private final Predicate<BucketImport> hasAcls;

  /// @param hasAcls whether the objects of a source may have ACLs
  public Imports(Containers containers, Holds holds, Predicate<BucketImport> hasAcls) {
    this.hasAcls = hasAcls;
    this.holds = holds;

    this.containers = containers;
  }

  /// Empty if the bucket is missing, or has never had an import.
  public Optional<BucketImport> of(ObjectPath bucket) {
    return BucketImport.of(containers.known(bucket));
  }

  /// Opens a bucket for copies. If it is open for this source already, only `COPYING` gives way to
  /// the new state: a stopped import stays so.
  ///
  /// @param account Swift's account at the source; empty for S3
  /// @param name the bucket's name there
  /// @throws Failure `CONFLICT` if it is open for another source, or is to be attached after
  ///     copies
  @CanIgnoreReturnValue
  public BucketImport begin(
      Caller caller,
      ObjectPath bucket,
      String remote,
      String account,
      String name,
      BucketImport.State state)
      throws InterruptedException {
    ContainerInfo container = allowed(caller, bucket);
    Optional<BucketImport> known = BucketImport.of(container);
    if (state == BucketImport.State.ATTACHED && known.isPresent()) {
      mustHaveNoCopies(caller, bucket, known.get());
    }
    if (known.isPresent() && known.get().isOpen()) {
      BucketImport open = known.get();
      if (!List.of(open.remote(), open.account(), open.bucket())
          .equals(List.of(remote, account, name))) {
        throw new Failure(
            Failure.Kind.CONFLICT,
            "The bucket %s is being imported from %s of the remote %s. Finish that import first."
                .formatted(bucket.container(), open.bucket(), open.remote()));
      }
      return open.state() != BucketImport.State.COPYING || open.state() == state
          ? open
          : store(caller, bucket, open.in(state));
    }
    Timestamp floor = known.isPresent() ? known.get().floor() : containers.creation(caller, bucket);
    boolean lockable =
        known.map(BucketImport::lockable).orElse(ObjectLockConfiguration.of(container).isPresent());
    var record =
        new BucketImport(state, remote, account, name, Timestamp.of(caller.at()), floor, lockable);
    holds.add(Hold.of(bucket, record));
    return store(caller, bucket, record);
  }

  /// Gives an open import another state. An ended one can only be ended again.
  @CanIgnoreReturnValue
  public BucketImport change(Caller caller, ObjectPath bucket, BucketImport.State state)
      throws InterruptedException {
    BucketImport known =
        BucketImport.of(allowed(caller, bucket))
            .filter(record -> record.isOpen() || record.state() == state)
            .orElseThrow(() -> noImport(bucket));
    if (state != BucketImport.State.ENDED) {
      known.mustNotBeStopped();
    }
    BucketImport changed = store(caller, bucket, known.in(state));
    if (!changed.isOpen()) {
      holds.release(Hold.of(bucket, known), caller.at());
    }
    return changed;
  }

  /// Frees the tombstones of an import that has begun before a moment. It is stopped, unless its
  /// bucket is attached: that has neither copies nor deletions, so its import just begins anew.
  public void limit(Caller caller, ObjectPath bucket, Timestamp earliest)
      throws InterruptedException {
    BucketImport old =
        of(bucket)
            .filter(one -> one.needsTombstones() && earliest.isAfter(one.begun()))
            .orElse(null);
    if (old == null) {
      return;
    }
    if (old.state() == BucketImport.State.ATTACHED) {
      BucketImport anew = old.begunAt(Timestamp.of(caller.at()));
      holds.add(Hold.of(bucket, anew));
      store(caller, bucket, anew);
    } else {
      LOG.warn("stopping the import of {}, which has been open for longer than hold_limit", bucket);
      holds.add(Hold.of(bucket, store(caller, bucket, old.in(BucketImport.State.STOPPED))));
    }
  }

  private void mustHaveNoCopies(Caller caller, ObjectPath bucket, BucketImport earlier)
      throws InterruptedException {
    if (earlier.isOpen()
        ? !earlier.readsThrough()
        : containers.fresh(caller, bucket).objects() > 0) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "The bucket %s cannot be attached: the copies of an earlier import would hide later changes at the source. Stop the writers there, and use 'martlet import run'."
              .formatted(bucket.container()));
    }
  }

  static Failure noImport(ObjectPath bucket) {
    return new Failure(
        Failure.Kind.CONFLICT, "The bucket " + bucket.container() + " is not being imported.");
  }

  private ContainerInfo allowed(Caller caller, ObjectPath bucket) {
    return ObjectAccess.allowed(
        caller, List.of(Effect.of(Action.REPLICATE_OBJECT, bucket)), containers.known(bucket));
  }

  private BucketImport store(Caller caller, ObjectPath bucket, BucketImport record)
      throws InterruptedException {
    ContainerInfo before = containers.known(bucket);
    Headers changes = record.settings();
    // An attached import has no copies, and may begin anew.
    String first = before.header(ListingAttributes.FIRST_IMPORT);
    if (BucketImport.of(before)
        .map(
            old ->
                old.state() == BucketImport.State.ATTACHED && old.begun().internal().equals(first))
        .orElse(true)) {
      changes.set(ListingAttributes.FIRST_IMPORT, record.begun().internal());
    }
    if (before.header(ListingAttributes.OPEN_AT_SOURCE) != null) {
      changes.set(ListingAttributes.OPEN_AT_SOURCE, record.readsThrough() ? "True" : "");
    } else if (record.readsThrough()
        && BucketImport.attachedTo(before).isEmpty()
        && hasAcls.test(record)) {
      changes.set(ListingAttributes.OPEN_AT_SOURCE, "True");
    }
    containers.update(caller, bucket, changes);
    return record;
  }
}
