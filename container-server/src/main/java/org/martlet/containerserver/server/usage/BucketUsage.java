package org.martlet.containerserver.server.usage;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.martlet.common.model.ObjectPath;
import org.martlet.containerserver.listing.replica.ListingWork;

/// What a bucket holds by one replica of its listing, and its quotas.
record BucketUsage(
    ObjectPath path, long bytes, long objects, OptionalLong quotaBytes, OptionalLong quotaObjects) {
  private static final String QUOTA_BYTES = "x-container-meta-quota-bytes";
  private static final String QUOTA_OBJECTS = "x-container-meta-quota-count";
  static final List<String> ATTRIBUTES = List.of(QUOTA_BYTES, QUOTA_OBJECTS);

  /// Proxies ignore other values, too.
  private static final Pattern QUOTA = Pattern.compile("[0-9]{1,18}");

  /// Below the threshold of the alert, so that a series is there before it.
  private static final double NEAR = 0.8;

  /// Those near a quota first, and within both groups the largest. So it takes data to push the
  /// buckets of others out.
  static final Comparator<BucketUsage> BY_RANK =
      Comparator.comparing(BucketUsage::isNearQuota)
          .thenComparingLong(BucketUsage::bytes)
          .reversed()
          .thenComparing(usage -> usage.path.account())
          .thenComparing(usage -> String.valueOf(usage.path.container()));

  static BucketUsage of(ListingWork.UsedContainer found) {
    return new BucketUsage(
        found.id().path(),
        found.use().bytes(),
        found.use().objects(),
        quota(found, QUOTA_BYTES),
        quota(found, QUOTA_OBJECTS));
  }

  private static OptionalLong quota(ListingWork.UsedContainer found, String name) {
    String value = found.attributes().getOrDefault(name, "");
    return QUOTA.matcher(value).matches()
        ? OptionalLong.of(Long.parseLong(value))
        : OptionalLong.empty();
  }

  boolean isNearQuota() {
    return isNear(bytes, quotaBytes) || isNear(objects, quotaObjects);
  }

  /// A quota of 0 closes a bucket on purpose.
  private static boolean isNear(long used, OptionalLong quota) {
    return quota.orElse(0) > 0 && used >= NEAR * quota.orElseThrow();
  }
}
