package org.martlet.proxyserver.auth.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.proxyserver.auth.keys.AccessKeys.Change;
import org.martlet.proxyserver.auth.keys.AccessKeys.Import;
import org.martlet.proxyserver.auth.keys.AccessKeys.Wanted;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Principal;

class ImportedKeysTest {
  private static final String SECRET = "wJalrXUtnFEMI/K7MDENG+bPxRfiCY";

  private final KeysFixture fixture = new KeysFixture();
  private final AccessKeys keys = fixture.keys;
  private final Principal operator = fixture.who("test:boss");

  private static Import key(String user, String id, String secret, boolean replace, boolean dry) {
    Wanted wanted = new Wanted(user, "", Optional.empty(), false);
    return new Import(new KeyPair(id, secret), wanted, replace, dry);
  }

  private Change bring(String user, String id, String secret, boolean replace)
      throws InterruptedException {
    return keys.importKey(operator, key(user, id, secret, replace, false)).change();
  }

  private List<String> ids(String whose) throws InterruptedException {
    return keys.list(operator, whose, "", 100).keys().stream().map(AccessKey::id).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AKIAIOSFODNN7EXAMPLE",
        "GK31c2f218a2e44f485b94239e",
        "app",
        "ann+backup@example.com",
        "MARTAAAAAAAAAAAAAAAA"
      })
  void anImportedKeySignsIsListedAndCanBeRevoked(String id) throws Exception {
    assertThat(keys.find(id)).isEmpty();
    assertThat(bring("test:tester3", id, SECRET, false)).isEqualTo(Change.CREATED);
    assertThat(keys.find(id).orElseThrow().secret()).isEqualTo(SECRET);
    assertThat(ids("test:tester3")).containsExactly(id);
    assertThat(ids("")).containsExactly(id);
    keys.revoke(fixture.who("test:tester3"), id);
    assertThat(keys.find(id)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ab", "test:tester", ".1.61", "a/b", "a b", "a,b", "äöü"})
  void noIdCanStandForAUserOrALentKey(String id) {
    assertThatThrownBy(() -> new KeyPair(id, SECRET)).hasMessageContaining("access key id");
  }

  @Test
  void ownersOfAccountsCannotImport() {
    assertThatThrownBy(
            () ->
                keys.importKey(
                    fixture.who("test:tester"), key("test:tester", "app", SECRET, false, true)))
        .hasMessageContaining("403");
  }

  @Test
  void aRepetitionChangesNothingAndAnotherSecretNeedsConsent() throws Exception {
    bring("test:tester", "app", SECRET, false);
    byte[] stored = fixture.stored.all.get("id/app");
    assertThat(bring("test:tester", "app", SECRET, true)).isEqualTo(Change.UNCHANGED);
    assertThatThrownBy(() -> bring("test:tester", "app", "another one", false))
        .hasMessageContaining("another secret");
    assertThat(
            keys.importKey(operator, key("test:tester", "app", "another one", true, true)).change())
        .isEqualTo(Change.REPLACED);
    assertThat(fixture.stored.all.get("id/app")).isSameAs(stored);

    assertThat(keys.find("app").orElseThrow().secret()).isEqualTo(SECRET);
    assertThat(bring("test:tester", "app", "another one", true)).isEqualTo(Change.REPLACED);
    assertThat(keys.find("app").orElseThrow().secret()).isEqualTo("another one");
  }

  private void assertRevoked(String user, String secret) {
    assertThatThrownBy(() -> bring(user, "app", secret, true)).hasMessageContaining("was revoked");
  }

  @Test
  void noSecretThatARevokedKeyHasHadComesBack() throws Exception {
    bring("test:tester", "app", SECRET, false);
    keys.replaceSecret("test:tester", "app", SECRET, "the second");
    keys.revoke(operator, "app");

    assertRevoked("test:tester", SECRET);
    assertRevoked("test:tester", "the second");
    assertRevoked("test2:tester2", "the second");
    assertThat(bring("test:tester", "app", "the third", false)).isEqualTo(Change.CREATED);
    assertRevoked("test:tester", "the second");
  }

  @Test
  void aRevocationOutlastsItsSealingKey() throws Exception {
    bring("test:tester", "app", SECRET, false);
    keys.revoke(operator, "app");
    fixture.sealing.change(List.of(new byte[32]));

    assertRevoked("test:tester", SECRET);
  }

  @Test
  void aRevokedKeyKeepsItsStoredName() throws Exception {
    bring("test:tester", "app", "a golden secret", false);
    keys.revoke(operator, "app");

    assertThat(fixture.stored.all.keySet())
        .containsExactly(
            "key/app/REVOKED/6987b20af44f7eacf63d0d580eb06a48/61d4c5edd0396bc3207f3065d4e73847");
  }

  @Test
  void aKeyNeverPassesToAnotherUser() throws Exception {
    String made =
        keys.create(operator, new Wanted("test:tester", "", Optional.empty(), false)).key().id();
    bring("test:tester", "app", SECRET, false);
    for (String id : List.of(made, "app")) {
      assertThatThrownBy(() -> bring("test2:tester2", id, SECRET, true))
          .hasMessageContaining("belongs to test:tester");
    }
    assertThat(ids("test2")).isEmpty();
  }

  @Test
  void ofTwoImportsAtOnceOneSucceeds() throws Exception {
    fixture.stored.beforeReplacing =
        () -> {
          fixture.stored.beforeReplacing = () -> {};
          try {
            bring("test:tester", "app", SECRET, false);
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
        };
    assertThatThrownBy(() -> bring("test2:tester2", "app", "another one", true))
        .hasMessageContaining("409");
    assertThat(keys.find("app").orElseThrow().key().user()).isEqualTo("test:tester");
    assertThat(fixture.stored.all.keySet()).containsExactly("id/app", "user/test/tester/app");
  }

  @Test
  void whatAnInterruptedRevocationLeftGivesNoHoldOnTheNextKeyOfThatId() throws Exception {
    bring("test2:tester2", "app", SECRET, false);
    fixture.stored.all.remove("id/app");
    bring("test:tester", "app", SECRET, false);
    assertThat(ids("test2")).isEmpty();
    assertThat(keys.revokeAll("test2:tester2")).isZero();
    assertThat(keys.find("app")).isPresent();
  }

  @Test
  void anOutageMakesNoImportedKeyUnknown() throws Exception {
    bring("test:tester", "app", SECRET, false);
    bring("test:tester", "unused", SECRET, false);
    assertThat(keys.find("app")).isPresent();
    fixture.stored.isDown = true;
    assertThat(keys.find("app")).isPresent();
    assertThatThrownBy(() -> keys.find("unused")).isInstanceOf(Failure.class);
  }
}
