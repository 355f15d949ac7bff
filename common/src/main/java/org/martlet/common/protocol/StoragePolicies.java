package org.martlet.common.protocol;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The cluster's storage policies. There is always one with index 0, and exactly one default.
///
/// While a process runs, the cluster's record can add policies and change the default: look them
/// up when they are needed. No policy is ever taken away, or gets another scheme.
///
/// - Threads: any.
public final class StoragePolicies {
  private final Supplier<List<StoragePolicy>> policies;

  private StoragePolicies(Supplier<List<StoragePolicy>> policies) {
    this.policies = policies;
  }

  /// @throws IllegalArgumentException if two share an index or a name, or index 0 or the default is
  ///     missing
  public StoragePolicies(List<StoragePolicy> policies) {
    List<StoragePolicy> fixed = List.copyOf(policies);
    this.policies = () -> fixed;
    if (policies.stream().mapToInt(StoragePolicy::index).distinct().count() != policies.size()) {
      throw new IllegalArgumentException("two storage policies have the same index");
    }
    if (policies.stream().map(p -> p.name().toLowerCase(Locale.ROOT)).distinct().count()
        != policies.size()) {
      throw new IllegalArgumentException("two storage policies have the same name");
    }
    if (find(0).isEmpty()) {
      throw new IllegalArgumentException("there is no storage policy of index 0");
    }
    if (policies.stream().filter(StoragePolicy::isDefault).count() != 1) {
      throw new IllegalArgumentException("exactly one storage policy is the default");
    }
    List<String> classes = policies.stream().flatMap(p -> p.storageClass().stream()).toList();
    if (Set.copyOf(classes).size() != classes.size()) {
      throw new IllegalArgumentException("two storage policies have the same storage class");
    }
  }

  /// A view of the policies that are in force at each moment.
  public static StoragePolicies following(Supplier<StoragePolicies> current) {
    return new StoragePolicies(() -> current.get().all());
  }

  /// The only policy of a cluster that defines none.
  public static StoragePolicies single(Consistency consistency) {
    return new StoragePolicies(List.of(new StoragePolicy(0, "Policy-0", true, false, consistency)));
  }

  public List<StoragePolicy> all() {
    return policies.get();
  }

  public Optional<StoragePolicy> find(int index) {
    for (StoragePolicy policy : all()) {
      if (policy.index() == index) {
        return Optional.of(policy);
      }
    }
    return Optional.empty();
  }

  public Optional<StoragePolicy> find(String name) {
    return all().stream().filter(policy -> policy.name().equalsIgnoreCase(name)).findFirst();
  }

  public StoragePolicy byDefault() {
    return all().stream().filter(StoragePolicy::isDefault).findFirst().orElseThrow();
  }

  /// The policy that a storage class names; none for `STANDARD`.
  public Optional<StoragePolicy> ofClass(String name) {
    return all().stream().filter(p -> p.storageClass().equals(Optional.of(name))).findFirst();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof StoragePolicies that && all().equals(that.all());
  }

  @Override
  public int hashCode() {
    return all().hashCode();
  }
}
