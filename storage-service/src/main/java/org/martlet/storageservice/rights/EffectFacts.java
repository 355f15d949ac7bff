package org.martlet.storageservice.rights;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.ContainerTags;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.policy.ConditionKey;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.TagSource;

/// Values for a policy's conditions: those of an effect, and of the bucket and the region in which
/// it takes place. The bucket's tags are parsed only if a condition asks for one.
///
/// - Threads: one at a time; it serves one decision.
final class EffectFacts implements PolicyRequest.Facts {
  private final Effect effect;
  private final ContainerInfo bucket;
  private final @Nullable String region;
  private @Nullable Tags tags;

  EffectFacts(Effect effect, ContainerInfo bucket, @Nullable String region) {
    this.effect = effect;
    this.bucket = bucket;
    this.region = region;
  }

  @Override
  public @Nullable String of(String key) {
    String value = ofPlace(key);
    return value == null ? effect.of(key) : value;
  }

  @Override
  public List<String> all(String key) {
    String value = ofPlace(key);
    return value == null ? effect.all(key) : List.of(value);
  }

  private @Nullable String ofPlace(String key) {
    if (!TagSource.BUCKET.isNamedBy(key)) {
      return key.equals(ConditionKey.REGION) ? region : null;
    }
    if (tags == null) {
      tags = ContainerTags.in(bucket);
    }
    return TagSource.BUCKET.valueOf(key, tags.values());
  }
}
