package org.martlet.proxyserver.auth.manage;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.common.json.Json;
import org.martlet.proxyserver.auth.keys.AccessKey;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.AccessKeys.Wanted;
import org.martlet.proxyserver.auth.keys.KeyGuard;
import org.martlet.proxyserver.auth.keys.KeyPair;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestAudit;
import org.martlet.storageservice.policy.minio.MinioPolicy;
import org.martlet.storageservice.rights.Attached;
import org.martlet.storageservice.rights.Authorizer;

/// The access keys of [Administration]. Users manage their own, and owners those of their account.
/// [AccessKeys] sees to it that no key has more rights than its maker.
public final class KeyAdministration {
  private final AccessKeys keys;
  private final KeyGuard guard;
  private final ManagerRights rights;
  private final Authorizer authorizer;

  /// @param next the position of the next page; empty at the end
  public record Page(List<AccessKeys.State> keys, Optional<String> next) {}

  KeyAdministration(AccessKeys keys, KeyGuard guard, ManagerRights rights, Authorizer authorizer) {
    this.authorizer = authorizer;
    this.keys = keys;
    this.guard = guard;
    this.rights = rights;
  }

  public int maxPerUser() {
    return keys.maxPerUser();
  }

  /// How long the manager's own keys may last; empty for ever.
  public Optional<Duration> maxLife(Manager manager) {
    return keys.maxLife(manager.by());
  }

  /// @param whose a login, an account, or nothing for all
  /// @param after the position from the previous page; empty for the first
  public Page list(Manager manager, String whose, String after, int limit)
      throws InterruptedException {
    rights.mustReach(manager, whose);
    AccessKeys.Page page = keys.list(manager.by(), whose, after, limit);
    return new Page(keys.states(page), page.next());
  }

  /// A key that the manager may not see counts as missing.
  public AccessKeys.State get(Manager manager, String id) throws InterruptedException {
    return keys.state(visible(manager, id));
  }

  /// Whether it is the key that every start of the server applies.
  public boolean isOfVariables(AccessKey key) {
    return guard.isOfVariables(key);
  }

  /// Makes a random key for a local user.
  public AccessKeys.Made create(Manager manager, Wanted wanted) throws InterruptedException {
    return createInSession(manager, wanted, "");
  }

  /// The same, or a key for the external user who has sent this token.
  public AccessKeys.Made createInSession(Manager manager, Wanted wanted, String token)
      throws InterruptedException {
    audit(manager, "key:Create", "", wanted);
    mustChangeKeysOf(manager, wanted.user());
    AccessKeys.Made made = keys.create(manager.by(), wanted, token);
    audit(manager, "key:Create", made.key().id(), Wanted.like(made.key()));
    return made;
  }

  /// Makes a key with a chosen id and secret. It never replaces one.
  public AccessKey create(Manager manager, Wanted wanted, KeyPair pair)
      throws InterruptedException {
    audit(manager, "key:Create", pair.id(), wanted);
    mustChangeKeysOf(manager, wanted.user());
    return keys.create(manager.by(), wanted, pair);
  }

  /// Refuses an id that [#create] would refuse, before a user is made for it.
  public void mustBeFree(Manager manager, String id) throws InterruptedException {
    keys.mustBeFree(manager.by(), id);
  }

  public AccessKeys.Imported importKey(Manager manager, AccessKeys.Import given)
      throws InterruptedException {
    audit(manager, "key:Import", given.pair().id(), given.wanted());
    if (given.again()) {
      manager.audit().detail("again", true);
    }
    if (given.dryRun()) {
      manager.audit().changesNothing();
    }
    if (manager.isConfined()) {
      rights.mustBeOperator(manager, "import keys");
    }
    AccessKeys.Imported done = keys.importKey(manager.by(), given);
    manager.audit().detail("change", done.change().name().toLowerCase(Locale.ROOT));
    return done;
  }

  /// Changes a key, which takes the right to make it. It keeps its user, and stays enabled or
  /// disabled.
  ///
  /// @param secret empty to keep it
  public AccessKey update(
      Manager manager, String id, Optional<String> secret, UnaryOperator<Wanted> change)
      throws InterruptedException {
    manager.audit().changes("key:Update", id);
    AccessKey before = controlled(manager, id);
    guard.mayChange(before);
    Wanted next = change.apply(Wanted.like(before));
    guard.mayRestrict(
        manager.by(), id, next.isLimited() || (before.admin() && !next.admin()), secret);
    AccessKey key = keys.update(manager.by(), id, secret, change);
    audit(manager, "key:Update", id, Wanted.like(key));
    manager.audit().detail("secret_given", secret.isPresent());
    return key;
  }

  /// @param isForced see [KeyGuard]
  public AccessKey setDisabled(Manager manager, String id, boolean disabled, boolean isForced)
      throws InterruptedException {
    manager.audit().changes(disabled ? "key:Disable" : "key:Enable", id);
    controlled(manager, id);
    if (disabled && !isForced) {
      guard.mayEnd(manager.by(), id);
    }
    AccessKey key = keys.setDisabled(manager.by(), id, disabled);
    manager.audit().detail("user", key.user());
    return key;
  }

  /// @param isForced see [KeyGuard]
  public void revoke(Manager manager, String id, boolean isForced) throws InterruptedException {
    manager.audit().changes("key:Revoke", id);
    controlled(manager, id);
    if (!isForced) {
      guard.mayEnd(manager.by(), id);
    }
    keys.revoke(manager.by(), id);
  }

  private AccessKey visible(Manager manager, String id) throws InterruptedException {
    AccessKey key = keys.get(manager.by(), id);
    if (!manager.reaches(key.user())) {
      throw AccessKeys.noSuchKey();
    }
    return key;
  }

  private AccessKey controlled(Manager manager, String id) throws InterruptedException {
    AccessKey key = visible(manager, id);
    mustChangeKeysOf(manager, key.user());
    rights.mustControlKeysOf(manager, keys.holder(key));
    return key;
  }

  private void mustChangeKeysOf(Manager manager, String login) {
    rights.mustReach(manager, login);
    if (!manager.is(login)) {
      rights.mustSpareOperator(manager, login);
    }
    mustNotBeBarred(manager);
  }

  /// A policy from `mc admin` can deny changes of keys, and then does so in every API.
  private void mustNotBeBarred(Manager manager) {
    Attached attached = authorizer.attached(manager.by());
    if (attached.problem().isPresent()) {
      throw new ApiException(
          403, "You cannot change access keys: " + attached.problem().get() + ".");
    }
    if (attached.policies().values().stream()
        .flatMap(policy -> policy.sent().stream())
        .map(Json.MAPPER::readTree)
        .anyMatch(MinioPolicy::deniesAdministration)) {
      throw new ApiException(
          403,
          "One of your policies denies an admin: action, so you cannot make or change access keys.");
    }
  }

  private static void audit(Manager manager, String action, String id, Wanted key) {
    RequestAudit audit =
        manager
            .audit()
            .changes(action, id)
            .detail("user", key.user())
            .detail("read_only", key.readOnly());
    key.expires().ifPresent(expires -> audit.detail("expires", expires));
    if (key.disabled()) {
      audit.detail("disabled", true);
    }
    if (key.admin()) {
      audit.detail("admin", true);
    }
    key.policy().ifPresent(policy -> audit.document(policy.text()));
  }
}
