package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.tls.NewCertificate;
import org.martlet.common.tls.Trust;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.services.s3.S3Client;

/// Both APIs behind the manual's configurations of nginx and HAProxy.
@Tag("clients")
@ExtendWith(SharedCluster.class)
class ReverseProxyIT {
  /// More than nginx accepts by default.
  private static final byte[] LARGE = new byte[2 << 20];

  /// The address of the Swift client, which is not that of the reverse proxy.
  private static final String CLIENT = "127.0.0.9";

  private static final String POLICY =
      """
      {"Statement": {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject",
        "Resource": "arn:aws:s3:::%s/*", "Condition": {
          "IpAddress": {"aws:SourceIp": "%s"}, "Bool": {"aws:SecureTransport": "true"}}}}
      """;

  @ParameterizedTest
  @ValueSource(strings = {"nginx", "haproxy"})
  @Tag("gate")
  void bothApisWorkBehind(String program, Tenant tenant, @TempDir Path directory) throws Exception {
    Instant now = Instant.now();
    NewCertificate identity =
        NewCertificate.selfSigned(
            program,
            List.of("127.0.0.1"),
            new NewCertificate.Validity(now.minusSeconds(60), now.plusSeconds(3600)));
    Path trusted = Files.writeString(directory.resolve("trusted.pem"), identity.certificatePem());
    TrustManager[] trust = {Trust.in(trusted, Optional.empty())};
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust, null);
    String server = URI.create(tenant.url()).getAuthority();
    try (ReverseProxy proxy = ReverseProxy.start(program, server, identity, directory);
        S3Client s3 =
            tenant
                .s3Builder(tenant.owner(), Tenant.KEY)
                .endpointOverride(URI.create(proxy.url()))
                .httpClientBuilder(
                    Apache5HttpClient.builder().tlsTrustManagersProvider(() -> trust))
                .build();
        HttpClient http =
            HttpClient.newBuilder()
                .sslContext(tls)
                .localAddress(InetAddress.getByName(CLIENT))
                .build()) {
      String bucket = "behind-" + program;
      useS3(s3, bucket);
      useSwift(http, proxy.url(), tenant, bucket);
      s3.putBucketPolicy(put -> put.bucket(bucket).policy(POLICY.formatted(bucket, CLIENT)));
      HttpRequest.Builder lying =
          request(proxy.url() + "/" + bucket + "/page")
              .header("X-Forwarded-For", "192.0.2.1")
              .header("X-Forwarded-Proto", "http");
      send(http, lying, 200);
    }
  }

  private static void useS3(S3Client s3, String bucket) {
    s3.createBucket(create -> create.bucket(bucket));
    String key = "a//b/./c d+%2F\u00fc";
    Map<String, String> metadata = Map.of("user_id", "7");
    s3.putObject(
        put -> put.bucket(bucket).key(key).metadata(metadata), RequestBody.fromBytes(LARGE));
    assertThat(s3.headObject(head -> head.bucket(bucket).key(key)).metadata()).isEqualTo(metadata);
    assertThat(s3.getObjectAsBytes(get -> get.bucket(bucket).key(key)).asByteArray())
        .isEqualTo(LARGE);
    assertThat(
            s3.getObjectAsBytes(get -> get.bucket(bucket).key(key).range("bytes=1-3"))
                .asByteArray())
        .hasSize(3);
  }

  private static void useSwift(HttpClient http, String url, Tenant tenant, String container)
      throws Exception {
    HttpHeaders login =
        send(
                http,
                request(url + "/auth/v1.0")
                    .header("X-Auth-User", tenant.owner())
                    .header("X-Auth-Key", Tenant.KEY),
                200)
            .headers();
    assertThat(login.firstValue("X-Storage-Url")).contains(url + tenant.path());
    String object = url + tenant.path() + "/" + container + "/page";
    String token = login.firstValue("X-Auth-Token").orElseThrow();
    // Without a length, and with as much metadata as an object may have.
    HttpRequest.Builder put =
        request(object)
            .header("X-Auth-Token", token)
            .header("Content-Type", "text/html")
            .expectContinue(true)
            .PUT(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(LARGE)));
    for (int i = 0; i < 90; i++) {
      put.header("X-Object-Meta-N_" + i, "v".repeat(40));
    }
    String etag = send(http, put, 201).headers().firstValue("ETag").orElseThrow();
    HttpResponse<byte[]> got =
        send(
            http,
            request(object).header("X-Auth-Token", token).header("Accept-Encoding", "gzip"),
            200);
    assertThat(got.body()).isEqualTo(LARGE);
    assertThat(got.headers().firstValue("ETag")).contains(etag);
    assertThat(got.headers().firstValue("X-Object-Meta-N_89")).isPresent();
    send(http, request(url + "/ready"), 200);
  }

  private static HttpRequest.Builder request(String url) {
    return HttpRequest.newBuilder(URI.create(url));
  }

  private static HttpResponse<byte[]> send(HttpClient http, HttpRequest.Builder request, int status)
      throws Exception {
    HttpResponse<byte[]> response = http.send(request.build(), BodyHandlers.ofByteArray());
    assertThat(response.statusCode()).as("%s", response).isEqualTo(status);
    return response;
  }
}
