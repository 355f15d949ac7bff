package org.martlet.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.cli.imports.ImportCommands;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.Machine;
import org.martlet.e2e.sources.RealGarage;
import org.martlet.e2e.sources.RealS3;
import org.martlet.e2e.sources.RealSeaweedFs;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/// Imports real stores with `remote add` and `import run`, and looks at settings, users and keys.
@Tag("import")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class FromS3IT {
  private final Closer closer = Closer.create();
  private Minio minio;
  private Tenant tenant;
  private Operator operator;
  private Clients there;
  private Clients here;

  @BeforeAll
  void start(@TempDir Path work, Tenant given, Machine machine) throws Exception {
    minio = new Minio(work);
    closer.register(minio::close);
    tenant = given;
    operator = new Operator(machine);
    minio.connect();
    there = new Clients(minio.url());
    closer.register(there::close);
    here = new Clients(machine.url());
    closer.register(here::close);
    minio.document(
        "reading",
        "{'Effect': 'Allow', 'Action': ['s3:GetObject*', 's3:List*', 's3:GetBucketVersioning'], 'Resource': ['@plain', '@plain/*']}");
    """
    mb old/docs old/paused old/plain
    mb --with-lock old/vault
    retention set --default governance 30d old/vault
    encrypt set sse-s3 old/vault
    version enable old/paused
    version suspend old/paused
    anonymous set download old/docs
    tag set old/docs team=blue
    quota set old/docs --size 1MiB
    ilm rule add old/docs --expire-days 30 --prefix logs/
    event add old/docs arn:minio:sqs::AUDIT:webhook --event put
    admin policy create old reading reading.json
    admin user add old app @app
    admin policy attach old reading --user app
    admin user add old boss @boss
    admin policy attach old consoleAdmin --user boss
    admin user add old amy @amy
    admin group add old staff amy
    admin policy attach old readonly --group staff
    admin user svcacct add old minioroot --access-key backup --secret-key @backup
    """
        .replace("@", Clients.SECRET)
        .lines()
        .forEach(minio::mc);
    for (String bucket : List.of("docs", "paused", "plain", "vault")) {
      there
          .of(Minio.ROOT)
          .putObject(r -> r.bucket(bucket).key("a"), RequestBody.fromString(bucket));
    }
  }

  @AfterAll
  void stop() throws IOException {
    closer.close();
  }

  private void add(String name, String key) throws IOException {
    operator.addRemote(name + " " + minio.url() + " --access-key " + key, Clients.secretOf(key));
  }

  private String run(String line) {
    return operator.imports(("run " + line).split(" "));
  }

  private String read(String key, String bucket) {
    return here.of(key).getObjectAsBytes(r -> r.bucket(bucket).key("a")).asUtf8String();
  }

  @Test
  void theRootKeyBringsSettingsUsersAndKeysOnce() throws IOException {
    add("old", Minio.ROOT);
    String line = "old --yes --account old --skip-bucket plain";
    assertThat(run(line)).contains("~ bucket docs: quota", "AUDIT:webhook are left out");

    S3Client old = there.of("backup");
    S3Client s3 = here.of("backup");
    for (Function<S3Client, Object> setting :
        List.<Function<S3Client, Object>>of(
            at -> at.getBucketVersioning(r -> r.bucket("paused")).status(),
            at -> at.getObjectLockConfiguration(r -> r.bucket("vault")).objectLockConfiguration(),
            at -> at.headObject(r -> r.bucket("vault").key("a")).objectLockMode(),
            at -> at.headObject(r -> r.bucket("vault").key("a")).serverSideEncryption(),
            at -> at.getBucketTagging(r -> r.bucket("docs")).tagSet(),
            at -> at.getBucketLifecycleConfiguration(r -> r.bucket("docs")).rules())) {
      assertThat(setting.apply(s3)).isNotNull().isEqualTo(setting.apply(old));
    }
    assertThat(read("amy", "vault")).isEqualTo("vault");
    assertThat(read(Clients.NOBODY, "docs")).isEqualTo("docs");
    assertThat(here.allows("amy", at -> at.deleteObject(r -> r.bucket("docs").key("a")))).isFalse();
    assertThat(here.allows(Clients.NOBODY, at -> at.headObject(r -> r.bucket("vault").key("a"))))
        .isFalse();
    assertThat(run(line)).contains("No settings to change.").doesNotContain("differs", "only here");

    s3.deleteBucketPolicy(r -> r.bucket("docs"));
    operator.users("disable", "old:amy");
    minio.mc("anonymous set download old/paused");
    assertThat(run(line)).contains("No settings to change.", "paused: policy: it is left out");
  }

  @Test
  void aKeyWithoutAdminRightsBringsWhatItCanRead() throws IOException {
    add("limited", "app");
    String line = "limited --yes --account " + tenant.account();

    assertThat(run(line))
        .contains("users and keys are left out", "quotas are left out", "may not read them");
    var owner = tenant.client();
    assertThat(owner.get("/plain/a").body()).asString().isEqualTo("plain");

    // A new bucket of the same name is no longer the import's.
    owner.delete("/plain/a");
    assertThat(owner.delete("/plain").statusCode()).isEqualTo(204);
    assertThat(run(line)).contains("removed after an earlier import");
    owner.put("/plain", new byte[0], "X-Container-Read", ".r:*");
    assertThat(operator.run(new ImportCommands(), 1, ("run " + line).split(" ")))
        .contains("--adopt-buckets");
  }

  @Test
  void theSecretOfAnAdministratorsRemoteStaysInTheCluster() throws IOException {
    add("as-boss", "boss");
    minio.mc("mb old/other");

    assertThat(run("as-boss --dry-run --account other --bucket other"))
        .contains("+ user other:boss", "key boss: it is left out: its secret is not exported");
    minio.mc("rb old/other");
  }

  @ParameterizedTest
  @ValueSource(strings = {"garage", "seaweedfs"})
  void aPlainBucketOfAnotherStoreGetsNoSetting(String name, @TempDir Path work) throws IOException {
    try (RealS3 store = name.equals("garage") ? new RealGarage(work) : new RealSeaweedFs(work);
        S3Client s3 = store.s3()) {
      s3.createBucket(r -> r.bucket(name));
      s3.putObject(r -> r.bucket(name).key("a"), RequestBody.fromString(name));
      operator.addRemote(
          name + " " + store.url() + " --access-key " + RealS3.ACCESS_KEY, RealS3.SECRET);

      assertThat(run(name + " --yes --account " + tenant.account()))
          .doesNotContainPattern("bucket " + name + ": (?!acl: FULL_CONTROL for GK)");
      assertThat(tenant.client().get("/" + name + "/a").body()).asString().isEqualTo(name);
    }
  }
}
