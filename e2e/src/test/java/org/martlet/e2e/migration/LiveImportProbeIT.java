package org.martlet.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.remote.RemoteCommand;
import org.martlet.e2e.FreePorts;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.e2e.sources.RealMinio;
import org.martlet.e2e.sources.RealS3;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/// Moves in from a real MinIO while clients work, as `docs/run/migrate.md` says.
@Tag("import")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LiveImportProbeIT {
  private final Closer closer = Closer.create();
  private Path work;
  private RealMinio minio;
  private UpMachine cluster;
  private Operator operator;
  private S3Client old;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    work = directory;
    minio = new RealMinio(work.resolve("minio"));
    closer.register(minio::close);
    old = minio.s3();
    closer.register(old::close);
    cluster = UpMachine.up(work.resolve("martlet"));
    closer.register(cluster::close);
    operator = new Operator(cluster);
  }

  @AfterAll
  void stop() throws IOException {
    closer.close();
  }

  private void attach(String remote, List<String> buckets) throws IOException {
    operator.run(
        new RemoteCommand(),
        0,
        "add",
        remote,
        minio.url(),
        "--access-key",
        RealS3.ACCESS_KEY,
        "--secret-file",
        Files.writeString(work.resolve("secret"), RealS3.SECRET).toString());
    List<String> arguments = new ArrayList<>(List.of("attach", remote, "--account=test", "--yes"));
    for (String bucket : buckets) {

      arguments.add("--bucket=" + bucket);
    }
    operator.imports(arguments.toArray(String[]::new));
  }

  private void finish(String remote) {
    operator.imports("status", remote, "--wait");
    assertThat(
            operator.imports(
                "finish", remote, "--objects-per-second=0", "--report=" + work.resolve("report")))
        .contains("is finished");
    operator.run(new RemoteCommand(), 0, "remove", remote);
  }

  @Test
  void clientsOfTwoProxiesSeeOneHistoryThroughKillsOnBothSides() throws IOException {
    int port = FreePorts.find(1).getFirst();
    try (LiveClients clients =
        new LiveClients(() -> List.of(cluster.url(), "http://127.0.0.1:" + port))) {
      clients.fill(old);
      try (MartletProcess killed = cluster.startProxy(port)) {
        attach("live", LiveClients.BUCKETS);
        clients.start();
        clients.awaitResponses(40);
        operator.imports("start", "live", "--objects-per-second=2");
        clients.awaitResponses(250);
        minio.kill();
        clients.awaitResponses(20);
        minio.start();
        clients.awaitResponses(150);
        ProcessHandle.of(killed.pid()).orElseThrow().destroyForcibly();
      }
      try (MartletProcess again = cluster.startProxy(port)) {
        clients.awaitResponses(100);
        cluster.kill();
        cluster.start();
        clients.awaitResponses(150);
        operator.imports("start", "live", "--objects-per-second=0");
        finish("live");
        clients.readEverything();
      }
      clients.history.assertLinearizable();
    }
  }

  @Test
  void oldIdsPartsAndDatesAreTheSameBeforeTheCopy() throws IOException {
    String bucket = "versioned-parts";
    old.createBucket(b -> b.bucket(bucket));
    old.putBucketVersioning(
        b -> b.bucket(bucket).versioningConfiguration(v -> v.status("Enabled")));
    String upload =
        old.createMultipartUpload(
                b -> b.bucket(bucket).key("o").tagging("k=v").metadata(Map.of("a", "b")))
            .uploadId();
    List<CompletedPart> parts =
        Stream.of(1, 2)
            .map(
                n ->
                    CompletedPart.builder()
                        .partNumber(n)
                        .eTag(
                            old.uploadPart(
                                    b -> b.bucket(bucket).key("o").uploadId(upload).partNumber(n),
                                    RequestBody.fromString(n == 1 ? "x".repeat(5 << 20) : "end"))
                                .eTag())
                        .build())
            .toList();
    String id =
        old.completeMultipartUpload(
                b ->
                    b.bucket(bucket).key("o").uploadId(upload).multipartUpload(m -> m.parts(parts)))
            .versionId();
    old.deleteObject(b -> b.bucket(bucket).key("o"));
    Stream.of("o", "p")
        .forEach(
            key -> old.putObject(b -> b.bucket(bucket).key(key), RequestBody.fromString("later")));
    attach("parts", List.of(bucket));
    try (S3Client s3 = new Tenant(cluster.url(), "test").s3()) {
      Supplier<List<Object>> reads =
          () ->
              List.of(
                  s3.getObjectAsBytes(b -> b.bucket(bucket).key("o").versionId(id).partNumber(2))
                      .asUtf8String(),
                  s3.headObject(b -> b.bucket(bucket).key("o").versionId(id).partNumber(2))
                      .toString(),
                  s3.headObject(b -> b.bucket(bucket).key("o")).toString(),
                  s3.getObjectTagging(b -> b.bucket(bucket).key("o").versionId(id)).toString(),
                  s3.getObjectAttributes(
                          b ->
                              b.bucket(bucket)
                                  .key("o")
                                  .versionId(id)
                                  .objectAttributesWithStrings("ETag", "ObjectParts"))
                      .toString(),
                  s3
                      .listObjectVersionsPaginator(b -> b.bucket(bucket).maxKeys(1))
                      .versions()
                      .stream()
                      .toList());
      List<Object> before = reads.get();
      operator.imports("start", "parts");
      finish("parts");
      assertThat(before).startsWith("end").containsExactlyElementsOf(reads.get());
    }
  }

  @Test
  void aResticRepositoryIsMovedWhileItIsInUse() throws IOException {
    old.createBucket(b -> b.bucket("backups"));
    restic(minio.url(), "init");
    backUp(minio.url(), 1);
    backUp(minio.url(), 2);
    attach("restic", List.of("backups"));
    assertThat(restic(cluster.url(), "check --read-data --no-lock"))
        .contains("no errors were found");
    var waiting =
        CompletableFuture.runAsync(
            () -> restic(cluster.url(), "forget --keep-last=1 --prune --max-unused=0"),
            Thread::startVirtualThread);
    operator.imports("start", "restic", "--objects-per-second=1", "--transfers=1");
    waiting.join();
    backUp(cluster.url(), 3);
    finish("restic");
    assertThat(restic(cluster.url(), "check --read-data"))
        .contains("2 / 2 snapshots", "no errors were found")
        .doesNotContain("additional files");
  }

  /// Each day replaces one file, and adds another.
  private void backUp(String url, int day) throws IOException {
    Path tree = Files.createDirectories(work.resolve("tree"));
    Random random = new Random(day);
    byte[] content = new byte[2 << 20];
    for (String name : List.of("changing", "day" + day)) {
      random.nextBytes(content);
      Files.write(tree.resolve(name), content);
    }
    restic(url, "backup " + tree);
  }

  private String restic(String url, String line) {
    boolean isOld = url.equals(minio.url());
    var variables =
        Map.of(
            "RESTIC_REPOSITORY",
            "s3:" + url + "/backups",
            "RESTIC_PASSWORD",
            "of the test",
            "AWS_ACCESS_KEY_ID",
            isOld ? RealS3.ACCESS_KEY : "test:tester",
            "AWS_SECRET_ACCESS_KEY",
            isOld ? RealS3.SECRET : Tenant.KEY);
    try (MartletProcess restic =
        MartletProcess.start(variables, List.of(("restic --no-cache " + line).split(" ")))) {
      assertThat(restic.exitCode()).as(restic.output()).isZero();
      return restic.output();
    }
  }
}
