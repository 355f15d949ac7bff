package org.martlet.e2e.collectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.e2e.collectors.Account.ok;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.collectors.Sample.Shape;
import software.amazon.awssdk.services.s3.model.NoncurrentVersionTransition;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.Transition;

/// The writers that change objects which are already stored.
final class Rewriters {
  private Rewriters() {}

  /// The versions that had replaced the samples are destroyed afterwards.
  static void restore(Workspace work) throws IOException {
    for (Bucket bucket : filled(work, work.versionedBuckets())) {
      Instant before = Instant.now();
      List<ObjectVersion> mistakes = new ArrayList<>();
      for (String name : bucket.swift().list(bucket.name())) {
        bucket.upload(Sample.of(name, Shape.ONE_PART));
        mistakes.add(bucket.versions(name).getFirst());
        ok(bucket.swift().delete(bucket.path(name)));
      }
      work.here().run("restore " + bucket.name() + " --yes --to " + before);
      for (ObjectVersion mistake : mistakes) {
        bucket
            .s3()
            .deleteObject(
                it -> it.bucket(bucket.name()).key(mistake.key()).versionId(mistake.versionId()));
      }
    }
  }

  /// To the class of the other policy. Noncurrent versions are due after a day, so they move
  /// while the collectors run.
  static void transition(Workspace work) throws IOException {
    List<Bucket> buckets = filled(work, work.buckets());
    for (Bucket bucket : buckets) {
      String other = bucket.policy().other().storageClass;
      var current =
          Transition.builder()
              .date(Instant.parse("2020-01-01T00:00:00Z"))
              .storageClass(other)
              .build();
      var noncurrent =
          NoncurrentVersionTransition.builder().noncurrentDays(1).storageClass(other).build();
      bucket.addRule(
          rule ->
              rule.filter(all -> all.objectSizeGreaterThan(1L))
                  .transitions(current)
                  .noncurrentVersionTransitions(noncurrent));
    }
    for (Bucket bucket : buckets) {
      Waiting.await(
          "the transitions in " + bucket.name(),
          () ->
              bucket.versions("").stream()
                  .filter(ObjectVersion::isLatest)
                  .map(ObjectVersion::storageClassAsString)
                  .allMatch(bucket.policy().other().storageClass::equals));
    }
  }

  static void changeOfPolicy(Workspace work) throws IOException {
    List<Bucket> buckets = filled(work, work.buckets());
    for (Bucket bucket : buckets) {
      ok(
          bucket
              .swift()
              .post(bucket.path(), "X-Change-Storage-Policy", bucket.policy().other().label));
    }
    for (Bucket bucket : buckets) {
      assertThat(work.here().run("storage-policy --wait --bucket " + bucket.name()))
          .containsPattern("state +done");
    }
  }

  static void encryption(Workspace work) throws IOException {
    List<Bucket> buckets = filled(work, work.buckets());
    work.here().run("encryption encrypt --wait");
    for (Bucket bucket : buckets) {
      for (ObjectVersion version : bucket.versions("")) {
        var head =
            bucket
                .s3()
                .headObject(
                    of ->
                        of.bucket(bucket.name()).key(version.key()).versionId(version.versionId()));
        assertThat(head.serverSideEncryptionAsString()).as(version.key()).isEqualTo("AES256");
      }
    }
  }

  private static List<Bucket> filled(Workspace work, List<Bucket> buckets) {
    buckets.forEach(Bucket::fill);
    buckets.forEach(work::expectSamples);
    return buckets;
  }
}
