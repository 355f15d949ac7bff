package org.martlet.storageservice.rights;

import org.jspecify.annotations.Nullable;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.policy.ConditionKey;
import org.martlet.storageservice.policy.PolicyRequest;

/// Shows a policy's conditions the KMS key of the bucket's default, for an upload that names no
/// encryption. The algorithm is only ever that of the request.
///
/// - Source: Amazon's example policies for SSE-KMS accept a key from the bucket's default.
///
/// @param asked the values of the request and its effect
record DefaultEncryptionFacts(PolicyRequest.Facts asked, ContainerInfo bucket)
    implements PolicyRequest.Facts {
  @Override
  public @Nullable String of(String key) {
    boolean isByDefault =
        key.equals(ConditionKey.KMS_KEY_ID)
            && asked.of(ConditionKey.ENCRYPTION) == null
            && asked.of(ConditionKey.CUSTOMER_ALGORITHM) == null;
    return isByDefault ? BucketEncryption.of(bucket).kmsKeyId().orElse(null) : null;
  }
}
