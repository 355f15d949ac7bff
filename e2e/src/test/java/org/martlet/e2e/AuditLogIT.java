package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.machine.UpMachine;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The audit log of a real process, in its files and at a receiver that is away at first.
@Tag("operations")
class AuditLogIT {
  @TempDir Path data;

  private final Set<String> received = ConcurrentHashMap.newKeySet();
  private final List<String> secrets = new ArrayList<>(List.of("hush"));
  private volatile boolean isAway = true;

  @Test
  void filesAndReceiverGetTheSameEntriesAndNoLogHasASecret() throws Exception {
    HttpServer receiver = receiver();
    Map<String, String> variables =
        Map.of(
            "MARTLET_CLUSTER__AUDIT__URL", "http://127.0.0.1:" + receiver.getAddress().getPort(),
            "MARTLET_CLUSTER__AUDIT__SIGNING_KEY", "hush-signing",
            "MARTLET_CLUSTER__AUDIT__AUTHORIZATION", "Bearer hush");
    String temporary;
    try (UpMachine cluster = UpMachine.up(data, variables)) {
      manage(cluster);
      temporary = temporaryKey(cluster);
      lock(new Tenant(cluster.url(), "test"));
      isAway = false;
      Waiting.await("the entries that waited", () -> received.toString().contains("Bypass"));
      cluster.stop();
    } finally {
      receiver.stop(0);
    }

    assertThat(entries("changes", "/actions/0 /outcome /user"))
        .containsSubsequence(
            "server:Start done -",
            "user:Create done admin:admin",
            "user:SetGroups done admin:admin",
            "key:Create done admin:admin",
            "key:Revoke done admin:admin",
            "policy:Attach done admin:admin",
            "session:Revoke done admin:admin",
            "user:Delete done admin:admin",
            "s3:CreateBucket done test:tester",
            "server:Stop done -");
    assertThat(entries("logins", "/actions/0 /user /details/key"))
        .contains("sts:GetSessionToken test:tester " + temporary);
    assertThat(entries("objects", "/actions/0 /actions/1 /resource"))
        .containsExactly(
            "s3:PutObjectRetention - /AUTH_test/locked/a",
            "s3:PutObjectLegalHold - /AUTH_test/locked/a",
            "s3:DeleteObjectVersion s3:BypassGovernanceRetention /AUTH_test/locked/a");
    assertThat(entries("refusals", "/actions/0 /resource"))
        .as("%s", lines("refusals"))
        .containsExactly("s3:DeleteObjectVersion /AUTH_test/locked/a");
    List<String> written = new ArrayList<>();
    for (String file : List.of("changes", "objects", "logins", "refusals")) {
      written.addAll(lines(file));
    }
    assertThat(received).containsExactlyInAnyOrderElementsOf(written);
    assertThat(written + Files.readString(data.resolve("logs/martlet.log")))
        .doesNotContain(secrets);
  }

  private HttpServer receiver() throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          byte[] body = exchange.getRequestBody().readAllBytes();
          String signature =
              "sha256=" + Hashing.hmacSha256("hush-signing".getBytes(UTF_8)).hashBytes(body);
          boolean takes =
              !isAway
                  && signature.equals(exchange.getRequestHeaders().getFirst("X-Hub-Signature-256"))
                  && "Bearer hush".equals(exchange.getRequestHeaders().getFirst("Authorization"));
          if (takes) {
            new String(body, UTF_8).lines().forEach(received::add);
          }
          exchange.sendResponseHeaders(takes ? 204 : 503, -1);
          exchange.close();
        });
    server.start();
    return server;
  }

  private record Api(HttpClient http, String url, String token) {
    JsonNode send(String method, String path, String json) throws Exception {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(url + "/api/v1/" + path))
              .header("X-Auth-Token", token)
              .method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
              .build();
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isLessThan(300);
      return JsonMapper.shared().readTree(response.body());
    }
  }

  private void manage(UpMachine cluster) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest logIn =
          HttpRequest.newBuilder(URI.create(cluster.url() + "/auth/v1.0"))
              .headers("X-Auth-User", "admin:admin", "X-Auth-Key", "admin")
              .build();
      String token =
          http.send(logIn, HttpResponse.BodyHandlers.discarding())
              .headers()
              .firstValue("X-Auth-Token")
              .orElseThrow();
      Api api = new Api(http, cluster.url(), token);
      api.send("POST", "users", "{'user': 'test:ann', 'key': 'hush-hush-hush-hush'}");
      api.send("PUT", "users/test:ann/groups", "{'groups': ['staff']}");
      JsonNode key = api.send("POST", "keys", "{'user': 'test:ann'}");
      api.send("DELETE", "keys/" + key.path("access_key_id").asString(), "");
      api.send("POST", "policies/readonly/attach?account=test", "{'users': ['test:ann']}");
      api.send("POST", "identity/revoke", "{'subject': 'test:ann'}");
      api.send("DELETE", "users/test:ann", "");
      secrets.addAll(List.of(token, key.path("secret_access_key").asString()));
    }
  }

  private String temporaryKey(UpMachine cluster) {
    try (StsClient sts =
        StsClient.builder()
            .endpointOverride(URI.create(cluster.url()))
            .region(Region.US_EAST_1)
            .credentialsProvider(() -> AwsBasicCredentials.create("test:tester", Tenant.KEY))
            .build()) {
      Credentials key = sts.getSessionToken().credentials();
      secrets.addAll(List.of(key.secretAccessKey(), key.sessionToken()));
      return key.accessKeyId();
    }
  }

  private static void lock(Tenant tenant) {
    try (S3Client s3 = tenant.s3()) {
      s3.createBucket(bucket -> bucket.bucket("locked").objectLockEnabledForBucket(true));
      Instant until = Instant.now().plusSeconds(3600);
      String version =
          s3.putObject(
                  put ->
                      put.bucket("locked")
                          .key("a")
                          .objectLockMode("GOVERNANCE")
                          .objectLockRetainUntilDate(until),
                  RequestBody.fromString("a"))
              .versionId();
      s3.putObjectLegalHold(
          put -> put.bucket("locked").key("a").legalHold(hold -> hold.status("OFF")));
      ObjectIdentifier object = ObjectIdentifier.builder().key("a").versionId(version).build();
      for (boolean bypass : List.of(false, true)) {
        s3.deleteObjects(
            many ->
                many.bucket("locked")
                    .bypassGovernanceRetention(bypass)
                    .delete(keys -> keys.objects(object)));
      }
    }
  }

  private List<String> lines(String file) throws IOException {
    return Files.readAllLines(data.resolve("logs/audit/" + file + ".log"));
  }

  private List<String> entries(String file, String pointers) throws IOException {
    return lines(file).stream()
        .map(JsonMapper.shared()::readTree)
        .map(
            entry ->
                Stream.of(pointers.split(" "))
                    .map(at -> entry.at(at).asString("-"))
                    .collect(Collectors.joining(" ")))
        .toList();
  }
}
