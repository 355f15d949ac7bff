package org.martlet.e2e.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/// Martlet's extensions of the Swift API that respect S3's settings: rename, and `?details`.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class RenameIT {
  private static final RequestBody TEXT = RequestBody.fromString("text");

  private Tenant tenant;
  private S3Client s3;
  private SwiftClient swift;

  @BeforeAll
  void start(Tenant tenant) {
    this.tenant = tenant;
    s3 = tenant.s3();
    swift = tenant.client();
  }

  @AfterAll
  void stop() {
    s3.close();
  }

  private HttpResponse<byte[]> rename(String from, String to) throws IOException {
    return swift.copy("/" + from, "X-Rename-To", to);
  }

  /// Neither a dry run nor the rename passes, and the object stays where it is.
  private void refused(String from, String to, int status, String why) throws IOException {
    int before = swift.get("/" + to).statusCode();
    for (String isDry : new String[] {"true", "false"}) {
      HttpResponse<byte[]> response =
          swift.copy("/" + from, "X-Rename-To", to, "X-Rename-Dry-Run", isDry);
      assertThat(response.statusCode()).isEqualTo(status);
      assertThat(new String(response.body(), UTF_8)).contains(why);
    }
    assertThat(swift.get("/" + from).statusCode()).isEqualTo(200);
    assertThat(swift.get("/" + to).statusCode()).isEqualTo(before);
  }

  private String detail(String path, String header) throws IOException {
    return swift.head("/" + path + "?details").headers().firstValue(header).orElse("");
  }

  private HeadObjectResponse head(String bucket, String key) {
    return s3.headObject(to -> to.bucket(bucket).key(key).checksumMode(ChecksumMode.ENABLED));
  }

  private void policy(String bucket, String effect, String action, String keys) {
    String policy =
        """
        {"Version": "2012-10-17", "Statement": [{"Effect": "%s", "Principal": "*",
          "Action": "s3:%s", "Resource": "arn:aws:s3:::%s/%s"}]}"""
            .formatted(effect, action, bucket, keys);
    s3.putBucketPolicy(to -> to.bucket(bucket).policy(policy));
  }

  @Test
  void aRenameChangesOnlyTheName() throws IOException {
    String bucket = "rename-all";
    s3.createBucket(to -> to.bucket(bucket));
    swift.post("/" + bucket, "X-Container-Read", ".r:*,.rlistings");
    s3.putObject(
        to ->
            to.bucket(bucket)
                .key("a")
                .acl("private")
                .tagging("team=birds")
                .contentType("text/x-bird")
                .metadata(Map.of("place", "Oie")),
        TEXT);
    swift.post("/rename-all/a", "X-Delete-At", "4000000000", "Cache-Control", "max-age=60");
    HeadObjectResponse before = head(bucket, "a");
    String[] dry = {"X-Rename-To", "rename-all/b", "X-Rename-Dry-Run", "true"};
    assertThat(swift.copy("/rename-all/a", dry).statusCode()).isEqualTo(204);
    assertThat(rename("rename-all/a", "rename-all/b").statusCode()).isEqualTo(201);
    assertThat(swift.get("/rename-all/a").statusCode()).isEqualTo(404);
    HeadObjectResponse after = head(bucket, "b");
    assertThat(
            after.toBuilder().lastModified(before.lastModified()).build().equalsBySdkFields(before))
        .as("%s is like %s", after, before)
        .isTrue();
    assertThat(after.checksumCRC32()).isNotEmpty();
    assertThat(s3.getObjectTagging(to -> to.bucket(bucket).key("b")).tagSet()).hasSize(1);
    assertThat(detail("rename-all/b", "X-Delete-At")).isEqualTo("4000000000");
    assertThat(detail("rename-all/b", "X-Object-Acl")).isEqualTo(".r:-*");
    assertThat(detail("rename-all/b", "X-Object-Readers")).isEqualTo("private");
    String[] careful = {"Destination", "rename-all/c", "X-If-Not-More-Public", "true"};
    assertThat(swift.copy("/rename-all/b", careful).statusCode()).isEqualTo(412);
    assertThat(swift.get("/rename-all/c").statusCode()).isEqualTo(404);
  }

  @Test
  void linksLargeObjectsAndPublicObjectsStayWhatTheyAre() throws IOException {
    String bucket = "rename-kinds";
    swift.createContainer(bucket);
    swift.put("/rename-other", new byte[0], "X-Versions-Enabled", "true");
    s3.putObject(to -> to.bucket(bucket).key("open").acl("public-read"), TEXT);
    swift.put("/rename-kinds/s/1", new byte[3]);
    swift.put("/rename-kinds/link", new byte[0], "X-Symlink-Target", "rename-kinds/s/1");
    swift.put("/rename-kinds/dlo", new byte[0], "X-Object-Manifest", "rename-kinds/s/");
    swift.put(
        "/rename-kinds/slo?multipart-manifest=put",
        "[{\"path\": \"/rename-kinds/s/1\"}]".getBytes(UTF_8));
    String id = s3.createMultipartUpload(to -> to.bucket(bucket).key("parts")).uploadId();
    String etag =
        s3.uploadPart(to -> to.bucket(bucket).key("parts").uploadId(id).partNumber(1), TEXT).eTag();
    CompletedPart part = CompletedPart.builder().partNumber(1).eTag(etag).build();
    s3.completeMultipartUpload(
        to -> to.bucket(bucket).key("parts").uploadId(id).multipartUpload(all -> all.parts(part)));
    for (String name : new String[] {"open", "link", "dlo", "slo", "parts"}) {
      HttpResponse<byte[]> before = swift.get("/rename-kinds/" + name + "?symlink=get");
      assertThat(rename("rename-kinds/" + name, "rename-other/x").statusCode()).isEqualTo(201);
      assertThat(rename("rename-other/x", "rename-other/" + name).statusCode()).isEqualTo(201);
      HttpResponse<byte[]> after = swift.get("/rename-other/" + name + "?symlink=get");
      assertThat(after.body()).as(name).isEqualTo(before.body());
      for (String header :
          new String[] {"ETag", "X-Symlink-Target", "X-Object-Manifest", "X-Static-Large-Object"}) {
        assertThat(after.headers().allValues(header)).isEqualTo(before.headers().allValues(header));
      }
    }
    assertThat(
            s3.headObject(to -> to.bucket("rename-other").key("parts").partNumber(1)).partsCount())
        .isEqualTo(1);
    SwiftClient guest = SwiftClient.login(tenant.url(), tenant.guest(), Tenant.KEY);
    assertThat(guest.get("/rename-other/open").statusCode()).isEqualTo(200);
    assertThat(guest.head("/rename-other/open?details").headers().map())
        .doesNotContainKey("x-object-acl");
  }

  @Test
  void aRenameNeitherPublishesNorReplaces() throws IOException {
    swift.createContainer("rename-shut");
    swift.put("/rename-open", new byte[0], "X-Container-Read", ".r:*");
    swift.put("/rename-shut/a", new byte[1]);
    swift.put("/rename-shut/b", new byte[2]);
    policy("rename-shut", "Allow", "GetObject", "site/*");
    refused("rename-shut/a", "rename-open/a", 409, "more public");
    refused("rename-shut/a", "rename-shut/site/a", 409, "more public");
    refused("rename-shut/a", "rename-shut/b", 409, "rename-shut/b exists");
    refused("rename-shut/a", "rename-shut/a", 409, "exists");
    refused("rename-shut/a", "rename-absent/a", 404, "");
    assertThat(swift.get("/rename-shut/b").body()).hasSize(2);
    assertThat(detail("rename-shut", "X-Container-Readers")).isEqualTo("limited");
    assertThat(detail("rename-shut", "X-Container-Rules")).isEqualTo("policy,public-policy");
    String[] selecting = {"X-Rename-To", "rename-shut/c", "If-Match", "x"};
    assertThat(swift.copy("/rename-shut/a", selecting).statusCode()).isEqualTo(400);
    assertThat(rename("rename-shut/a?version-id=null", "rename-shut/c").statusCode())
        .isEqualTo(400);
  }

  @Test
  void anObjectThatMustStayIsNotCopiedEither() throws IOException {
    String bucket = "rename-locked";
    s3.createBucket(to -> to.bucket(bucket).objectLockEnabledForBucket(true));
    s3.putObject(to -> to.bucket(bucket).key("held").objectLockLegalHoldStatus("ON"), TEXT);
    Instant until = Instant.ofEpochSecond(4_000_000_000L);
    s3.putObject(
        to ->
            to.bucket(bucket)
                .key("kept")
                .objectLockMode("GOVERNANCE")
                .objectLockRetainUntilDate(until),
        TEXT);
    s3.putObject(to -> to.bucket(bucket).key("denied"), TEXT);
    policy(bucket, "Deny", "DeleteObject", "denied");
    refused("rename-locked/held", "rename-locked/new", 409, "legal hold");
    refused("rename-locked/kept", "rename-locked/new", 409, "retention");
    refused("rename-locked/denied", "rename-locked/new", 403, "s3:DeleteObject");
    swift.createContainer("rename-brief");
    swift.put("/rename-brief/a", new byte[1], "X-Delete-At", "4000000000");
    refused("rename-brief/a", "rename-locked/new", 400, "Object Lock");
    assertThat(detail("rename-locked/kept", "X-Object-Retain-Until")).isEqualTo("4000000000");
    assertThat(detail("rename-locked/denied", "X-Object-May-Delete")).isEqualTo("false");
  }
}
