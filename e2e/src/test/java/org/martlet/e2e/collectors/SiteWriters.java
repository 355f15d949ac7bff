package org.martlet.e2e.collectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.e2e.collectors.Account.ok;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.collectors.Sample.Shape;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.ReplicationRule;

/// The writers that need a second site. Each ends its import or mirror: until then, the cluster
/// would keep its tombstones and the account's segments.
final class SiteWriters {
  private static final String BY_S3 = "--access-key";
  private static final String SYNC_KEY = "X-Container-Sync-Key";

  private SiteWriters() {}

  static void importFromS3(Workspace work) throws IOException {
    for (Bucket bucket : work.buckets()) {
      bucket.createIn(work.there()).fill();
      work.expectSamples(bucket);
    }
    work.there().becomeRemoteOf(work.here(), BY_S3);
    imports(work, "run %s --yes");
    imports(work, "finish %s");
  }

  static void importFromSwift(Workspace work) throws IOException {
    for (Bucket bucket : work.plainBuckets()) {
      fillSwiftSource(work, bucket);
    }
    work.there().becomeRemoteOf(work.here(), "--swift-user");
    imports(work, "run %s --yes");
    imports(work, "finish %s");
  }

  /// Gives the bucket at the second site its samples, and both kinds of large object.
  ///
  /// @return the container here for their segments
  private static Bucket fillSwiftSource(Workspace work, Bucket bucket) throws IOException {
    Bucket segments = bucket.createSibling(ClientWriters.SEGMENTS);
    Bucket source = bucket.createIn(work.there());
    Bucket sourceSegments = segments.createIn(work.there());
    Sample slo = Sample.of("static", Shape.LARGE);
    Sample dlo = Sample.of("dynamic", Shape.LARGE);
    source.fill();
    ClientWriters.putStatic(source, sourceSegments, slo);
    ClientWriters.putDynamic(source, sourceSegments, dlo);
    work.expectSamples(bucket);
    work.expect(bucket, slo);
    work.expect(bucket, dlo);
    return segments;
  }

  /// While the job is paused, a change of metadata copies each sample. The job copies the rest.
  static void readThrough(Workspace work) throws IOException {
    List<Bucket> buckets = work.buckets();
    for (Bucket bucket : buckets) {
      Bucket source = bucket.createIn(work.there());
      source.fill();
      work.expectSamples(bucket);
      // These come first, and keep the job from the samples until its pause.
      for (int number = 0; number < 20; number++) {
        Shape shape = number == 0 ? Shape.ONE_PART : number == 1 ? Shape.LARGE : Shape.SMALL;
        Sample sample = Sample.of("by-job-" + number, shape);
        source.upload(sample);
        work.expect(bucket, sample);
      }
    }
    work.there().becomeRemoteOf(work.here(), BY_S3);
    imports(work, "attach %s --yes");
    imports(work, "start %s --objects-per-second 1 --transfers 1");
    try (Backend backend = new Backend(work.here().cluster(), Duration.ZERO)) {
      String job = "name=import/" + work.there().name();
      backend.post("/recon/martlet/jobs/pause?" + job);
      for (Bucket bucket : buckets) {
        copyOnWrite(backend, bucket);
      }
      backend.post("/recon/martlet/jobs/rate?objects_per_second=1000&" + job);
      backend.post("/recon/martlet/jobs/resume?" + job);
    }
    work.here().operate("import status " + work.there().name() + " --wait");
    imports(work, "finish %s");
  }

  private static void copyOnWrite(Backend backend, Bucket bucket) throws IOException {
    ObjectPath container = bucket.backendPath();
    for (String name : bucket.samples().stream().map(Sample::name).distinct().toList()) {
      assertThat(backend.list(container)).as("what the job has copied").doesNotContain(name);
      // A copy that takes long gets SlowDown, and goes on.
      Waiting.await(
          "the copy of " + bucket.path(name),
          () -> bucket.swift().post(bucket.path(name), "X-Object-Meta-A", "b").statusCode() != 503);
      assertThat(backend.list(container)).as("what the change has copied").contains(name);
    }
  }

  private static void imports(Workspace work, String line) {
    work.here().run("import " + line.formatted(work.there().name()));
  }

  static void mirrorDestination(Workspace work) throws IOException {
    mirror(work, work.there(), work.here());
  }

  /// The source notes in each version that it was sent.
  static void mirrorSource(Workspace work) throws IOException {
    mirror(work, work.here(), work.there());
  }

  private static void mirror(Workspace work, Account from, Account to) throws IOException {
    to.becomeRemoteOf(from, BY_S3);
    List<Bucket> buckets = work.versionedBuckets();
    Sample twoParts = Sample.of("two_parts", Shape.TWO_PARTS);
    for (Bucket bucket : buckets) {
      bucket.createIn(work.there());
      replicate(bucket.in(from), to.name());
      bucket.in(from).fill();
      bucket.in(from).upload(twoParts);
      work.expectSamples(bucket);
      work.expect(bucket, twoParts);
    }
    for (Bucket bucket : buckets) {
      bucket.in(from).versions("").forEach(version -> awaitSent(bucket.in(from), version));
      from.s3().deleteBucketReplication(of -> of.bucket(bucket.name()));
    }
  }

  private static void replicate(Bucket source, String remote) {
    ReplicationRule rule =
        ReplicationRule.builder()
            .status("Enabled")
            .priority(1)
            .filter(all -> {})
            .deleteMarkerReplication(markers -> markers.status("Enabled"))
            .destination(
                to -> to.bucket("arn:martlet:replication::" + remote + ":" + source.name()))
            .build();
    source
        .s3()
        .putBucketReplication(
            put ->
                put.bucket(source.name())
                    .replicationConfiguration(all -> all.role("").rules(rule)));
  }

  private static void awaitSent(Bucket source, ObjectVersion version) {
    var head =
        HeadObjectRequest.builder()
            .bucket(source.name())
            .key(version.key())
            .versionId(version.versionId())
            .build();
    Waiting.await(
        "the replica of " + source.path(version.key()),
        () -> "COMPLETED".equals(source.s3().headObject(head).replicationStatusAsString()));
  }

  static void containerSync(Workspace work) throws IOException {
    Account here = work.here();
    Account there = work.there();
    String realm =
        "realm add sites here=%s/v1 --allow-http --secret-file %s"
            .formatted(here.cluster().url(), here.keyFile());
    here.operate(realm);
    there.operate(realm);
    List<Bucket> containers = new ArrayList<>();
    for (Bucket bucket : work.plainBuckets()) {
      containers.addAll(List.of(bucket, fillSwiftSource(work, bucket)));
    }
    for (Bucket container : containers) {
      String target = "//sites/here/" + here.id() + container.path();
      ok(here.swift().post(container.path(), SYNC_KEY, "shared"));
      ok(there.swift().post(container.path(), SYNC_KEY, "shared", "X-Container-Sync-To", target));
    }
    for (Bucket container : containers) {
      List<String> names = there.swift().list(container.name());
      Waiting.await(
          "the sync of " + container.name(),
          () -> here.swift().list(container.name()).equals(names));
      ok(here.swift().post(container.path(), SYNC_KEY, ""));
    }
  }
}
