package org.martlet.cli.declare;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.Secret;
import org.martlet.proxyserver.auth.api.KeyRequests.KeyInfo;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.AccessKeys.Change;
import org.martlet.proxyserver.auth.keys.AccessKeys.Wanted;
import org.martlet.proxyserver.auth.keys.KeyPair;

/// A table `[[key]]`.
record DeclaredKey(int line, String user, String id, Secret secret, KeyProperties stated)
    implements Plan.Entry {

  static DeclaredKey read(ConfigTable table, SecretSources secrets) {
    String user = DeclaredUser.login(table, "user");
    Optional<String> id = secrets.required(table, "id").map(Secret::reveal);
    Optional<Secret> secret = secrets.required(table, "secret");
    if (id.isPresent() && secret.isPresent()) {
      String blamed = SecretSources.keyIn(table, KeyPair.isId(id.get()) ? "secret" : "id");
      Checks.made(table, blamed, () -> new KeyPair(id.get(), secret.get().reveal()));
    }
    return new DeclaredKey(
        table.line(),
        user,
        id.orElse(""),
        secret.orElse(new Secret("")),
        KeyProperties.read(table));
  }

  @Override
  public String subject() {
    return "key " + id;
  }

  @Override
  public void addTo(Plan plan) throws Refused {
    Optional<KeyInfo> listed = listed(plan.api());
    Wanted present = KeyProperties.of(user, listed);
    Wanted wanted = stated.over(present, listed.isEmpty());
    if (hasExpired(plan, listed.isPresent())) {
      return;
    }
    if (stated.expires().isEmpty() && present.expires().isPresent()) {
      plan.warn(
          line,
          "%s keeps its expiry. After that, this file would create it again without one: add expires = %s"
              .formatted(subject(), present.expires().get()));
    }
    boolean isDisabled = listed.filter(KeyInfo::disabled).isPresent();
    if (listed.isPresent() && stated.disabled().orElse(isDisabled) != isDisabled) {
      Disabling.add(
          plan, this, !isDisabled, () -> plan.api().setKeyDisabled(id, !isDisabled, true));
    }
    Change change;
    try {
      change = change(plan, wanted);
    } catch (Refused e) {
      // A key that has the id now is not the file's, and must not gain the rights that it gives.
      if (!e.isOfRevokedKey() || listed.isPresent()) {
        throw e;
      }
      plan.warn(line, subject() + " was revoked, and is not created: give it a new id or secret");
      return;
    }
    List<String> after = new ArrayList<>(KeyProperties.words(wanted));
    Plan.Action action = () -> store(plan.api(), change);
    if (change == Change.CREATED) {
      mustHaveRoom(plan);
      plan.add(new Step(subject(), "", line, List.of(), after, action));
    } else if (change == Change.REPLACED) {
      List<String> before = KeyProperties.words(present);
      String setting = before.equals(after) ? "secret" : "properties";
      if (!before.equals(after) && change(plan, present) != Change.UNCHANGED) {
        after.add("a new secret");
      }
      plan.add(new Step(subject(), setting, line, before, after, action));
    }
  }

  /// The file stays valid when one of its keys expires.
  private boolean hasExpired(Plan plan, boolean exists) throws Refused {
    if (!stated.hasExpired(plan.now())) {
      return false;
    }
    if (exists) {
      throw new Refused(
          409, "expires has passed, but the key is still there: revoke it, or give a later time");
    }
    plan.warn(line, subject() + " has expired, and is not created");
    return true;
  }

  /// The proxy's dry run does not know the file's other keys.
  private void mustHaveRoom(Plan plan) throws Refused {
    Set<String> ids = new HashSet<>();
    plan.api().keys(user).forEach(key -> ids.add(key.accessKeyId()));
    plan.file().keys().stream()
        .filter(key -> key.user.equals(user) && !key.stated.hasExpired(plan.now()))
        .forEach(key -> ids.add(key.id));
    int most = plan.api().maxKeys(user);
    if (ids.size() > most) {
      throw new Refused(
          409, "%s would have %d access keys, but can have %d".formatted(user, ids.size(), most));
    }
  }

  private Change change(Plan plan, Wanted wanted) throws Refused {
    try {
      return plan.api().importKey(new AccessKeys.Import(pair(), wanted, true, true));
    } catch (Refused e) {
      if (e.status() != 404 || !plan.file().hasUser(user)) {
        throw e;
      }
      return Change.CREATED;
    }
  }

  /// Makes the key what the file says, if it exists.
  void restore(UserApi api) throws Refused {
    if (listed(api).isPresent()) {
      store(api, Change.REPLACED);
    }
  }

  /// Looks again: somebody may have limited or revoked the key since the plan was made.
  private void store(UserApi api, Change planned) throws Refused {
    Optional<KeyInfo> listed = listed(api);
    boolean exists = listed.isPresent();
    if (!exists && planned == Change.REPLACED) {
      throw new Refused(409, "the key has expired or was revoked just now");
    }
    Wanted wanted = stated.over(KeyProperties.of(user, listed), !exists);
    api.importKey(new AccessKeys.Import(pair(), wanted, exists, false));
  }

  private Optional<KeyInfo> listed(UserApi api) throws Refused {
    return api.keys(user).stream().filter(key -> key.accessKeyId().equals(id)).findFirst();
  }

  private KeyPair pair() {
    return new KeyPair(id, secret.reveal());
  }
}
