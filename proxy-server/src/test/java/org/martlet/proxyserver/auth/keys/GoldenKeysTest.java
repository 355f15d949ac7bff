package org.martlet.proxyserver.auth.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.storageservice.policy.Limit;

class GoldenKeysTest {
  private static final String ID = "MARTLZKTF67OUKJZTOUL";

  private final KeysFixture fixture = new KeysFixture();

  @Test
  void aKeyOfVersion3AndItsLastUseAreStillRead() throws Exception {
    fixture.now = Instant.parse("2030-01-01T06:00:00Z");
    fixture.federation.change(
        KeysFixture.providers(
            "[[ldap]]\nname = 'corp'\nurls = ['ldaps://ldap.invalid']\nuser_base = 'dc=a'"));
    store("id/", "key-3.json");
    store("used/", "key-use-1.txt");

    AccessKeys.Signing found = fixture.keys.find(ID).orElseThrow();

    assertThat(found.secret()).isEqualTo("WOcDMzwDkGQiWd8h2PJwhfsjY0cUaFsUArMJV4RC");
    assertThat(found.principal().id()).isEqualTo("test:ann@corp");
    assertThat(found.principal().owned()).containsExactly("AUTH_test");
    assertThat(found.principal().limit()).isEqualTo(Limit.READ_ONLY);
    AccessKeys.Page page = new AccessKeys.Page(List.of(found.key()), Optional.empty());
    assertThat(fixture.keys.states(page).getFirst().lastUse())
        .contains(Instant.parse("2030-01-01T01:00:00Z"));
  }

  private void store(String prefix, String golden) throws IOException {
    fixture.stored.all.put(
        prefix + ID, Resources.toByteArray(Resources.getResource("golden/" + golden)));
  }
}
