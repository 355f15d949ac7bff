package org.martlet.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.json.Json;
import org.martlet.common.model.Md5;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.Tofu;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.ReplicationKey;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Object;

/// Follows `docs/use/replication.md` with two new servers and Amazon's CLI. The second server has
/// erasure coding.
@Tag("sites")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TwoSitesIT {
  private Path work;
  private RealMartlet siteA;
  private RealMartlet siteB;
  private S3Client a;
  private S3Client b;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    work = directory;
    siteA = new RealMartlet(work.resolve("a"), 1);
    siteB = new RealMartlet(work.resolve("b"), 4, "--erasure=2+2");
    a = siteA.s3();
    b = siteB.s3();
    siteA.addRemote("b", siteB.access());
    siteB.addRemote("a", siteA.access());
  }

  @AfterAll
  void stop() throws Exception {
    for (AutoCloseable open : Arrays.asList(a, b, siteA, siteB)) {
      if (open != null) {
        open.close();
      }
    }
  }

  /// Each command starts the provider several times, and that takes a busy machine a minute.
  @Test
  @Timeout(1200)
  void openTofuSetsUpASecondSiteAndPlansNoChange() throws IOException {
    Tofu.prepare(work, "/sites/main.tf");
    tofu("init -plugin-dir=plugins");
    tofu("apply -auto-approve");
    tofu("plan -detailed-exitcode");
    put(a, "planned", "o", 10);
    assertAlike("planned");
    tofu("apply -auto-approve -var status=Disabled");
    tofu("plan -detailed-exitcode -var status=Disabled");
    tofu("destroy -auto-approve");
  }

  private void tofu(String line) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "-i",
                "HOME=" + work,
                "AWS_ACCESS_KEY_ID=" + RealS3.ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY=" + RealS3.SECRET,
                "AWS_ENDPOINT_URL=" + siteA.url(),
                "AWS_EC2_METADATA_DISABLED=true",
                "PATH=" + System.getenv("PATH"),
                "TF_CLI_ARGS=-no-color",
                "TF_VAR_a=" + siteA.url(),
                "TF_VAR_b=" + siteB.url(),
                Tofu.PROGRAM));
    command.addAll(List.of(line.split(" ")));
    MartletProcess.Finished finished = MartletProcess.run(command, work);
    assertThat(finished.exitCode()).as("%s", finished.output()).isZero();
  }

  @Test
  void versionsArriveWholeAndOutliveTheSource() throws IOException {
    create("whole", true);
    String first = put(a, "whole", "twice", 10);
    put(a, "whole", "twice", 0);
    replicate(siteA, "whole", "b", rules -> rules);
    assertThat(
            Json.MAPPER
                .readTree(aws(siteA, "s3api get-bucket-replication --bucket whole"))
                .path("ReplicationConfiguration"))
        .isEqualTo(Json.MAPPER.readTree(Files.readString(work.resolve("rules.json"))));

    Path large = Files.write(work.resolve("large"), bytes(9 << 20));
    aws(siteA, "s3 cp " + large + " s3://whole/parts --sse AES256 --metadata by=cli");
    put(a, "whole", "coded", 2 << 20);
    put(a, "whole", "ä +%?/..//name", 100_000);
    Instant until = Instant.now().plus(Duration.ofDays(1));
    a.putObject(
        to ->
            to.bucket("whole")
                .key("locked")
                .tagging("k=v")
                .serverSideEncryption("aws:kms")
                .checksumAlgorithm("SHA256")
                .cacheControl("no-cache")
                .objectLockMode("GOVERNANCE")
                .objectLockRetainUntilDate(until),
        RequestBody.fromBytes(bytes(300_000)));
    a.deleteObject(to -> to.bucket("whole").key("twice"));
    assertAlike("whole");
    assertThat(status(b, "whole", "parts")).isEqualTo("REPLICA");

    tag(a, "whole", "parts");
    hold(a, "whole", "locked", "ON");
    a.putObjectRetention(
        to ->
            to.bucket("whole")
                .key("locked")
                .retention(lock -> lock.mode("GOVERNANCE").retainUntilDate(until.plusSeconds(60))));
    a.copyObject(
        to ->
            to.sourceBucket("whole")
                .sourceKey("parts")
                .destinationBucket("whole")
                .destinationKey("copy"));
    assertAlike("whole");

    List<Object> before = contents(b, "whole");
    a.deleteObject(to -> to.bucket("whole").key("twice").versionId(first));
    hold(a, "whole", "locked", "OFF");
    settle(a, "whole");
    assertThat(contents(b, "whole")).isEqualTo(before);
  }

  @Test
  void bothSitesWriteAndOneDecides() throws IOException {
    create("both", true);
    UnaryOperator<String> back =
        rules ->
            rules.replace(
                "\"Filter\"",
                "\"SourceSelectionCriteria\": {\"ReplicaModifications\": {\"Status\": \"Enabled\"}}, \"Filter\"");
    replicate(siteA, "both", "b", back);
    replicate(siteB, "both", "a", back);
    for (int size = 1; size < 4; size++) {
      put(a, "both", "same", size);
      put(b, "both", "same", 300_000 * size);
    }
    aws(
        siteB,
        "s3 cp "
            + Files.write(work.resolve("large"), bytes(9 << 20))
            + " s3://both/parts --sse AES256");
    b.deleteObject(to -> to.bucket("both").key("same"));
    a.putObject(to -> to.bucket("both").key("once").ifNoneMatch("*"), RequestBody.empty());
    assertAlike("both");
    assertThat(a.listObjectVersions(to -> to.bucket("both")).versions()).hasSize(8);

    assertThatThrownBy(
            () ->
                b.putObject(
                    to -> to.bucket("both").key("new").ifNoneMatch("*"), RequestBody.empty()))
        .hasMessageContaining("home");
    assertThatThrownBy(() -> hold(b, "both", "parts", "ON")).hasMessageContaining("home");
    hold(a, "both", "parts", "ON");
    tag(b, "both", "once");
    Waiting.await("the changes of replicas", () -> contents(a, "both").equals(contents(b, "both")));
    assertThat(a.getObjectTagging(to -> to.bucket("both").key("once")).tagSet()).hasSize(1);
  }

  @Test
  void theKeyOfTheManualOnlyReplicates() throws IOException {
    create("photos", false);
    create("others", false);
    Path policy = Files.writeString(work.resolve("policy.json"), block("json", 1));
    String printed =
        block("sh", 1)
            .lines()
            .map(
                line ->
                    siteB.martlet(
                        line.replace("martlet ", "").replace("policy.json", policy.toString())))
            .collect(Collectors.joining());
    RemoteAccess key =
        RemoteAccess.s3(
            siteB.url(),
            variable(printed, "AWS_ACCESS_KEY_ID"),
            variable(printed, "AWS_SECRET_ACCESS_KEY"));
    siteA.addRemote("narrow", key);
    replicate(siteA, "photos", "narrow", rules -> rules);
    assertThatThrownBy(() -> replicate(siteA, "others", "narrow", rules -> rules))
        .hasMessageContaining("s3:ReplicateObject");

    String id = put(a, "photos", "cat", 100);
    aws(
        siteA,
        "s3 cp " + Files.write(work.resolve("large"), bytes(9 << 20)) + " s3://photos/parts");
    tag(a, "photos", "cat");
    assertAlike("photos");
    try (S3Client narrow = new Tenant(siteB.url(), "").s3(key.login(), key.secret())) {
      List<ThrowingCallable> others =
          List.of(
              () -> narrow.getObject(to -> to.bucket("photos").key("cat")),
              () -> narrow.listObjectsV2(to -> to.bucket("photos")),
              () -> put(narrow, "photos", "cat", 1),
              () -> narrow.deleteObject(to -> to.bucket("photos").key("cat").versionId(id)));
      others.forEach(call -> assertThatThrownBy(call).hasMessageContaining("Status Code: 403"));
    }
  }

  @Test
  void whatAFilterTakesIsPendingUntilBothSitesAreBack() throws IOException {
    create("some", false);
    put(a, "some", "in/earlier", 1);
    replicate(
        siteA,
        "some",
        "b",
        rules ->
            rules
                .replace("{}", "{\"Prefix\": \"in/\"}")
                .replace("{\"Status\": \"Enabled\"}", "{\"Status\": \"Disabled\"}"));
    siteB.kill();
    try {
      for (String name : List.of("in/new", "in/deleted", "out")) {
        put(a, "some", name, 1);
      }
      a.deleteObject(to -> to.bucket("some").key("in/deleted"));
      assertThat(Stream.of("in/new", "in/earlier", "out").map(name -> status(a, "some", name)))
          .containsExactly("PENDING", null, null);
      siteA.kill();
      siteA.start();
    } finally {
      siteB.start();
    }
    settle(a, "some");
    assertThat(b.listObjectsV2(to -> to.bucket("some")).contents())
        .extracting(S3Object::key)
        .containsExactly("in/deleted", "in/new");
  }

  @Test
  void theStoredKeyOfAnOperatorLeadsToNoOtherKey() {
    for (String call :
        List.of("iam create-access-key --user-name admin", "sts get-session-token")) {
      assertThatThrownBy(() -> aws(ReplicationKey.from(siteB.access()), call))
          .hasMessageContaining("(AccessDenied)");
    }
  }

  private void create(String bucket, boolean locks) {
    for (S3Client site : List.of(a, b)) {
      site.createBucket(to -> to.bucket(bucket).objectLockEnabledForBucket(locks));
      site.putBucketVersioning(
          to -> to.bucket(bucket).versioningConfiguration(with -> with.status("Enabled")));
    }
  }

  private void replicate(
      RealMartlet site, String bucket, String remote, UnaryOperator<String> change)
      throws IOException {
    Path rules =
        Files.writeString(
            work.resolve("rules.json"),
            change.apply(block("json", 0).replace("b:photos", remote + ":" + bucket)));
    aws(
        site,
        "s3api put-bucket-replication --bucket "
            + bucket
            + " --replication-configuration file://"
            + rules);
  }

  private static String block(String language, int index) throws IOException {
    return Files.readString(MartletProcess.home().resolve("docs/use/replication.md"))
        .split("```" + language + "\n")[index + 1]
        .split("```")[0];
  }

  private static String variable(String printed, String name) {
    return printed.split(name + "='?")[1].split("['\\s]")[0];
  }

  private static String aws(RealMartlet site, String line) {
    return aws(site.access(), line);
  }

  private static String aws(RemoteAccess site, String line) {
    var variables =
        Map.of(
            "AWS_ACCESS_KEY_ID",
            site.login(),
            "AWS_SECRET_ACCESS_KEY",
            site.secret(),
            "AWS_DEFAULT_REGION",
            "us-east-1",
            "AWS_EC2_METADATA_DISABLED",
            "true");
    try (MartletProcess cli =
        MartletProcess.start(
            variables, List.of(("aws --endpoint-url " + site.url() + " " + line).split(" ")))) {
      assertThat(cli.exitCode()).as("%s", cli.output()).isZero();
      return cli.output();
    }
  }

  private static byte[] bytes(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  private static String put(S3Client site, String bucket, String name, int size) {
    return site.putObject(to -> to.bucket(bucket).key(name), RequestBody.fromBytes(bytes(size)))
        .versionId();
  }

  private static void tag(S3Client site, String bucket, String name) {
    site.putObjectTagging(
        to ->
            to.bucket(bucket)
                .key(name)
                .tagging(with -> with.tagSet(tag -> tag.key("later").value("ü"))));
  }

  private static void hold(S3Client site, String bucket, String name, String state) {
    site.putObjectLegalHold(
        to -> to.bucket(bucket).key(name).legalHold(with -> with.status(state)));
  }

  private static String status(S3Client site, String bucket, String name) {
    return site.headObject(to -> to.bucket(bucket).key(name)).replicationStatusAsString();
  }

  /// Waits until no version is pending.
  private static void settle(S3Client site, String bucket) {
    for (ObjectVersion version : site.listObjectVersions(to -> to.bucket(bucket)).versions()) {
      Supplier<String> status =
          () ->
              site.headObject(
                      to -> to.bucket(bucket).key(version.key()).versionId(version.versionId()))
                  .replicationStatusAsString();
      Waiting.await("the sending of " + version, () -> !"PENDING".equals(status.get()));
      assertThat(status.get()).as("%s", version).isNotEqualTo("FAILED");
    }
  }

  private void assertAlike(String bucket) {
    settle(a, bucket);
    settle(b, bucket);
    Waiting.await("the delete markers", () -> markers(a, bucket).equals(markers(b, bucket)));
    assertThat(contents(b, bucket)).containsExactlyElementsOf(contents(a, bucket));
  }

  private static List<DeleteMarkerEntry> markers(S3Client site, String bucket) {
    return site.listObjectVersions(to -> to.bucket(bucket)).deleteMarkers();
  }

  /// All that clients see of the versions, but for their status.
  private static List<Object> contents(S3Client site, String bucket) {
    List<Object> all = new ArrayList<>();
    for (ObjectVersion version : site.listObjectVersions(to -> to.bucket(bucket)).versions()) {
      var read =
          site.getObjectAsBytes(
              to ->
                  to.bucket(bucket)
                      .key(version.key())
                      .versionId(version.versionId())
                      .checksumMode("ENABLED"));
      all.add(
          List.of(
              version,
              read.response().toBuilder().replicationStatus("").build().toString(),
              Md5.hex(read.asByteArrayUnsafe()),
              site.getObjectTagging(
                      to -> to.bucket(bucket).key(version.key()).versionId(version.versionId()))
                  .tagSet()));
    }
    return all;
  }
}
