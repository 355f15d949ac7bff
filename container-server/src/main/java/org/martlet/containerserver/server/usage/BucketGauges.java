package org.martlet.containerserver.server.usage;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.martlet.common.model.ObjectPath;

/// The series of the buckets in a [Ranking]. A series that stays is not registered again, so no
/// scrape misses it.
///
/// - Threads: one that shows; scrapes read only memory.
final class BucketGauges {
  private record Family(MultiGauge gauge, Function<BucketUsage, OptionalLong> value) {}

  private final List<Family> families;
  private volatile Ranking ranking = Ranking.NONE;
  private volatile Map<ObjectPath, BucketUsage> shown = Map.of();

  BucketGauges(MeterRegistry registry) {
    BiFunction<String, String, MultiGauge> gauge =
        (name, text) ->
            MultiGauge.builder("martlet.bucket." + name).description(text).register(registry);
    families =
        List.of(
            new Family(
                gauge.apply("used.bytes", "bytes in a bucket, without open multipart uploads"),
                usage -> OptionalLong.of(usage.bytes())),
            new Family(
                gauge.apply("used.objects", "objects in a bucket"),
                usage -> OptionalLong.of(usage.objects())),
            new Family(
                gauge.apply("quota.bytes", "a bucket's quota of bytes, if it has one"),
                BucketUsage::quotaBytes),
            new Family(
                gauge.apply("quota.objects", "a bucket's quota of objects, if it has one"),
                BucketUsage::quotaObjects));
    for (boolean near : List.of(true, false)) {
      Gauge.builder("martlet.buckets.left.out", () -> ranking.leftOut(near))
          .description("buckets of this process that have no series, because of the limit")
          .tag("near_quota", Boolean.toString(near))
          .register(registry);
    }
  }

  void show(Ranking next) {
    if (next.equals(ranking)) {
      return;
    }
    // While a bucket passes from one device to another, both may have counted it.
    shown =
        next.top().stream()
            .collect(Collectors.toMap(BucketUsage::path, usage -> usage, (one, other) -> one));
    for (Family family : families) {
      family.gauge.register(
          shown.values().stream()
              .filter(usage -> family.value.apply(usage).isPresent())
              .<MultiGauge.Row<?>>map(usage -> row(family, usage.path()))
              .toList());
    }
    ranking = next;
  }

  private MultiGauge.Row<?> row(Family family, ObjectPath path) {
    return MultiGauge.Row.of(
        Tags.of("account", path.account(), "bucket", String.valueOf(path.container())),
        () -> {
          BucketUsage usage = shown.get(path);
          OptionalLong value = usage == null ? OptionalLong.empty() : family.value.apply(usage);
          return value.isPresent() ? (double) value.getAsLong() : Double.NaN;
        });
  }
}
