package org.martlet.proxyserver.auth.manage;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.martlet.proxyserver.auth.ClusterUsers;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.keys.AccessKey;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KeyGuard;
import org.martlet.proxyserver.auth.policy.AccountPolicies;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.proxyserver.auth.policy.Labels;
import org.martlet.proxyserver.auth.users.StoredUser;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.rights.OwnUsers;

/// The users of [Administration], by their logins. Operators manage all, and owners those of their
/// account.
public final class UserAdministration {
  private final StoredUsers users;
  private final ReloadableAuth auth;
  private final AccessKeys keys;
  private final KeyGuard guard;
  private final RemovedUsers removed;
  private final AccountDirectory directory;
  private final ManagerRights rights;

  /// @param groups cluster groups, such as `.admin`
  /// @param password empty to have one made
  /// @param keepsKeys whether the access keys and grants of an earlier user of that name count
  ///     again
  public record Wanted(
      String login,
      List<String> groups,
      Optional<String> password,
      boolean disabled,
      boolean keepsKeys,
      Labels labels) {
    /// A user without rights.
    public static Wanted member(
        String login, Optional<String> password, boolean disabled, Labels labels) {
      return new Wanted(login, List.of(), password, disabled, false, labels);
    }

    /// Leaves out the password.
    @Override
    public String toString() {
      return login;
    }
  }

  /// @param clusterGroups those of the user's entry, such as `.admin`
  /// @param groups the account's groups with this member, and the cluster groups that make no owner
  ///     or operator
  /// @param created the epoch for a user of the configuration
  /// @param policies those that are attached to the user itself
  /// @param inline the names of the user's own policies
  public record User(
      String login,
      List<String> clusterGroups,
      List<String> groups,
      Instant created,
      boolean disabled,
      boolean isConfigured,
      Labels labels,
      List<String> policies,
      Set<String> inline) {
    public String name() {
      return OwnUsers.nameOf(login);
    }

    public boolean isOwner() {
      return clusterGroups.contains(AccountPolicies.OWNERS);
    }
  }

  /// @param next the position of the next page; empty at the end
  public record Page(List<User> users, Optional<String> next) {}

  /// @param doubt why the new password will not last, or what has become of the key with the
  ///     user's name
  public record NewPassword(StoredUsers.Made made, Optional<String> doubt) {}

  UserAdministration(
      StoredUsers users,
      ReloadableAuth auth,
      AccessKeys keys,
      KeyGuard guard,
      RemovedUsers removed,
      AccountDirectory directory,
      ManagerRights rights) {
    this.users = users;
    this.auth = auth;
    this.keys = keys;
    this.guard = guard;
    this.removed = removed;
    this.directory = directory;
    this.rights = rights;
  }

  /// A stored or configured user. Users may ask for themselves.
  public User get(Manager manager, String login) throws InterruptedException {
    if (!manager.is(login) || !OwnUsers.isOwn(manager.by())) {
      rights.mustRead(manager, login);
    }
    List<String> groups = auth.configuredGroups().get(login);
    if (groups != null) {
      AccountPolicies all = directory.policies().read(OwnUsers.tenantOf(login));
      Holder holder = Holder.user(login);
      return new User(
          login,
          groups,
          groups(login, groups, all),
          Instant.EPOCH,
          false,
          true,
          all.profile(holder).labels(),
          all.attachedTo(holder),
          all.profile(holder).inline().keySet());
    }
    StoredUser user = users.read(login).orElseThrow(() -> StoredUsers.unknown(login)).user();
    return shown(user, directory.policies().read(OwnUsers.tenantOf(login)));
  }

  /// The stored users of the manager's account.
  ///
  /// @param after the position from the previous page; empty for the first
  public Page list(Manager manager, String after, int limit) throws InterruptedException {
    AccountPolicies all = directory.read(manager);
    StoredUsers.Page page = users.list(manager.account(), after, limit);
    return new Page(page.users().stream().map(one -> shown(one.user(), all)).toList(), page.next());
  }

  private User shown(StoredUser user, AccountPolicies all) {
    Holder holder = Holder.user(user.login());
    return new User(
        user.login(),
        user.groups(),
        groups(user.login(), user.groups(), all),
        user.created(),
        user.disabled(),
        false,
        all.profile(holder).labels(),
        all.attachedTo(holder),
        all.profile(holder).inline().keySet());
  }

  private List<String> groups(String login, List<String> ofCluster, AccountPolicies all) {
    return Stream.concat(ofCluster.stream(), all.groupsOf(login).stream())
        .filter(group -> directory.isOrdinary(OwnUsers.tenantOf(login), group))
        .distinct()
        .sorted()
        .toList();
  }

  /// The users' own entries, which can be listed even if the policies of an account are damaged.
  ///
  /// @param whose a login, an account, or nothing for all
  public StoredUsers.Page entries(Manager manager, String whose, String after, int limit)
      throws InterruptedException {
    rights.mustRead(manager, whose);
    return users.list(whose, after, limit);
  }

  /// The groups that its account lists a user in, for a caller who may see the user. None while
  /// they cannot be read: users must be listed and changed all the same.
  public List<String> memberOf(String login) {
    try {
      return directory.policies().groupsOf(OwnUsers.tenantOf(login), login).stream()
          .sorted()
          .toList();
    } catch (Failure unreadable) {
      return List.of();
    }
  }

  /// The groups of the users of `proxy-server.toml`, by their logins.
  public Map<String, List<String>> configured(Manager manager, String whose) {
    rights.mustRead(manager, whose);
    return directory.configured(whose);
  }

  /// Of several requests for one name, one succeeds.
  public StoredUsers.Made create(Manager manager, Wanted wanted) throws InterruptedException {
    String login = wanted.login;
    manager.audit().changes("user:Create", login).detail("groups", wanted.groups);
    if (wanted.disabled) {
      manager.audit().detail("disabled", true);
    }
    boolean isNamesake = checkCreation(manager, wanted);
    StoredUsers.Made made =
        users.add(login, wanted.groups, password(manager, wanted.password), wanted.disabled);
    if (!wanted.labels.equals(Labels.NONE)) {
      try {
        store(manager, login, any -> wanted.labels);
      } catch (ApiException | Failure refused) {
        users.remove(login);
        throw refused;
      }
    }
    if (isNamesake) {
      removed.forget(login);
    }
    return made;
  }

  /// Refuses what [#create] would refuse of a name and its groups, and changes nothing.
  ///
  /// @return whether the name is that of a removed user
  @CanIgnoreReturnValue
  public boolean checkCreation(Manager manager, Wanted wanted) throws InterruptedException {
    String login = wanted.login;
    rights.mustAssign(manager, List.of(), wanted.groups);
    rights.mustControl(manager, login, wanted.groups);
    mustBeFree(manager, wanted);
    boolean isNamesake = removed.has(login);
    if (isNamesake
        && !wanted.keepsKeys
        && !auth.principal(auth.identity(login, wanted.groups)).isResellerAdmin()) {
      removed.mustHaveNoGrants(manager, login);
    }
    return isNamesake;
  }

  private void mustBeFree(Manager manager, Wanted wanted) throws InterruptedException {
    String login = wanted.login;
    if (auth.isReserved(OwnUsers.tenantOf(login))) {
      throw ApiException.badRequest(
          "The account in "
              + login
              + " must be without the prefix of storage accounts: write main for AUTH_main.");
    }
    if (isConfigured(login)) {
      throw ofFile(login).as(ApiCode.ALREADY_EXISTS);
    }
    users.mustBeNew(login, wanted.groups);
    if (!manager.isOperator()) {
      AccountDirectory.mustBePlain("user", OwnUsers.nameOf(login));
      if (directory.isExternal().test(login) || auth.isOfOwnership(login)) {
        throw ApiException.badRequest(
            login + " is the name of an external user, or is reserved: choose another.");
      }
      users.mustHaveRoom(OwnUsers.tenantOf(login));
    }
    if (wanted.keepsKeys) {
      rights.mustBeOperator(manager, "keep the access keys of an earlier user");
    } else if (keys.hasAny(login)) {
      throw new ApiException(
          409,
          "An earlier user named "
              + login
              + " still has access keys. Revoke them, or give them to the new user with --keep-access-keys (keep_access_keys in the API).");
    }
  }

  private static StoredUsers.Password password(Manager manager, Optional<String> given) {
    return new StoredUsers.Password(given, !manager.by().isResellerAdmin());
  }

  /// Replaces the cluster groups of a user.
  ///
  /// @param keepsKeys whether credentials that others may hold are to get the new rights
  public StoredUser setGroups(Manager manager, String login, List<String> groups, boolean keepsKeys)
      throws InterruptedException {
    manager.audit().changes("user:SetGroups", login).detail("groups", groups);
    StoredUser before = controlled(manager, login);
    mustRegroup(manager, before, groups);
    if (!keepsKeys && !before.groups().containsAll(groups) && keys.hasAny(login)) {
      throw new ApiException(
          409,
          login
              + " has access keys, and whoever holds them would get the rights of the new groups. Revoke the keys, or confirm with --keep-access-keys (keep_access_keys in the API).");
    }
    return users.changeGroups(
        login,
        user -> {
          mustRegroup(manager, user, groups);
          if (!keepsKeys
              && user.hasKeyFromOwner()
              && !withOwnership(user, true).containsAll(groups)) {
            throw new ApiException(
                409,
                "An owner of the account has set the password of "
                    + login
                    + ", and could use it to get the rights of the new groups. Reset the password first, or confirm with --keep-access-keys (keep_access_keys in the API).");
          }
          return groups;
        });
  }

  /// Makes a user an owner of the account, or a plain member: MinIO's `consoleAdmin`. An owner's
  /// access key whose id is the user's name becomes an admin key, unless it is limited.
  ///
  /// @return whether the user was anything else before
  public boolean setOwner(Manager manager, String login, boolean isOwner)
      throws InterruptedException {
    manager.audit().changes("user:SetGroups", login);
    StoredUser before = controlled(manager, login);
    StoredUser after =
        users.changeGroups(
            login,
            user -> {
              List<String> groups = withOwnership(user, isOwner);
              mustRegroup(manager, user, groups);
              return groups;
            });
    manager.audit().detail("groups", after.groups());
    String id = OwnUsers.nameOf(login);
    if (isOwner
        && keys.hasAny(login, key -> key.id().equals(id) && !key.admin() && !key.isLimited())) {
      manager.audit().changes("key:Update", login).detail("admin", true);
      keys.update(
          manager.by(),
          id,
          Optional.empty(),
          key -> key.withAdmin(key.user().equals(login) || key.admin()));
    }
    return !after.groups().equals(before.groups());
  }

  private static List<String> withOwnership(StoredUser user, boolean isOwner) {
    List<String> groups = new ArrayList<>(user.groups());
    groups.remove(AccountPolicies.OWNERS);
    if (isOwner) {
      groups.add(AccountPolicies.OWNERS);
    }
    return groups;
  }

  private void mustRegroup(Manager manager, StoredUser user, List<String> groups) {
    rights.mustControl(manager, user.login(), user.groups());
    rights.mustAssign(manager, user.groups(), groups);
    rights.mustControl(manager, user.login(), groups);
    if (!manager.isOperator() && !groups.containsAll(user.groups())) {
      mustBeAnother(manager, user.login(), "change");
    }
  }

  /// Tokens and sessions with the old password end. So does its use as the secret of the access key
  /// with the user's name.
  ///
  /// @param given empty to have one made
  public NewPassword setPassword(Manager manager, String login, Optional<String> given)
      throws InterruptedException {
    manager.audit().changes("user:SetKey", login);
    controlled(manager, login);
    String next = given.map(StoredUsers::checkedKey).orElseGet(users::newKey);
    Optional<AccessKeys.Made> twin =
        keys.ofName(login, secret -> !secret.equals(next) && users.hasKey(login, secret))
            .filter(one -> !guard.isOfVariables(one.key()));
    // The key comes first: after a failure, the same request can be sent again.
    if (twin.isPresent()) {
      AccessKey key = twin.get().key();
      // The secret of a restricted key must not log in.
      String secret = key.disabled() || key.isLimited() ? users.newKey() : next;
      keys.replaceSecret(login, key.id(), twin.get().secret(), secret);
      manager.audit().changes("key:Update", login);
    }
    StoredUser user =
        users.changeKey(login, password(manager, Optional.of(next)), control(manager)).user();
    Optional<String> doubt = guard.resetsPassword(login);
    if (doubt.isEmpty()) {
      String fate =
          keys.ofName(login, next::equals).isPresent()
              ? " now has this password as its secret."
              : twin.isPresent()
                  ? " now has a secret that nobody knows."
                  : " keeps a secret of its own.";
      doubt = keys.ofName(login, any -> true).map(one -> "The access key " + one.key().id() + fate);
    }
    return new NewPassword(
        new StoredUsers.Made(user, given.isEmpty() ? Optional.of(next) : Optional.empty()), doubt);
  }

  /// Tells whether a user has this password, so that a repeated declaration ends no session. Only
  /// operators learn that of a password that the user may have chosen: guesses are not slowed down
  /// here.
  public boolean hasPassword(Manager manager, String login, String password)
      throws InterruptedException {
    rights.mustOwn(manager, login);
    if (isConfigured(login)) {
      throw ofFile(login);
    }
    if (!manager.isOperator()) {
      controlled(manager, login);
    }
    return (manager.by().isResellerAdmin()
            || keys.hasSecret(login, OwnUsers.nameOf(login), password))
        && users.hasKey(login, password);
  }

  /// Changes the manager's own password, also where it is the secret of the access key with the
  /// user's name, as after `mc admin user add`.
  ///
  /// @param proof checks the old password
  public void changePassword(
      Manager manager, Supplier<ClusterUsers.Found> proof, String old, String next)
      throws InterruptedException {
    String login = manager.by().id();
    manager.audit().changes("user:ChangePassword", login);
    if (!OwnUsers.isOwn(manager.by())) {
      throw new ApiException(
          403, "The cluster stores no password for you: change it at your identity provider.");
    }
    if (isConfigured(login)) {
      throw new ApiException(
          409, login + " is a user of proxy-server.toml: an operator must change that file.");
    }
    StoredUsers.checkedKey(next);
    ClusterUsers.Found user = proof.get();
    Optional<String> doubt = guard.resetsPassword(login);
    if (doubt.isPresent()) {
      throw new ApiException(
          409,
          doubt.get() + " If no server has them any more: martlet users reset-password " + login);
    }
    // The key comes first: after a failure, the same request can be sent again.
    String id = OwnUsers.nameOf(login);
    if (keys.replaceSecret(login, id, old, next)) {
      manager.audit().changes("key:Update", login);
    }
    users.changeOwnKey(user, next);
  }

  public StoredUser setDisabled(Manager manager, String login, boolean disabled)
      throws InterruptedException {
    manager.audit().changes(disabled ? "user:Disable" : "user:Enable", login);
    controlled(manager, login);
    if (disabled) {
      mustBeAnother(manager, login, "disable");
    }
    return users.setDisabled(login, disabled, control(manager));
  }

  public void relabel(Manager manager, String login, UnaryOperator<Labels> change)
      throws InterruptedException {
    manager.audit().changes("user:SetLabels", login);
    controlled(manager, login);
    store(manager, login, change);
  }

  private void store(Manager manager, String login, UnaryOperator<Labels> change)
      throws InterruptedException {
    directory.change(
        manager.in(OwnUsers.tenantOf(login)),
        all -> all.with(Holder.user(login), old -> old.relabelled(change)));
  }

  /// Removes a user with all access keys, memberships and policies, or what an earlier attempt has
  /// left, or what a user of the configuration has left.
  ///
  /// @param isForced see [KeyGuard]; an operator also has an unknown name remembered with it
  public void remove(Manager manager, String login, boolean isForced) throws InterruptedException {
    manager.audit().changes("user:Delete", login);
    rights.mustControl(manager, login, List.of());
    if (!StoredUser.isLogin(login)) {
      throw StoredUsers.unknown(login);
    }
    if (isConfigured(login)) {
      // An entry of the cluster would count again once the configuration has lost the name.
      if (manager.isOperator() && removeHidden(login)) {
        return;
      }
      throw ofFile(login);
    }
    if (!manager.isOperator()) {
      Optional<StoredUsers.Listed> found = users.read(login);
      if (found.isEmpty() && directory.isExternal().test(login)) {
        throw StoredUsers.unknown(login);
      }
      found.map(StoredUsers.Listed::user).ifPresent(control(manager));
      mustBeAnother(manager, login, "remove");
    }
    if (!isForced) {
      guard.mayRemove(login);
    }
    boolean isStored = users.mayHave(login);
    if (isStored) {
      removed.remember(login);
    }
    boolean existed = users.remove(login);
    int revoked = keys.revokeAll(login);
    boolean wasFound = directory.policies().forgetUser(login) || revoked > 0 || existed;
    if (!wasFound && !(isForced && manager.isOperator()) && !removed.wasConfigured(login)) {
      throw StoredUsers.unknown(login);
    }
    if (!isStored) {
      removed.remember(login);
    }
  }

  /// Removes a user whom the same request has created, and leaves its name free.
  public void undoCreation(Manager manager, String login) throws InterruptedException {
    remove(manager, login, false);
    removed.forget(login);
  }

  private boolean removeHidden(String login) throws InterruptedException {
    if (auth.outranksUserOfOwner(login)) {
      keys.revokeAll(login);
    }
    return users.remove(login);
  }

  /// A stored user whom the manager may change.
  private StoredUser controlled(Manager manager, String login) throws InterruptedException {
    rights.mustOwn(manager, login);
    if (isConfigured(login)) {
      throw ofFile(login);
    }
    StoredUser user = users.read(login).orElseThrow(() -> StoredUsers.unknown(login)).user();
    control(manager).accept(user);
    return user;
  }

  /// Also judges the very entry that a change replaces: an operator may just have given it groups.
  private Consumer<StoredUser> control(Manager manager) {
    return user -> rights.mustControl(manager, user.login(), user.groups());
  }

  private static void mustBeAnother(Manager manager, String login, String verb) {
    if (manager.is(login)) {
      throw new ApiException(
          409,
          "You would lock yourself out: another %s must %s %s."
              .formatted(manager.by().isResellerAdmin() ? "operator" : "owner", verb, login));
    }
  }

  private boolean isConfigured(String login) {
    return auth.userKey(login).isPresent();
  }

  private static ApiException ofFile(String login) {
    return new ApiException(
        409, login + " is a user of proxy-server.toml: change that file instead.");
  }
}
