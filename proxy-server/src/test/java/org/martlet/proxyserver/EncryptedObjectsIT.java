package org.martlet.proxyserver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.common.http.FieldName;
import org.martlet.keymanager.KeyFile;

/// SSE-S3, SSE-KMS and SSE-C through both APIs of a proxy with a key file.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EncryptedObjectsIT {
  private static final String SSE = "x-amz-server-side-encryption";
  private static final String KEY_ID = SSE + "-aws-kms-key-id";
  private static final String COPY = "x-amz-copy-source";
  private static final String KEY = "dGVzdGFlczI1NnRlc3RhZXMyNTZ0ZXN0YWVzMjU2MTI=";
  private static final String KEY_MD5 = "ezatpv/Yg0KkjX+5ZcsxdQ==";
  private static final String TEXT = "nine gold";
  private static final String PROBLEM = "X-Encryption-Problem";

  private enum Mode {
    NONE(Map.of()),
    S3(Map.of(SSE, "AES256")),
    KMS(Map.of(SSE, "aws:kms", KEY_ID, "payroll")),
    C(customer(KEY, KEY_MD5));

    final Map<String, String> headers;

    Mode(Map<String, String> headers) {
      this.headers = headers;
    }

    Map<String, String> forReading() {
      return this == C ? headers : Map.of();
    }

    String[] asSource(String path) {
      Map<String, String> all = new HashMap<>(Map.of(COPY, path));
      forReading().forEach((name, value) -> all.put(name.replace("x-amz", COPY), value));
      return flat(all);
    }
  }

  private Path directory;
  private ProxyFixture proxy;
  private String token;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    directory = temporary;
    KeyFile.create(directory.resolve("keys"));
    KeyFile.add(directory.resolve("keys"), "payroll");
    proxy = withKeys("keys", "");
    token = proxy.token("test:tester", "testing");
    bucket("/plain");
    for (Mode mode : Mode.values()) {
      shows(mode, s3("PUT", "/plain/" + mode, TEXT, mode.headers));
    }
  }

  private ProxyFixture withKeys(String file, String more) throws Exception {
    return new ProxyFixture(
        """
        [client_api]
        trusted_proxies = ["127.0.0.1"]
        [encryption]
        key = "file/default"
        managers.file = { type = "file", path = "%s" }
        accounts.AUTH_test.kms_keys = { payroll = "file/payroll" }
        """
                .formatted(directory.resolve(file))
            + more);
  }

  @AfterAll
  void stop() {
    proxy.close();
  }

  @ParameterizedTest
  @EnumSource
  void everyModeIsCopiedToEveryOtherAndOntoItself(Mode from) throws Exception {
    for (Mode to : Mode.values()) {
      String copy = "/plain/" + from + "-" + to;
      Mode ofCopy = to == Mode.NONE && from != Mode.NONE ? Mode.S3 : to;
      shows(ofCopy, s3("PUT", copy, "", to.headers, from.asSource("/plain/" + from)));
      has(ofCopy, copy);
      HttpResponse<String> back = s3("PUT", copy, "", from.headers, to.asSource(copy));
      boolean namesNoChange = from == Mode.NONE && to != Mode.C;
      expect(namesNoChange ? 400 : 200, "", back);
      has(namesNoChange ? to : from == Mode.NONE ? Mode.S3 : from, copy);
    }
  }

  @ParameterizedTest
  @CsvSource({"GET, ''", "HEAD, ''", "GET, ?attributes"})
  void readsTakeExactlyTheKeyOfTheObject(String method, String query) throws Exception {
    String[] more = {"x-amz-object-attributes", "ObjectSize"};
    Map<String, String> other = customer("A".repeat(43) + "=", "cLyPS3KoaSFGi/joRB3OUQ==");
    expect(200, "", s3(method, "/plain/C" + query, "", Mode.C.headers, more));
    expect(400, "", s3(method, "/plain/C" + query, "", Map.of(), more));
    expect(403, "", s3(method, "/plain/C" + query, "", other, more));
    expect(400, "", s3(method, "/plain/S3" + query, "", Mode.C.headers, more));
    expect(400, "", s3(method, "/plain/S3" + query, "", Mode.S3.headers, more));
  }

  @Test
  void aCopyOntoItselfAppliesANewDefaultButIsNoMove() throws Exception {
    bucket("/late");
    s3("PUT", "/late/a", TEXT, Map.of());
    setDefault("/late", "payroll");
    String[] ofS3cmd = {
      COPY, "/late/a", "x-amz-metadata-directive", "COPY", "x-amz-storage-class", "STANDARD"
    };
    expect(400, "illegal", s3("PUT", "/late/a", "", Map.of(), ofS3cmd));
    shows(Mode.KMS, s3("PUT", "/late/a", "", Map.of(), COPY, "/late/a"));
    expect(400, "illegal", s3("PUT", "/late/a", "", Mode.KMS.headers, ofS3cmd));
  }

  /// s3cmd sends no `User-Agent`, and deletes the source of a move after the copy.
  @Test
  void aMoveOntoItselfFailsAlsoIfItWouldChangeSomething() throws Exception {
    s3("PUT", "/plain/moved", TEXT, Map.of());
    Map<String, String> move = keepingClass(Mode.S3.headers);
    expect(
        400, "s3cmd", s3("PUT", "/plain/moved", "", move, COPY, "/plain/moved", "User-Agent", ""));
    has(Mode.NONE, "/plain/moved");
    expect(200, "", s3("PUT", "/plain/other", "", move, COPY, "/plain/moved", "User-Agent", ""));
  }

  @ParameterizedTest
  @EnumSource
  void aCopyOntoItselfThatKeepsMetadataAndClassMayChangeTheEncryption(Mode from) throws Exception {
    for (Mode to : Mode.values()) {
      String path = "/plain/same-" + from + "-" + to;
      s3("PUT", path, TEXT, from.headers);
      boolean changes = from != to && (to != Mode.NONE || from == Mode.C);
      expect(
          changes ? 200 : 400,
          "",
          s3("PUT", path, "", keepingClass(to.headers), from.asSource(path)));
      has(!changes ? from : to == Mode.NONE ? Mode.S3 : to, path);
    }
  }

  @Test
  void aCopyOntoItselfChangesTheCustomersKeyOrTheChecksum() throws Exception {
    Map<String, String> other = customer("A".repeat(43) + "=", "cLyPS3KoaSFGi/joRB3OUQ==");
    s3("PUT", "/plain/rekeyed", TEXT, Mode.C.headers);
    expect(
        200,
        "",
        s3("PUT", "/plain/rekeyed", "", keepingClass(other), Mode.C.asSource("/plain/rekeyed")));
    expect(200, TEXT, s3("GET", "/plain/rekeyed", "", other));

    s3("PUT", "/plain/summed", TEXT, Map.of());
    Map<String, String> sum = Map.of(COPY, "/plain/summed", "x-amz-checksum-algorithm", "SHA256");
    expect(200, "ChecksumSHA256", s3("PUT", "/plain/summed", "", sum));
    expect(400, "illegal", s3("PUT", "/plain/summed", "", sum));
  }

  private static Map<String, String> keepingClass(Map<String, String> headers) {
    Map<String, String> all = new HashMap<>(headers);
    all.putAll(Map.of("x-amz-metadata-directive", "COPY", "x-amz-storage-class", "STANDARD"));
    return all;
  }

  @ParameterizedTest
  @CsvSource({"x-amz-metadata-directive, REPLACE", "x-amz-storage-class, STANDARD_IA"})
  void aCopyOntoItselfDoesNotDecrypt(String header, String value) throws Exception {
    String path = "/plain/" + value;
    s3("PUT", path, TEXT, Map.of());
    shows(Mode.NONE, s3("PUT", path, "", Map.of(), COPY, path, header, value));
    shows(Mode.KMS, s3("PUT", path, "", Mode.KMS.headers, COPY, path, header, value));
    s3("PUT", path, "", Map.of(), COPY, path, header, value);
    has(Mode.S3, path);
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "S3", "KMS"})
  void aPartCanOnlyRepeatTheEncryptionOfItsUpload(Mode mode) throws Exception {
    String begun = s3("POST", "/plain/m?uploads", "", mode.headers).body();
    String part =
        "/plain/m?partNumber=1&uploadId=" + begun.replaceAll("(?s).*<UploadId>|</UploadId>.*", "");
    for (Mode named : List.of(Mode.S3, Mode.KMS)) {
      expect(named == mode ? 200 : 400, "", s3("PUT", part, TEXT, named.headers));
      expect(named == mode ? 200 : 400, "", s3("PUT", part, "", named.headers, COPY, "/plain/S3"));
    }
    expect(400, "InvalidArgument", s3("PUT", part, TEXT, Map.of(SSE, "aws:kms", KEY_ID, "wages")));
  }

  @Test
  void aDefaultDoesNotStandForTheHeaderThatAPolicyRequires() throws Exception {
    bucket("/named");
    setDefault("/named", "payroll");
    String policy =
        """
        {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject",
         "Resource": "arn:aws:s3:::named/*", "Condition": {"Null": {"s3:%s": "true"}}}}""";
    expect(204, "", s3("PUT", "/named?policy", policy.formatted(SSE), Map.of()));

    expect(403, "", s3("PUT", "/named/a", TEXT, Map.of()));
    expect(403, "", s3("POST", "/named/a?uploads", "", Map.of()));
    expect(403, "", swift("PUT", "/named/a", TEXT));
    expect(200, "", s3("PUT", "/named/a", TEXT, Mode.S3.headers));
  }

  @Test
  void swiftDeletesAnObjectWithACustomerKeyButDoesNotChangeIt() throws Exception {
    s3("PUT", "/plain/own", TEXT, Mode.C.headers, "x-amz-meta-a", "b");
    expect(400, "SSE-C", swift("POST", "/plain/own", "", "X-Object-Manifest", "plain/NONE"));
    has(Mode.C, "/plain/own");
    expect(400, "", swift("GET", "/plain/own?symlink=get", ""));

    // The requests of `swift delete`.
    HttpResponse<String> look = swift("HEAD", "/plain/own?symlink=get", "");
    expect(200, "", look);
    assertThat(look.headers().map()).doesNotContainKeys("ETag", "X-Object-Meta-A");
    expect(204, "", swift("DELETE", "/plain/own", ""));
  }

  @Test
  void clearSegmentsDoNotComeUnderADefaultByTheirManifest() throws Exception {
    bucket("/safe");
    setDefault("/safe", "payroll");
    swift("PUT", "/plain/slo?multipart-manifest=put", "[{\"path\": \"/plain/NONE\"}]");
    swift("PUT", "/plain/dlo", "", "X-Object-Manifest", "plain/NONE");
    for (String large : List.of("/plain/slo", "/plain/dlo")) {
      String manifest = large + "?multipart-manifest=get";
      expect(409, "not encrypted", swift("COPY", manifest, "", "Destination", "/safe/a"));
      expect(409, "not encrypted", swift("COPY", large, "", "X-Rename-To", "/safe/a"));
    }
    expect(201, "", swift("COPY", "/plain/slo", "", "Destination", "/safe/a"));
    has(Mode.KMS, "/safe/a");

    swift("PUT", "/safe_segments", "");
    swift("PUT", "/safe_segments/inner?multipart-manifest=put", "[{\"path\": \"/safe/a\"}]");
    has(Mode.KMS, "/safe_segments/inner");
  }

  @Test
  void aCopyTakesExactlyTheKeyOfItsSource() throws Exception {
    expect(400, "correct parameters", s3("PUT", "/plain/x", "", Mode.C.headers, COPY, "/plain/C"));
    expect(
        400, "not applicable", s3("PUT", "/plain/x", "", Map.of(), Mode.C.asSource("/plain/S3")));
  }

  @Test
  void aCustomerKeyNeedsHttpsThatATrustedProxyReports() throws Exception {
    expect(
        400, "secure connection", tester(proxy).ask("GET", "/plain/C", "", flat(Mode.C.headers)));
    expect(
        400,
        "secure connection",
        tester(proxy).ask("PUT", "/plain/x", "", Mode.C.asSource("/plain/C")));
    try (ProxyFixture wary = new ProxyFixture("")) {
      String[] claimed = flat(Mode.C.headers, "X-Forwarded-Proto", "https");
      tester(wary).ask("PUT", "/plain", "");
      expect(400, "secure connection", tester(wary).ask("PUT", "/plain/a", "", claimed));
    }
  }

  @ParameterizedTest
  @EnumSource
  void formsTakeEveryMode(Mode mode) throws Exception {
    s3("PUT", "/pics", "", Map.of());
    shows(mode, post(S3FormIT.signed("up/" + mode, TEXT, flat(mode.headers))));
    has(mode, "/pics/up/" + mode);
  }

  @Test
  void neitherErrorsNorAuditEntriesShowACustomerKey() throws Exception {
    String policy = Base64.getEncoder().encodeToString(KEY.getBytes(ISO_8859_1));
    HttpResponse<String> form =
        post(
            S3FormIT.form(
                TEXT,
                flat(
                    Mode.C.headers,
                    "policy",
                    policy,
                    "AWSAccessKeyId",
                    "test:tester",
                    "signature",
                    "AAAA")));
    String url =
        "/plain/C?AWSAccessKeyId=test:tester&Expires=%d&Signature=AAAA&%s-customer-key=%s"
            .formatted(Instant.now().getEpochSecond() + 3600, SSE, KEY);
    HttpResponse<String> presigned = proxy.ask("GET", url, "");
    expect(403, "SignatureDoesNotMatch", form);
    expect(403, "SignatureDoesNotMatch", presigned);
    assertThat(form.body() + presigned.body() + proxy.audited)
        .contains("customer-key=...")
        .doesNotContain(KEY.substring(0, 40), policy);
  }

  @Test
  void aDefaultHoldsForBothApisAndForSegments() throws Exception {
    bucket("/books");
    expect(400, "KMS.NotFoundException", setDefault("/books", "wages"));
    expect(404, "NotFoundError", s3("GET", "/books?encryption", "", Map.of()));
    expect(200, "", setDefault("/books", "payroll"));
    expect(200, rule("aws:kms", "payroll"), s3("GET", "/books?encryption", "", Map.of()));
    s3("PUT", "/books/s3", TEXT, Map.of());
    swift("PUT", "/books/swift", TEXT);
    swift("COPY", "/plain/S3", "", "Destination", "/books/copy");
    swift("PUT", "/books_segments", "");
    swift("PUT", "/books_segments/1", TEXT);
    for (String path : List.of("/books/s3", "/books/swift", "/books/copy", "/books_segments/1")) {
      has(Mode.KMS, path);
    }
    shows(Mode.S3, s3("PUT", "/books/named", TEXT, Mode.S3.headers));
    expect(202, "", swift("POST", "/books/named", "", "X-Object-Meta-A", "b"));
    expect(201, "", swift("COPY", "/books/named", "", "Destination", "/books/named"));
    has(Mode.S3, "/books/named");
    expect(403, "blocks SSE-C", s3("PUT", "/books/own", TEXT, Mode.C.headers));
    expect(403, "blocks SSE-C", s3("POST", "/books/own?uploads", "", Mode.C.headers));
    expect(204, "", s3("DELETE", "/books?encryption", "", Map.of()));
    shows(Mode.NONE, s3("PUT", "/books/later", TEXT, Map.of()));
  }

  @Test
  void swiftCopiesStayEncryptedAndKeyIdsStayInTheirAccount() throws Exception {
    expect(201, "", swift("COPY", "/plain/KMS", "", "Destination", "/plain/kept"));
    has(Mode.KMS, "/plain/kept");
    S3Asker other = new S3Asker(proxy, proxy.port(), "test2:tester2", "testing2");
    expect(200, "", other.ask("PUT", "/theirs", "", "x-amz-acl", "public-read-write"));
    expect(
        201,
        "",
        swift(
            "COPY",
            "/plain/KMS",
            "",
            "Destination",
            "/theirs/a",
            "Destination-Account",
            "AUTH_test2"));
    shows(Mode.S3, other.ask("GET", "/theirs/a", ""));
    String owner = "x-amz-expected-bucket-owner";
    expect(
        400,
        "KMS.NotFoundException",
        s3("PUT", "/theirs/b", TEXT, Mode.KMS.headers, owner, "AUTH_test2"));
    shows(
        Mode.S3,
        s3(
            "PUT",
            "/theirs/b",
            "",
            Map.of(SSE, "AES256", owner, "AUTH_test2"),
            Mode.C.asSource("/plain/C")));
    expect(200, TEXT, other.ask("GET", "/theirs/b", ""));
  }

  @Test
  void swiftReadsAllButCustomerKeys() throws Exception {
    expect(200, "\"encryption\"", proxy.ask("GET", "/info", ""));
    expect(200, TEXT, swift("GET", "/plain/KMS", ""));
    expect(400, "SSE-C", swift("GET", "/plain/C", "", flat(Mode.C.headers)));
    expect(400, "SSE-C", swift("COPY", "/plain/C", "", "Destination", "/plain/x"));
    HttpResponse<String> details = swift("HEAD", "/plain/C?details", "");
    assertThat(details.headers().map())
        .containsEntry("X-Object-Encryption", List.of("SSE-C"))
        .containsEntry(PROBLEM, List.of("customer-key"))
        .containsEntry("Content-Length", List.of("9"))
        .doesNotContainKey("ETag");
  }

  @Test
  void aPolicyJudgesTheKeyThatAnObjectGetsByEveryRoute() throws Exception {
    bucket("/strict");
    expect(200, "", s3("PUT", "/strict/old", TEXT, Mode.S3.headers));
    String policy =
        """
        {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject",
         "Resource": "arn:aws:s3:::strict/*", "Condition": {"ArnNotEqualsIfExists": {"s3:%s": "payroll"}}}}""";
    expect(204, "", s3("PUT", "/strict?policy", policy.formatted(KEY_ID), Map.of()));
    String explain = "/api/v1/access?as=test:tester&do=s3:PutObject&path=/strict/a";
    expect(403, "", swift("PUT", "/strict/a", TEXT, flat(Mode.KMS.headers)));
    expect(200, "false", proxy.ask("GET", explain, "", "X-Auth-Token", token));
    expect(200, "", s3("PUT", "/strict/a", TEXT, Mode.KMS.headers));
    setDefault("/strict", "payroll");
    expect(201, "", swift("PUT", "/strict/a", TEXT));
    expect(200, "true", proxy.ask("GET", explain, "", "X-Auth-Token", token));
    expect(200, "", s3("PUT", "/strict/a", TEXT, Map.of()));
    expect(403, "", s3("PUT", "/strict/a", TEXT, Mode.S3.headers));
    expect(403, "", s3("PUT", "/strict/a", TEXT, Map.of(SSE, "aws:kms")));
    expect(403, "", s3("POST", "/strict/a?uploads", "", Mode.S3.headers));
    expect(403, "", swift("COPY", "/strict/old", "", "Destination", "/strict/old"));
    expect(403, "", swift("COPY", "/strict/old", "", "X-Rename-To", "/strict/new"));
  }

  @ParameterizedTest
  @CsvSource({
    "key-unavailable, 503, ServiceUnavailable, 503",
    "key-lost, 400, KMS.KMSInvalidState, 409"
  })
  void aMissingKeyIsToldByBothApis(String problem, int status, String code, int ofSwift)
      throws Exception {
    if (status != 503) {
      KeyFile.create(directory.resolve(problem));
    }
    try (ProxyFixture other = withDataOf(proxy, withKeys(problem, ""))) {
      HttpResponse<String> s3 = tester(other).ask("GET", "/plain/KMS", "");
      HttpResponse<String> swift =
          other.ask("GET", "/v1/AUTH_test/plain/KMS", "", "X-Auth-Token", token);
      expect(status, code, s3);
      expect(ofSwift, "encryption key", swift);
      assertThat(List.of(s3, swift))
          .allMatch(one -> one.headers().firstValue("Retry-After").isPresent() == (status == 503));
      HttpResponse<String> details =
          other.ask("HEAD", "/v1/AUTH_test/plain/KMS?details", "", "X-Auth-Token", token);
      expect(200, "", details);
      assertThat(details.headers().firstValue(PROBLEM)).contains(problem);
      expect(status, code, tester(other).ask("PUT", "/plain/x", TEXT, flat(Mode.KMS.headers)));
      expect(200, "", tester(other).ask("GET", "/plain/KMS?tagging", ""));
      expect(204, "", tester(other).ask("DELETE", "/plain/KMS", ""));
    }
  }

  @Test
  void encryptedDisksStandInUntilTheClusterHasAMasterKey() throws Exception {
    String disks = "[s3]\nencrypted_disks = true";
    try (ProxyFixture before = new ProxyFixture(disks)) {
      S3Asker tester = tester(before);
      tester.ask("PUT", "/old", "");
      expect(200, "\"encrypted_disks\"", before.ask("GET", "/info", ""));
      expect(501, "SSE-KMS", tester.ask("PUT", "/old?encryption", document("aws:kms", "")));
      expect(200, "", tester.ask("PUT", "/old?encryption", document("AES256", "")));
      shows(Mode.S3, tester.ask("PUT", "/old/a", TEXT, SSE, "AES256"));
      assertThat(isClear(before, "/old/a")).isTrue();
      try (ProxyFixture after = withDataOf(before, withKeys("keys", disks))) {
        shows(Mode.S3, tester(after).ask("GET", "/old/a", ""));
        shows(Mode.S3, tester(after).ask("PUT", "/old/b", TEXT));
        assertThat(isClear(after, "/old/b")).isFalse();
        shows(Mode.KMS, tester(after).ask("PUT", "/old/c", TEXT, flat(Mode.KMS.headers)));
      }
    }
  }

  private static ProxyFixture withDataOf(ProxyFixture from, ProxyFixture to) {
    for (FakeStorage source : from.storage) {
      to.storage.forEach(server -> server.stored.putAll(source.stored));
    }
    return to;
  }

  /// By a majority: the last replica may still be written.
  private static boolean isClear(ProxyFixture cluster, String path) {
    return cluster.storage.stream()
            .map(server -> server.stored.get("/AUTH_test" + path))
            .filter(
                stored -> stored != null && new String(stored.body(), ISO_8859_1).contains(TEXT))
            .count()
        >= 2;
  }

  private void has(Mode mode, String path) throws Exception {
    HttpResponse<String> read = s3("GET", path, "", mode.forReading());
    shows(mode, read);
    assertThat(read.body()).isEqualTo(TEXT);
    assertThat(isClear(proxy, path)).isEqualTo(mode == Mode.NONE);
  }

  private static void shows(Mode mode, HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer.body()).isIn(200, 204);
    Map<String, String> shown = new HashMap<>();
    answer
        .headers()
        .map()
        .forEach((name, values) -> shown.put(FieldName.lower(name), values.getFirst()));
    shown.keySet().removeIf(name -> !name.startsWith(SSE));
    Map<String, String> expected = new HashMap<>(mode.headers);
    expected.remove(SSE + "-customer-key");
    assertThat(shown).as(answer.uri().getPath()).isEqualTo(expected);
  }

  private static void expect(int status, String text, HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    assertThat(answer.body()).contains(text);
  }

  private void bucket(String path) throws Exception {
    expect(200, "", s3("PUT", path, "", Map.of()));
  }

  private HttpResponse<String> setDefault(String bucket, String keyId) throws Exception {
    return s3("PUT", bucket + "?encryption", document("aws:kms", keyId), Map.of());
  }

  private static String document(String algorithm, String keyId) {
    return "<ServerSideEncryptionConfiguration>"
        + rule(algorithm, keyId)
        + "</ServerSideEncryptionConfiguration>";
  }

  private static String rule(String algorithm, String keyId) {
    return """
        <Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>%s</SSEAlgorithm>\
        <KMSMasterKeyID>%s</KMSMasterKeyID></ApplyServerSideEncryptionByDefault>\
        <BucketKeyEnabled>false</BucketKeyEnabled>\
        <BlockedEncryptionTypes><EncryptionType>SSE-C</EncryptionType></BlockedEncryptionTypes></Rule>"""
        .formatted(algorithm, keyId);
  }

  private static S3Asker tester(ProxyFixture at) {
    return new S3Asker(at, at.port(), "test:tester", "testing");
  }

  private HttpResponse<String> s3(
      String method, String target, String body, Map<String, String> headers, String... more)
      throws Exception {
    Map<String, String> secure = new HashMap<>(headers);
    secure.put("X-Forwarded-Proto", "https");
    return tester(proxy).ask(method, target, body, flat(secure, more));
  }

  private HttpResponse<String> swift(String method, String target, String body, String... more)
      throws Exception {
    return proxy.ask(
        method, "/v1/AUTH_test" + target, body, flat(Map.of("X-Auth-Token", token), more));
  }

  private HttpResponse<String> post(String form) throws Exception {
    String type = "multipart/form-data; boundary=XX";
    return proxy.ask("POST", "/pics", form, "Content-Type", type, "X-Forwarded-Proto", "https");
  }

  private static Map<String, String> customer(String key, String md5) {
    String prefix = SSE + "-customer-";
    return Map.of(prefix + "algorithm", "AES256", prefix + "key", key, prefix + "key-md5", md5);
  }

  private static String[] flat(Map<String, String> headers, String... more) {
    List<String> all = new ArrayList<>(List.of(more));
    headers.forEach((name, value) -> all.addAll(List.of(name, value)));
    return all.toArray(String[]::new);
  }
}
