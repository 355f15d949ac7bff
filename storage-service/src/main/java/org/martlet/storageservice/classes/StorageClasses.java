package org.martlet.storageservice.classes;

import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Quotas;
import org.martlet.storageservice.container.StorageClassFailure;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects.NewObject;

/// Decides which storage classes and policies can take the bodies of a bucket.
///
/// - Errors: a [Failure] that says why one cannot.
/// - Threads: any; blocks.
public final class StorageClasses {
  /// Clients may name these even if no policy has them.
  private static final Set<String> OF_AMAZON =
      Set.of(
          StoragePolicy.STANDARD,
          "REDUCED_REDUNDANCY",
          "STANDARD_IA",
          "ONEZONE_IA",
          "INTELLIGENT_TIERING",
          "GLACIER",
          "GLACIER_IR",
          "DEEP_ARCHIVE",
          "OUTPOSTS",
          "SNOW",
          "EXPRESS_ONEZONE",
          "FSX_OPENZFS");

  private final StoragePolicies policies;
  private final ObjectAccess access;
  private final BiFunction<Integer, StoragePolicy, Optional<String>> weakness;

  /// @param weakness why records in the policy of an index are too few for bodies in another one
  public StorageClasses(
      StoragePolicies policies,
      ObjectAccess access,
      BiFunction<Integer, StoragePolicy, Optional<String>> weakness) {
    this.policies = policies;
    this.access = access;
    this.weakness = weakness;
  }

  /// The class that an object shows if its writer has named this one.
  public String shownFor(String name) {
    return policyOf(name).isPresent() ? name : StoragePolicy.STANDARD;
  }

  private Optional<StoragePolicy> policyOf(String name) {
    Optional<StoragePolicy> policy = policies.ofClass(name);
    if (policy.isEmpty() && !OF_AMAZON.contains(name)) {
      throw new StorageClassFailure(name, offer());
    }
    return policy;
  }

  /// The class to store with an object of this bucket; empty if the name has no effect.
  public Optional<String> admit(ObjectPath bucket, String name) {
    Optional<StoragePolicy> policy = policyOf(name);
    policy.ifPresent(chosen -> mustTake(bucket, chosen));
    return policy.flatMap(StoragePolicy::storageClass);
  }

  /// Returns if an object can bring its class from another bucket into this one.
  public void mustAdmitKept(ObjectPath bucket, String name) {
    policies.ofClass(name).ifPresent(policy -> mustTake(bucket, policy));
  }

  /// A copy that no client has asked for, without its class if this bucket cannot take that.
  public NewObject fitted(ObjectPath bucket, NewObject copy) {
    Headers attributes = copy.attributes();
    return Optional.ofNullable(attributes.get(Attributes.STORAGE_CLASS))
        .flatMap(policies::ofClass)
        .flatMap(policy -> refusal(bucket, policy))
        .map(any -> copy.with(attributes.copy().remove(Attributes.STORAGE_CLASS), copy.etag()))
        .orElse(copy);
  }

  /// Returns if lifecycle rules can move objects of this bucket to that class.
  public void mustAdmitTransition(ObjectPath bucket, String name) {
    if (admit(bucket, name).isEmpty()) {
      throw new StorageClassFailure(name, offer());
    }
  }

  /// Returns if bodies can move to a policy from a bucket, which need not exist yet.
  ///
  /// @param records the index of the policy with which the bucket is created
  public void mustTakeLater(ObjectPath bucket, int records, StoragePolicy policy) {
    Optional<Failure> refusal = refusal(bucket, records, policy);
    if (refusal.isPresent()) {
      throw refusal.get();
    }
  }

  /// Says that no policy has this class.
  public String noTransition(String name) {
    return "No storage policy has the storage class %s, so no transition leads there. %s"
        .formatted(name, offer());
  }

  /// A sentence that names the cluster's classes.
  public String offer() {
    return policies.all().stream()
        .filter(policy -> !policy.deprecated())
        .flatMap(policy -> policy.storageClass().stream())
        .map(name -> ", " + name)
        .collect(Collectors.joining("", "This cluster has " + StoragePolicy.STANDARD, "."));
  }

  /// Returns if a policy can take bodies of this bucket. That of its records always can.
  void mustTake(ObjectPath bucket, StoragePolicy policy) {
    Optional<Failure> refusal = refusal(bucket, policy);
    if (refusal.isPresent()) {
      throw refusal.get();
    }
  }

  private Optional<Failure> refusal(ObjectPath bucket, StoragePolicy policy) {
    return refusal(bucket, access.containerOf(bucket).policy(), policy);
  }

  private Optional<Failure> refusal(ObjectPath bucket, int records, StoragePolicy policy) {
    if (policy.index() == records) {
      return Optional.empty();
    }
    if (policy.deprecated()) {
      return Optional.of(
          new Failure(
              Failure.Kind.INVALID,
              "The storage policy " + policy.name() + " is deprecated. Choose another one."));
    }
    Optional<String> tooWeak = weakness.apply(records, policy);
    if (tooWeak.isPresent()) {
      return Optional.of(new Failure(Failure.Kind.INVALID, tooWeak.get()));
    }
    if (Quotas.limits(access.accountOf(bucket), policy)) {
      return Optional.of(
          new Failure(
              Failure.Kind.DENIED,
              "The account has a quota for the storage policy %s, which counts only buckets that were created with it. Copy the objects into such a bucket."
                  .formatted(policy.name())));
    }
    return Optional.empty();
  }
}
