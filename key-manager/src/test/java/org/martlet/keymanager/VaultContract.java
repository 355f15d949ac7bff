package org.martlet.keymanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.Waiting;
import org.martlet.keymanager.KeyManagerException.Kind;

/// What Vault and its double do beyond other managers.
abstract class VaultContract<V extends TestVault> extends ManagerContract<V> {
  String appRole(String secretId) {
    return server.address() + "role_id = 'martlet-role'\nsecret_id = '%s'".formatted(secretId);
  }

  @Test
  void oldVersionsUnwrapUntilTheyAreRetired() throws Exception {
    String rotated = server.newKey();
    String old = manager.wrap(rotated, SECRET);
    server.rotate(rotated);
    String rewrapped = manager.wrap(rotated, manager.unwrap(rotated, old));
    server.retireBelow(rotated, 2);
    fails(Kind.NO_KEY, () -> manager.unwrap(rotated, old));
    assertThat(manager.unwrap(rotated, rewrapped)).isEqualTo(SECRET);
  }

  @Test
  void aProxyThatStartsWhileVaultIsSealedWorksOnceItIsUnsealed() throws Exception {
    String table = appRole(server.newSecretId(1));
    server.seal();
    KeyManager early = open(table);
    try {
      assertThat(fails(Kind.UNAVAILABLE, () -> early.wrap(key, SECRET))).contains("is sealed");
    } finally {
      server.unseal();
    }
    clock.advance(VaultSession.PAUSE);
    assertWorks(early);
  }

  @Test
  void aWrongMountIsNoLostKey() throws Exception {
    KeyManager astray = open(server.table() + "mount = 'transist'");
    assertThat(fails(Kind.UNAVAILABLE, () -> astray.wrap(key, SECRET)))
        .contains("transist", "mount");
  }

  @Test
  void readsItsTokenFileAnewAndRenewsTheTokenWithoutACall() throws Exception {
    Path file = files.resolve("token");
    KeyManager client = open(server.address() + "token_file = '" + file + "'");
    Files.writeString(file, "hvs.mistaken\n");
    assertThat(fails(Kind.DENIED, () -> client.wrap(key, SECRET))).doesNotContain("mistaken");
    String token = server.newToken();
    Files.writeString(file, "\uFEFF" + token + "\r\n");
    Waiting.await(
        "the token is renewed",
        () -> {
          clock.advance(Duration.ofMillis(100));
          return server.wasRenewed(token);
        });
    assertWorks(client);
  }

  @Test
  void logsInAgainWhenItsTokenHasEndedButNotForADeniedKey() throws Exception {
    KeyManager client = open(appRole(server.newSecretId(2)));
    assertWorks(client);
    clock.advance(VaultSession.PAUSE);
    assertThat(fails(Kind.DENIED, () -> client.wrap(TestVault.FORBIDDEN_KEY, SECRET)))
        .contains("transit/keys/forbidden");
    server.revokeLogIns();
    assertWorks(client);
    clock.advance(VaultSession.PAUSE);
    server.revokeLogIns();
    assertThat(fails(Kind.DENIED, () -> client.wrap(key, SECRET))).contains("approle/login");
  }
}
