package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minio.admin.MinioAdminClient;
import io.minio.admin.QuotaUnit;
import io.minio.admin.Status;
import io.minio.admin.UserInfo;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;

/// MinIO's libraries for Python and Java, with the key of an operator.
@Tag("iam")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class MinioLibrariesIT {
  private static final String SECRET = "a-long-root-secret";
  private static final Path PYTHON =
      Path.of(System.getProperty("user.home"), ".cache/martlet-clients/minio-py/bin/python");

  private String host;

  @BeforeAll
  void start(Tenant tenant) throws IOException {
    host = URI.create(tenant.url()).getAuthority();
    SwiftClient api =
        SwiftClient.login(tenant.url(), "admin:admin", "admin").at(tenant.url() + "/api/v1");
    String user = "{'user': 'libraries:root', 'groups': ['.admin', '.reseller_admin']}";
    String key = "{'user': 'libraries:root', 'secret_access_key': '" + SECRET + "', 'admin': true}";
    create(api, "POST", "/users", user);
    create(api, "PUT", "/keys/root", key);
    try (S3Client s3 = tenant.s3("root", SECRET)) {
      s3.createBucket(to -> to.bucket("java"));
    }
  }

  private static void create(SwiftClient api, String method, String path, String json)
      throws IOException {
    var response = api.send(method, path, BodyPublishers.ofString(json.replace('\'', '"')));
    assertThat(response.statusCode()).as(path).isEqualTo(201);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "us-east-1"})
  void python(String region, @TempDir Path work) {
    assumeTrue(Files.isExecutable(PYTHON), "minio-py is not there (.ci/run iam installs it)");
    String script = Path.of("src/test/resources/minio/library.py").toAbsolutePath().toString();
    MartletProcess.Finished done =
        MartletProcess.run(List.of(PYTHON.toString(), script, host, SECRET, region), work);
    assertThat(done.exitCode()).as(done.output()).isZero();
  }

  @Test
  void java() throws Exception {
    MinioAdminClient admin =
        MinioAdminClient.builder().endpoint("http://" + host).credentials("root", SECRET).build();
    admin.addUser("joy", UserInfo.Status.ENABLED, "a-long-secret", "", List.of());
    admin.addCannedPolicy(
        "reading",
        """
        {"Version": "2012-10-17", "Statement": [
          {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::java/*"}]}""");
    admin.setPolicy("joy", false, "reading");
    admin.addUpdateGroup("staff", Status.ENABLED, List.of("joy"));
    assertThat(admin.listUsers().get("joy").policyName()).isEqualTo("reading");
    assertThat(admin.getUserInfo("joy").memberOf()).containsExactly("staff");
    assertThat(admin.getGroupInfo("staff").status()).isEqualTo(Status.ENABLED);
    assertThat(admin.listGroups()).contains("staff");
    assertThat(admin.listCannedPolicies()).containsKeys("reading", "readwrite");

    ZonedDateTime end = ZonedDateTime.now(ZoneOffset.UTC).plusDays(1);
    assertThat(
            admin
                .addServiceAccount("robot", "robot-secret", "joy", null, "r2", "", end)
                .accessKey())
        .isEqualTo("robot");
    admin.updateServiceAccount("robot", null, null, false, null, "off duty", null);
    assertThat(admin.getServiceAccountInfo("robot").accountStatus()).isEqualTo("off");
    // Its listServiceAccount cannot read MinIO's own response: it refuses the field parentUser.
    admin.deleteServiceAccount("robot");

    admin.setBucketQuota("java", 1, QuotaUnit.MB);
    assertThat(admin.getBucketQuota("java")).isEqualTo(1 << 20);
    admin.clearBucketQuota("java");
    assertThat(admin.getDataUsageInfo().bucketsUsageInfo()).containsKey("java");
    assertThat(admin.getServerInfo().mode()).isEqualTo("online");
    admin.deleteUser("joy");
    admin.removeGroup("staff");
    admin.removeCannedPolicy("reading");
    assertThat(admin.listUsers()).doesNotContainKey("joy");
  }
}
