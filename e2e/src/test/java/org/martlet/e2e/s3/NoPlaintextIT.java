package org.martlet.e2e.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.UpMachine;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

/// Writes markers by many routes of both APIs, and searches all devices and logs for them. The same
/// requests to a bucket without encryption show that the search finds what is there.
@Tag("features")
class NoPlaintextIT {
  private static final Base64.Encoder BASE64 = Base64.getEncoder();

  @Test
  void noFileHasBodiesMetadataFingerprintsOrKeys(@TempDir Path data) throws Exception {
    Map<String, String> settings =
        Map.of(
            "MARTLET_PROXY_SERVER__CLIENT_API__TRUSTED_PROXIES", "127.0.0.1",
            "MARTLET_CLUSTER__LOG__LEVEL", "debug");
    try (UpMachine cluster = UpMachine.up(data, settings);
        S3Client s3 = new Tenant(cluster.url(), "test").s3()) {
      Markers plain = new Markers(s3, cluster.client(), "plain");
      Markers encrypted = new Markers(s3, cluster.client(), "encrypted");
      TerraformCalls.encryptByDefault(s3, "encrypted");
      plain.write();
      encrypted.write();
      encrypted.writeWithCustomerKey();
      List<String> keyFile =
          List.of(Files.readString(data.resolve("keys/master-keys")).split("\\s+"));
      encrypted.secret("master key", Base64.getDecoder().decode(keyFile.getLast()));
      assertThat(cluster.client().list("encrypted")).contains("customer");
      // A stop would let the databases compress their logs.
      cluster.kill();

      List<String> files = new ArrayList<>();
      try (Stream<Path> all = Files.walk(data)) {
        for (Path file : all.filter(Files::isRegularFile).toList()) {
          if (!file.startsWith(data.resolve("keys"))) {
            files.add(Files.readString(file, ISO_8859_1));
          }
        }
      }
      assertThat(plain.foundIn(files)).containsAll(plain.kinds.values());
      assertThat(encrypted.foundIn(files)).isEmpty();
    }
  }

  /// What was written into one bucket.
  private static final class Markers {
    final Map<String, String> kinds = new HashMap<>();
    private final S3Client s3;
    private final SwiftClient swift;
    private final String bucket;

    Markers(S3Client s3, SwiftClient swift, String bucket) throws IOException {
      this.s3 = s3;
      this.swift = swift;
      this.bucket = bucket;
      swift.createContainer(bucket);
    }

    Set<String> foundIn(List<String> files) {
      Set<String> found = new TreeSet<>();
      kinds.forEach(
          (marker, kind) -> {
            if (files.stream().anyMatch(file -> file.contains(marker))) {
              found.add(kind);
            }
          });
      return found;
    }

    /// Only digits, since names of headers change their case.
    private String text(String kind) {
      String text = Long.toUnsignedString(UUID.randomUUID().getLeastSignificantBits());
      secret(kind, text.getBytes(ISO_8859_1));
      return text;
    }

    void secret(String kind, byte[] bytes) {
      kinds.put(new String(bytes, ISO_8859_1), kind);
      kinds.put(HexFormat.of().formatHex(bytes), kind);
      kinds.put(BASE64.withoutPadding().encodeToString(bytes), kind);
    }

    private void etag(String kind, String etag) {
      secret(kind + ": ETag", HexFormat.of().parseHex(etag.replace("\"", ""), 0, 32));
    }

    private byte[] body(String kind, int repeats) throws Exception {
      byte[] body = text(kind + ": body").repeat(repeats).getBytes(ISO_8859_1);
      secret(kind + ": MD5", MessageDigest.getInstance("MD5").digest(body));
      return body;
    }

    private Map<String, String> metadata(String kind) {
      return Map.of(text(kind + ": metadata name"), text(kind + ": metadata"));
    }

    void write() throws Exception {
      put("small", 1);
      put("streamed", 20_000);
      upload("open", false);
      upload("completed", true);
      s3.putBucketVersioning(
          to -> to.bucket(bucket).versioningConfiguration(with -> with.status("Enabled")));
      put("version", 1);
      s3.copyObject(
          to ->
              to.sourceBucket(bucket)
                  .sourceKey("completed")
                  .destinationBucket(bucket)
                  .destinationKey("copy"));
      writeWithSwift();
    }

    private void put(String key, int repeats) throws Exception {
      String checksum =
          s3.putObject(
                  to ->
                      to.bucket(bucket)
                          .key(key)
                          .metadata(metadata(key))
                          .ifNoneMatch("*")
                          .contentDisposition(text(key + ": disposition"))
                          .checksumAlgorithm(ChecksumAlgorithm.SHA256),
                  RequestBody.fromBytes(body(key, repeats)))
              .checksumSHA256();
      secret(key + ": checksum", Base64.getDecoder().decode(checksum));
    }

    private void upload(String key, boolean completes) throws Exception {
      String id =
          s3.createMultipartUpload(
                  to ->
                      to.bucket(bucket)
                          .key(key)
                          .metadata(metadata(key))
                          .checksumAlgorithm(ChecksumAlgorithm.SHA256))
              .uploadId();
      UploadPartResponse sent =
          s3.uploadPart(
              to ->
                  to.bucket(bucket)
                      .key(key)
                      .uploadId(id)
                      .partNumber(1)
                      .checksumAlgorithm(ChecksumAlgorithm.SHA256),
              RequestBody.fromBytes(body(key, 5_000)));
      secret(key + ": checksum", Base64.getDecoder().decode(sent.checksumSHA256()));
      if (completes) {
        CompletedPart part =
            CompletedPart.builder()
                .partNumber(1)
                .eTag(sent.eTag())
                .checksumSHA256(sent.checksumSHA256())
                .build();
        etag(
            key,
            s3.completeMultipartUpload(
                    to ->
                        to.bucket(bucket)
                            .key(key)
                            .uploadId(id)
                            .multipartUpload(with -> with.parts(part)))
                .eTag());
      }
    }

    private void writeWithSwift() throws Exception {
      String segment = bucket + "/segment";
      String etag = created("segment", body("segment", 10), "X-Object-Meta-A", text("Swift's PUT"));
      assertThat(swift.post("/" + segment, "X-Object-Meta-A", text("POST")).statusCode())
          .isEqualTo(202);
      String inline = BASE64.encodeToString(text("inline data").getBytes(ISO_8859_1));
      String manifest = "[{\"path\": \"%s\"}, {\"data\": \"%s\"}]".formatted(segment, inline);
      etag("SLO", created("slo?multipart-manifest=put", manifest.getBytes(ISO_8859_1)));
      created("link", new byte[0], "X-Symlink-Target", segment, "X-Symlink-Target-Etag", etag);
      created("dlo", new byte[0], "X-Object-Manifest", segment, "X-Object-Meta-A", text("DLO"));
      created("copied", new byte[0], "X-Copy-From", bucket + "/slo");
    }

    private String created(String name, byte[] body, String... headers) throws IOException {
      var response = swift.put("/" + bucket + "/" + name, body, headers);
      assertThat(response.statusCode()).as(name).isEqualTo(201);
      return response.headers().firstValue("ETag").orElseThrow();
    }

    void writeWithCustomerKey() throws Exception {
      byte[] key = MessageDigest.getInstance("SHA-256").digest(bucket.getBytes(ISO_8859_1));
      byte[] md5 = MessageDigest.getInstance("MD5").digest(key);
      secret("customer key", key);
      secret("customer key: MD5", md5);
      s3.putObject(
          to ->
              to.bucket(bucket)
                  .key("customer")
                  .metadata(metadata("SSE-C"))
                  .sseCustomerAlgorithm("AES256")
                  .sseCustomerKey(BASE64.encodeToString(key))
                  .sseCustomerKeyMD5(BASE64.encodeToString(md5))
                  .overrideConfiguration(with -> with.putHeader("X-Forwarded-Proto", "https")),
          RequestBody.fromBytes(body("SSE-C", 10)));
    }
  }
}
