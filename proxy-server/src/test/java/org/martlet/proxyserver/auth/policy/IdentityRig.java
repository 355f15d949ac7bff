package org.martlet.proxyserver.auth.policy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.martlet.common.http.Body;
import org.martlet.common.model.ClusterSecret;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.TempAuth;
import org.martlet.proxyserver.auth.TempAuthConfig;
import org.martlet.proxyserver.auth.TempAuthUser;
import org.martlet.proxyserver.auth.api.MemoryApi;
import org.martlet.proxyserver.auth.keys.AccessKeyConfig;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KeysFixture;
import org.martlet.proxyserver.auth.session.Revocations;
import org.martlet.proxyserver.auth.session.SessionTokens;
import org.martlet.proxyserver.auth.session.TemporaryKeys;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.rights.AccessDecider;
import org.martlet.storageservice.rights.AclNames;
import org.martlet.storageservice.rights.Authorizer;
import org.martlet.storageservice.rights.WithoutDisabledGroups;
import org.martlet.storageservice.seal.SealingKeys;

/// Users, keys, groups and policies in memory, and proxies that share them. The clock stands still,
/// so no cache ends by itself.
final class IdentityRig {
  private static final AccessKeyConfig CACHING = AccessKeyConfig.DEFAULT;

  private final Map<String, MemorySmallObjects> containers = new HashMap<>();
  private final AccessKeys.Place place =
      (account, name) -> containers.computeIfAbsent(name, first -> new MemorySmallObjects());
  private final SealingKeys sealing = new SealingKeys(List.of(new byte[32]));
  private final Set<String> flagged = new HashSet<>();
  private final AccessKeys.Environment around;
  private long nanos;

  IdentityRig(long seed) {
    Ticker ticker =
        new Ticker() {
          @Override
          public long read() {
            return nanos;
          }
        };
    around =
        new AccessKeys.Environment(() -> Requests.NOW, ticker, new Random(seed), Runnable::run);
  }

  private TempAuth tempAuth(StoredUsers stored) {
    return new TempAuth(
        new TempAuthConfig(
            List.of(new TempAuthUser("ops", "root", "root", List.of(".reseller_admin"), "")),
            List.of("AUTH"),
            Map.of(),
            "/auth/",
            "default",
            TempAuthConfig.DEFAULT_TOKEN_LIFE),
        stored,
        new ClusterSecret(new byte[32]),
        around.clock());
  }

  private final class Flags implements PolicyFlags {
    @Override
    public boolean mayBeSet(String account) {
      return flagged.contains(account);
    }

    @Override
    public void set(String account) {
      flagged.add(account);
    }
  }

  /// A proxy that has just started.
  final class Proxy {
    private final StoredUsers users =
        new StoredUsers(
            CACHING, sealing, place, new StoredUsers.Hashing(1, 1, Runnable::run), around);
    private final ReloadableAuth auth = new ReloadableAuth(tempAuth(users));
    private final AccessKeys keys =
        new AccessKeys(CACHING, sealing, place, auth, new KeysFixture().sessions, around);
    private final Authenticator lasting = Authenticator.firstOf(List.of(auth, keys));
    final IdentityPolicies policies =
        new IdentityPolicies(
            CACHING,
            sealing,
            place.in("", IdentityPolicies.CONTAINER),
            new Flags(),
            auth::storageAccount,
            around,
            time -> nanos += time.toNanos());
    final TemporaryKeys temporary =
        new TemporaryKeys(
            new SessionTokens(sealing, place, around),
            new Revocations(CACHING, place, around),
            lasting,
            opened -> Optional.empty(),
            (account, role) -> Optional.empty(),
            around);
    final Authenticator providers = Authenticator.firstOf(List.of(temporary, lasting));
    final Authorizer authorizer =
        new WithoutDisabledGroups(
            new AccessDecider(auth::serves, account -> null, policies::of, AclNames.GROUPS),
            policies.groups()::of);

    /// A token, unless the password is refused.
    Optional<String> logIn(String login, String password) {
      return auth.logIn(login, password).map(user -> auth.token(user, Duration.ofHours(1)));
    }

    /// Sends a request below `/api/v1/` as the operator, and tells whether it succeeded.
    boolean ask(String method, String path, String json) throws Exception {
      return ask(logIn("ops:root", "root").orElseThrow(), method, path, json);
    }

    boolean ask(String token, String method, String path, String json) throws Exception {
      Body body = Body.of(json.replace('\'', '"').getBytes(UTF_8));
      try {
        MemoryApi.of(users, auth, keys, policies, providers, authorizer, around)
            .handle(Requests.of(method, "/api/v1/" + path, body, "X-Auth-Token", token));
        return true;
      } catch (ApiException refused) {
        return false;
      }
    }
  }
}
