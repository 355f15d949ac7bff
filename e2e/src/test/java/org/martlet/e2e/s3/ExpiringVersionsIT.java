package org.martlet.e2e.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.UpMachine;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/// What an expiry does to versions: with each value of `expiry_keeps_versions`.
@Tag("features")
class ExpiringVersionsIT {
  private static final String SETTING = "expiry_keeps_versions = true\n";
  private static final Map<String, String> QUICK =
      Map.of(
          "MARTLET_REPLICATOR__EXPIRER__INTERVAL",
          "1 s",
          "MARTLET_REPLICATOR__EXPIRER__GRACE",
          "0 s");
  private static final Map<String, String> NO_EXPIRER =
      Map.of("MARTLET_REPLICATOR__EXPIRER__GRACE", "1 h");
  private static final byte[] NOTHING = new byte[0];
  private static final String[] SOON = {"X-Delete-After", "4", "X-Object-Meta-Color", "red"};

  @TempDir Path data;
  private SwiftClient owner;
  private SwiftClient writer;

  private UpMachine up(Map<String, String> environment) {
    UpMachine cluster = UpMachine.up(data, environment);
    owner = cluster.client();
    writer = SwiftClient.login(cluster.url(), "test:tester3", "testing3");
    return cluster;
  }

  private void create(String container) throws IOException {
    expect(
        201,
        owner.put(
            container, NOTHING, "X-Versions-Enabled", "true", "X-Container-Write", "test:tester3"));
  }

  private static HttpResponse<byte[]> expect(int status, HttpResponse<byte[]> response) {
    assertThat(response.statusCode()).as("%s", response.request()).isEqualTo(status);
    return response;
  }

  /// Stores the path as the content, and returns the path of the new version.
  private String put(String path, String... headers) throws IOException {
    HttpResponse<byte[]> stored = expect(201, owner.put(path, path.getBytes(UTF_8), headers));
    return path
        + "?version-id="
        + stored.headers().firstValue("X-Object-Version-Id").orElse("null");
  }

  private void assertKept(String version) throws IOException {
    HttpResponse<byte[]> found = expect(200, owner.get(version));
    assertThat(found.body()).asString().isEqualTo(version.substring(0, version.indexOf('?')));
    assertThat(found.headers().firstValue("X-Object-Meta-Color")).contains("red");
    assertThat(found.headers().firstValue("X-Delete-At")).isEmpty();
  }

  private void awaitGone(String path) {
    Waiting.await("the expiry of " + path, () -> owner.head(path).statusCode() == 404);
  }

  @Test
  void anExpiryHidesTheObjectAndKeepsTheVersion() throws Exception {
    List<String> versions;
    try (UpMachine cluster = up(NO_EXPIRER);
        S3Client s3 = new Tenant(cluster.url(), "test").s3()) {
      owner.createContainer("kept");
      String unversioned = put("/kept/null");
      create("/sealed");
      s3.putBucketEncryption(
          r ->
              r.bucket("sealed")
                  .serverSideEncryptionConfiguration(
                      all ->
                          all.rules(
                              List.of(
                                  ServerSideEncryptionRule.builder()
                                      .applyServerSideEncryptionByDefault(
                                          how -> how.sseAlgorithm("AES256"))
                                      .build()))));
      expect(
          204,
          owner.post("/kept", "X-Versions-Enabled", "true", "X-Container-Write", "test:tester3"));
      String posted = put("/kept/posted");
      String replaced = put("/kept/replaced", SOON);
      put("/kept/replaced");
      String restored = put("/kept/restored", SOON);
      String sealed = put("/sealed/o", SOON);
      String overwritten = put("/kept/again", SOON);
      expect(202, writer.post("/kept/null", SOON));
      expect(202, writer.post("/kept/posted", "X-Delete-After", "1000"));
      assertThat(owner.head("/kept/posted").headers().firstValue("X-Delete-At")).isPresent();
      expect(412, owner.delete("/kept/posted", "X-If-Delete-At", "0"));
      expect(202, writer.post("/kept/posted", SOON));
      versions = List.of(unversioned, posted, replaced, restored, sealed, overwritten);

      awaitGone("/kept/posted");
      expect(404, owner.get("/kept/null"));
      expect(404, owner.get("/sealed/o", "X-Newest", "true"));
      expect(404, writer.post("/kept/posted"));
      for (String version : versions) {
        assertKept(version);
      }
      expect(201, owner.copy(posted, "Destination", "kept/copy"));
      expect(201, owner.put("/kept/again", NOTHING, "If-None-Match", "*"));
      expect(201, owner.put(restored, NOTHING));
      expect(200, owner.get("/kept/restored"));
    }
    try (UpMachine cluster = up(QUICK);
        S3Client s3 = new Tenant(cluster.url(), "test").s3()) {
      Waiting.await(
          "delete markers",
          () ->
              owner.list("sealed").isEmpty()
                  && owner.list("kept").equals(List.of("again", "copy", "replaced", "restored")));
      for (String version : versions) {
        assertKept(version);
      }
      ListObjectVersionsResponse all = s3.listObjectVersions(r -> r.bucket("kept"));
      assertThat(all.deleteMarkers())
          .extracting(marker -> marker.key())
          .containsExactly("null", "posted");
      String marker =
          s3.listObjectVersions(r -> r.bucket("sealed")).deleteMarkers().getFirst().versionId();
      s3.deleteObject(r -> r.bucket("sealed").key("o").versionId(marker));
      Waiting.await("the object is back", () -> owner.head("/sealed/o").statusCode() == 200);
      assertKept("/sealed/o?");
    }
  }

  @Test
  @SuppressWarnings("try") // the cluster only has to run
  void withoutTheSettingItRemovesTheVersionAndTakesTheRightToThat() throws Exception {
    up(NO_EXPIRER).close();
    Path file = data.resolve("etc/cluster.toml");
    String ofNewCluster = Files.readString(file);
    assertThat(ofNewCluster).contains(SETTING);
    Files.writeString(file, ofNewCluster.replace(SETTING, "expiry_keeps_versions = false\n"));
    String stored;
    try (UpMachine cluster = up(NO_EXPIRER)) {
      create("/old");
      String kept = put("/old/kept");
      expect(403, writer.post("/old/kept", SOON));
      expect(403, writer.put("/old/new", NOTHING, SOON));
      expect(403, writer.post("/old/kept", "X-Object-Manifest", "old/other"));
      expect(204, owner.post("/old", "X-Versions-Enabled", "false"));
      expect(403, writer.post("/old/kept", SOON));
      expect(201, writer.put("/old/null", NOTHING, SOON));
      expect(200, owner.get(kept));
      expect(204, owner.post("/old", "X-Versions-Enabled", "true"));
      stored = put("/old/removed", SOON);
    }
    Files.writeString(file, ofNewCluster);
    try (UpMachine cluster = up(QUICK)) {
      Waiting.await("the removal", () -> owner.list("old").equals(List.of("kept")));
      expect(404, owner.get(stored));
    }
  }
}
