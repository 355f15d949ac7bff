package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minio.admin.MinioAdminClient;
import io.minio.admin.QuotaUnit;
import io.minio.admin.Status;
import io.minio.admin.UserInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// MinIO's libraries for Python and Java, against `martlet server`.
@Tag("iam")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MinioLibrariesIT {
  private static final String SECRET = "a-long-root-secret";
  private static final Path PYTHON =
      Path.of(System.getProperty("user.home"), ".cache/martlet-clients/minio-py/bin/python");

  private MartletProcess server;
  private String host;

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    int port = FreePorts.findRow(8);
    host = "127.0.0.1:" + port;
    Map<String, String> variables = new HashMap<>(MartletProcess.NO_RESERVE);
    variables.putAll(MartletProcess.UNHURRIED);
    variables.putAll(
        Map.of(
            "MINIO_ROOT_USER",
            "root",
            "MINIO_ROOT_PASSWORD",
            SECRET,
            "MINIO_DEFAULT_BUCKETS",
            "java"));
    server =
        MartletProcess.start(
            variables,
            "server",
            data.toString(),
            "--address",
            host,
            "--storage-port=" + (port + 2));
    server.await(Pattern.compile("^  home "));
  }

  @AfterAll
  void stop() {
    server.close();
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
    admin.addUser("ann", UserInfo.Status.ENABLED, "a-long-secret", "", List.of());
    admin.addCannedPolicy(
        "reading",
        """
        {"Version": "2012-10-17", "Statement": [
          {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::java/*"}]}""");
    admin.setPolicy("ann", false, "reading");
    admin.addUpdateGroup("staff", Status.ENABLED, List.of("ann"));
    assertThat(admin.listUsers().get("ann").policyName()).isEqualTo("reading");
    assertThat(admin.getUserInfo("ann").memberOf()).containsExactly("staff");
    assertThat(admin.getGroupInfo("staff").status()).isEqualTo(Status.ENABLED);
    assertThat(admin.listGroups()).contains("staff");
    assertThat(admin.listCannedPolicies()).containsKeys("reading", "readwrite");

    ZonedDateTime end = ZonedDateTime.now(ZoneOffset.UTC).plusDays(1);
    assertThat(
            admin
                .addServiceAccount("robot", "robot-secret", "ann", null, "r2", "", end)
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
    admin.deleteUser("ann");
    admin.removeGroup("staff");
    admin.removeCannedPolicy("reading");
    assertThat(admin.listUsers()).doesNotContainKey("ann");
  }
}
