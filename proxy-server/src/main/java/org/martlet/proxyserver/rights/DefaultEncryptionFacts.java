package org.martlet.proxyserver.rights;

import org.jspecify.annotations.Nullable;
import org.martlet.proxyserver.service.container.BucketEncryption;
import org.martlet.proxyserver.service.container.ContainerInfo;
import org.martlet.proxyserver.service.policy.ConditionKey;
import org.martlet.proxyserver.service.policy.PolicyRequest;

/// Shows a policy's conditions the bucket's default encryption, for an upload that names none. So
/// they judge how the object is stored, also for Swift's API, which has no such headers.
///
/// @param asked the values of the request and its effect
record DefaultEncryptionFacts(PolicyRequest.Facts asked, ContainerInfo bucket)
    implements PolicyRequest.Facts {
  @Override
  public @Nullable String of(String key) {
    boolean isKeyId = key.equals(ConditionKey.KMS_KEY_ID);
    if ((!isKeyId && !key.equals(ConditionKey.ENCRYPTION))
        || asked.of(ConditionKey.ENCRYPTION) != null
        || asked.of(ConditionKey.CUSTOMER_ALGORITHM) != null) {
      return null;
    }
    BucketEncryption byDefault = BucketEncryption.of(bucket);
    return switch (byDefault.mode()) {
      case NONE, DISKS -> null;
      case SERVER_KEY -> isKeyId ? null : BucketEncryption.AES256;
      case KMS -> isKeyId ? byDefault.kmsKeyId().orElse(null) : BucketEncryption.AWS_KMS;
    };
  }
}
