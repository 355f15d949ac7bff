package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.identity.keystone.KeystoneContract;
import org.martlet.identity.keystone.RealKeystone;
import org.martlet.identity.keystone.TestKeystone;
import org.martlet.identity.keystone.TestKeystone.Pair;
import org.martlet.identity.keystone.TestKeystone.User;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/// A real Keystone, started once: the contract, and real clients with Martlet in its catalog.
@Tag("identity")
class KeystoneIT extends KeystoneContract<RealKeystone> {
  private Path work;
  private UpMachine cluster;

  @Override
  protected RealKeystone start(Path files) throws IOException {
    work = files;
    return new RealKeystone(files);
  }

  @BeforeAll
  void startMartlet() throws IOException {
    Map<String, String> variables = new HashMap<>();
    Map.of(
            "AUTH_URL",
            server.url(),
            "USERNAME",
            "admin",
            "PROJECT_NAME",
            "admin",
            "PASSWORD",
            TestKeystone.PASSWORD,
            "TIMEOUT",
            "2 min",
            "TOKEN_CACHE_TIME",
            "0 s")
        .forEach((key, value) -> variables.put("MARTLET_PROXY_SERVER__KEYSTONE__" + key, value));
    cluster = UpMachine.up(work.resolve("data"), variables);
    server.announce(cluster.url());
    Files.writeString(work.resolve("note"), "a note ".repeat(100));
  }

  @AfterAll
  void stopMartlet() {
    if (cluster != null) {
      cluster.close();
      assertThat(cluster.server().output()).doesNotContain(TestKeystone.PASSWORD);
    }
  }

  private static String logIn(User user) {
    return "OS_USERNAME=%s OS_PASSWORD=%s OS_PROJECT_NAME=%s OS_USER_DOMAIN_NAME=Default OS_PROJECT_DOMAIN_NAME=Default"
        .formatted(user.name(), TestKeystone.PASSWORD, user.project().name());
  }

  private String run(String variables, String command) {
    String program = "/usr/bin/" + command.split(" ")[0];
    assumeTrue(Files.exists(Path.of(program)), program + " is not installed: this test is skipped");
    List<String> line =
        new ArrayList<>(
            List.of(
                "env",
                "-i",
                "HOME=" + work,
                "OS_IDENTITY_API_VERSION=3",
                "OS_AUTH_URL=" + server.url()));
    line.addAll(List.of((variables + " /usr/bin/" + command).split(" ")));
    MartletProcess.Finished finished = MartletProcess.run(line, work);
    assertThat(finished.exitCode()).as(finished.output()).isZero();
    return finished.output();
  }

  @Test
  void openstackAndSwiftFindMartletInTheCatalog() throws IOException {
    run(logIn(ann), "openstack container create notes");
    run(logIn(ann), "swift upload --use-slo --segment-size 400 notes note");
    Pair application = server.application(ann, false);
    run(
        "OS_AUTH_TYPE=v3applicationcredential OS_APPLICATION_CREDENTIAL_ID=%s OS_APPLICATION_CREDENTIAL_SECRET=%s"
            .formatted(application.id(), application.secret()),
        "openstack object save --file back notes note");
    assertThat(work.resolve("back")).hasSameBinaryContentAs(work.resolve("note"));

    User guest = server.user("guest", server.project("films"), "member");
    run(logIn(ann), "swift post --read-acl films:guest notes");
    assertThat(
            run(
                    logIn(guest),
                    "swift --os-storage-url "
                        + cluster.url()
                        + "/v1/AUTH_"
                        + ann.project().id()
                        + " list notes")
                .lines())
        .contains("note");
    cluster.client().createContainer("local");
  }

  private S3Client s3(AwsCredentials key) {
    return S3Client.builder()
        .endpointOverride(URI.create(cluster.url()))
        .region(Region.US_EAST_1)
        .credentialsProvider(() -> key)
        .build();
  }

  private AwsCredentials assumeRole(AwsCredentials key) {
    try (StsClient sts =
        StsClient.builder()
            .endpointOverride(URI.create(cluster.url()))
            .region(Region.US_EAST_1)
            .credentialsProvider(() -> key)
            .build()) {
      Credentials made =
          sts.assumeRole(
                  call ->
                      call.roleArn("arn:aws:iam::123456789012:role/any").roleSessionName("test"))
              .credentials();
      return AwsSessionCredentials.create(
          made.accessKeyId(), made.secretAccessKey(), made.sessionToken());
    }
  }

  @Test
  void anEc2CredentialSignsChunksUrlsAndCallsOfSts() throws Exception {
    Pair pair = server.ec2(ann);
    AwsCredentials key = AwsBasicCredentials.create(pair.id(), pair.secret());
    try (S3Client lasting = s3(key);
        S3Client temporary = s3(assumeRole(key));
        S3Presigner presigner =
            S3Presigner.builder()
                .endpointOverride(URI.create(cluster.url()))
                .region(Region.US_EAST_1)
                .credentialsProvider(() -> key)
                .build()) {
      lasting.createBucket(call -> call.bucket("lake"));
      lasting.putObject(call -> call.bucket("lake").key("o"), RequestBody.fromString("fish"));
      assertThat(temporary.getObject(call -> call.bucket("lake").key("o"))).hasContent("fish");
      assertThat(
              presigner
                  .presignGetObject(
                      url ->
                          url.signatureDuration(Duration.ofHours(1))
                              .getObjectRequest(call -> call.bucket("lake").key("o")))
                  .url()
                  .openStream())
          .hasContent("fish");

      server.deleteEc2(ann, pair);
      assertThatThrownBy(lasting::listBuckets).hasMessageContaining("Status Code: 403");
      assertThatThrownBy(temporary::listBuckets).hasMessageContaining("Status Code: 40");
    }
  }

  @Test
  void temporaryKeysAreRevokedByTheIdsOfProjectAndUser() throws Exception {
    Pair pair = server.ec2(ann);
    try (S3Client temporary = s3(assumeRole(AwsBasicCredentials.create(pair.id(), pair.secret())));
        HttpClient http = HttpClient.newHttpClient()) {
      temporary.listBuckets();
      HttpRequest revoke =
          HttpRequest.newBuilder(URI.create(cluster.url() + "/api/v1/identity/revoke"))
              .header("X-Auth-Token", server.token(ann))
              .POST(
                  HttpRequest.BodyPublishers.ofString(
                      "{\"subject\": \"%s:%s\"}".formatted(ann.project().id(), ann.id())))
              .build();
      assertThat(http.send(revoke, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
      assertThatThrownBy(temporary::listBuckets).hasMessageContaining("Status Code: 40");
    }
  }
}
