package org.martlet.proxyserver.auth.users;

import com.google.common.base.Ticker;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import org.martlet.common.http.Body;
import org.martlet.common.http.Response;
import org.martlet.common.model.ClusterSecret;
import org.martlet.proxyserver.auth.PasswordGuesses;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.TempAuth;
import org.martlet.proxyserver.auth.TempAuthConfig;
import org.martlet.proxyserver.auth.TempAuthUser;
import org.martlet.proxyserver.auth.api.MemoryApi;
import org.martlet.proxyserver.auth.keys.AccessKeyConfig;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KeysFixture;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.seal.SealingKeys;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A cluster in memory with several proxies. Its configuration has the operator `ops:boss` and the
/// user `test:tester`, who is an admin.
final class UsersFixture {
  static final String USERS = "/api/v1/users";

  final MemorySmallObjects users = new MemorySmallObjects();
  final MemorySmallObjects keys = new MemorySmallObjects();
  final SealingKeys sealing = new SealingKeys(List.of(new byte[32]));
  Instant now = Requests.NOW;

  /// One proxy of the cluster.
  final class Proxy {
    final StoredUsers stored;
    final ReloadableAuth auth;
    final AccessKeys accessKeys;
    final Filter.Next api;

    Proxy(int seed) {
      AccessKeys.Environment around =
          new AccessKeys.Environment(
              () -> now,
              new Ticker() {
                @Override
                public long read() {
                  return now.getEpochSecond() * 1_000_000_000;
                }
              },
              new SplittableRandom(seed),
              Runnable::run);
      AccessKeys.Place place = (account, container) -> container.equals("users") ? users : keys;
      stored =
          new StoredUsers(
              AccessKeyConfig.DEFAULT,
              sealing,
              place,
              new StoredUsers.Hashing(2, 1, Runnable::run),
              around);
      auth = new ReloadableAuth(auth(stored));
      accessKeys =
          new AccessKeys(
              AccessKeyConfig.DEFAULT, sealing, place, auth, new KeysFixture().sessions, around);
      api = MemoryApi.withoutPolicies(stored, auth, accessKeys, around);
    }

    /// Logs in, and gives the answer or fails with its refusal.
    Response logIn(String login, String key) throws Exception {
      return auth.endpoint(
              (name, password) -> Optional.empty(),
              new PasswordGuesses(InstantSource.system(), new Random(1)))
          .handle(
              Requests.of(
                  "GET", "/auth/v1.0", "X-Auth-User", login, "X-Auth-Key", key, "Host", "h"),
              passed -> Response.empty(500));
    }

    String token(String login, String key) throws Exception {
      return logIn(login, key).headers().getOr("X-Auth-Token", "");
    }

    /// Sends a request to the API with a token.
    Response ask(String token, String method, String target, String body) throws Exception {
      return api.handle(
          Requests.of(
              method,
              target,
              Body.of(body.getBytes(StandardCharsets.UTF_8)),
              "X-Auth-Token",
              token));
    }

    /// The same as the operator.
    Response ask(String method, String target, String body) throws Exception {
      return ask(token("ops:boss", "the boss"), method, target, body);
    }

    JsonNode json(String method, String target, String body) throws Exception {
      return JsonMapper.shared().readTree(Requests.text(ask(method, target, body)));
    }

    /// Adds a user, and gives the key.
    String add(String login, String groups) throws Exception {
      return json("POST", USERS, "{\"user\": \"%s\", \"groups\": [%s]}".formatted(login, groups))
          .path("key")
          .asString("");
    }
  }

  private TempAuth auth(StoredUsers stored) {
    return new TempAuth(
        new TempAuthConfig(
            List.of(
                new TempAuthUser("ops", "boss", "the boss", List.of(".reseller_admin"), ""),
                new TempAuthUser("test", "tester", "testing", List.of(".admin"), "")),
            List.of("AUTH"),
            Map.of(),
            "/auth/",
            "default",
            TempAuthConfig.DEFAULT_TOKEN_LIFE),
        stored,
        new ClusterSecret("0123456789abcdef".getBytes(StandardCharsets.UTF_8)),
        () -> now);
  }
}
