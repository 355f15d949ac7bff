package org.martlet.e2e.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.keymanager.FakeKmip;
import org.martlet.keymanager.FakeVault;
import org.martlet.keymanager.TestBarbican;
import org.martlet.keymanager.TestManager;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/// A server with the doubles of all remote key managers. The suite `key-managers` holds these
/// doubles to the real ones.
@Tag("key-managers")
class KeyManagersIT {
  private static final String USER =
      """
      [[tempauth.user]]
      account = "test"
      user = "tester"
      key = "testing"
      groups = [".admin"]
      """;

  @TempDir private Path work;

  @Test
  void afterARestartObjectsAreReadableUnlessTheirMasterKeyIsDestroyed() throws Exception {
    try (TestManager vault = new FakeVault(InstantSource.system());
        TestManager barbican = TestBarbican.fake(InstantSource.system());
        TestManager kmip = new FakeKmip(work)) {
      Map<String, TestManager> managers =
          Map.of("vault", vault, "barbican", barbican, "kmip", kmip);
      Map<String, String> keys = new TreeMap<>();
      StringBuilder tables = new StringBuilder(USER);
      StringBuilder ids = new StringBuilder("[encryption.accounts.AUTH_test.kms_keys]\n");
      for (String name : managers.keySet()) {
        tables.append("[encryption.managers.%s]\n%s\n".formatted(name, managers.get(name).table()));
        for (String id : new String[] {name + "-kept", name + "-lost"}) {
          keys.put(id, managers.get(name).newKey());
          ids.append("%s = '%s/%s'\n".formatted(id, name, keys.get(id)));
        }
      }
      Path etc = Files.createDirectories(work.resolve("data/etc"));
      Files.writeString(
          etc.resolve("proxy-server.toml"),
          "[encryption]\nkey = 'vault/%s'\n%s%s".formatted(vault.newKey(), tables, ids));

      try (UpMachine cluster = UpMachine.up(etc.getParent())) {
        storeOneObjectWithEach(cluster, keys.keySet());
        cluster.kill();
        for (String name : managers.keySet()) {
          managers.get(name).destroy(keys.get(name + "-lost"));
        }
        cluster.start();
        SwiftClient swift = cluster.client();
        for (String name : managers.keySet()) {
          assertThat(swift.get("/files/" + name + "-kept").body())
              .asString(UTF_8)
              .isEqualTo(name + "-kept");
          assertThat(swift.get("/files/" + name + "-lost").statusCode()).as(name).isEqualTo(409);
        }
      }
    }
  }

  private static void storeOneObjectWithEach(UpMachine cluster, Iterable<String> keyIds) {
    try (S3Client s3 = new Tenant(cluster.url(), "test").s3()) {
      s3.createBucket(request -> request.bucket("files"));
      for (String id : keyIds) {
        s3.putObject(
            to -> to.bucket("files").key(id).serverSideEncryption("aws:kms").ssekmsKeyId(id),
            RequestBody.fromString(id));
      }
    }
  }
}
