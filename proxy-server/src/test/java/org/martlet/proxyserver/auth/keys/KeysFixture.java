package org.martlet.proxyserver.auth.keys;

import com.google.common.base.Ticker;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Assertions;
import org.martlet.common.config.ConfigReader;
import org.martlet.common.model.ClusterSecret;
import org.martlet.proxyserver.auth.MemoryUsers;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.TempAuth;
import org.martlet.proxyserver.auth.TempAuthConfig;
import org.martlet.proxyserver.auth.TempAuthUser;
import org.martlet.proxyserver.auth.api.MemoryApi;
import org.martlet.proxyserver.auth.federation.FederatedKeys;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.federation.IdentityConfig;
import org.martlet.proxyserver.auth.session.Revocations;
import org.martlet.proxyserver.auth.session.SessionTokens;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.seal.SealingKeys;
import org.martlet.storageservice.seal.SealingKeysTest;

/// Access keys in memory. Account `test` has the admins `tester` and `boss`, who administers all
/// accounts, and the user `tester3`; `test2` has the admin `tester2`.
public final class KeysFixture {
  private static final List<TempAuthUser> USERS =
      List.of(
          user("test", "tester", ".admin"),
          user("test", "tester3"),
          user("test", "boss", ".admin", ".reseller_admin"),
          user("test2", "tester2", ".admin"));

  final MemorySmallObjects stored = new MemorySmallObjects();
  public Instant now = Requests.NOW;
  public final MemoryUsers others = new MemoryUsers();
  public final ReloadableAuth auth = new ReloadableAuth(auth(USERS));
  private final AccessKeys.Environment around =
      new AccessKeys.Environment(
          () -> now,
          new Ticker() {
            @Override
            public long read() {
              return now.getEpochSecond() * 1_000_000_000;
            }
          },
          new SplittableRandom(1),
          Runnable::run);
  final SessionTokens copies =
      new SessionTokens(
          SealingKeysTest.keys("one"), (account, container) -> new MemorySmallObjects(), around);
  final SessionTokens tokens = copies.sealedWith(SealingKeysTest.keys("the secret"), around);
  final Revocations revocations =
      new Revocations(
          AccessKeyConfig.DEFAULT, (account, container) -> new MemorySmallObjects(), around);
  final Federation federation =
      new Federation(providers(""), auth, tokens, revocations, around.clock());
  public final KeySessions sessions =
      new FederatedKeys(federation, tokens, copies, around.random());
  final SealingKeys sealing = SealingKeysTest.keys("one");
  public final AccessKeys keys = ofAnotherProxy();

  Filter.Next api() {
    var users =
        new StoredUsers(
            AccessKeyConfig.DEFAULT,
            sealing,
            (account, container) -> new MemorySmallObjects(),
            new StoredUsers.Hashing(1, 1, Runnable::run),
            around);
    return MemoryApi.withoutPolicies(users, auth, keys, around);
  }

  AccessKeys ofAnotherProxy() {
    return new AccessKeys(
        new AccessKeyConfig(
            AccessKeyConfig.DEFAULT.recheck(), AccessKeyConfig.DEFAULT.outage(), 100, 3),
        sealing,
        (account, container) -> stored,
        auth,
        sessions,
        around);
  }

  static IdentityConfig providers(String toml) {
    return Assertions.assertDoesNotThrow(
        () -> ConfigReader.parse("test", toml, IdentityConfig::read).config());
  }

  private static TempAuthUser user(String account, String user, String... groups) {
    return new TempAuthUser(account, user, "key of " + user, List.of(groups), "");
  }

  private TempAuth auth(List<TempAuthUser> users) {
    return new TempAuth(
        new TempAuthConfig(
            users,
            List.of("AUTH"),
            Map.of(),
            "/auth/",
            "default",
            TempAuthConfig.DEFAULT_TOKEN_LIFE),
        others,
        new ClusterSecret("0123456789abcdef".getBytes(StandardCharsets.UTF_8)),
        () -> now);
  }

  void remove(String login) {
    List<TempAuthUser> left = new ArrayList<>(USERS);
    left.removeIf(user -> user.login().equals(login));
    auth.change(auth(left));
  }

  Principal who(String login) {
    return auth.principal(auth.userKey(login).orElseThrow().identity());
  }
}
