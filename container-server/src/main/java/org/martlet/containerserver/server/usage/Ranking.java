package org.martlet.containerserver.server.usage;

import com.google.common.collect.Comparators;
import java.util.List;
import java.util.stream.Stream;

/// The buckets of the highest rank among many.
///
/// @param all how many there are, with those that are left out
/// @param near how many of all are near a quota
record Ranking(List<BucketUsage> top, long all, long near) {
  static final Ranking NONE = of(List.of());

  static Ranking of(List<BucketUsage> buckets) {
    return new Ranking(
        buckets, buckets.size(), buckets.stream().filter(BucketUsage::isNearQuota).count());
  }

  Ranking plus(Ranking other, int limit) {
    return new Ranking(
        Stream.concat(top.stream(), other.top.stream())
            .collect(Comparators.least(limit, BucketUsage.BY_RANK)),
        all + other.all,
        near + other.near);
  }

  long leftOut(boolean nearQuota) {
    long ofNear = Math.max(0, near - top.size());
    return nearQuota ? ofNear : all - top.size() - ofNear;
  }
}
