package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.json.Json;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner.AuthLocation;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import tools.jackson.databind.JsonNode;

/// The admin API of a real server, with other people's clients.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("admin-api")
class AdminClientsIT {
  private static final String SECRET = "a-long-root-secret";
  private static final AwsCredentialsIdentity ROOT = AwsCredentialsIdentity.create("root", SECRET);
  private static final Path FILE = MartletProcess.home().resolve("docs/reference/openapi.json");
  private static final Path MODULES =
      Path.of(System.getProperty("user.home"), ".cache/martlet-clients/openapi/node_modules");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private MartletProcess server;
  private String url;
  private Path work;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    work = directory;
    int port = FreePorts.findRow(8);
    Map<String, String> variables = new HashMap<>(MartletProcess.NO_RESERVE);
    variables.putAll(MartletProcess.UNHURRIED);
    variables.putAll(Map.of("MINIO_ROOT_USER", "root", "MINIO_ROOT_PASSWORD", SECRET));
    server =
        MartletProcess.start(
            variables,
            "server",
            "--address",
            "127.0.0.1:" + port,
            work.resolve("data").toString(),
            "--storage-port=" + (port + 2));
    server.await(Pattern.compile("^  home "));
    url = "http://127.0.0.1:" + port;
  }

  @AfterAll
  void stop() {
    client.close();
    server.close();
  }

  private String run(String... command) {
    MartletProcess.Finished done = MartletProcess.run(List.of(command), work);
    assertThat(done.exitCode()).as(done.output()).isZero();
    return done.output();
  }

  private String curl(String path, String... more) {
    Stream<String> usual =
        Stream.of(
            "curl",
            "-sS",
            "--aws-sigv4",
            "aws:amz:north:martlet",
            "--user",
            "root:" + SECRET,
            url + "/api/v1" + path);
    return run(Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
  }

  private SdkHttpRequest signed(
      AwsCredentialsIdentity key, String method, String target, String body, AuthLocation where) {
    return AwsV4HttpSigner.create()
        .sign(
            it ->
                it.identity(key)
                    .request(
                        SdkHttpRequest.builder()
                            .method(SdkHttpMethod.fromValue(method))
                            .uri(url + target)
                            .build())
                    .payload(ContentStreamProvider.fromUtf8String(body))
                    .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "martlet")
                    .putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1")
                    .putProperty(AwsV4HttpSigner.AUTH_LOCATION, where))
        .request();
  }

  private String send(SdkHttpRequest signed, String body) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(signed.getUri())
            .method(signed.method().name(), HttpRequest.BodyPublishers.ofString(body));
    signed.toBuilder()
        .removeHeader("Host")
        .forEachHeader((name, values) -> request.header(name, values.getFirst()));
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
  }

  @Test
  void curlAndAmazonsSdkSignPathsQueriesAndBodies() throws Exception {
    assertThat(curl("/users", "-d", "{\"user\": \"lab:ann\"}")).contains("key_created");
    for (String path : List.of("/users/lab:ann", "/users/lab%3Aann", "/users?of=lab:ann&limit=1")) {
      assertThat(curl(path)).contains("lab:ann", "created");
      assertThat(send(signed(ROOT, "GET", "/api/v1" + path, "", AuthLocation.HEADER), ""))
          .contains("lab:ann", "created");
    }
    assertThat(curl("/users?off=lab")).contains("InvalidRequest");
  }

  @Test
  void aSignatureMustBeInAHeaderAndCoverEverything() throws Exception {
    String body = "{\"user\": \"lab:eve\"}";
    SdkHttpRequest forAnother = signed(ROOT, "POST", "/api/v1/users", "{}", AuthLocation.HEADER);
    assertThat(
            List.of(
                send(forAnother, body),
                send(forAnother.copy(it -> it.encodedPath("/api/v1/keys")), "{}"),
                send(signed(ROOT, "POST", "/api/v1/users", body, AuthLocation.QUERY_STRING), body),
                curl("/users", "-d", body, "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD"),
                curl("/users", "-d", body, "--user", "root:wrong")))
        .allSatisfy(error -> assertThat(error).contains("\"InvalidSignature\""));
    assertThat(curl("/users", "-d", body + " ".repeat(64 << 10))).contains("TooLarge");
    assertThat(curl("/users/lab:eve")).contains("NoSuchUser");
  }

  @Test
  void anOperatorsKeyWithoutTheMarkCanCallNothing() throws Exception {
    JsonNode made = Json.MAPPER.readTree(curl("/keys", "-d", "{}"));
    var key =
        AwsCredentialsIdentity.create(
            made.get("access_key_id").asString(), made.get("secret_access_key").asString());
    for (var path : Json.MAPPER.readTree(FILE).get("paths").properties()) {
      for (String method : path.getValue().propertyNames()) {
        assertThat(
                send(
                    signed(
                        key, method, path.getKey().replaceAll("[{}]", ""), "", AuthLocation.HEADER),
                    ""))
            .as("%s %s", method, path.getKey())
            .contains("AccessDenied", "administer");
      }
    }
  }

  @Test
  void aBucketNamedApiStaysReachable() {
    try (var s3 = new Tenant(url, "main").s3("root", SECRET)) {
      s3.createBucket(it -> it.bucket("api"));
      s3.putBucketPolicy(
          it ->
              it.bucket("api")
                  .policy(
                      """
          {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*",
           "Action": "s3:GetObject", "Resource": "arn:aws:s3:::api/*"}]}"""));
      for (String key : List.of("v1/users", "v1/openapi.json")) {
        s3.putObject(it -> it.bucket("api").key(key), RequestBody.fromString("miaow"));
        assertThat(s3.getObjectAsBytes(it -> it.bucket("api").key(key)).asUtf8String())
            .isEqualTo("miaow");
      }
    }
    assertThat(run("curl", "-sS", url + "/api/v1/openapi.json").strip()).isEqualTo("miaow");
    assertThat(Json.MAPPER.readTree(curl("/openapi.json"))).isEqualTo(Json.MAPPER.readTree(FILE));
  }

  @Test
  void aGeneratedClientAdministersTheServer() throws Exception {
    assumeTrue(
        Files.exists(MODULES),
        "the generator is not there (.ci/run installs it): this test is skipped");
    Files.createSymbolicLink(work.resolve("node_modules"), MODULES);
    Files.copy(FILE, work.resolve("openapi.json"));
    for (String name : List.of("package.json", "client.js")) {
      Files.copy(
          MartletProcess.home().resolve("e2e/src/test/resources/openapi/" + name),
          work.resolve(name));
    }
    String user = Json.MAPPER.readTree(curl("/identity")).get("user").asString();
    run(
        MODULES + "/.bin/swagger-typescript-api",
        "generate",
        "--path",
        "openapi.json",
        "--js",
        "--module-name-first-tag");
    run("node", "client.js", url, SwiftClient.login(url, user, SECRET).token());
  }
}
