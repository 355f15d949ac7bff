package org.martlet.launcher.store.steps;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.martlet.launcher.store.model.Bucket;
import org.martlet.launcher.store.model.Version;

/// What a new object gets besides its body, as headers and for the model.
record Options(Map<String, String> headers, Version.Traits traits) {
  static Options of(Stage stage, Step step, Bucket bucket, boolean isS3, boolean mayExpire) {
    Map<String, String> headers = new TreeMap<>();
    headers.put(isS3 ? "x-amz-meta-note" : "X-Object-Meta-Note", "first");
    Instant expiry = mayExpire ? expiry(stage, step, bucket, 6) : Instant.MAX;
    if (!expiry.equals(Instant.MAX)) {
      headers.put("X-Delete-At", Long.toString(expiry.getEpochSecond()));
    }
    boolean isTagged = isS3 && step.flag(Feature.ALWAYS, step.has(Feature.RULES) ? 5 : 2, "tagged");
    if (isTagged) {
      headers.put("x-amz-tagging", "old=yes");
    }
    if (isS3 && step.flag(Feature.ENCRYPTION, 4, "encrypted")) {
      headers.put("x-amz-server-side-encryption", "AES256");
    }
    if (stage.buckets.site(bucket).shape.erasure().isPresent()
        && step.flag(Feature.ERASURE, 3, "coded")) {
      headers.put(isS3 ? "x-amz-storage-class" : "X-Object-Storage-Class", "STANDARD_IA");
    }
    return new Options(
        headers,
        new Version.Traits(
            Set.of(expiry),
            Set.of(isTagged),
            none(stage, bucket).traits.retention(),
            Set.of("first")));
  }

  static Options none(Stage stage, Bucket bucket) {
    Instant retention =
        bucket.name.equals(Buckets.VAULT)
            ? stage.clocks.now().minus(stage.clocks.skew()).minusSeconds(1).plus(Buckets.RETENTION)
            : Instant.MIN;
    return new Options(
        Map.of(),
        new Version.Traits(Set.of(Instant.MAX), Set.of(false), Set.of(retention), Set.of("")));
  }

  /// [Instant#MAX] for none.
  static Instant expiry(Stage stage, Step step, Bucket bucket, int ofTen) {
    return step.maybe(Feature.EXPIRY, ofTen, "expires", "5m", "5m", "5m", "1d")
        .filter(any -> stage.buckets.takesSwiftFeatures(bucket))
        .map(time -> stage.clocks.now().plus(Step.duration(time)).truncatedTo(ChronoUnit.SECONDS))
        .orElse(Instant.MAX);
  }
}
