package org.martlet.e2e;

import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ReplicationRule;

/// Replication between two buckets of one account.
public final class LocalMirror {
  private LocalMirror() {}

  /// Creates the bucket, and its destination `BUCKET-copy`.
  public static void create(S3Client s3, String bucket) {
    versioned(s3, bucket);
    versioned(s3, bucket + "-copy");
    ReplicationRule rule =
        ReplicationRule.builder()
            .status("Enabled")
            .priority(1)
            .filter(all -> all.prefix(""))
            .deleteMarkerReplication(markers -> markers.status("Enabled"))
            .destination(to -> to.bucket("arn:aws:s3:::" + bucket + "-copy"))
            .build();
    s3.putBucketReplication(
        put -> put.bucket(bucket).replicationConfiguration(rules -> rules.role("").rules(rule)));
  }

  private static void versioned(S3Client s3, String bucket) {
    s3.createBucket(create -> create.bucket(bucket));
    s3.putBucketVersioning(
        put ->
            put.bucket(bucket).versioningConfiguration(versioning -> versioning.status("Enabled")));
  }
}
