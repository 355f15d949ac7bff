package org.martlet.e2e.full;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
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

/// One machine with one real file system that runs out of bytes or inodes. No client retries.
@Tag("engine")
class FullDiskIT {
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
    Finished mounted =
        MartletProcess.run(
            List.of("mount", "-t", "tmpfs", "-o", options, "tmpfs", disk.toString()), null);
    assertThat(mounted.exitCode()).as(mounted.output()).isZero();
    startFirst();
  }

  private void startFirst() throws IOException {
    machine =
        new Machine(root, "127.0.47.9", 1)
            .set("MARTLET_OBJECT_SERVER__STORE__RESERVE_PERCENT", "1.0")
            .set("MARTLET_OBJECT_SERVER__STORE__RESERVE_HARD_PERCENT", "0.1")
            .set("MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_PERCENT", "1.0")
            .set("MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_HARD_PERCENT", "0.1")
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
  void aDiskThatAnotherProgramHasFilledTakesEveryKindOfDeletion() throws IOException {
    try (Ext4Image image = Ext4Image.create(root.resolve("d1.img"), disk, 200 << 20, "defaults")) {
      startFirst();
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
