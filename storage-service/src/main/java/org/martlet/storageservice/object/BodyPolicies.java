package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.ContainerInfo;

/// Decides in which storage policy an object's body belongs.
///
/// - Threads: any; blocks if the bucket is not cached.
public record BodyPolicies(StoragePolicies policies, ObjectAccess access) {
  /// The policy of the object's storage class, or else of its bucket. Empty if the body stays with
  /// its record: it is the cluster's own, or it belongs in the replicated policy of the record.
  ///
  /// @param path of an object, or of a part of a multipart upload
  /// @param recordPolicy the index of the policy that has the record
  /// @param attributes the stored ones
  public Optional<StoragePolicy> of(ObjectPath path, int recordPolicy, Headers attributes) {
    if (!UploadNames.isOfTenant(path.account())) {
      return Optional.empty();
    }
    return Optional.ofNullable(attributes.get(Attributes.STORAGE_CLASS))
        .flatMap(policies::ofClass)
        .or(() -> policies.find(ofBucket(path, recordPolicy)))
        .filter(policy -> policy.index() != recordPolicy || policy.erasure().isPresent());
  }

  /// Parts outlive their bucket if their object was renamed into another one.
  private int ofBucket(ObjectPath path, int recordPolicy) {
    ContainerInfo bucket = access.containerOf(UploadNames.bucketOf(path));
    return bucket.exists() ? bucket.bodyPolicy() : recordPolicy;
  }
}
