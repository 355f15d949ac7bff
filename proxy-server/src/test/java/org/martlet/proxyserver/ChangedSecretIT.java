package org.martlet.proxyserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.martlet.identity.ExternalUser;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.session.Session;
import org.martlet.proxyserver.auth.session.SessionTokens;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.seal.SealingKeys;

/// The cluster's first secret stays its sealing key, but it makes no valid session after a change.
class ChangedSecretIT {
  private static final String NEW_SECRET = "another secret that is long enough";
  private static final String DIRECTORY =
      "[[identity.ldap]]\nname = 'corp'\nurls = ['ldaps://127.0.0.1:1']\nuser_base = 'dc=a'\n";

  private final AccessKeys.Environment around =
      new AccessKeys.Environment(
          InstantSource.system(), Ticker.systemTicker(), new Random(1), Runnable::run);

  @Test
  void aSessionCountsOnlyWhileTheSecretThatSealedItIsAccepted() throws Exception {
    try (ProxyFixture proxy = new ProxyFixture(DIRECTORY)) {
      proxy.sessionKeys.change(
          List.of(NEW_SECRET.getBytes(UTF_8), ProxyFixture.SECRET.getBytes(UTF_8)));
      assertThat(statusWithSessionOf(ProxyFixture.SECRET, proxy)).isEqualTo(204);

      proxy.sessionKeys.change(List.of(NEW_SECRET.getBytes(UTF_8)));

      assertThat(statusWithSessionOf(ProxyFixture.SECRET, proxy)).isEqualTo(401);
      assertThat(statusWithSessionOf(NEW_SECRET, proxy)).isEqualTo(204);
    }
  }

  private int statusWithSessionOf(String secret, ProxyFixture proxy) throws Exception {
    var ann = new ExternalUser("corp", "ann", "test", List.of(".admin"), List.of(), Map.of());
    Instant now = Instant.now();
    Session session =
        new Session(new Session.OfProvider(ann), "", now, now.plusSeconds(3600), List.of(), "");
    String token =
        new SessionTokens(
                new SealingKeys(List.of(secret.getBytes(UTF_8))),
                (account, container) -> new MemorySmallObjects(),
                around)
            .seal(session, SessionTokens.NO_KEY);
    return proxy.ask("HEAD", "/v1/AUTH_test", "", "X-Auth-Token", token).statusCode();
  }
}
