package org.martlet.proxyserver.auth.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.identity.ExternalUser;
import org.martlet.proxyserver.auth.keys.AccessKeys.Made;
import org.martlet.proxyserver.auth.keys.AccessKeys.Wanted;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.seal.SealingKeysTest;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class ExternalKeysTest {
  private static final ExternalUser ANN =
      new ExternalUser("corp", "ann", "test", List.of(".admin"), List.of("readonly"), Map.of());
  private static final Wanted OWN = new Wanted(ANN.login(), "", Optional.empty(), true);

  private final KeysFixture fixture = new KeysFixture();
  private final AccessKeys keys = fixture.keys;
  private String token;
  private Principal ann;

  @BeforeEach
  void logIn() {
    fixture.federation.change(
        KeysFixture.providers(
            "[[ldap]]\nname = 'corp'\nurls = ['ldaps://ldap.invalid']\nuser_base = 'dc=a'"));
    token = fixture.federation.token(ANN, Duration.ofHours(1));
    ann = fixture.federation.holder(token).orElseThrow().principal();
  }

  private String newId() throws InterruptedException {
    return keys.create(ann, OWN, token).key().id();
  }

  @Test
  void aKeyHasTheRightsOfItsSessionUntilTheLongestLifeIsOver() throws Exception {
    String id = newId();
    fixture.now = fixture.now.plus(Duration.ofHours(11));
    assertThat(keys.find(id).orElseThrow().principal()).isEqualTo(ann.limitedTo(Limit.READ_ONLY));
    fixture.now = fixture.now.plus(Duration.ofHours(1));
    assertThat(keys.find(id)).isEmpty();
  }

  @Test
  void itCannotLastLongerNorBeForAnotherUser() {
    Optional<Instant> late = Optional.of(fixture.now.plus(Duration.ofHours(13)));
    assertThatThrownBy(() -> keys.create(ann, new Wanted(ANN.login(), "", late, false), token))
        .hasMessageContainingAll("400", "max_key_life");
    assertThatThrownBy(() -> keys.create(ann, new Wanted("test:tester3", "", late, false), token))
        .hasMessageContaining("403");
    assertThatThrownBy(() -> keys.create(fixture.who("test:boss"), OWN, token))
        .hasMessageContaining("themselves");
  }

  @Test
  void anOwnerRevokesOneKeyAlone() throws Exception {
    String revoked = newId();
    String kept = newId();
    assertThatThrownBy(() -> keys.revoke(fixture.who("test2:tester2"), revoked))
        .hasMessageContaining("404");
    keys.revoke(fixture.who("test:tester"), revoked);
    assertThat(keys.find(revoked)).isEmpty();
    assertThat(keys.find(kept)).isPresent();
  }

  @Test
  void keysEndWithTheUsersSessionsAndWithTheProvider() throws Exception {
    String first = newId();
    assertThat(keys.find(first)).isPresent();
    fixture.revocations.revoke(ANN.name());
    assertThatThrownBy(this::newId).hasMessageContaining("session has ended");
    logIn();
    assertThat(keys.find(first)).isEmpty();
    assertThat(keys.states(keys.list(ann, ANN.login(), "", 9)).getFirst().hasEnded()).isTrue();

    String second = newId();
    assertThat(keys.find(second)).isPresent();
    fixture.federation.change(KeysFixture.providers(""));
    assertThat(keys.find(second)).isEmpty();
  }

  @Test
  void theStoredSessionServesNothingElseAndCannotBeLeftOut() throws Exception {
    Made made = keys.create(ann, OWN, token);
    String id = made.key().id();
    String copy = made.key().session().orElseThrow();
    assertThat(fixture.federation.holder(copy)).isEmpty();
    assertThat(fixture.sessions.user(copy, keys.create(ann, OWN, token).key())).isEmpty();
    assertThat(fixture.tokens.open(copy, id)).isEmpty();
    assertThat(fixture.copies.open(copy, id).orElseThrow().session().secret())
        .isNotEqualTo(made.secret());

    ObjectNode stored =
        (ObjectNode) JsonMapper.shared().readTree(fixture.stored.all.get("id/" + id));
    stored.put("version", 1).remove("session");
    assertThat(
            new KeyDocument(SealingKeysTest.keys("one"))
                .read(stored.toString().getBytes(UTF_8))
                .secret())
        .isEmpty();
  }
}
