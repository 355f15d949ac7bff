package org.martlet.storageservice.classes;

import java.util.Optional;
import java.util.stream.Collectors;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.PolicyChanges;

/// Changes the storage policy of a bucket in place. The caller of this class checks the right.
///
/// - Errors: a [Failure].
/// - Threads: any; blocks.
public final class BucketStorage {
  private final Containers containers;
  private final StoragePolicies policies;
  private final StorageClasses classes;
  private final PolicyChanges work;

  public BucketStorage(
      Containers containers, StoragePolicies policies, StorageClasses classes, PolicyChanges work) {
    this.containers = containers;
    this.policies = policies;
    this.classes = classes;
    this.work = work;
  }

  /// The policy of this name, if the bucket can change to it.
  public StoragePolicy possible(ObjectPath bucket, String name) {
    if (!containers.known(bucket).exists()) {
      throw new Failure(Failure.Plain.MISSING);
    }
    StoragePolicy policy = policies.find(name).orElseThrow(() -> unknown(name));
    classes.mustTake(bucket, policy);
    return policy;
  }

  private Failure unknown(String name) {
    String offered =
        policies.all().stream()
            .filter(policy -> !policy.deprecated())
            .map(StoragePolicy::name)
            .collect(Collectors.joining(", "));
    return new Failure(
        Failure.Kind.INVALID,
        "There is no storage policy '%s'. This cluster has %s.".formatted(name, offered));
  }

  /// Sends new bodies to a [#possible] policy, and starts to move those that are stored.
  public void change(Caller caller, ObjectPath bucket, StoragePolicy policy)
      throws InterruptedException {
    work.reserve(bucket);
    containers.update(
        caller, bucket, new Headers().set(ListingAttributes.BODY_POLICY, policy.index()));
    work.begin(bucket);
  }

  /// Empty if nothing is left to move.
  public Optional<PolicyChanges.Status> progress(ObjectPath bucket) throws InterruptedException {
    return work.progress(bucket);
  }
}
