package org.martlet.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ReplicationRule;
import software.amazon.awssdk.services.s3.model.S3Object;

/// Disks are lost while a mirror has a backlog: first one of the source's, and then all that the
/// destination has.
@Tag("sites")
class LostDiskIT {
  private static final String BUCKET = "photos";
  private static final int NAMES = 60;

  @TempDir Path work;

  @Test
  void bothSidesConvergeOrTheStatusSaysWhyNot() throws IOException {
    try (var near = new RealMartlet(work.resolve("near"), 3);
        var far = new RealMartlet(work.resolve("far"), 1);
        S3Client source = near.s3();
        S3Client copy = far.s3()) {
      create(source);
      create(copy);
      near.addRemote("far", far.access());
      replicate(source);
      put(source, "deleted");
      near.martlet("mirror status photos --wait");

      far.kill();
      IntStream.range(0, NAMES).forEach(number -> put(source, "n" + number));
      source.deleteObject(to -> to.bucket(BUCKET).key("deleted"));
      near.kill();
      MoreFiles.deleteDirectoryContents(work.resolve("near/d2"));
      near.start();
      near.martlet("disk replace d2");
      far.start();
      awaitStatus(near, "in sync");
      assertThat(names(copy)).hasSize(NAMES).isEqualTo(names(source));
      near.martlet("mirror verify photos");

      far.kill();
      MoreFiles.deleteDirectoryContents(work.resolve("far/d1"));
      MoreFiles.deleteRecursively(far.home());
      far.start();
      create(copy);
      put(source, "later");
      awaitStatus(near, "InvalidBucketState");
      near.martlet("mirror resync photos --yes");
      awaitStatus(near, "in sync");
      assertThat(names(copy)).hasSize(NAMES + 1).isEqualTo(names(source));
      near.martlet("mirror verify photos");
    }
  }

  private static void awaitStatus(RealMartlet site, String words) {
    Waiting.until(
        Duration.ofSeconds(90), () -> site.martlet("mirror status photos").contains(words));
    assertThat(site.martlet("mirror status photos")).contains(words);
  }

  private static void create(S3Client site) {
    site.createBucket(to -> to.bucket(BUCKET));
    site.putBucketVersioning(
        to -> to.bucket(BUCKET).versioningConfiguration(with -> with.status("Enabled")));
  }

  private static void replicate(S3Client site) {
    ReplicationRule rule =
        ReplicationRule.builder()
            .status("Enabled")
            .priority(1)
            .filter(all -> all.prefix(""))
            .deleteMarkerReplication(markers -> markers.status("Enabled"))
            .destination(to -> to.bucket("arn:martlet:replication::far:photos"))
            .build();
    site.putBucketReplication(
        to -> to.bucket(BUCKET).replicationConfiguration(with -> with.role("").rules(rule)));
  }

  private static void put(S3Client site, String name) {
    site.putObject(to -> to.bucket(BUCKET).key(name), RequestBody.fromString(name));
  }

  private static List<String> names(S3Client site) {
    return site.listObjectsV2(to -> to.bucket(BUCKET)).contents().stream()
        .map(S3Object::key)
        .toList();
  }
}
