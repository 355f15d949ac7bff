package org.martlet.keymanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.martlet.identity.keystone.TestKeystone;
import org.martlet.keymanager.KeyManagerException.Kind;

/// What Barbican and its double do beyond other managers.
abstract class BarbicanContract extends ManagerContract<TestBarbican> {
  @Test
  void aWrongPasswordAndAUserOfAnotherProjectAreDenied() throws Exception {
    KeyManager mistaken = open(server.table().replace(TestKeystone.PASSWORD, "mistaken"));
    // The second call meets the remembered refusal.
    for (int i = 0; i < 2; i++) {
      assertThat(fails(Kind.DENIED, () -> mistaken.wrap(key, SECRET)))
          .contains("Keystone")
          .doesNotContain("mistaken");
    }
    server.keystone.user("other", server.keystone.project("others"), "creator");
    KeyManager other = open(server.table("other", "others"));
    assertThat(fails(Kind.DENIED, () -> other.wrap(key, SECRET))).contains(key, "ACL");
  }

  @Test
  void logsInWithAnApplicationCredential() throws Exception {
    TestKeystone.Pair application = server.keystone.application(server.owner, false);
    assertWorks(
        open(
            server.table().replaceAll("(username|password) = .*", "")
                + """
        auth_type = 'v3applicationcredential'
        application_credential_id = '%s'
        application_credential_secret = '%s'
        """
                    .formatted(application.id(), application.secret())));
  }

  @Test
  void wrapsWithNoSecretThatExpiresOrIsShort() throws Exception {
    String expiring = server.store(Map.of("expiration", "2100-01-01T00:00:00"));
    assertThat(fails(Kind.DENIED, () -> manager.wrap(expiring, SECRET))).contains("expires");
    String weak = server.store(Map.of("payload", new byte[16]));
    assertThat(fails(Kind.NO_KEY, () -> manager.wrap(weak, SECRET))).contains("128 bits");
  }
}
