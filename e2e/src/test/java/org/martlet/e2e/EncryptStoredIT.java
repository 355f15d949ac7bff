package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.model.Md5;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.keymanager.KeyFile;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/// A cluster with every kind of object is encrypted in place.
@Tag("features")
class EncryptStoredIT {
  private static final String MARKER = "qzjxkvwpfmbdgh";
  private static final String META = "X-Object-Meta-Note";
  private static final String CONFIG =
      """
      [encryption]
      key = "file/default"
      [encryption.managers.file]
      type = "file"
      path = "test.keys"
      [encryption.accounts.AUTH_test]
      kms_keys = { payroll = "file/default" }
      [[tempauth.user]]
      account = "test"
      user = "tester"
      key = "testing"
      groups = [".admin"]
      """;
  private static final Set<String> PER_REQUEST =
      Set.of("date", "x-trans-id", "x-openstack-request-id");

  @TempDir private Path data;
  private final Set<String> secrets = new HashSet<>(Set.of(MARKER));
  private final List<String> paths = new ArrayList<>();

  @Test
  void clientsSeeNoChangeAndNoFileKeepsPlaintext() throws Exception {
    KeyFile.create(Files.createDirectory(data.resolve("etc")).resolve("test.keys"));
    Files.writeString(data.resolve("etc/proxy-server.toml"), CONFIG);
    try (UpMachine cluster = UpMachine.up(data);
        S3Client s3 = new Tenant(cluster.url(), "test").s3()) {
      storeBySwift(cluster.client());
      String open = storeByS3(s3);
      List<Object> before = shown(cluster.client(), s3, open);
      assertThat(filesWithSecrets()).isNotEmpty();

      assertThat(martlet("encrypt", "--all", "--wait", "--auth", cluster.url()))
          .containsPattern("state +done");
      // A replica that was late for a rewrite gets it from the others.
      Waiting.await(
          "devices without plaintext", Duration.ofMinutes(2), () -> run("compact").exitCode() == 0);

      assertThat(filesWithSecrets()).isEmpty();
      assertThat(shown(cluster.client(), s3, open)).containsExactlyElementsOf(before);
      complete(s3, "open", open);
      assertThat(cluster.client().get("/locked/open").body()).isEqualTo(content(90));
      for (String key : List.of("doc", "parts", "open")) {
        assertThat(s3.headObject(to -> to.bucket("locked").key(key)).ssekmsKeyId())
            .contains("payroll");
      }
    }
  }

  private MartletProcess.Finished run(String... arguments) {
    List<String> command =
        new ArrayList<>(List.of(MartletProcess.home().resolve("martlet").toString(), "encryption"));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--cluster", data.resolve("etc/cluster.toml").toString()));
    return MartletProcess.run(command, null);
  }

  private String martlet(String... arguments) {
    MartletProcess.Finished finished = run(arguments);
    assertThat(finished.exitCode()).as(finished.output()).isZero();
    return finished.output();
  }

  private byte[] content(int markers) {
    byte[] content = MARKER.repeat(markers).getBytes(UTF_8);
    String md5 = Md5.hex(content);
    secrets.addAll(List.of(md5, new String(HexFormat.of().parseHex(md5), ISO_8859_1)));
    return content;
  }

  private void put(SwiftClient swift, String path, byte[] body, String... headers)
      throws IOException {
    assertThat(swift.put(path, body, headers).statusCode()).as(path).isEqualTo(201);
    paths.add(path.split("\\?")[0]);
  }

  private void storeBySwift(SwiftClient swift) throws IOException {
    byte[] none = {};
    swift.createContainer("archive");
    put(swift, "/files", none, "X-History-Location", "archive");
    put(swift, "/files/empty", none, META, MARKER);
    put(swift, "/files/s1", content(1), "X-Delete-After", "99999");
    put(swift, "/files/s2", content(2));
    put(swift, "/files/s2", content(100_000), "Content-Disposition", MARKER);
    put(swift, "/files/gone", content(3));
    swift.delete("/files/gone");
    put(swift, "/files/dynamic", none, "X-Object-Manifest", "files/s");
    put(
        swift,
        "/files/joined?multipart-manifest=put",
        "[{\"path\":\"/files/s1\"},{\"path\":\"/files/s2\"}]".getBytes(UTF_8));
    assertThat(swift.post("/files/joined", META, MARKER, "Content-Type", "a/b").statusCode())
        .isEqualTo(202);
    put(
        swift,
        "/files/link",
        none,
        "X-Symlink-Target",
        "files/s1",
        "X-Symlink-Target-Etag",
        Md5.hex(content(1)));
    paths.addAll(
        List.of(
            "/files?format=json",
            "/archive?format=json",
            "/files/link?symlink=get",
            "/files/joined?multipart-manifest=get"));
  }

  /// @return the id of an open upload
  private String storeByS3(S3Client s3) {
    s3.createBucket(to -> to.bucket("locked").objectLockEnabledForBucket(true));
    for (int markers : List.of(10, 11)) {
      s3.deleteObject(to -> to.bucket("locked").key("doc"));
      s3.putObject(
          to ->
              to.bucket("locked")
                  .key("doc")
                  .tagging("a=b")
                  .metadata(Map.of("note", MARKER))
                  .objectLockMode("COMPLIANCE")
                  .objectLockRetainUntilDate(Instant.now().plusSeconds(9999))
                  .objectLockLegalHoldStatus("ON"),
          RequestBody.fromBytes(content(markers)));
    }
    complete(s3, "parts", upload(s3, "parts", 30_000));
    String open = upload(s3, "open", 90);
    s3.putBucketEncryption(
        to ->
            to.bucket("locked")
                .serverSideEncryptionConfiguration(
                    all ->
                        all.rules(
                            ServerSideEncryptionRule.builder()
                                .applyServerSideEncryptionByDefault(
                                    mode -> mode.sseAlgorithm("aws:kms").kmsMasterKeyID("payroll"))
                                .build())));
    paths.add("/locked?format=json");
    return open;
  }

  private String upload(S3Client s3, String key, int markers) {
    String id =
        s3.createMultipartUpload(
                to -> to.bucket("locked").key(key).metadata(Map.of("note", MARKER)))
            .uploadId();
    s3.uploadPart(
        to -> to.bucket("locked").key(key).uploadId(id).partNumber(1),
        RequestBody.fromBytes(content(markers)));
    return id;
  }

  private static void complete(S3Client s3, String key, String id) {
    String etag =
        s3.listParts(to -> to.bucket("locked").key(key).uploadId(id)).parts().getFirst().eTag();
    s3.completeMultipartUpload(
        to ->
            to.bucket("locked")
                .key(key)
                .uploadId(id)
                .multipartUpload(
                    all -> all.parts(CompletedPart.builder().partNumber(1).eTag(etag).build())));
  }

  /// All that the two APIs show, but for the mode of encryption.
  private List<Object> shown(SwiftClient swift, S3Client s3, String open) throws IOException {
    List<Object> shown = new ArrayList<>();
    for (String path : paths) {
      HttpResponse<byte[]> response = swift.get(path);
      Map<String, List<String>> headers = new TreeMap<>(response.headers().map());
      headers.keySet().removeAll(PER_REQUEST);
      shown.add(List.of(path, response.statusCode(), headers, Md5.hex(response.body())));
    }
    var versions = s3.listObjectVersions(to -> to.bucket("locked"));
    shown.add(List.of(versions.versions(), versions.deleteMarkers()));
    for (var version : versions.versions()) {
      var found =
          s3.getObjectAsBytes(
              to ->
                  to.bucket("locked")
                      .key(version.key())
                      .versionId(version.versionId())
                      .checksumMode("ENABLED"));
      shown.add(
          found.response().toBuilder()
                  .serverSideEncryption("")
                  .ssekmsKeyId("")
                  .bucketKeyEnabled(false)
                  .build()
              + Md5.hex(found.asByteArray()));
    }
    shown.add(s3.listParts(to -> to.bucket("locked").key("open").uploadId(open)).parts());
    shown.add(s3.listMultipartUploads(to -> to.bucket("locked")).uploads());
    return shown;
  }

  private List<Path> filesWithSecrets() throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(data.resolve("devices"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (secrets.stream().anyMatch(Files.readString(file, ISO_8859_1)::contains)) {
          found.add(file);
        }
      }
    }
    return found;
  }
}
