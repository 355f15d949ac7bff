package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.keymanager.KeyFile;

/// Scope keys in a cluster with `consistency = "available"`.
class ScopeKeysIT {
  private static final String API = "/api/v1/encryption";
  private static final String OBJECT = "/v1/AUTH_test/c/o";
  private static final String KEYS = "/.encryption/keys/";

  private ProxyFixture proxy;
  private String token;

  @BeforeEach
  void start(@TempDir Path files) throws Exception {
    KeyFile.create(files.resolve("keys"));
    proxy =
        new ProxyFixture(
            """
            [[tempauth.user]]
            account = "ops"
            user = "root"
            key = "testing"
            groups = [".admin", ".reseller_admin"]
            [encryption]
            key = "file/default"
            objects = "all"
            key_cache = "0 s"
            managers.file = { type = "file", path = "%s" }
            """
                .formatted(files.resolve("keys")));
    token = proxy.token("ops:root", "testing");
    assertThat(status("PUT", "/v1/AUTH_test/c", "")).isEqualTo(201);
  }

  @AfterEach
  void stop() {
    proxy.close();
  }

  private int status(String method, String target, String body, String... headers)
      throws Exception {
    String[] all =
        Stream.concat(Stream.of("X-Auth-Token", token), Stream.of(headers)).toArray(String[]::new);
    return proxy.ask(method, target, body, all).statusCode();
  }

  private List<String> keysOn(FakeStorage server) {
    return server.stored.keySet().stream().filter(path -> path.startsWith(KEYS)).toList();
  }

  private String firstKey() throws Exception {
    assertThat(status("PUT", OBJECT, "text")).isEqualTo(201);
    Waiting.await(
        "all servers have everything",
        Duration.ofMinutes(1),
        () ->
            proxy.storage.stream().map(one -> Set.copyOf(one.stored.keySet())).distinct().count()
                == 1);
    return keysOn(proxy.storage.getFirst()).getFirst();
  }

  @Test
  void aKeyOnOneReplicaEncryptsNothing() throws Exception {
    for (FakeStorage server : proxy.storage.subList(1, 3)) {
      server.delay =
          path ->
              path.startsWith(KEYS)
                  ? CompletableFuture.failedFuture(new IOException("the disk fails"))
                  : CompletableFuture.completedFuture(null);
    }
    assertThat(List.of(status("PUT", OBJECT, "text"), status("PUT", OBJECT, "text")))
        .containsOnly(503);
    assertThat(status("GET", OBJECT, "")).isEqualTo(404);
  }

  @Test
  void oneReplicaServesReadsButNoRewrapOrBackup() throws Exception {
    firstKey();
    proxy.stop(1);
    proxy.stop(2);
    assertThat(proxy.ask("GET", OBJECT, "", "X-Auth-Token", token).body()).isEqualTo("text");
    assertThat(status("POST", API + "/rewrap", "")).isEqualTo(503);
    assertThat(proxy.ask("POST", API + "/backup", "", "X-Auth-Token", token).body())
        .contains("few storage servers")
        .doesNotContain("wrapped");
  }

  @Test
  void operatorsReachKeysOnlyThroughTheAuditedApi() throws Exception {
    String key = firstKey();
    String id = key.substring(KEYS.length());
    for (String path : List.of(key, "/.encryption/keys", "/.encryption", "/%2Eencryption/keys")) {
      for (String method : List.of("GET", "PUT", "POST", "DELETE")) {
        assertThat(status(method, "/v1" + path, "")).as(method + path).isIn(400, 403, 405);
      }
    }
    assertThat(
            status(
                "COPY",
                OBJECT,
                "",
                "Destination-Account",
                ".encryption",
                "Destination",
                "keys/" + id))
        .isIn(400, 403);
    status("POST", "/v1/.encryption?bulk-delete", "keys/" + id, "Content-Type", "text/plain");
    String erasure = "{\"account\":\"AUTH_test\",\"ids\":[\"" + id + "\"]}";
    for (String bad :
        List.of(
            "",
            "{\"account\":\"AUTH_test\"}",
            erasure.replace(id, "*"),
            erasure.replace("AUTH_test", ""))) {
      assertThat(status("POST", API + "/erase", bad)).as(bad).isEqualTo(400);
    }
    assertThat(status("POST", API + "/rotate", "")).isEqualTo(400);
    assertThat(status("POST", API + "/restore", "")).isEqualTo(400);
    assertThat(status("GET", OBJECT, "")).isEqualTo(200);

    assertThat(status("POST", API + "/erase", erasure)).isEqualTo(200);
    Waiting.await(
        "the audit log has the erasure",
        Duration.ofMinutes(1),
        () ->
            proxy.audited.stream()
                .map(Object::toString)
                .anyMatch(
                    entry ->
                        Stream.of("encryption:Erase", "ops:root", id).allMatch(entry::contains)));
  }
}
