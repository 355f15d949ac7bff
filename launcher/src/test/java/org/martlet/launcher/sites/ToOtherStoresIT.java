package org.martlet.launcher.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.cli.mirror.MirrorCommand;

/// Replicates to stores that refuse, ignore or change a part of what they get.
@Tag("sites")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ToOtherStoresIT {
  private Site here;
  private ImitatedS3 there;
  private int tests;
  private String bucket;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    here = new Site(root);
  }

  @AfterAll
  void stop() {
    here.close();
  }

  @BeforeEach
  void addStore() throws IOException {
    bucket = "bucket" + tests++;
    there = new ImitatedS3();
    here.addRemote(bucket, there.url(), here.key);
  }

  @AfterEach
  void removeStore() {
    here.s3("DELETE", "/" + bucket + "?replication", "");
    there.close();
  }

  private void fail(String how, Predicate<ImitatedS3.Call> which) {
    var others = there.errors;
    there.errors = call -> which.test(call) ? Optional.of(how) : others.apply(call);
  }

  private void put(String name, String text, String... headers) {
    here.put("/" + bucket + "/" + name, text, headers);
  }

  private String replicate(int exitCode) {
    here.replicate(bucket, bucket, Site.EXISTING);
    return here.run(exitCode, new MirrorCommand(), "status " + bucket + " --wait");
  }

  private String verify(int exitCode) {
    return here.run(exitCode, new MirrorCommand(), "verify " + bucket);
  }

  @Test
  void aFolderWithoutVersionsArrivesAndIsNoOutage() {
    here.versioned(bucket);
    put("f/", "", "x-amz-meta-round", "1");
    put("f/", "", "x-amz-meta-round", "2");
    put("f/file", "text");

    assertThat(replicate(0)).contains("in sync");
    assertThat(there.versions("f/").getFirst().headers()).containsEntry("x-amz-meta-round", "2");
    assertThat(verify(0)).contains("keeps only one version");
  }

  @Test
  void theFaultOfOneNameStopsOnlyThatName() {
    here.versioned(bucket);
    fail(
        "503 ServiceUnavailable",
        call -> call.name().equals("long") && call.method().equals("PUT"));
    fail("403 AccessDenied", call -> call.name().equals("denied"));
    for (String name : new String[] {"/n", "denied", "long", "n", "z"}) {
      put(name, name);
    }

    assertThat(replicate(1))
        .contains("/n, version", "another one", "denied, version", "long, version")
        .doesNotContain("stuck");
    assertThat(there.versions("n")).map(ImitatedS3.Stored::text).containsExactly("n");
    assertThat(there.versions("z")).hasSize(1);

    here.s3("DELETE", "/" + bucket + "//n", "");
    assertThat(verify(1))
        .contains("/n, version", "denied: At the destination", "long, version")
        .doesNotContain("z, version");
    assertThat(there.versions("n")).hasSize(1);
  }

  @Test
  void aPolicyThatDemandsEncryptionStopsOnlyObjectsInTheClear() {
    here.versioned(bucket);
    String encryption = "x-amz-server-side-encryption";
    fail(
        "403 AccessDenied",
        call ->
            (call.query().containsKey("uploads")
                    || (call.method().equals("PUT") && call.query().isEmpty()))
                && !call.headers().containsKey(encryption));
    put("a//b", "text", encryption, "AES256");
    put("clear", "text");
    put("z", "text", encryption, "AES256");

    assertThat(replicate(1)).contains("clear, version").doesNotContain("stuck", "a//b");
    assertThat(there.versions("a//b")).hasSize(1);
    assertThat(there.versions("z")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"r, r/hidden, The destination serves it", "r/hidden, r, It has arrived"})
  void whatMinioDoesNotListIsNotInSync(String first, String second, String reason)
      throws Exception {
    there.serverName = "MinIO";
    here.addRemote(bucket, there.url(), here.key);
    here.versioned(bucket);
    put(first, "text");
    assertThat(replicate(0)).contains("in sync");
    put(second, "text");

    String status = "status " + bucket + " --wait";
    assertThat(here.run(1, new MirrorCommand(), status)).contains(second + ", version", reason);
    here.run(0, new MirrorCommand(), "retry " + bucket);
    assertThat(here.run(1, new MirrorCommand(), status)).contains("incomplete", reason);
    assertThat(there.versions(second)).hasSize(1);
  }

  @Test
  void aBucketThatIsMadeAgainIsNotInSyncUntilAResync() {
    here.versioned(bucket);
    put("a", "text");
    replicate(0);
    there.empty();

    String status = "status " + bucket + " --wait";
    assertThat(here.run(1, new MirrorCommand(), status)).contains("incomplete", "made again");
    here.run(0, new MirrorCommand(), "resync " + bucket + " --yes");
    assertThat(here.run(0, new MirrorCommand(), status)).contains("in sync");
    assertThat(there.versions("a")).hasSize(1);
  }

  @Test
  void aStoreThatTakesNoWritesHasAnOutage() {
    here.versioned(bucket);
    fail("507 XMinioStorageFull", call -> call.method().equals("PUT"));
    put("a", "text");

    assertThat(replicate(1)).contains("stuck", "XMinioStorageFull");
    assertThat(here.get("/" + bucket + "/a").headers().firstValue("x-amz-replication-status"))
        .contains("PENDING");
  }

  @Test
  void bytesArriveWhereChecksumsAndTagsAreRefused() {
    here.versioned(bucket);
    fail("400 InvalidRequest", call -> call.headers().containsKey("x-amz-checksum-crc64nvme"));
    fail("400 InvalidArgument", call -> call.headers().containsKey("x-amz-tagging"));
    put("plain", "text");
    put("tagged", "text", "x-amz-tagging", "a=b");

    assertThat(replicate(1))
        .contains("tagged, version", "does not show its tags")
        .doesNotContain("plain");
    assertThat(there.versions("plain")).hasSize(1);
    assertThat(there.versions("tagged")).hasSize(1);
    assertThat(verify(1)).contains("tags", "1 missing or different");
  }

  @Test
  void protectionIsKeptOrTheObjectIsRefused() {
    here.versioned(bucket, "x-amz-bucket-object-lock-enabled", "true");
    there.ignored.add("x-amz-server-side-encryption");
    there.ignored.add("x-amz-object-lock-legal-hold");
    String until = Instant.now().plusSeconds(3600).truncatedTo(ChronoUnit.SECONDS).toString();
    put("sealed", "secret", "x-amz-server-side-encryption", "AES256");
    put("held", "", "x-amz-object-lock-legal-hold", "ON", "x-amz-checksum-crc32", "AAAAAA==");
    put(
        "kept",
        "",
        "x-amz-object-lock-mode",
        "GOVERNANCE",
        "x-amz-object-lock-retain-until-date",
        until,
        "x-amz-checksum-crc32",
        "AAAAAA==");

    assertThat(replicate(1))
        .contains("sealed, version", "in the clear", "held, version", "legal hold")
        .doesNotContain("kept, version");
    assertThat(there.versions("sealed")).isEmpty();
    assertThat(verify(1)).contains("It differs in: legal-hold", "2 missing or different");
  }

  @Test
  void aListingThatIsNotUnderstoodEndsTheVerification() {
    here.versioned(bucket);
    put("a", "text");
    replicate(0);
    there.garblesListings = true;

    assertThat(verify(1))
        .contains("a: At the destination", "not understood")
        .doesNotContain("waits");
  }

  @Test
  void verifyNamesEachDifference() {
    there.keepsVersions = false;
    here.versioned(bucket);
    for (String name : new String[] {"typed", "public", "r", "r/hidden", "same"}) {
      put(name, "text", "Content-Type", "text/plain");
    }
    here.s3("PUT", "/" + bucket + "/public?acl", "", "x-amz-acl", "public-read");
    replicate(0);
    there.versions("typed").getFirst().headers().put("content-type", "text/html");
    there.put("theirs", "text", Map.of());

    assertThat(verify(1))
        .containsPattern("typed.*It differs in: content-type")
        .containsPattern("public.*It differs in: acl")
        .containsPattern("r/hidden.*does not list it")
        .containsPattern("theirs.*Only the destination has it")
        .contains("2 missing or different")
        .doesNotContain("same");
  }
}
