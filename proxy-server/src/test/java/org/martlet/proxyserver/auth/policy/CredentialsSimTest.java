package org.martlet.proxyserver.auth.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.Seeds;
import org.martlet.proxyserver.auth.Authenticator.Proof;
import org.martlet.proxyserver.auth.Authenticator.Result;
import org.martlet.proxyserver.auth.policy.IdentityRig.Proxy;
import org.martlet.proxyserver.auth.session.TemporaryKeys;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Principal;

/// Random changes of users, keys and groups through two proxies. After each, every credential that
/// ever existed has at both proxies exactly the rights that a small model gives it.
///
/// The group `readers` may read, `banned` must not write, and `.admin` owns the account. Writing
/// can also be attached to a user.
@Tag("simulations")
@Tag("short")
class CredentialsSimTest {
  private static final int STEPS = 70;
  private static final List<String> LOGINS = List.of("t:ann", "t:bob");
  private static final List<String> KEY_IDS = List.of("one", "two");
  private static final List<String> GROUPS = List.of("readers", "banned", ".admin");
  private static final List<Action> ACTIONS = List.of(Action.GET_OBJECT, Action.PUT_OBJECT);
  private static final IdentityPolicy BAN =
      IdentityPolicy.read(
          "{\"Statement\": {\"Effect\": \"Deny\", \"Action\": \"s3:PutObject\", \"Resource\": \"*\"}}");

  @Test
  void noCredentialHasARightThatTheModelDoesNotGiveIt() throws Exception {
    int granted = 0;
    for (long seed : Seeds.from(1, 6, 100)) {
      Story story = new Story(seed);
      for (int i = 0; i < STEPS; i++) {
        story.step();
        granted += story.check();
      }
    }
    assertThat(granted).as("the stories must grant something").isPositive();
  }

  /// A user who is created again under the same name is another one.
  private static final class User {
    Set<String> groups;
    String password;
    boolean isDisabled;
    boolean mayWrite;
  }

  private static final class Key {
    User user;
    String secret;
    boolean isDisabled;
  }

  /// @param isValid by the model, apart from the state of the user
  /// @param sender whom a proxy finds for it
  private record Credential(
      String name,
      User user,
      BooleanSupplier isValid,
      Function<Proxy, Optional<Principal>> sender) {}

  private static final class Story {
    private final Random random;
    private final IdentityRig rig;
    private final List<Proxy> proxies = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private final Map<String, User> users = new HashMap<>();
    private final Map<String, Key> keys = new HashMap<>();
    private final Set<String> disabledGroups = new HashSet<>();
    private final List<Credential> credentials = new ArrayList<>();

    Story(long seed) throws InterruptedException {
      random = new Random(seed);
      rig = new IdentityRig(seed);
      told.add("seed " + seed);
      proxies.addAll(List.of(rig.new Proxy(), rig.new Proxy()));
      any(proxies)
          .policies
          .change(
              "t",
              all ->
                  all.set("ban", BAN, Instant.EPOCH)
                      .attach("ban", Set.of(), Set.of("banned"))
                      .attach("readonly", Set.of(), Set.of("readers")));
    }

    private <T> T any(List<T> all) {
      return all.get(random.nextInt(all.size()));
    }

    private String secret() {
      return "secret number " + told.size();
    }

    private Set<String> someGroups() {
      return GROUPS.stream().filter(group -> random.nextBoolean()).collect(Collectors.toSet());
    }

    private static String json(Set<String> groups) {
      return groups.stream().map(group -> "'" + group + "'").toList().toString();
    }

    /// Sends a request, which must succeed exactly if the model expects that.
    private boolean ask(boolean expected, String method, String path, String json)
        throws Exception {
      told.add(method + " " + path + " " + json);
      assertThat(any(proxies).ask(method, path, json)).as("%s", told).isEqualTo(expected);
      return expected;
    }

    void step() throws Exception {
      String login = any(LOGINS);
      User user = users.get(login);
      if (user == null && random.nextBoolean()) {
        create(login);
        return;
      }
      switch (random.nextInt(14)) {
        case 0 -> create(login);
        case 1 -> remove(login);
        case 2, 3 -> turnUser(login, random.nextInt(3) == 0);
        case 4 -> regroup(login, someGroups());
        case 5 -> newPassword(login);
        case 6 -> ownPassword(login);
        case 7, 8 -> importKey(login, any(KEY_IDS));
        case 9 -> turnKey(any(KEY_IDS), random.nextBoolean());
        case 10 -> revoke(any(KEY_IDS));
        case 11 -> turnGroup(any(GROUPS), random.nextBoolean());
        case 12 -> attach(login);
        default -> {
          told.add("restart");
          proxies.set(random.nextInt(2), rig.new Proxy());
        }
      }
    }

    private void create(String login) throws Exception {
      User user = new User();
      user.groups = someGroups();
      user.isDisabled = random.nextInt(4) == 0;
      String password = secret();
      String fields =
          "{'user': '%s', 'groups': %s, 'key': '%s', 'disabled': %s}"
              .formatted(login, json(user.groups), password, user.isDisabled);
      if (ask(!users.containsKey(login), "POST", "users", fields)) {
        users.put(login, user);
        gotPassword(login, password);
      }
    }

    private void gotPassword(String login, String password) {
      User user = users.get(login);
      user.password = password;
      BooleanSupplier isValid = () -> user.password.equals(password);
      credentials.add(
          new Credential(
              password,
              user,
              isValid,
              proxy -> proxy.logIn(login, password).flatMap(token -> byToken(proxy, token))));
      any(proxies)
          .logIn(login, password)
          .ifPresent(
              token ->
                  credentials.add(
                      new Credential(
                          "a token for " + password,
                          user,
                          isValid,
                          proxy -> byToken(proxy, token))));
    }

    private static Optional<Principal> byToken(Proxy proxy, String token) {
      return proxy.providers.authenticate(new Proof.Token(token, Optional.empty(), Optional::empty))
              instanceof Result.Known known
          ? Optional.of(known.principal())
          : Optional.empty();
    }

    private void remove(String login) throws Exception {
      if (ask(users.containsKey(login), "DELETE", "users/" + login, "")) {
        User user = users.remove(login);
        keys.values().removeIf(key -> key.user == user);
      }
    }

    private static String verb(boolean disabled) {
      return disabled ? "/disable" : "/enable";
    }

    private void turnUser(String login, boolean disabled) throws Exception {
      if (ask(users.containsKey(login), "POST", "users/" + login + verb(disabled), "")) {
        users.get(login).isDisabled = disabled;
      }
    }

    private void regroup(String login, Set<String> groups) throws Exception {
      String fields = "{'groups': " + json(groups) + ", 'keep_access_keys': true}";
      if (ask(users.containsKey(login), "PUT", "users/" + login + "/groups", fields)) {
        users.get(login).groups = groups;
      }
    }

    private void newPassword(String login) throws Exception {
      String next = secret();
      String fields = "{'key': '" + next + "'}";
      if (ask(users.containsKey(login), "POST", "users/" + login + "/key", fields)) {
        gotPassword(login, next);
      }
    }

    private void ownPassword(String login) throws Exception {
      String old = users.containsKey(login) ? users.get(login).password : "none";
      Optional<String> token = any(proxies).logIn(login, old);
      if (token.isPresent()) {
        String next = secret();
        boolean isRight = random.nextBoolean();
        String fields = "{'old': '%s', 'new': '%s'}".formatted(isRight ? old : "wrong", next);
        told.add(login + " changes the password: " + fields);
        assertThat(any(proxies).ask(token.get(), "POST", "password", fields)).isEqualTo(isRight);
        if (isRight) {
          gotPassword(login, next);
        }
      }
    }

    private void importKey(String login, String id) throws Exception {
      User user = users.get(login);
      Key key = keys.getOrDefault(id, new Key());
      String secret = secret();
      boolean disabled = random.nextInt(4) == 0;
      String fields =
          "{'user': '%s', 'access_key_id': '%s', 'secret_access_key': '%s', 'disabled': %s, 'replace': true}"
              .formatted(login, id, secret, disabled);
      if (!ask(user != null && (key.user == null || key.user == user), "POST", "keys", fields)) {
        return;
      }
      key.user = user;
      key.secret = secret;
      key.isDisabled |= disabled;
      keys.put(id, key);
      BooleanSupplier isValid =
          () -> keys.get(id) == key && key.secret.equals(secret) && !key.isDisabled;
      Proof proof = new Proof.KeyId(id);
      credentials.add(new Credential(secret, user, isValid, proxy -> byKey(proxy, proof, secret)));
      Proxy issuer = any(proxies);
      if (issuer.providers.authenticate(proof) instanceof Result.KeyPair signer) {
        TemporaryKeys.Issued issued =
            issuer.temporary.forSigner(
                proof, signer, new TemporaryKeys.Wanted(Duration.ofHours(1), Optional.empty()));
        Proof derived = Proof.ofKey(issued.id(), issued.token());
        credentials.add(
            new Credential(
                "a temporary key from " + secret,
                user,
                isValid,
                proxy -> byKey(proxy, derived, issued.secret())));
      }
    }

    private static Optional<Principal> byKey(Proxy proxy, Proof proof, String secret) {
      return proxy.providers.authenticate(proof) instanceof Result.KeyPair pair
              && pair.secret().equals(secret)
          ? Optional.of(pair.principal())
          : Optional.empty();
    }

    private void turnKey(String id, boolean disabled) throws Exception {
      if (ask(keys.containsKey(id), "POST", "keys/" + id + verb(disabled), "")) {
        keys.get(id).isDisabled = disabled;
      }
    }

    private void revoke(String id) throws Exception {
      ask(keys.remove(id) != null, "DELETE", "keys/" + id, "");
    }

    private void turnGroup(String group, boolean disabled) throws Exception {
      String path = "groups/" + group + verb(disabled) + "?account=t";
      if (ask(!disabled || !group.equals(".admin"), "POST", path, "") && disabled) {
        disabledGroups.add(group);
      } else {
        disabledGroups.remove(group);
      }
    }

    private void attach(String login) throws InterruptedException {
      if (users.containsKey(login)) {
        told.add(login + " may write");
        any(proxies).policies.change("t", all -> all.attach("writeonly", Set.of(login), Set.of()));
        users.get(login).mayWrite = true;
      }
    }

    private boolean allows(Credential credential, Action action) {
      User user = credential.user;
      if (!users.containsValue(user) || user.isDisabled || !credential.isValid.getAsBoolean()) {
        return false;
      }
      boolean owns = user.groups.contains(".admin");
      return action == Action.GET_OBJECT
          ? owns || (user.groups.contains("readers") && !disabledGroups.contains("readers"))
          : (owns || user.mayWrite) && !user.groups.contains("banned");
    }

    /// @return how many rights there are
    int check() {
      int granted = 0;
      for (Proxy proxy : proxies) {
        for (Credential credential : credentials) {
          Optional<Principal> sender = credential.sender.apply(proxy);
          for (Action action : ACTIONS) {
            Effect effect = Effect.of(action, ObjectPath.object("AUTH_t", "box", "o"));
            boolean may =
                proxy
                    .authorizer
                    .decide(sender, effect, ContainerInfo.missing(), key -> null)
                    .isAllowed();
            assertThat(may)
                .as(() -> action + " with " + credential.name + " after " + String.join("\n", told))
                .isEqualTo(allows(credential, action));
            granted += may ? 1 : 0;
          }
        }
      }
      return granted;
    }
  }
}
