package org.martlet.proxyserver.auth;

import com.google.common.collect.Maps;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.storageservice.rights.OwnUsers;

/// All users who may log in: those of the configuration, and those that the cluster stores. If both
/// have a name, the configuration counts.
///
/// - Errors: a [org.martlet.storageservice.container.Failure] if a stored user cannot be
///   looked up now.
/// - Threads: any; blocks for stored users.
final class UserDirectory {
  /// Replaces the key of a user that does not exist, so that the comparison takes equally long.
  private static final byte[] NO_KEY = new byte[32];

  private final Map<String, TempAuthUser> configured;
  private final ClusterUsers stored;
  private final List<String> accountPrefixes;

  /// @param accountPrefixes the beginnings of account names, e.g. `AUTH_`
  UserDirectory(List<TempAuthUser> configured, ClusterUsers stored, List<String> accountPrefixes) {
    this.configured =
        configured.stream()
            .collect(Collectors.toUnmodifiableMap(TempAuthUser::login, Function.identity()));
    this.stored = stored;
    this.accountPrefixes = accountPrefixes;
  }

  Optional<TempAuthUser> configured(String login) {
    return Optional.ofNullable(configured.get(login));
  }

  Map<String, List<String>> configuredGroups() {
    return new TreeMap<>(Maps.transformValues(configured, TempAuthUser::groups));
  }

  Optional<KnownUser> find(String login) {
    Optional<KnownUser> user = configured(login).map(this::known);
    return user.isPresent() ? user : stored.find(login).map(this::known);
  }

  boolean outranksUserOfOwner(String login) {
    return configured(login)
        .filter(user -> !Set.of(".admin").containsAll(user.groups()))
        .flatMap(user -> stored.find(login))
        .filter(ClusterUsers.Found::hasKeyFromOwner)
        .isPresent();
  }

  /// The account of all users, unless they have several.
  Optional<String> onlyAccount() {
    Set<String> accounts = new HashSet<>();
    configured.values().forEach(user -> accounts.add(user.account()));
    if (accounts.size() < 2) {
      accounts.addAll(stored.firstTwoAccounts());
    }
    return accounts.size() == 1 ? accounts.stream().findFirst() : Optional.empty();
  }

  /// The login for a name that may lack its account.
  String qualified(String name) {
    return name.isEmpty() || name.contains(":")
        ? name
        : onlyAccount().map(account -> account + ":" + name).orElse(name);
  }

  /// Whether a name in an ACL may mean any user: as a login, an account, the owners of an account,
  /// or another group.
  boolean mayMeanAnybody(String name) {
    if (configured.values().stream()
        .anyMatch(user -> identity(user.login(), user.groups()).groups().contains(name))) {
      return true;
    }
    if (name.contains(":") && stored.latest(name).isPresent()) {
      return true;
    }
    return stored.hasAccount(name)
        || accountPrefixes.stream()
            .anyMatch(
                prefix ->
                    name.startsWith(prefix) && stored.hasAccount(name.substring(prefix.length())))
        || stored.mayHaveGroup(name);
  }

  /// The identity of a stored user, if the user is enabled and the key has not changed.
  Optional<Identity> identity(String login, String mark) {
    Predicate<KnownUser> isSame =
        user -> user.isStored() && !user.isDisabled() && user.mark().equals(mark);
    return find(login)
        .filter(isSame)
        // Another proxy may have given the user a new key a moment ago.
        .or(
            () ->
                configured.containsKey(login)
                    ? Optional.empty()
                    : stored.latest(login).map(this::known).filter(isSame))
        .map(KnownUser::identity);
  }

  /// The user with one of these logins and one of these keys. Every failure takes the same time,
  /// whether or not the user exists, and wherever.
  Optional<KnownUser> logIn(Collection<String> logins, Collection<String> keys) {
    Optional<KnownUser> user = logInConfigured(logins, keys);
    for (String login : logins) {
      for (String key : keys) {
        if (user.isEmpty()) {
          user =
              stored
                  .check(login, key)
                  .filter(found -> !found.isDisabled() && !configured.containsKey(login))
                  .map(this::known);
        }
      }
    }
    return user;
  }

  /// The configured user with one of these logins and one of these keys. This is fast.
  Optional<KnownUser> logInConfigured(Collection<String> logins, Collection<String> keys) {
    TempAuthUser found = null;
    for (String login : logins) {
      TempAuthUser user = configured.get(login);
      byte[] wanted = user == null ? NO_KEY : user.key().getBytes(StandardCharsets.UTF_8);
      boolean same = false;
      for (String key : keys) {
        // The time of this comparison depends on the client's key, not on the right one.
        same |= MessageDigest.isEqual(key.getBytes(StandardCharsets.UTF_8), wanted);
      }
      found = found == null && same ? user : found;
    }
    return Optional.ofNullable(found).map(this::known);
  }

  private KnownUser known(TempAuthUser user) {
    return new KnownUser(
        user.login(),
        identity(user.login(), user.groups()),
        user.storageAccount(accountPrefixes.getFirst()),
        user.key(),
        false);
  }

  private KnownUser known(ClusterUsers.Found user) {
    return new KnownUser(
        user.login(),
        identity(user.login(), user.groups()),
        accountPrefixes.getFirst() + OwnUsers.tenantOf(user.login()),
        user.mark(),
        true,
        user.isDisabled());
  }

  Identity identity(String login, List<String> of) {
    String account = OwnUsers.tenantOf(login);
    Set<String> groups = new HashSet<>(of);
    groups.add(account);
    groups.add(login);
    if (groups.remove(".admin")) {
      accountPrefixes.forEach(prefix -> groups.add(prefix + account));
    }
    return new Identity(login, groups);
  }
}
