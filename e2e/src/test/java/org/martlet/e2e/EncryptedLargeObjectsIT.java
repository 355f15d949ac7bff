package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.martlet.e2e.SegmentsIT.expect;
import static org.martlet.e2e.SegmentsIT.text;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.model.Md5;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.EncryptedUpload.Mode;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.keymanager.KeyFile;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.Part;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

/// Encryption of what consists of several objects: multipart uploads, large objects, symlinks,
/// renames and archived versions.
@Tag("features")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EncryptedLargeObjectsIT {
  private static final int LEAST_PART = 5 << 20;
  private static final String COMMON =
      """
      [client_api]
      trusted_proxies = ["127.0.0.1"]
      [encryption]
      key = "usual/default"
      key_cache = "500 ms"
      """;

  /// Each account has a key file of its own.
  private static final String ACCOUNT =
      """
      [encryption.managers.%1$s]
      type = "file"
      path = "%1$s.keys"
      [encryption.accounts.AUTH_%1$s]
      key = "%1$s/default"
      kms_keys = { payroll = "%1$s/default" }
      [[tempauth.user]]
      account = "%1$s"
      user = "tester"
      key = "testing"
      groups = [".admin"]
      """;

  private Path data;
  private UpMachine cluster;
  private S3Client s3;
  private SwiftClient swift;
  private String bucket;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    data = directory;
    Files.createDirectory(data.resolve("etc"));
    StringBuilder config = new StringBuilder(COMMON);
    for (String account : List.of("usual", "away", "lost")) {
      KeyFile.create(keyFile(account));
      config.append(ACCOUNT.formatted(account));
    }
    Files.writeString(data.resolve("etc/proxy-server.toml"), config);
    // The part remover must not take what the tests expect the command to find.
    cluster = UpMachine.up(data, Map.of("MARTLET_CLUSTER__ERASURE__GRACE", "1 h"));
  }

  private Path keyFile(String account) {
    return data.resolve("etc/" + account + ".keys");
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @AfterEach
  void close() {
    s3.close();
  }

  @Test
  void uploadsHaveTheirModeAndPartsAreCopiedBetweenAllModes() throws Exception {
    use("usual", "modes");
    byte[] noise = new byte[LEAST_PART / 4 * 3];
    new Random(1).nextBytes(noise);
    String first = Base64.getEncoder().encodeToString(noise);
    int from = LEAST_PART - 70_000;
    for (Mode mode : Mode.EACH) {
      uploadAndCheck(mode, first, "the last");
      for (Mode target : List.of(Mode.NONE, Mode.S3, Mode.KMS, Mode.OTHER_C)) {
        EncryptedUpload copy = upload("copy", target);
        Mode ofCopy = target == Mode.NONE && mode != Mode.NONE ? Mode.S3 : target;
        String range = "bytes=" + from + "-" + (LEAST_PART + 2);
        assertThat(Mode.of(copy.copy(mode.name(), mode, range))).isEqualTo(ofCopy);
        copy.complete();
        assertThat(read("copy", ofCopy)).isEqualTo(first.substring(from) + "the");
      }
    }
  }

  private void uploadAndCheck(Mode mode, String first, String last) {
    EncryptedUpload upload = upload(mode.name(), mode).with(first);
    UploadPartResponse part = upload.part(last, mode.key());
    assertThat(part.eTag().contains(md5(last))).isEqualTo(mode != Mode.C);
    assertThat(upload.list(mode.key()))
        .extracting(Part::eTag, Part::size, Part::checksumSHA256)
        .endsWith(tuple(part.eTag(), (long) last.length(), part.checksumSHA256()));
    CompleteMultipartUploadResponse done = upload.complete();
    var second =
        s3.getObjectAsBytes(
            r ->
                r.bucket(bucket)
                    .key(mode.name())
                    .partNumber(2)
                    .ifMatch(done.eTag())
                    .checksumMode("ENABLED")
                    .overrideConfiguration(mode.key()));
    var facts =
        s3.getObjectAttributes(
            r ->
                r.bucket(bucket)
                    .key(mode.name())
                    .objectAttributesWithStrings("ObjectParts")
                    .overrideConfiguration(mode.key()));

    assertThat(
            Stream.of(upload.created, part, done, upload.complete(), second.response())
                .map(Mode::of))
        .containsOnly(mode);
    assertThat(second.asUtf8String()).isEqualTo(last);
    assertThat(second.response().metadata()).containsValue("note of " + mode);
    assertThat(second.response().checksumSHA256()).isEqualTo(part.checksumSHA256());
    assertThat(facts.objectParts().parts().getFirst().size()).isEqualTo(first.length());
    assertThat(s3.listObjectsV2(r -> r.bucket(bucket)).contents())
        .extracting(S3Object::key, S3Object::eTag, S3Object::size)
        .contains(tuple(mode.name(), done.eTag(), (long) first.length() + last.length()));
  }

  @Test
  void anUploadRefusesAnotherKeyAndShowsChecksumsOnlyWithItsOwn() throws Exception {
    use("usual", "keys");
    EncryptedUpload upload = upload("c", Mode.C).with("one");
    EncryptedUpload plain = upload("plain", Mode.NONE);

    refused(400, "must include", () -> upload.part("two", Mode.NONE));
    refused(400, "did not match", () -> upload.part("two", Mode.OTHER_C));
    refused(400, "did not match", () -> upload.list(Mode.OTHER_C));
    refused(400, "did not match", () -> upload.complete(Mode.OTHER_C));
    refused(400, "did not match", () -> plain.part("two", Mode.C));

    refused(400, "send its key", () -> upload.complete(Mode.NONE));
    assertThat(upload.list(Mode.NONE).getFirst().checksumSHA256()).isNull();
    upload.forgetChecksums();
    assertThat(upload.complete(Mode.NONE).checksumSHA256()).isNull();
    assertThat(upload.complete(Mode.NONE).checksumSHA256()).as("repeated").isNull();

    assertThat(read("c", Mode.C)).isEqualTo("one");
    refused(400, "SSE-C", () -> read("c", Mode.NONE));
    refused(403, "SSE-C", () -> read("c", Mode.OTHER_C));
    refused(400, "SSE-C", () -> plain.copy("c", Mode.NONE, null));
    refused(403, "SSE-C", () -> plain.copy("c", Mode.OTHER_C, null));
  }

  @Test
  void theDefaultAtTheBeginningOfAnUploadCounts() throws Exception {
    use("usual", "defaults");
    EncryptedUpload before = upload("before", Mode.NONE);
    encryptByDefault();
    EncryptedUpload during = upload("during", Mode.NONE);
    before.with("b").complete();
    expect(201, swift.copy("/defaults/before", "X-Rename-To", "defaults/renamed"));
    swift.createContainer("elsewhere");
    new EncryptedUpload(s3, "elsewhere", "parts", Mode.NONE).with("p").complete();
    expect(409, swift.copy("/elsewhere/parts", "X-Rename-To", "defaults/moved"));
    expect(201, swift.put("/elsewhere/single", bytes("s")));
    expect(201, swift.copy("/elsewhere/single", "X-Rename-To", "defaults/moved"));
    s3.deleteBucketEncryption(r -> r.bucket(bucket));
    during.with("d").complete();

    assertThat(read("renamed", Mode.NONE)).isEqualTo("b");
    assertThat(read("moved", Mode.S3)).isEqualTo("s");
    assertThat(read("during", Mode.S3)).isEqualTo("d");
    assertThat(text(swift.get("/defaults/during"))).isEqualTo("d");
  }

  @Test
  void largeObjectsAndLinksOverMixedSegmentsLookAsWithoutEncryption() throws Exception {
    use("usual", "mixed");
    List<List<Object>> views = new ArrayList<>();
    for (Mode mode : List.of(Mode.NONE, Mode.KMS)) {
      put("s/1", "plain ", Mode.NONE);
      put("s/2", "x".repeat(70_000) + "end", mode);
      if (mode != Mode.NONE) {
        encryptByDefault();
      }
      manifest("inner", "s/1", "s/2");
      // Longer than the piece of a manifest that a reader holds.
      String json =
          "[{'data':'%s'},{'path':'mixed/inner'},{'path':'mixed/s/2','range':'-3'}]"
              .formatted("QUJD".repeat(150_000));
      assertThat(body(swift.put("/mixed/slo?multipart-manifest=put&heartbeat=on", bytes(json))))
          .contains("201 Created");
      dynamic("dlo", "s/");
      link("link", "slo");
      expect(201, pin("pinned", "s/2", md5("x".repeat(70_000) + "end")));
      expect(201, swift.copy("/mixed/slo?multipart-manifest=get", "Destination", "mixed/copy"));
      upload("parts", mode).with("uploaded").complete();
      views.add(
          view(
              "slo",
              "slo?multipart-manifest=get&format=raw",
              "dlo",
              "link",
              "pinned",
              "copy",
              "parts"));
    }

    assertThat(views.getLast()).isEqualTo(views.getFirst());
    for (String key : List.of("link", "pinned", "dlo", "slo", "parts")) {
      String etag = s3.headObject(r -> r.bucket(bucket).key(key)).eTag();
      refused(412, "", () -> s3.deleteObject(r -> r.bucket(bucket).key(key).ifMatch(md5("no"))));
      s3.deleteObject(r -> r.bucket(bucket).key(key).ifMatch(etag));
    }
    assertThat(body(swift.delete("/mixed/copy?multipart-manifest=delete"))).contains("Deleted: 4");
  }

  private List<Object> view(String... targets) throws IOException {
    List<Object> seen = new ArrayList<>(List.of(bytesUsed()));
    for (String target : targets) {
      HttpResponse<byte[]> whole = swift.get(path(target));
      String etag = whole.headers().firstValue("ETag").orElseThrow();
      Collections.addAll(
          seen,
          target,
          etag,
          md5(text(whole)),
          md5(body(swift.get(path(target), "Range", "bytes=-70005"))),
          swift.get(path(target), "If-None-Match", etag).statusCode());
    }
    s3.listObjectsV2(r -> r.bucket(bucket))
        .contents()
        .forEach(row -> Collections.addAll(seen, row.key(), row.size(), row.eTag()));
    return seen;
  }

  @Test
  void noManifestLinkOrCopyOpensAnObjectWithoutItsCustomerKey() throws Exception {
    use("usual", "locked");
    for (String key : List.of("single", "parts")) {
      put(key, "hidden", Mode.NONE);
      manifest("slo", key);
      String etag =
          key.equals("single")
              ? put(key, "hidden", Mode.C)
              : upload(key, Mode.C).with("hidden").complete().eTag();
      dynamic("dlo", key);
      link("link", key);

      expect(409, swift.get("/locked/slo"));
      expect(409, swift.get("/locked/dlo"));
      expect(400, swift.get("/locked/link"));
      expect(400, swift.get(path(key) + "?multipart-manifest=get"));
      expect(400, pin("pinned", key, etag.replace("\"", "")));
      expect(400, tryManifest("new", key));
      expect(400, swift.copy(path(key), "X-Rename-To", "locked/renamed"));
      expect(400, swift.copy(path(key) + "?multipart-manifest=get", "Destination", "locked/copy"));
      refused(400, "correct parameters", () -> read("link", Mode.NONE));
      assertThat(read("link", Mode.C)).isEqualTo("hidden");
    }
    assertThat(body(swift.delete("/locked/parts?multipart-manifest=delete")))
        .contains("Deleted: 1");
  }

  @Test
  void aStaticLinkIsCheckedButShowsNoMetadataWithoutTheCustomerKey() throws Exception {
    use("usual", "chain");
    upload("c", Mode.C).with("hidden").complete();
    put("middle", "", Mode.NONE);
    expect(201, pin("pinned", "middle", md5("")));
    link("middle", "c");

    HttpResponse<byte[]> details = swift.head("/chain/pinned?details");
    expect(200, details);
    assertThat(details.headers().firstValue("X-Object-Meta-Note")).isEmpty();
    put("middle", "", Mode.S3);
    assertThat(s3.getObjectTagging(r -> r.bucket(bucket).key("pinned")).tagSet()).isEmpty();
    put("middle", "other", Mode.C);
    expect(409, swift.head("/chain/pinned?details"));
  }

  @Test
  void aPolicyJudgesTheModeWithWhichAnUploadBegins() throws Exception {
    use("usual", "policy");
    encryptByDefault();
    String policy =
        """
        {"Statement": [{"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject",
          "Resource": "arn:aws:s3:::policy/*",
          "Condition": {"StringNotEquals": {"s3:x-amz-server-side-encryption": "aws:kms"}}}]}
        """;
    s3.putBucketPolicy(r -> r.bucket(bucket).policy(policy));

    refused(403, "", () -> upload("a", Mode.NONE));
    upload("a", Mode.KMS).with("allowed").complete();
    assertThat(read("a", Mode.KMS)).isEqualTo("allowed");
  }

  @Test
  void renamesAndArchivesKeepTheMode() throws Exception {
    use("usual", "papers");
    swift.createContainer("archive");
    put("c", "locked", Mode.C);
    put("first", "single", Mode.KMS);
    upload("second", Mode.S3).with("uploaded").complete();
    expect(201, swift.copy("/papers/first", "X-Rename-To", "papers/kms"));
    expect(201, swift.copy("/papers/second", "X-Rename-To", "papers/s3"));
    expect(204, swift.post("/papers", "X-Versions-Location", "archive"));
    for (String key : List.of("kms", "s3")) {
      String etag = s3.headObject(r -> r.bucket(bucket).key(key)).eTag();
      s3.putObject(r -> r.bucket(bucket).key(key).ifMatch(etag), RequestBody.fromString("plain"));
      expect(204, swift.delete(path(key)));
    }

    assertThat(read("kms", Mode.KMS)).isEqualTo("single");
    assertThat(read("s3", Mode.S3)).isEqualTo("uploaded");
    refused(400, "X-Versions-Location", () -> put("new", "x", Mode.C));
    refused(400, "X-Versions-Location", () -> upload("new", Mode.C));
    refused(400, "X-Versions-Location", () -> put("c", "x", Mode.NONE));
    assertThat(read("c", Mode.C)).isEqualTo("locked");
    assertThat(swift.list("archive")).isEmpty();
  }

  @Test
  void quotasCountPlaintextBytes() throws Exception {
    use("usual", "quota");
    expect(204, swift.post("/quota", "X-Container-Meta-Quota-Bytes", "10"));
    EncryptedUpload upload = upload("ten", Mode.S3).with("0123456789");
    assertThat(bytesUsed()).isEqualTo("10");
    refused(403, "quota", () -> upload.with("1"));
    upload.complete();
    assertThat(bytesUsed()).as("the object in place of its part").isEqualTo("10");
  }

  @Test
  void devicesHaveNoContentMetadataOrFingerprintOfUploadsAndManifests() throws Exception {
    use("usual", "sealed");
    encryptByDefault();
    EncryptedUpload upload = upload("upload-marker", Mode.NONE);
    UploadPartResponse part = upload.part("part-marker", Mode.NONE);
    CompleteMultipartUploadResponse done = upload.complete();
    swift.createContainer("sealed_segments");
    expect(201, swift.put("/sealed_segments/1", bytes("segment-marker")));
    String json = "[{'data':'InlineMarker'},{'path':'sealed_segments/1'}]";
    String slo =
        swift
            .put("/sealed/slo?multipart-manifest=put", bytes(json))
            .headers()
            .firstValue("ETag")
            .orElseThrow();
    String manifest = md5(text(swift.get("/sealed/slo?multipart-manifest=get")));
    expect(201, pin("pinned", "slo", manifest));

    assertThat(
            onDevices(
                "/sealed_segments/1",
                "note of upload-marker",
                "part-marker",
                md5("part-marker"),
                part.checksumSHA256(),
                done.eTag().substring(1, 33),
                done.checksumSHA256(),
                "segment-marker",
                md5("segment-marker"),
                "InlineMarker",
                slo.substring(1, 33),
                manifest))
        .containsOnly("/sealed_segments/1");
  }

  private List<String> onDevices(String... texts) throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : MoreFiles.fileTraverser().breadthFirst(data.resolve("devices"))) {
      try {
        String bytes = Files.isDirectory(file) ? "" : Files.readString(file, ISO_8859_1);
        Stream.of(texts).filter(bytes::contains).forEach(found::add);
      } catch (NoSuchFileException replaced) {
        // The databases of the running cluster replace their files.
      }
    }
    return found;
  }

  @Test
  void theRemoverTakesOnlyWhatIsUnusedAlsoAfterTheKeyIsDestroyed() throws Exception {
    use("lost", "films");
    encryptByDefault();
    expect(204, swift.post("/films", "X-Versions-Enabled", "true"));
    EncryptedUpload open = upload("open", Mode.C).with("open");
    EncryptedUpload old = upload("film", Mode.C).with("replaced").again("old");
    String version = old.complete().versionId();
    upload("film", Mode.KMS).with("new").complete();

    assertThat(removeParts()).as("each ledger names something that exists").isEmpty();
    assertThat(read("film", Mode.KMS)).isEqualTo("new");
    assertThat(
            s3.getObjectAsBytes(
                    r ->
                        r.bucket(bucket)
                            .key("film")
                            .versionId(version)
                            .overrideConfiguration(Mode.C))
                .asUtf8String())
        .isEqualTo("old");

    KeyFile.create(keyFile("other"));
    Files.move(keyFile("other"), keyFile("lost"), StandardCopyOption.ATOMIC_MOVE);
    Waiting.await("the loss of the key", () -> swift.head("/films/film").statusCode() == 409);
    open.abort();
    s3.deleteObject(r -> r.bucket(bucket).key("film").versionId(version));

    assertThat(removeParts())
        .containsExactly(
            open.id() + "/byte",
            open.id() + "/part",
            old.id() + "/byte",
            old.id() + "/byte",
            old.id() + "/part");
  }

  /// The beginnings of the names that were removed.
  private Stream<String> removeParts() {
    return SegmentsIT.segmentsOf(cluster, "/.uploads_AUTH_lost/films~parts-0", "--delete").stream()
        .map(name -> name.substring(0, 37));
  }

  @Test
  void withoutTheManagerNothingIsReadButEverythingCanBeRemoved() throws Exception {
    use("away", "outage");
    swift.createContainer("archive");
    encryptByDefault();
    put("s/1", "one", Mode.NONE);
    put("kept", "kept", Mode.NONE);
    manifest("inner", "s/1");
    manifest("outer", "inner");
    upload("replaced", Mode.NONE).with("1").complete();
    upload("deleted", Mode.C).with("2").complete();
    EncryptedUpload open = upload("open", Mode.NONE).with("3");
    s3.deleteBucketEncryption(r -> r.bucket(bucket));
    manifest("plain", "s/1");
    dynamic("dlo", "s/");
    Files.delete(keyFile("away"));
    Waiting.await("the outage", () -> swift.head("/outage/s/1").statusCode() == 503);

    for (var response :
        List.of(
            swift.head("/outage/dlo"),
            swift.get("/outage/plain"),
            swift.get("/outage/outer"),
            tryManifest("new", "s/1"))) {
      expect(503, response);
      assertThat(response.headers().firstValue("Retry-After")).isPresent();
    }
    refused(503, "key", () -> open.with("4"));
    refused(503, "key", open::complete);
    assertThat(s3.listMultipartUploads(r -> r.bucket(bucket)).uploads()).hasSize(1);
    open.abort();
    put("replaced", "plain", Mode.NONE);
    assertThat(body(swift.delete("/outage/outer?multipart-manifest=delete")))
        .contains("Deleted: 3");
    assertThat(body(swift.delete("/outage/deleted?multipart-manifest=delete")))
        .contains("Deleted: 1");
    expect(204, swift.post("/outage", "X-History-Location", "archive"));
    expect(503, swift.delete("/outage/kept"));
    assertThat(swift.list(bucket)).containsExactly("dlo", "kept", "plain", "replaced");
  }

  private void use(String account, String name) throws IOException {
    Tenant tenant = new Tenant(cluster.url(), account);
    s3 =
        tenant
            .s3Builder(tenant.owner(), Tenant.KEY)
            .overrideConfiguration(
                c ->
                    c.putHeader("X-Forwarded-Proto", "https")
                        .retryStrategy(AwsRetryStrategy.doNotRetry()))
            .build();
    swift = tenant.client();
    bucket = name;
    swift.createContainer(name);
  }

  private void encryptByDefault() {
    var rule =
        ServerSideEncryptionRule.builder()
            .applyServerSideEncryptionByDefault(d -> d.sseAlgorithm("AES256"))
            .build();
    s3.putBucketEncryption(
        r -> r.bucket(bucket).serverSideEncryptionConfiguration(c -> c.rules(rule)));
  }

  private EncryptedUpload upload(String key, Mode mode) {
    return new EncryptedUpload(s3, bucket, key, mode);
  }

  private String put(String key, String text, Mode mode) {
    return s3.putObject(
            r -> r.bucket(bucket).key(key).overrideConfiguration(mode),
            RequestBody.fromString(text))
        .eTag();
  }

  /// The content of an object that must have this mode.
  private String read(String key, Mode mode) {
    var object =
        s3.getObjectAsBytes(r -> r.bucket(bucket).key(key).overrideConfiguration(mode.key()));
    assertThat(Mode.of(object.response())).as(key).isEqualTo(mode);
    return object.asUtf8String();
  }

  private void manifest(String key, String... segments) throws IOException {
    expect(201, tryManifest(key, segments));
  }

  private HttpResponse<byte[]> tryManifest(String key, String... segments) throws IOException {
    List<String> entries = Stream.of(segments).map(one -> "{'path':'" + path(one) + "'}").toList();
    return swift.put(path(key) + "?multipart-manifest=put", bytes(entries.toString()));
  }

  private void dynamic(String key, String prefix) throws IOException {
    expect(201, swift.put(path(key), new byte[0], "X-Object-Manifest", bucket + "/" + prefix));
  }

  private void link(String key, String target) throws IOException {
    expect(201, swift.put(path(key), new byte[0], "X-Symlink-Target", bucket + "/" + target));
  }

  private HttpResponse<byte[]> pin(String key, String target, String etag) throws IOException {
    return swift.put(
        path(key),
        new byte[0],
        "X-Symlink-Target",
        bucket + "/" + target,
        "X-Symlink-Target-Etag",
        etag);
  }

  private String bytesUsed() throws IOException {
    return swift.head("/" + bucket).headers().firstValue("X-Container-Bytes-Used").orElseThrow();
  }

  private String path(String key) {
    return "/" + bucket + "/" + key;
  }

  private static void refused(int status, String words, Runnable request) {
    assertThatExceptionOfType(S3Exception.class)
        .isThrownBy(request::run)
        .withMessageContaining(words)
        .returns(status, S3Exception::statusCode);
  }

  private static String body(HttpResponse<byte[]> response) {
    return new String(response.body(), UTF_8);
  }

  /// With double quotes for single ones.
  private static byte[] bytes(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }

  private static String md5(String text) {
    return Md5.hex(text.getBytes(UTF_8));
  }
}
