package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableMap;
import com.google.common.hash.Hashing;
import com.google.common.io.Closer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.identity.keystone.FakeKeystone;
import org.martlet.identity.keystone.TestKeystone;
import org.martlet.identity.ldap.FakeDirectory;
import org.martlet.identity.oidc.FakeIssuer;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.DeleteObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.services.sts.model.Credentials;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Temporary keys and external users with Amazon's SDK: issued by one proxy, used at another.
@Tag("identity")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StsIT {
  private static final AwsCredentials OWNER = AwsBasicCredentials.create("test:tester", "testing");
  private static final String ROLE = "arn:aws:iam::123456789012:role/any";
  private static final String PASSWORD = "password of ann";
  private static final String ONLY_IN =
      """
      {"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": "s3:*", "Resource": "arn:aws:s3:::lake/in/*"}}""";
  private static final String PROVIDERS =
      """

      [[identity.ldap]]
      %s
      [[identity.ldap.rule]]
      claims = { groups = "cn=staff,ou=groups,dc=example,dc=com" }
      account = "test"
      policies = ["readwrite"]

      [[identity.ldap]]
      name = "silent"
      urls = ["ldap://127.0.0.1:%d"]
      timeout = "100 ms"
      user_base = "dc=silent"

      [[identity.oidc]]
      name = "sso"
      issuer = "%s"
      audiences = ["martlet"]
      timeout = "60 s"
      [[identity.oidc.rule]]
      claims = { sub = "pod:*" }
      account = "test"
      policies = ["readonly"]

      [keystone]
      %s
      """;

  private final HttpClient http = HttpClient.newHttpClient();
  private final Closer closer = Closer.create();
  private final List<String> secrets = new ArrayList<>(List.of("password of", "password+of"));
  private final List<MartletProcess> processes = new ArrayList<>();
  private Path work;
  private FakeIssuer issuer;
  private FakeKeystone keystone;
  private String one;
  private String other;

  @BeforeAll
  void start(@TempDir Path files) throws Exception {
    work = files;
    FakeDirectory directory = FakeDirectory.start(work);
    closer.register(directory::close);
    issuer = FakeIssuer.start(InstantSource.system());
    closer.register(issuer::close);
    keystone = new FakeKeystone(InstantSource.system());
    closer.register(keystone::close);
    ServerSocket silent =
        closer.register(new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1")));
    UpMachine first = UpMachine.up(work.resolve("data"));
    closer.register(first::close);
    Path file = work.resolve("data/etc/proxy-server.toml");
    Files.writeString(
        file,
        PROVIDERS.formatted(
            directory.table(), silent.getLocalPort(), issuer.url(), keystone.table()),
        StandardOpenOption.APPEND);
    first.kill();
    first.start();
    String port = Integer.toString(FreePorts.find(1).getFirst());
    Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
    variables.put("MARTLET_PROXY_SERVER__LISTEN__BIND_PORT", port);
    MartletProcess second = MartletProcess.start(variables, "proxy-server", file.toString());
    closer.register(second::close);
    second.await(Pattern.compile("ServerCommand ready"));
    processes.addAll(List.of(first.server(), second));
    one = first.url();
    other = "http://127.0.0.1:" + port;
    first.client().createContainer("lake");
    first.client().put("/lake/out", "out".getBytes(UTF_8));
    SwiftClient.login(one, "test2:tester2", "testing2").createContainer("foreign");
  }

  @AfterAll
  void stopAndFindNoSecretInAnyLog() throws IOException {
    try (closer) {
      processes.forEach(MartletProcess::stop);
      StringBuilder logs = new StringBuilder();
      processes.forEach(process -> logs.append(process.output()));
      try (Stream<Path> files = Files.walk(work.resolve("data/logs"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          logs.append(Files.readString(file));
        }
      }
      assertThat(secrets).noneMatch(logs.toString()::contains);
    }
  }

  private StsClient sts(AwsCredentials key) {
    StsClient client =
        StsClient.builder()
            .endpointOverride(URI.create(one))
            .region(Region.EU_WEST_1)
            .credentialsProvider(() -> key)
            .build();
    closer.register(client::close);
    return client;
  }

  private S3Client s3(AwsCredentials key) {
    return s3(key, Region.US_EAST_1);
  }

  private S3Client s3(AwsCredentials key, Region signedFor) {
    S3Client client =
        new Tenant(other, "test")
            .s3Builder("-", "-")
            .region(signedFor)
            .credentialsProvider(() -> key)
            .build();
    closer.register(client::close);
    return client;
  }

  private AwsSessionCredentials assume(AwsCredentials by, String policy) {
    Credentials key =
        sts(by)
            .assumeRole(call -> call.roleArn(ROLE).roleSessionName("test").policy(policy))
            .credentials();
    secrets.addAll(List.of(key.secretAccessKey(), key.sessionToken()));
    return AwsSessionCredentials.create(
        key.accessKeyId(), key.secretAccessKey(), key.sessionToken());
  }

  private void put(AwsCredentials by, String key) {
    s3(by).putObject(put -> put.bucket("lake").key(key), RequestBody.fromString(key));
  }

  private String get(AwsCredentials by, String key) {
    return s3(by).getObjectAsBytes(get -> get.bucket("lake").key(key)).asUtf8String();
  }

  private static void refused(String code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            AwsServiceException.class,
            e -> assertThat(e.awsErrorDetails().errorCode()).isEqualTo(code));
  }

  private HttpResponse<String> send(String method, String url, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url)).method(method, BodyPublishers.ofString(body));
    return http.sendAsync(
            (headers.length == 0 ? request : request.headers(headers)).build(),
            BodyHandlers.ofString())
        .join();
  }

  private HttpResponse<String> logIn(String name, String password) {
    return send("GET", one + "/auth/v1.0", "", "X-Auth-User", name, "X-Auth-Key", password);
  }

  private String token(String name, String password) {
    return logIn(name, password).headers().firstValue("X-Auth-Token").orElseThrow();
  }

  private int swift(String token, String path) {
    return send("GET", other + "/v1/" + path, "", "X-Auth-Token", token).statusCode();
  }

  private int api(String token, String verb, String body) {
    return send("POST", one + "/api/v1/identity/" + verb, body, "X-Auth-Token", token).statusCode();
  }

  private HttpResponse<String> byLdap(String name, String password) {
    return send(
        "POST",
        one
            + "/?Action=AssumeRoleWithLDAPIdentity&LDAPUsername="
            + name
            + "&LDAPPassword="
            + URLEncoder.encode(password, UTF_8),
        "");
  }

  private MartletProcess.Finished martlet(String arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "ST_AUTH=" + one + "/auth/v1.0",
                "ST_USER=admin:admin",
                "ST_KEY=admin",
                MartletProcess.home().resolve("martlet").toString()));
    command.addAll(List.of(arguments.split(" ")));
    return MartletProcess.run(command, work);
  }

  @Test
  void aSessionPolicyLimitsTheKeyAndAllThatItAssumes() {
    AwsSessionCredentials key = assume(OWNER, ONLY_IN);
    AwsSessionCredentials next = assume(key, ONLY_IN.replace("lake/in/", ""));

    put(key, "in/a");

    assertThat(get(next, "in/a")).isEqualTo("in/a");
    assertThat(sts(next).getCallerIdentity().arn()).isEqualTo("arn:aws:iam::test:user/tester");
    refused("AccessDenied", () -> get(next, "out"));
    refused(
        "AccessDenied",
        () ->
            s3(key)
                .copyObject(
                    copy ->
                        copy.sourceBucket("lake")
                            .sourceKey("out")
                            .destinationBucket("lake")
                            .destinationKey("in/b")));
    assertThat(swift(key.sessionToken(), "AUTH_test/lake/in/a")).isEqualTo(401);
    refused(
        "SignatureDoesNotMatch",
        () -> assume(AwsBasicCredentials.create("test:tester", "wrong"), null));
    refused("MalformedPolicyDocument", () -> assume(OWNER, "{}"));
    assertThat(send("POST", one + "/?Action=AssumeRole", "").statusCode()).isEqualTo(403);
  }

  @Test
  void theRequestedRegionIsNotThatOfTheSignature() {
    String policy =
        """
        {"Statement": {"Effect": "Allow", "Action": "s3:*", "Resource": "*",
          "Condition": {"StringEquals": {"aws:RequestedRegion": "%s"}}}}""";
    S3Client here = s3(assume(OWNER, policy.formatted("us-east-1")), Region.EU_WEST_1);
    S3Client there = s3(assume(OWNER, policy.formatted("eu-west-1")), Region.EU_WEST_1);

    assertThat(here.listObjectsV2(list -> list.bucket("lake")).contents()).isNotEmpty();
    refused("AccessDenied", () -> there.listObjectsV2(list -> list.bucket("lake")));
  }

  @Test
  void theNextTemporaryKeyCompletesAMultipartUpload() {
    S3Client first = s3(assume(OWNER, ONLY_IN));
    S3Client next = s3(assume(OWNER, ONLY_IN));
    S3Client elsewhere = s3(assume(OWNER, ONLY_IN.replace("/in/", "/else/")));
    String id = first.createMultipartUpload(call -> call.bucket("lake").key("in/big")).uploadId();
    CompletedPart part = part(first, "lake", "in/big", id);

    refused(
        "AccessDenied", () -> first.createMultipartUpload(call -> call.bucket("lake").key("big")));
    refused(
        "AccessDenied",
        () ->
            first.uploadPartCopy(
                call ->
                    call.sourceBucket("lake")
                        .sourceKey("out")
                        .destinationBucket("lake")
                        .destinationKey("in/big")
                        .uploadId(id)
                        .partNumber(2)));
    refused("AccessDenied", () -> part(elsewhere, "lake", "in/big", id));
    refused("AccessDenied", () -> complete(elsewhere, "lake", "in/big", id, part));
    refused(
        "AccessDenied",
        () ->
            elsewhere.abortMultipartUpload(call -> call.bucket("lake").key("in/big").uploadId(id)));
    assertThat(next.listParts(call -> call.bucket("lake").key("in/big").uploadId(id)).parts())
        .hasSize(1);
    complete(next, "lake", "in/big", id, part);

    assertThat(get(assume(OWNER, ONLY_IN), "in/big")).isEqualTo("a part");
  }

  private static CompletedPart part(S3Client by, String bucket, String key, String upload) {
    String etag =
        by.uploadPart(
                call -> call.bucket(bucket).key(key).uploadId(upload).partNumber(1),
                RequestBody.fromString("a part"))
            .eTag();
    return CompletedPart.builder().partNumber(1).eTag(etag).build();
  }

  /// Returns the id of the new version.
  private static String complete(
      S3Client by, String bucket, String key, String upload, CompletedPart part) {
    return by.completeMultipartUpload(
            call ->
                call.bucket(bucket)
                    .key(key)
                    .uploadId(upload)
                    .multipartUpload(all -> all.parts(part)))
        .versionId();
  }

  @Test
  void aSessionPolicyBindsVersionsAndObjectLock() {
    String policy =
        """
        {"Statement": [
          {"Effect": "Allow", "NotAction": "s3:%s", "Resource": "*",
           "Condition": {"StringEquals": {"s3:BucketTag/use": "backup"}}},
          {"Effect": "Deny", "Action": "s3:*", "Resource": "*",
           "Condition": {"NumericGreaterThan": {"s3:object-lock-remaining-retention-days": 10}}}]}""";
    S3Client owner = s3(assume(OWNER, null));
    owner.createBucket(call -> call.bucket("safe").objectLockEnabledForBucket(true));
    var use =
        software.amazon.awssdk.services.s3.model.Tag.builder().key("use").value("backup").build();
    owner.putBucketTagging(call -> call.bucket("safe").tagging(all -> all.tagSet(use)));
    S3Client backup = s3(assume(OWNER, policy.formatted("BypassGovernanceRetention")));
    S3Client cleaner = s3(assume(OWNER, policy.formatted("GetObjectVersion")));

    refused("AccessDenied", () -> beginLocked(backup, 20));
    String id = beginLocked(backup, 2);
    assertThat(backup.listMultipartUploads(call -> call.bucket("safe")).uploads()).hasSize(1);
    String version = complete(backup, "safe", "k", id, part(backup, "safe", "k", id));
    retain(backup, 5);
    refused("AccessDenied", () -> retain(backup, 20));
    assertThat(backup.deleteObject(call -> call.bucket("safe").key("k")).deleteMarker()).isTrue();

    GetObjectRequest read =
        GetObjectRequest.builder().bucket("safe").key("k").versionId(version).build();
    DeleteObjectRequest bypass =
        DeleteObjectRequest.builder()
            .bucket("safe")
            .key("k")
            .versionId(version)
            .bypassGovernanceRetention(true)
            .build();
    refused("AccessDenied", () -> backup.deleteObject(bypass));
    refused("AccessDenied", () -> cleaner.getObjectAsBytes(read));
    assertThat(backup.getObjectAsBytes(read).asUtf8String()).isEqualTo("a part");
    cleaner.deleteObject(bypass);
    assertThat(backup.listObjectVersions(call -> call.bucket("safe")).versions()).isEmpty();
  }

  private static String beginLocked(S3Client by, int days) {
    Instant until = Instant.now().plus(Duration.ofDays(days));
    return by.createMultipartUpload(
            call ->
                call.bucket("safe")
                    .key("k")
                    .objectLockMode(ObjectLockMode.GOVERNANCE)
                    .objectLockRetainUntilDate(until))
        .uploadId();
  }

  private static void retain(S3Client by, int days) {
    Instant until = Instant.now().plus(Duration.ofDays(days));
    by.putObjectRetention(
        call ->
            call.bucket("safe")
                .key("k")
                .retention(lock -> lock.mode("GOVERNANCE").retainUntilDate(until)));
  }

  @Test
  void keystonesUsersAreTheSameAtBothProxies() {
    TestKeystone.User boss = keystone.user("boss", keystone.project("films"), "swiftoperator");
    String project = boss.project().id();
    String owner = keystone.token(boss);
    String member = keystone.token(keystone.user("ann", boss.project(), "member"));
    TestKeystone.Pair pair = keystone.ec2(boss);
    secrets.addAll(List.of(owner, member, pair.secret()));
    AwsCredentials ec2 = AwsBasicCredentials.create(pair.id(), pair.secret());
    String films = "AUTH_" + project + "/films";
    assertThat(send("PUT", one + "/v1/" + films, "", "X-Auth-Token", owner).statusCode())
        .isEqualTo(201);
    S3Client temporary = s3(assume(ec2, null));
    temporary.putObject(put -> put.bucket("films").key("a"), RequestBody.fromString("a"));
    assertThat(swift(owner, films + "/a")).isEqualTo(200);
    assertThat(swift(member, films + "/a")).isEqualTo(403);

    String group = "{\"groups\": [\"" + project + "\"]}";
    send("POST", one + "/api/v1/policies/readonly/attach", group, "X-Auth-Token", owner);
    assertThat(swift(member, films + "/a")).isEqualTo(200);
    assertThat(swift(member, "AUTH_test/lake/out")).isEqualTo(403);

    assertThat(api(owner, "revoke", "{\"subject\": \"" + project + ":" + boss.id() + "\"}"))
        .isEqualTo(200);
    refused("InvalidToken", temporary::listBuckets);
    assertThat(s3(ec2).listObjectsV2(list -> list.bucket("films")).contents()).hasSize(1);
  }

  @Test
  void aTemporaryKeySignsUrlsAndForms() {
    AwsSessionCredentials key = assume(OWNER, ONLY_IN);

    assertThat(post(key, "in/form")).isEqualTo(204);
    assertThat(post(key, "form")).isEqualTo(403);
    try (S3Presigner signer =
        S3Presigner.builder()
            .endpointOverride(URI.create(other))
            .region(Region.US_EAST_1)
            .credentialsProvider(() -> key)
            .build()) {
      String url =
          signer
              .presignGetObject(
                  get ->
                      get.signatureDuration(Duration.ofHours(1))
                          .getObjectRequest(object -> object.bucket("lake").key("in/form")))
              .url()
              .toString();
      assertThat(send("GET", url, "").body()).isEqualTo("posted");
    }
  }

  private int post(AwsSessionCredentials key, String name) {
    String policy =
        Base64.getEncoder()
            .encodeToString(
                """
        {"expiration": "2999-01-01T00:00:00Z", "conditions": [{"bucket": "lake"}, {"key": "%s"}, {"x-amz-security-token": "%s"}]}"""
                    .formatted(name, key.sessionToken())
                    .getBytes(UTF_8));
    byte[] signature =
        Hashing.hmacSha1(key.secretAccessKey().getBytes(UTF_8)).hashString(policy, UTF_8).asBytes();
    StringBuilder form = new StringBuilder();
    ImmutableMap.of(
            "key",
            name,
            "policy",
            policy,
            "AWSAccessKeyId",
            key.accessKeyId(),
            "x-amz-security-token",
            key.sessionToken(),
            "signature",
            Base64.getEncoder().encodeToString(signature),
            "file",
            "posted")
        .forEach(
            (field, value) ->
                form.append(
                    "--b\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n"
                        .formatted(field, value)));
    return send(
            "POST",
            other + "/lake",
            form + "--b--\r\n",
            "Content-Type",
            "multipart/form-data; boundary=b")
        .statusCode();
  }

  @Test
  void aWebIdentityGetsWhatItsRuleSays() throws Exception {
    String jwt = issuer.token(Map.of("sub", "pod:backup"));
    secrets.add(jwt);
    AwsCredentials key = byWebIdentity(jwt + "\r\n");

    assertThat(get(key, "out")).isEqualTo("out");
    assertThat(sts(key).getCallerIdentity().userId()).isEqualTo("test:pod:backup@sso");
    refused("AccessDenied", () -> put(key, "out"));
    refused("AccessDenied", () -> byWebIdentity(issuer.token(Map.of("sub", "stranger"))));
    refused(
        "ExpiredTokenException",
        () -> byWebIdentity(issuer.token(Map.of("sub", "pod:a", "iat", 1, "exp", 2))));
    refused(
        "InvalidIdentityToken",
        () -> byWebIdentity(issuer.token(Map.of("sub", "pod:a", "aud", "other"))));
  }

  private AwsCredentials byWebIdentity(String jwt) throws IOException {
    try (var provider =
        StsWebIdentityTokenFileCredentialsProvider.builder()
            .stsClient(sts(AnonymousCredentialsProvider.create().resolveCredentials()))
            .roleArn(ROLE)
            .webIdentityTokenFile(Files.writeString(work.resolve("jwt"), jwt))
            .build()) {
      return provider.resolveCredentials();
    }
  }

  @Test
  void anExternalUsersAccessKeyKeepsItsLimitAtTheOtherProxyAndEndsWithHerSessions() {
    String[] ann = {"X-Auth-Token", token("ann", PASSWORD)};
    JsonNode made =
        JsonMapper.shared()
            .readTree(send("POST", one + "/api/v1/keys", "{\"read_only\": true}", ann).body());
    AwsCredentials key =
        AwsBasicCredentials.create(
            made.path("access_key_id").asString(), made.path("secret_access_key").asString());
    secrets.add(key.secretAccessKey());
    AwsCredentials temporary = assume(key, null);
    for (AwsCredentials either : List.of(key, temporary)) {
      assertThat(get(either, "out")).isEqualTo("out");
      refused("AccessDenied", () -> put(either, "in/limited"));
    }

    assertThat(api(token("admin:admin", "admin"), "revoke", "{\"subject\": \"test:ann@corp\"}"))
        .isEqualTo(200);

    refused("InvalidAccessKeyId", () -> get(key, "out"));
    refused("InvalidToken", () -> get(temporary, "out"));
  }

  @Test
  void aDirectorysUserHasBothApisUntilSheIsRevoked() {
    String token = token("EXAMPLE\\Ann", PASSWORD);
    List<String> parts =
        Pattern.compile("<(AccessKeyId|SecretAccessKey|SessionToken)>([^<]+)")
            .matcher(byLdap("ann", PASSWORD).body())
            .results()
            .map(part -> part.group(2))
            .toList();
    AwsCredentials key = AwsSessionCredentials.create(parts.get(0), parts.get(1), parts.get(2));
    secrets.add(token);
    put(key, "ann");
    assertThat(swift(token, "AUTH_test/lake/ann")).isEqualTo(200);
    assertThat(swift(token, "AUTH_test2/foreign")).isEqualTo(403);
    assertThat(logIn("bob", "password of bob").statusCode()).as("no rule").isEqualTo(401);

    assertThat(martlet("identity revoke test:Ann@corp").output()).contains("ann@corp are revoked");

    assertThat(swift(token, "AUTH_test/lake/ann")).isEqualTo(401);
    refused("InvalidToken", () -> get(key, "ann"));
    assertThat(swift(token("ann", PASSWORD), "AUTH_test/lake/ann")).isEqualTo(200);
  }

  @Test
  void ownersRevokeOnlyTheirLocalUsers() {
    AwsCredentials key = assume(AwsBasicCredentials.create("test:tester3", "testing3"), null);
    String owner = token("test:tester", "testing");
    String subject = "{\"subject\": \"%s\"}";

    assertThat(api(token("test2:tester2", "testing2"), "revoke", subject.formatted("test:tester3")))
        .isEqualTo(403);
    assertThat(api(owner, "revoke", subject.formatted("test:ann@corp"))).isEqualTo(403);
    assertThat(api(owner, "revoke", subject.formatted("test:typo"))).isEqualTo(404);
    assertThat(api(owner, "check", "{}")).isEqualTo(403);
    refused("AccessDenied", () -> get(key, "out"));
    assertThat(api(owner, "revoke", subject.formatted("test:tester3"))).isEqualTo(200);
    refused("InvalidToken", () -> get(key, "out"));
  }

  @Test
  void aSilentDirectoryFailsOnlyItsOwnUsersAndTheCheckSaysSo() {
    assertThat(byLdap("ann@silent", PASSWORD).statusCode()).isEqualTo(503);

    MartletProcess.Finished check = martlet("identity check --user ann");

    assertThat(check.output())
        .contains(
            "sso works", "corp works", "silent FAILS", "test:ann@corp", "readwrite", "cn=staff");
    assertThat(check.exitCode()).isEqualTo(1);
  }

  @Test
  void guessesAreSlowedInBothApis() {
    assertThat(IntStream.range(0, 20).map(i -> logIn("cay", "guess " + i).statusCode()))
        .startsWith(401)
        .contains(429);
    assertThat(IntStream.range(0, 20).map(i -> byLdap("dee", "guess " + i).statusCode()))
        .startsWith(403)
        .contains(429);
  }
}
