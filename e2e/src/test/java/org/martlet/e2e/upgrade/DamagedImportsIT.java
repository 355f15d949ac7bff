package org.martlet.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.e2e.upgrade.User.must;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.model.Md5;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.MartletProcess.Finished;
import org.martlet.e2e.machine.Machine;
import org.martlet.e2e.sources.RealMartlet;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The release `c6388556` imports multipart objects whose parts it then removes, and Ceph's large
/// objects without their content. This build gets its machine, and brings the bytes back.
@Tag("upgrades")
class DamagedImportsIT {
  private static final String RUN = "import run old --yes --account photos --bucket ";
  private static final String RUN_CEPH = "import run ceph --yes --account photos";
  private static final List<String> BUCKETS = List.of("plain", "locked", "fresh");

  @TempDir private Path root;
  private Machine machine;
  private S3Client there;
  private User here;
  private int uploads;

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES) // with the first build of the old release
  void anotherRunBringsTheBytesBackAndTheRemoverKeepsWhatIsLeft() throws Exception {
    machine = new Machine(root, "127.0.50.8", 3, OldRelease.of("c6388556"));
    try (ImitatedCeph ceph = new ImitatedCeph();
        RealMartlet source = new RealMartlet(root.resolve("source"), 1);
        S3Client s3 = source.s3()) {
      there = s3;
      fill(s3);
      setUp(source, ceph);
      damage();
      martlet("jobs pause part-remover");
      martlet(RUN + "fresh");
      machine.stop();
      machine.install(MartletProcess.home());
      machine.serve();
      machine.awaitHealth();

      awaitRemover();
      assertThat(history(here.s3(), "fresh")).isEqualTo(history(there, "fresh"));
      assertThat(martlet("status")).contains("their ledgers had given up", "/AUTH_photos/fresh/");
      repairParts();
      repairCeph();

      awaitRemover();
      for (String bucket : BUCKETS) {
        assertThat(history(here.s3(), bucket)).isEqualTo(history(there, bucket));
      }
      checkWhatClientsDid();
    } catch (Exception | AssertionError e) {
      System.err.println(machine.warnings());
      throw e;
    } finally {
      Stream.ofNullable(here).forEach(User::close);
      machine.close();
    }
  }

  private void setUp(RealMartlet source, ImitatedCeph ceph) throws IOException {
    machine.set("MARTLET_CLUSTER__ERASURE__GRACE", "3 s");
    machine.init();
    martlet("cluster apply --yes --erasure=2+1 --default");
    martlet(
        "apply " + MartletProcess.home().resolve("e2e/src/test/resources/upgrade/tenants.toml"));
    here = new Logins().at(machine, User.ANN);
    Path secret = Files.writeString(root.resolve("secret"), RealMartlet.SECRET);
    martlet(
        "remote add old %s --access-key %s --secret-file %s"
            .formatted(source.url(), RealMartlet.ACCESS_KEY, secret));
    martlet(
        "remote add ceph %s --swift-user test:tester --secret-file %s"
            .formatted(ceph.url(), secret));

    here.s3().createBucket(create -> create.bucket("locked").objectLockEnabledForBucket(true));
    here.s3().createBucket(create -> create.bucket("fresh"));
    enableVersioning(here.s3(), "fresh");
    List.of("locked", "fresh").forEach(bucket -> StoredData.encryptByDefault(here.s3(), bucket));
  }

  private static void enableVersioning(S3Client s3, String bucket) {
    s3.putBucketVersioning(
        put -> put.bucket(bucket).versioningConfiguration(on -> on.status("Enabled")));
  }

  private void fill(S3Client s3) {
    for (String bucket : BUCKETS) {
      s3.createBucket(
          create -> create.bucket(bucket).objectLockEnabledForBucket(bucket.equals("locked")));
      upload(s3, bucket, "film");
    }
    s3.putObjectLegalHold(
        put -> put.bucket("locked").key("film").legalHold(hold -> hold.status("ON")));
    upload(s3, "locked", "film");
    s3.putObjectRetention(
        put ->
            put.bucket("locked")
                .key("film")
                .retention(
                    lock ->
                        lock.mode("COMPLIANCE")
                            .retainUntilDate(Instant.parse("2120-01-01T00:00:00Z"))));
    enableVersioning(s3, "fresh");
    upload(s3, "fresh", "film");
    s3.deleteObject(delete -> delete.bucket("fresh").key("film"));
  }

  private void upload(S3Client s3, String bucket, String key) {
    Upload upload = new Upload(s3, bucket, key);
    upload.add(s3, new Content(++uploads, Upload.SMALLEST_PART));
    upload.add(s3, new Content(-uploads, 1000));
    upload.complete(s3);
  }

  private void damage() throws IOException {
    martlet(RUN + "plain --bucket locked");
    martlet(RUN_CEPH);
    martlet("import verify ceph --bytes --report " + root.resolve("report"));
    awaitRemover();
    martlet("import finish old");
    must(409, here.swift().get("/plain/film"));
    must(409, here.swift().get("/locked/film"));
    assertThat(must(200, here.swift().get("/large/put")).body()).isEmpty();

    must(204, here.swift().delete("/large/deleted"));
    must(202, here.swift().post("/large/touched", "X-Object-Meta-Of", "Ann"));
    tag("large", "touched");
    tag("plain", "film");
    must(204, here.swift().post("/plain", "X-Container-Meta-Quota-Bytes", "6000000"));
  }

  private void tag(String bucket, String key) {
    here.s3()
        .putObjectTagging(
            put ->
                put.bucket(bucket)
                    .key(key)
                    .tagging(all -> all.tagSet(tag -> tag.key("of").value("Ann"))));
  }

  private void repairParts() {
    assertThat(martlet(RUN + String.join(" --bucket ", BUCKETS))).contains("repaired 3 objects");
    assertThat(martlet("import finish old"))
        .contains("2 objects by HEAD, 4 parts by presence", "not compared", "problems 0");
  }

  private void repairCeph() {
    assertThat(refused("import finish ceph --verified")).contains("Verify them first");
    assertThat(refused("import finish ceph")).contains("0 bytes here", "problems 3");
    martlet("import cancel ceph --yes");
    assertThat(martlet(RUN_CEPH)).contains("repaired 3 objects", "unchecked 3 objects");
    assertThat(martlet("import status ceph --buckets")).contains("No bucket is open");
    assertThat(martlet(RUN_CEPH + " --again")).contains("new here 0 objects");
    martlet("import finish ceph");
  }

  private void checkWhatClientsDid() throws IOException {
    must(404, here.swift().get("/large/deleted"));
    for (String name : List.of("posted", "put", "touched")) {
      var read = must(200, here.swift().get("/large/" + name));
      ImitatedCeph.CONTENT.mustBe(name, read.body());
      assertThat(read.headers().firstValue("ETag")).hasValue(ImitatedCeph.ETAG);
    }
    var touched = here.s3().getObjectAsBytes(get -> get.bucket("large").key("touched")).response();
    assertThat(touched.metadata()).isEqualTo(Map.of("of", "Ann"));
    assertThat(touched.tagCount()).isOne();
    assertThat(here.s3().getObjectTagging(get -> get.bucket("plain").key("film")).tagSet())
        .hasSize(1);
  }

  /// Until it has removed what a new upload leaves, and has no note left.
  private void awaitRemover() {
    long before = remover().path("done").asLong();
    upload(here.s3(), "album", "decoy");
    Waiting.await(
        "the part remover",
        Duration.ofMinutes(3),
        () -> {
          JsonNode now = remover();
          return now.path("done").asLong() > before
              && now.path("left").asLong() == 0
              && !now.path("running").asBoolean();
        });
  }

  private JsonNode remover() {
    return JsonMapper.shared()
        .readTree(machine.run("status", "--json").output())
        .path("services")
        .valueStream()
        .filter(service -> service.path("service").asString().equals("part-remover"))
        .findAny()
        .orElseThrow();
  }

  private static List<List<?>> history(S3Client s3, String bucket) {
    List<List<?>> all = new ArrayList<>();
    for (var row : s3.listObjectVersions(list -> list.bucket(bucket)).versions()) {
      var read =
          s3.getObjectAsBytes(get -> get.bucket(bucket).key(row.key()).versionId(row.versionId()));
      var head = read.response();
      all.add(
          Arrays.asList(
              row.versionId(),
              Md5.hex(read.asByteArray()),
              head.eTag(),
              head.objectLockMode(),
              head.objectLockRetainUntilDate(),
              head.objectLockLegalHoldStatus()));
    }
    assertThat(all).isNotEmpty();
    return all;
  }

  private String martlet(String line) {
    return machine.must(line.split(" ")).replaceAll("\\s+", " ");
  }

  private String refused(String line) {
    Finished done = machine.run(line.split(" "));
    assertThat(done.exitCode()).as(done.output()).isOne();
    return done.output().replaceAll("\\s+", " ");
  }
}
