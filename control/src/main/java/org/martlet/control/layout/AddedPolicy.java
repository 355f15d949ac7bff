package org.martlet.control.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;

/// A storage policy with erasure coding that the cluster's record adds to those of `cluster.toml`.
///
/// @param isDefault whether it takes the place of the default of `cluster.toml`
/// @param open false until all servers have its rings: clients cannot choose it yet
public record AddedPolicy(
    int index, String name, Scheme scheme, String storageClass, boolean isDefault, boolean open) {
  public AddedPolicy {
    if (index == 0) {
      throw new IllegalArgumentException("the storage policy 0 is that of cluster.toml");
    }
    // Refuses the names that no policy may have.
    new StoragePolicy(
        index,
        name,
        false,
        false,
        Consistency.STRONG,
        Optional.of(scheme),
        Optional.of(storageClass),
        1);
  }

  AddedPolicy opened() {
    return new AddedPolicy(index, name, scheme, storageClass, isDefault, true);
  }

  AddedPolicy withDefault(boolean other) {
    return new AddedPolicy(index, name, scheme, storageClass, other, open);
  }

  String recordRing() {
    return StoragePolicy.ringName(index);
  }

  public String fragmentRing() {
    return StoragePolicy.fragmentRingName(index);
  }

  private StoragePolicy inForce(Consistency consistency) {
    StoragePolicy policy =
        new StoragePolicy(index, name, open && isDefault, !open, consistency).withErasure(scheme);
    return open ? policy.withStorageClass(storageClass) : policy;
  }

  /// All policies of a cluster. A table in the file with the index of an added one replaces that.
  ///
  /// @param consistency of the added ones
  /// @throws IllegalArgumentException if they contradict each other
  public static StoragePolicies join(
      StoragePolicies ofFile, List<AddedPolicy> added, Consistency consistency) {
    List<StoragePolicy> all = new ArrayList<>(ofFile.all());
    for (AddedPolicy one : added) {
      StoragePolicy policy = one.inForce(consistency);
      Optional<StoragePolicy> table = ofFile.find(one.index);
      if (table.isEmpty()) {
        if (policy.isDefault()) {
          all.replaceAll(other -> other.withDefault(false));
        }
        all.add(policy);
      } else if (!table.get().erasure().equals(policy.erasure())) {
        throw new IllegalArgumentException(
            "the index %d belongs to the policy %s, with erasure = \"%s\": give %s another index"
                .formatted(one.index, one.name, one.scheme, table.get().name()));
      }
    }
    return new StoragePolicies(all);
  }
}
