package org.martlet.proxyserver.auth.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.proxyserver.auth.Authenticator.Proof;
import org.martlet.proxyserver.auth.Authenticator.Result;
import org.martlet.proxyserver.auth.keys.AccessKeys.Made;
import org.martlet.proxyserver.auth.keys.AccessKeys.Signing;
import org.martlet.proxyserver.auth.keys.AccessKeys.Wanted;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.rights.Senders;

@Timeout(20)
class AccessKeysTest {
  private final KeysFixture fixture = new KeysFixture();
  private final AccessKeys keys = fixture.keys;

  private Made make(String by, String user) throws InterruptedException {
    return keys.create(fixture.who(by), new Wanted(user, "", Optional.empty(), false));
  }

  private List<String> ids(String by, String whose) throws InterruptedException {
    return keys.list(fixture.who(by), whose, "", 100).keys().stream().map(AccessKey::id).toList();
  }

  @Test
  void aKeySignsWithTheRightsOfItsUser() throws Exception {
    Made made = make("test:tester", "test:tester3");
    assertThat(made.secret()).matches("[A-Za-z0-9]{40}");
    assertThat(made.toString()).doesNotContain(made.secret());
    Signing signing = keys.find(made.key().id()).orElseThrow();
    assertThat(signing.secret()).isEqualTo(made.secret());
    assertThat(signing.toString()).doesNotContain(made.secret());
    assertThat(fixture.auth.principal(signing.user().identity()))
        .isEqualTo(fixture.who("test:tester3"));
    assertThat(signing.user().account()).isEqualTo("AUTH_test");
  }

  @ParameterizedTest
  @CsvSource({
    "test:tester, test:tester3, 0",
    "test:tester3, test:tester3, 0",
    "test:boss, test2:tester2, 0",
    "test:tester3, test:tester, 403",
    "test2:tester2, test:tester3, 403",
    // Who could make that key would administer all accounts.
    "test:tester, test:boss, 403",
    "test:tester, test:nobody, 400",
    "test2:tester2, test:nobody, 403"
  })
  void whoMayMakeAKeyForWhom(String by, String user, int refusal) throws Exception {
    if (refusal == 0) {
      assertThat(make(by, user).key().user()).isEqualTo(user);
    } else {
      assertThatThrownBy(() -> make(by, user))
          .isInstanceOfSatisfying(
              ApiException.class, e -> assertThat(e.status()).isEqualTo(refusal));
      assertThat(fixture.stored.all).isEmpty();
    }
  }

  @Test
  void eachSeesAndRevokesWhatIsTheirs() throws Exception {
    String admins = make("test:tester", "test:tester").key().id();
    String users = make("test:tester3", "test:tester3").key().id();
    make("test2:tester2", "test2:tester2");
    assertThat(ids("test:tester3", "test:tester3")).containsExactly(users);
    assertThat(ids("test:tester", "test")).containsExactlyInAnyOrder(admins, users);
    assertThatThrownBy(() -> ids("test:tester3", "test")).isInstanceOf(ApiException.class);
    assertThatThrownBy(() -> ids("test2:tester2", "test:tester")).isInstanceOf(ApiException.class);
    assertThatThrownBy(() -> keys.revoke(fixture.who("test:tester3"), admins))
        .hasMessageContaining("404");
    assertThatThrownBy(() -> keys.revoke(fixture.who("test2:tester2"), users))
        .hasMessageContaining("404");
    keys.revoke(fixture.who("test:tester"), users);
    keys.revoke(fixture.who("test:tester"), admins);
    assertThat(keys.find(users)).isEmpty();
    assertThat(ids("test:tester", "test")).isEmpty();
    assertThatThrownBy(() -> keys.revoke(fixture.who("test:tester"), users))
        .hasMessageContaining("404");
  }

  @Test
  void listsGoOnWhereTheyEnded() throws Exception {
    List<String> all = new ArrayList<>();
    for (String user : List.of("test:tester", "test:tester3", "test:tester3")) {
      all.add(make("test:tester", user).key().id());
    }
    List<String> listed = new ArrayList<>();
    Optional<String> after = Optional.of("");
    while (after.isPresent()) {
      AccessKeys.Page page = keys.list(fixture.who("test:tester"), "test", after.get(), 1);
      page.keys().forEach(key -> listed.add(key.id()));
      after = page.next();
    }
    assertThat(listed).containsExactlyInAnyOrderElementsOf(all).hasSize(3);
  }

  @Test
  void aKeyEndsInTimeAndWithItsUser() throws Exception {
    Made made =
        keys.create(
            fixture.who("test:tester"),
            new Wanted("test:tester3", "", Optional.of(fixture.now.plusSeconds(3)), false));
    String other = make("test:tester", "test:tester3").key().id();
    assertThat(keys.find(made.key().id())).isPresent();
    fixture.now = fixture.now.plusSeconds(3);
    assertThat(keys.find(made.key().id())).isEmpty();
    assertThat(ids("test:tester", "test")).containsExactly(other);
    fixture.remove("test:tester3");
    assertThat(keys.find(other)).isEmpty();
    keys.revoke(fixture.who("test:tester"), other);
  }

  @Test
  void aStoredUserHasKeysToo() throws Exception {
    fixture.others.add("test:ann", "any", "staff");
    String id = make("test:boss", "test:ann").key().id();
    assertThat(keys.find(id).orElseThrow().user().identity().groups()).contains("staff");
    assertThat(keys.hasAny("test:ann")).isTrue();
    make("test:tester", "test:tester");
    assertThat(keys.revokeAll("test:ann")).isEqualTo(1);
    assertThat(keys.find(id)).isEmpty();
    assertThat(ids("test:tester", "test")).hasSize(1);
    assertThatThrownBy(() -> keys.revokeAll("test")).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void whatHasExpiredIsNotMade() {
    assertThatThrownBy(
            () ->
                keys.create(
                    fixture.who("test:tester"),
                    new Wanted("test:tester", "", Optional.of(fixture.now), false)))
        .hasMessageContaining("expired");
    assertThatThrownBy(
            () ->
                keys.create(
                    fixture.who("test:tester"),
                    new Wanted("test:tester", "two\nlines", Optional.empty(), false)))
        .hasMessageContaining("one line");
  }

  @Test
  void aUserHasSoManyKeysAtMost() throws Exception {
    for (int i = 0; i < 3; i++) {
      make("test:tester", "test:tester");
    }
    assertThatThrownBy(() -> make("test:tester", "test:tester")).hasMessageContaining("409");
    make("test:tester", "test:tester3");
  }

  @Test
  void idsThatSomebodyMakesUpCostNothing() throws Exception {
    make("test:tester", "test:tester");
    int before = fixture.stored.reads;
    for (String id : List.of("", "AKIAIOSFODNN7EXAMPLE", "MARTAAAAAAAAAAAAAAAA", "test:x")) {
      assertThat(keys.find(id)).isEmpty();
    }
    assertThat(fixture.stored.reads).isEqualTo(before);
  }

  @Test
  void anOutageMakesNoKeyUnknown() throws Exception {
    String used = make("test:tester", "test:tester").key().id();
    String unused = make("test:tester", "test:tester").key().id();
    keys.find(used);
    fixture.stored.isDown = true;
    fixture.now = fixture.now.plus(Duration.ofMinutes(30));
    assertThat(keys.find(used)).isPresent();
    assertThatThrownBy(() -> keys.find(unused)).isInstanceOf(Failure.class);
  }

  @Test
  void aDamagedKeySpoilsNoList() throws Exception {
    String good = make("test:tester", "test:tester").key().id();
    String bad = make("test:tester", "test:tester").key().id();
    fixture.stored.all.put("id/" + bad, new byte[] {'{'});
    assertThat(ids("test:tester", "test")).containsExactly(good);
    assertThatThrownBy(() -> keys.find(bad)).isInstanceOf(Failure.class);
    fixture.stored.all.put("id/" + bad, fixture.stored.all.get("id/" + good));
    assertThatThrownBy(() -> keys.find(bad)).isInstanceOf(Failure.class);
  }

  @Test
  void whatIsStoredHoldsNoSecret() throws Exception {
    Made made = make("test:tester", "test:tester");
    assertThat(fixture.stored.all.values())
        .hasSize(2)
        .allSatisfy(bytes -> assertThat(new String(bytes)).doesNotContain(made.secret()));
  }

  @Test
  void externalUsersAreSentToSts() {
    assertThatThrownBy(
            () ->
                keys.create(
                    Senders.user("test:tester3"),
                    new Wanted("test:tester3", "", Optional.empty(), false)))
        .hasMessageContainingAll("403", "STS");
  }

  @Test
  void theKeyOfATokenEndsWithItsRevocationAndWithItsSealingKey() throws Exception {
    Proof.KeyId revoked = new Proof.KeyId(make("test:tester", "test:tester").key().id(), true);
    Proof.KeyId other = new Proof.KeyId(make("test:tester", "test:tester").key().id(), true);
    assertThat(keys.authenticate(revoked)).isInstanceOf(Result.KeyPair.class);
    keys.revoke(fixture.who("test:tester"), revoked.id());
    assertThat(keys.authenticate(revoked)).isEqualTo(Result.NOT_MINE);
    assertThat(keys.authenticate(other)).isInstanceOf(Result.KeyPair.class);

    fixture.sealing.change(List.of(new byte[32]));
    fixture.now = fixture.now.plus(AccessKeyConfig.DEFAULT.recheck());
    assertThat(keys.authenticate(other)).isEqualTo(Result.NOT_MINE);
  }
}
