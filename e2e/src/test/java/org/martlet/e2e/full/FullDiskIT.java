package org.martlet.e2e.full;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.device.Database;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.disk.ReserveFiles;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.MartletProcess.Finished;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.Machine;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;

/// One machine with one real file system that runs out of bytes or inodes. No client retries.
@Tag("engine")
class FullDiskIT {
  private static final List<String> WITH_OBJECTS =
      List.of(
          "photos",
          "versions",
          "suspended",
          "locked",
          "ruled",
          "ruled-versions",
          "history",
          "stack");
  private static final byte[] TINY = body(100);
  private static final byte[] SMALL = body(200_000);
  private static final byte[] LARGE = body(270_000);

  @TempDir private Path root;
  private Path disk;
  private Machine machine;
  private SwiftClient swift;

  private static byte[] body(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  @BeforeEach
  void needsRoot() throws IOException {
    assumeTrue(Ext4Image.missing().isEmpty(), () -> Ext4Image.missing().orElse(""));
    disk = Files.createDirectory(root.resolve("d1"));
  }

  @AfterEach
  void end() {
    if (machine != null) {
      machine.close();
      synchronized (Ext4Image.UNMOUNTS) {
        MartletProcess.run(List.of("umount", "--lazy", disk.toString()), null);
      }
    }
  }

  private void startOnTmpfs(String options) throws IOException {
    mountTmpfs(options);
    startFirst(root);
  }

  private void mountTmpfs(String options) {
    Finished mounted =
        MartletProcess.run(
            List.of("mount", "-t", "tmpfs", "-o", options, "tmpfs", disk.toString()), null);
    assertThat(mounted.exitCode()).as(mounted.output()).isZero();
  }

  private void startFirst(Path directory) throws IOException {
    machine =
        new Machine(directory, "127.0.47.9", 1)
            .set("MARTLET_OBJECT_SERVER__STORE__RESERVE_PERCENT", "1.0")
            .set("MARTLET_OBJECT_SERVER__STORE__RESERVE_HARD_PERCENT", "0.1")
            .set("MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_PERCENT", "1.0")
            .set("MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_HARD_PERCENT", "0.1")
            .set("MARTLET_REPLICATOR__LIFECYCLE__INTERVAL", "2 s")
            .set("MARTLET_OBJECT_SERVER__STORE__COMPACTION_INTERVAL", "2 s");
    machine.init().awaitReady();
    swift = machine.client();
    swift.createContainer("photos");
  }

  private void start() {
    machine.serve();
    machine.awaitReady();
    swift = machine.client();
  }

  private S3Client s3() {
    return new Tenant(machine.url(), "")
        .s3Builder(Machine.ACCESS_KEY, Machine.SECRET)
        .overrideConfiguration(sdk -> sdk.retryStrategy(AwsRetryStrategy.doNotRetry()))
        .build();
  }

  private List<String> putUntilRefused(byte[] body, int most) throws IOException {
    List<String> names = new ArrayList<>();
    while (names.size() < most) {
      int status = swift.put("/photos/o" + names.size(), body).statusCode();
      if (status != 201) {
        assertThat(status).isEqualTo(507);
        break;
      }
      names.add("o" + names.size());
    }
    return names;
  }

  /// Another program takes every byte.
  private void takeAllBytes(String name) {
    try (OutputStream out = Files.newOutputStream(disk.resolve(name))) {
      while (true) {
        out.write(LARGE);
      }
    } catch (IOException full) {
      assertThat(disk.toFile().getUsableSpace()).isLessThan(LARGE.length);
    }
  }

  private void takeAllInodes(String prefix) {
    try {
      for (int n = 0; ; n++) {
        Files.createFile(disk.resolve(prefix + n));
      }
    } catch (IOException full) {
      assertThat(full).hasMessageContaining("No space left");
    }
  }

  private void areServed(List<String> names, byte[] body) throws IOException {
    assertThat(swift.list("photos")).containsExactlyInAnyOrderElementsOf(names);
    for (String name : names) {
      assertThat(swift.get("/photos/" + name).body()).as(name).isEqualTo(body);
    }
  }

  private void delete(List<String> names, int count) throws IOException {
    for (int n = 0; n < count; n++) {
      assertThat(swift.delete("/photos/" + names.removeLast()).statusCode())
          .as(machine::log)
          .isEqualTo(204);
    }
  }

  private void awaitUploads(byte[] body) {
    Waiting.await("an upload", () -> swift.put("/photos/new", body).statusCode() == 201);
  }

  @Test
  void aDiskWithoutInodesSaysSoStartsAndTakesDeletions() throws IOException {
    startOnTmpfs("size=400m,nr_inodes=400");
    List<String> names = putUntilRefused(LARGE, 400);
    Finished status = machine.run("status");
    assertThat(status.output()).contains("CRITICAL", "of its 400 inodes are free");

    machine.kill();
    takeAllInodes("foreign");
    start();

    areServed(names, LARGE);
    delete(names, names.size());
    assertThat(machine.run("status").output()).contains("inodes");
    for (int n = 0; Files.deleteIfExists(disk.resolve("foreign" + n)); n++) {
      // The operator removes the foreign files.
    }
    awaitUploads(LARGE);
  }

  @Test
  void anExt4DiskThatAnotherProgramHasFilledTakesDeletions() throws IOException {
    try (Ext4Image image = Ext4Image.create(root.resolve("d1.img"), disk, 200 << 20, "defaults")) {
      startFirst(root);
      List<String> names = putUntilRefused(SMALL, 100);
      S3Client s3 = s3();
      s3.createBucket(bucket -> bucket.bucket("locked").objectLockEnabledForBucket(true));
      String version =
          s3.putObject(put -> put.bucket("locked").key("o"), RequestBody.fromBytes(SMALL))
              .versionId();
      String upload = s3.createMultipartUpload(it -> it.bucket("locked").key("open")).uploadId();
      s3.uploadPart(
          part -> part.bucket("locked").key("open").uploadId(upload).partNumber(1),
          RequestBody.fromBytes(SMALL));

      takeAllBytes("foreign1");
      delete(names, 1);
      assertThat(machine.run("status").output()).contains("CRITICAL", "full");
      machine.kill();
      takeAllBytes("foreign2");
      start();

      areServed(names, SMALL);
      s3().deleteObject(it -> it.bucket("locked").key("o").versionId(version));
      s3().abortMultipartUpload(it -> it.bucket("locked").key("open").uploadId(upload));
      Collections.shuffle(names, new Random(1));
      delete(names, 50);
      Waiting.await("space", () -> image.mountPoint().toFile().getUsableSpace() > 8 << 20);
      areServed(names, SMALL);
      awaitUploads(SMALL);
      machine.stop();
    }
  }

  /// The disk is so large that no mark is lowered for it, and has only the usual reserve files.
  @Test
  void aFullDiskWithTheHomeOnItStartsAndTakesEveryKindOfDeletion() throws IOException {
    mountTmpfs("size=600m");
    startFirst(disk);
    storeEveryKind();
    takeAllBytes("foreign1");
    machine.kill();
    takeAllBytes("foreign2");

    start();

    assertThat(machine.run("status").output()).contains("CRITICAL", "full");
    SoftAssertions.assertSoftly(
        each -> {
          each.check(this::markersAreAdded);
          each.check(this::conditionalDeletionsAreTaken);
          each.check(this::absentNamesAreDeleted);
          each.check(this::anArchiveIsGivenUp);
          each.check(this::emptyBucketsAreDeleted);
          each.check(this::rulesAreTaken);
          each.check(this::versionsAreDeleted);
          each.check(this::largeObjectsAreDeleted);
        });
    assertThat(swift.put("/photos/new", SMALL).statusCode()).isEqualTo(507);
    for (String bucket : List.of("ruled", "ruled-versions")) {
      Waiting.await("the expiry in " + bucket, () -> swift.list(bucket).isEmpty());
    }
  }

  private void storeEveryKind() throws IOException {
    try (S3Client s3 = s3()) {
      s3.createBucket(it -> it.bucket("locked").objectLockEnabledForBucket(true));
      for (String bucket : List.of("versions", "suspended", "ruled-versions", "ruled", "empty")) {
        s3.createBucket(it -> it.bucket(bucket));
      }
      for (String bucket : List.of("versions", "suspended", "ruled-versions")) {
        s3.putBucketVersioning(
            it -> it.bucket(bucket).versioningConfiguration(to -> to.status("Enabled")));
      }
      swift.createContainer("archive");
      swift.createContainer("empty-too");
      swift.put("/history", new byte[0], "X-History-Location", "archive");
      swift.put("/stack", new byte[0], "X-Versions-Location", "archive");
      for (String bucket : WITH_OBJECTS) {
        for (String key : List.of("a", "b", "c", "a")) {
          assertThat(swift.put("/" + bucket + "/" + key, TINY).statusCode()).isEqualTo(201);
        }
      }
      s3.putBucketVersioning(
          it -> it.bucket("suspended").versioningConfiguration(to -> to.status("Suspended")));
      swift.put("/photos/segment", LARGE);
      swift.put("/photos/large?multipart-manifest=put", bytes("[{\"path\":\"/photos/segment\"}]"));
      beginUpload(s3, "open");
      String id = beginUpload(s3, "whole");
      String etag =
          s3.listParts(it -> it.bucket("photos").key("whole").uploadId(id))
              .parts()
              .getFirst()
              .eTag();
      CompletedPart part = CompletedPart.builder().partNumber(1).eTag(etag).build();
      s3.completeMultipartUpload(
          it ->
              it.bucket("photos").key("whole").uploadId(id).multipartUpload(of -> of.parts(part)));
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String beginUpload(S3Client s3, String key) {
    String id = s3.createMultipartUpload(it -> it.bucket("photos").key(key)).uploadId();
    s3.uploadPart(
        it -> it.bucket("photos").key(key).uploadId(id).partNumber(1),
        RequestBody.fromBytes(SMALL));
    return id;
  }

  private void isDeleted(String path, int status) throws IOException {
    assertThat(swift.delete(path).statusCode()).as(path).isEqualTo(status);
  }

  private void deleteObjects(String bucket, List<ObjectIdentifier> objects) {
    assertThat(
            s3().deleteObjects(it -> it.bucket(bucket).delete(of -> of.objects(objects))).errors())
        .as(bucket)
        .isEmpty();
  }

  private void markersAreAdded() throws IOException {
    for (String bucket : List.of("versions", "suspended", "locked")) {
      isDeleted("/" + bucket + "/a", 204);
      deleteObjects(bucket, List.of(ObjectIdentifier.builder().key("b").build()));
      assertThat(swift.list(bucket)).as(bucket).containsExactly("c");
    }
  }

  private void conditionalDeletionsAreTaken() throws IOException {
    for (String bucket : List.of("photos", "versions")) {
      String etag = s3().headObject(it -> it.bucket(bucket).key("c")).eTag();
      s3().deleteObject(it -> it.bucket(bucket).key("c").ifMatch(etag));
      assertThat(swift.list(bucket)).as(bucket).doesNotContain("c");
    }
  }

  private void absentNamesAreDeleted() throws IOException {
    isDeleted("/photos/never", 404);
    isDeleted("/photos/never", 404);
    deleteObjects("photos", List.of(ObjectIdentifier.builder().key("neither").build()));
  }

  private void anArchiveIsGivenUp() throws IOException {
    for (String container : List.of("/history", "/stack")) {
      HttpResponse<byte[]> refused = swift.delete(container + "/a");
      assertThat(refused.statusCode()).isEqualTo(507);
      assertThat(refused.body()).asString().contains("X-Remove-Versions-Location");
      assertThat(swift.get(container + "/a").body()).isEqualTo(TINY);
      assertThat(swift.post(container, "X-Remove-Versions-Location", "x").statusCode())
          .isEqualTo(204);
      isDeleted(container + "/a", 204);
    }
    isDeleted("/archive/" + swift.list("archive").getFirst(), 204);
  }

  private void emptyBucketsAreDeleted() throws IOException {
    isDeleted("/empty-too", 204);
    s3().deleteBucket(it -> it.bucket("empty"));
    assertThat(s3().listBuckets().buckets()).noneMatch(it -> it.name().startsWith("empty"));
  }

  private void rulesAreTaken() {
    LifecycleRule rule =
        LifecycleRule.builder()
            .status("Enabled")
            .filter(all -> all.prefix(""))
            .expiration(end -> end.date(Instant.parse("2020-01-01T00:00:00Z")))
            .build();
    for (String bucket : List.of("ruled", "ruled-versions")) {
      s3().putBucketLifecycleConfiguration(
              it -> it.bucket(bucket).lifecycleConfiguration(all -> all.rules(rule)));
    }
  }

  private void versionsAreDeleted() {
    for (String bucket : List.of("versions", "locked")) {
      var listed = s3().listObjectVersions(it -> it.bucket(bucket));
      List<ObjectIdentifier> all = new ArrayList<>();
      listed.versions().forEach(it -> all.add(version(it.key(), it.versionId())));
      listed.deleteMarkers().forEach(it -> all.add(version(it.key(), it.versionId())));
      deleteObjects(bucket, all);
      s3().deleteBucket(it -> it.bucket(bucket));
    }
  }

  private static ObjectIdentifier version(String key, String id) {
    return ObjectIdentifier.builder().key(key).versionId(id).build();
  }

  private void largeObjectsAreDeleted() throws IOException {
    String id =
        s3().listMultipartUploads(it -> it.bucket("photos")).uploads().getFirst().uploadId();
    s3().abortMultipartUpload(it -> it.bucket("photos").key("open").uploadId(id));
    s3().deleteObject(it -> it.bucket("photos").key("whole"));
    assertThat(swift.delete("/photos/large?multipart-manifest=delete").body())
        .asString()
        .contains("Number Deleted: 2");
    assertThat(swift.bulkDelete("photos/a\nphotos/b\nphotos/absent").body())
        .asString()
        .contains("Number Deleted: 2", "Number Not Found: 1");
    assertThat(swift.list("photos")).isEmpty();
  }

  @Test
  void aDiskThatTakesNoWriteServesReadsAfterACrashAndRecoversByItself() throws IOException {
    startOnTmpfs("size=100m,nr_inodes=0");
    List<String> names = putUntilRefused(SMALL, 20);
    delete(names, 1);
    machine.kill();
    Database.removeTree(new RealDisk(), disk.resolve(ReserveFiles.DIRECTORY));
    takeAllBytes("foreign");

    start();

    areServed(names, SMALL);
    assertThat(swift.delete("/photos/o0").statusCode()).isEqualTo(507);
    assertThat(machine.run("status").output()).contains("CRITICAL", "it is full");
    Files.delete(disk.resolve("foreign"));
    awaitUploads(SMALL);
    names.add("new");
    Waiting.await("its row", () -> swift.list("photos").contains("new"));
    areServed(names, SMALL);
    assertThat(machine.log()).doesNotContain("corrupt", "lost listings");
  }

  @Test
  void aTenthOfAFullDisksSmallObjectsComesBackAsSpace() throws IOException {
    startOnTmpfs("size=200m");
    List<String> names = putUntilRefused(SMALL, 2000);
    Collections.shuffle(names, new Random(1));

    delete(names, names.size() / 10);

    Waiting.until(Duration.ofMinutes(2), () -> disk.toFile().getUsableSpace() > 15 << 20);
    assertThat(disk.toFile().getUsableSpace()).as(machine::log).isGreaterThan(15 << 20);
    areServed(names, SMALL);
    awaitUploads(SMALL);
  }
}
