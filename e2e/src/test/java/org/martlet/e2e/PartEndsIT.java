package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.martlet.e2e.SegmentsIT.expect;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.machine.UpMachine;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/// Parts also leave the disks when the cluster itself ends their object or upload. The scan never
/// removes any here.
@Tag("features")
class PartEndsIT {
  /// Each part has a multiple of this size, by which its files are known.
  private static final int UNIT = 300_000;

  private static final Map<String, String> QUICK =
      Map.of(
          "MARTLET_CLUSTER__ERASURE__GRACE", "3 s",
          "MARTLET_REPLICATOR__LIFECYCLE__INTERVAL", "1 s",
          "MARTLET_REPLICATOR__EXPIRER__INTERVAL", "1 s",
          "MARTLET_REPLICATOR__ACCOUNT_REAPER__INTERVAL", "1 s",
          "MARTLET_PROXY_SERVER__CLIENT_API__ALLOW_ACCOUNT_MANAGEMENT", "true");

  @Test
  void lifecycleRulesExpiryAndTheEndOfAnAccountFreeParts(@TempDir Path data) throws IOException {
    assumeTrue(FakeClock.isPossible(), "needs faketime");
    try (UpMachine today = UpMachine.up(data);
        S3Client s3 =
            new Tenant(today.url(), "test").s3Builder("test:tester", Tenant.KEY).build()) {
      List.of("plain", "versions").forEach(name -> s3.createBucket(to -> to.bucket(name)));
      s3.putBucketVersioning(
          to ->
              to.bucket("versions")
                  .versioningConfiguration(c -> c.status(BucketVersioningStatus.ENABLED)));
      rules(
          s3,
          "plain",
          rule("due", it -> it.expiration(after -> after.days(1))),
          rule("left", it -> it.abortIncompleteMultipartUpload(a -> a.daysAfterInitiation(1))));
      rules(
          s3,
          "versions",
          rule("o", it -> it.noncurrentVersionExpiration(n -> n.noncurrentDays(1))));
      upload(s3, "plain", "due", 1, true);
      upload(s3, "plain", "left", 2, false);
      upload(s3, "plain", "expires", 3, true);
      expect(202, today.client().post("/plain/expires", "X-Delete-After", "86400"));
      upload(s3, "versions", "o", 4, true);
      upload(s3, "versions", "o", 5, true);
      upload(s3, "plain", "kept", 6, true);
      upload(s3, "plain", "open", 7, false);
      assertThat(parts(data)).containsExactlyInAnyOrder(1L, 2L, 3L, 4L, 5L, 6L, 7L);
    }
    FakeClock.forgetLastRun(data);
    Map<String, String> later = new HashMap<>(FakeClock.environment("+3d"));
    later.putAll(QUICK);
    try (UpMachine then = UpMachine.up(data, later)) {
      awaitParts(data, Set.of(5L, 6L, 7L));
      assertThat(then.client().get("/versions/o").body()).hasSize(5 * UNIT);
      SwiftClient admin = SwiftClient.login(then.url(), "admin:admin", "admin");
      expect(204, admin.at(then.client().storageUrl()).delete(""));
      awaitParts(data, Set.of());
    }
  }

  private static LifecycleRule rule(String prefix, Consumer<LifecycleRule.Builder> action) {
    return LifecycleRule.builder()
        .id(prefix)
        .status("Enabled")
        .filter(filter -> filter.prefix(prefix))
        .applyMutation(action)
        .build();
  }

  private static void rules(S3Client s3, String bucket, LifecycleRule... rules) {
    s3.putBucketLifecycleConfiguration(
        to -> to.bucket(bucket).lifecycleConfiguration(all -> all.rules(rules)));
  }

  private static void upload(S3Client s3, String bucket, String key, int units, boolean completes) {
    String id = s3.createMultipartUpload(to -> to.bucket(bucket).key(key)).uploadId();
    String etag =
        s3.uploadPart(
                to -> to.bucket(bucket).key(key).uploadId(id).partNumber(1),
                RequestBody.fromBytes(new byte[units * UNIT]))
            .eTag();
    CompletedPart part = CompletedPart.builder().partNumber(1).eTag(etag).build();
    if (completes) {
      s3.completeMultipartUpload(
          to -> to.bucket(bucket).key(key).uploadId(id).multipartUpload(of -> of.parts(part)));
    }
  }

  private static void awaitParts(Path data, Set<Long> units) {
    Waiting.await(
        "only the parts " + units, Duration.ofMinutes(1), () -> parts(data).equals(units));
  }

  private static Set<Long> parts(Path data) {
    try (Stream<Path> all = Files.walk(data)) {
      return all.filter(file -> file.toString().matches(".*/blobs/../[0-9a-f]{16}"))
          .map(file -> file.toFile().length() / UNIT)
          .collect(Collectors.toSet());
    } catch (IOException | UncheckedIOException oneWasRemoved) {
      return Set.of(-1L);
    }
  }
}
