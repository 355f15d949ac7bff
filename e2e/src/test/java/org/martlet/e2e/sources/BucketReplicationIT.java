package org.martlet.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ReplicationRule;

/// One bucket of an account is replicated to another. [TwoSitesIT] has two servers.
@ExtendWith(SharedCluster.class)
@Tag("gate")
class BucketReplicationIT {
  @Test
  void aVersionArrivesWithItsId(Tenant tenant) {
    try (S3Client s3 = tenant.s3()) {
      for (String bucket : List.of("original", "replicas")) {
        s3.createBucket(to -> to.bucket(bucket));
        s3.putBucketVersioning(
            to -> to.bucket(bucket).versioningConfiguration(with -> with.status("Enabled")));
      }
      ReplicationRule rule =
          ReplicationRule.builder()
              .status("Enabled")
              .destination(to -> to.bucket("arn:aws:s3:::replicas"))
              .build();
      s3.putBucketReplication(
          to -> to.bucket("original").replicationConfiguration(with -> with.role("").rules(rule)));
      String id =
          s3.putObject(to -> to.bucket("original").key("a"), RequestBody.fromString("text"))
              .versionId();

      Waiting.await(
          "the replica",
          () ->
              s3.headObject(to -> to.bucket("original").key("a"))
                  .replicationStatusAsString()
                  .equals("COMPLETED"));
      var replica = s3.getObjectAsBytes(to -> to.bucket("replicas").key("a").versionId(id));
      assertThat(replica.asUtf8String()).isEqualTo("text");
      assertThat(replica.response().replicationStatusAsString()).isEqualTo("REPLICA");
      s3.deleteBucketReplication(to -> to.bucket("original"));
    }
  }
}
