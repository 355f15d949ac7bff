package org.martlet.proxyserver.auth.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.proxyserver.auth.Authenticator.Proof;
import org.martlet.proxyserver.auth.Authenticator.Result;
import org.martlet.storageservice.policy.Principal;

class KeyUsesTest {
  private final KeysFixture fixture = new KeysFixture();
  private final AccessKeys keys = fixture.keys;
  private final Principal user = fixture.who("test:tester");
  private String id;
  private Runnable use;

  @BeforeEach
  void makeKey() throws InterruptedException {
    fixture.now = Instant.parse("2030-01-01T00:00:00Z");
    id =
        keys.create(user, new AccessKeys.Wanted(user.id(), "", Optional.empty(), false)).key().id();
    use = ((Result.KeyPair) keys.authenticate(new Proof.KeyId(id))).used();
  }

  private Optional<Instant> lastUse() throws InterruptedException {
    return keys.states(keys.list(user, user.id(), "", 9)).getFirst().lastUse();
  }

  @Test
  void theFirstUseIsRecordedAndThenOneInAQuarterOfAnHour() throws Exception {
    assertThat(lastUse()).as("naming a key is no use of it").isEmpty();
    Instant first = fixture.now;
    use.run();
    fixture.now = first.plus(KeyUses.PRECISION).minusSeconds(1);
    use.run();
    assertThat(lastUse()).contains(first);
    fixture.now = first.plus(KeyUses.PRECISION);
    use.run();
    assertThat(lastUse()).contains(fixture.now);
  }

  @Test
  void furtherProxiesDoNotRecordItAgain() throws Exception {
    Instant first = fixture.now;
    use.run();
    for (int proxy = 0; proxy < 10; proxy++) {
      fixture.now = fixture.now.plusSeconds(60);
      ((Result.KeyPair) fixture.ofAnotherProxy().authenticate(new Proof.KeyId(id))).used().run();
    }
    assertThat(lastUse()).contains(first);
  }

  @Test
  void aRevokedKeyLeavesOnlyItsRevocationEvenIfARequestWasRunning() throws Exception {
    use.run();
    keys.revoke(user, id);
    assertThat(fixture.stored.all.keySet()).singleElement().asString().contains("/REVOKED/");
    fixture.now = fixture.now.plus(KeyUses.PRECISION);
    use.run();
    assertThat(fixture.stored.all.keySet()).singleElement().asString().contains("/REVOKED/");
  }

  @Test
  void anOutageFailsNoRequest() throws Exception {
    fixture.stored.isDown = true;
    use.run();
    fixture.stored.isDown = false;
    fixture.now = fixture.now.plus(KeyUses.PRECISION);
    use.run();
    assertThat(lastUse()).contains(fixture.now);
  }
}
