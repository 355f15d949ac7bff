package org.martlet.proxyserver.auth.policy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import org.martlet.identity.keystone.Keystone;
import org.martlet.proxyserver.auth.Identity;
import org.martlet.proxyserver.auth.KnownUser;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.policy.AccountNumber;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.OwnUsers;

/// Tells the author of a policy where it may not do what it is meant to: the warnings of the
/// document itself, and the names of users, groups, accounts and buckets that mean nothing in this
/// cluster. Accounts have their names as in logins here.
///
/// - Bounds: of a document's buckets and principals, it looks up the first [#MOST_NAMES].
/// - Errors: a `Failure` if a user cannot be looked up now.
/// - Threads: any; blocks.
public final class PolicyWarnings {
  private static final int MOST_NAMES = 50;
  private static final int AT_ONCE = 16;

  private final ReloadableAuth users;
  private final BiPredicate<String, String> storedGroups;
  private final Federation federation;
  private final InfoCache buckets;

  /// What does not exist yet, and counts as if it did.
  ///
  /// @param users their groups by their logins
  public record Planned(Map<String, List<String>> users, Set<String> buckets) {
    public static final Planned NOTHING = new Planned(Map.of(), Set.of());
  }

  /// @param storedGroups whether an account may have a stored user in a group
  public PolicyWarnings(
      ReloadableAuth users,
      BiPredicate<String, String> storedGroups,
      Federation federation,
      InfoCache buckets) {
    this.users = users;
    this.storedGroups = storedGroups;
    this.federation = federation;
    this.buckets = buckets;
  }

  public List<String> ofDocument(String account, IdentityPolicy document, Planned planned)
      throws InterruptedException {
    List<String> warnings = new ArrayList<>(document.warnings());
    document.claims().stream()
        .filter(key -> !federation.providers().carry(key))
        .map(
            key -> "No identity provider gives " + key + ": check its spelling, and policy_claims.")
        .forEach(warnings::add);
    if (document.hasDenial() && !hasMembers(account, account, planned)) {
      warnings.add("The account " + account + " has no users, so the Deny binds nobody.");
    }
    warnings.addAll(
        FewAtOnce.found(
            first(document.deniedBuckets()), AT_ONCE, name -> ofBucket(account, name, planned)));
    return warnings;
  }

  private Optional<String> ofBucket(String account, String name, Planned planned) {
    return planned.buckets.contains(name)
            || mayExist(() -> buckets.containerInfo(users.storageAccount(account), name).exists())
        ? Optional.empty()
        : Optional.of(
            "A Deny names the bucket \"%s\", which %s does not have. Check the name, unless the bucket is yet to come or in another account."
                .formatted(name, account));
  }

  public List<String> ofHolders(
      String account,
      IdentityPolicy document,
      Set<String> logins,
      Set<String> groups,
      Planned planned)
      throws InterruptedException {
    List<String> warnings =
        new ArrayList<>(
            FewAtOnce.found(logins, AT_ONCE, login -> ofUser(login, document, planned)));
    if (Keystone.isId(account) && !Set.of(account, AccountPolicies.OWNERS).containsAll(groups)) {
      warnings.add(
          "Roles of Keystone are no groups. Its users are in the group "
              + account
              + ", and the owners in .admin.");
    }
    if (document.hasDenial()) {
      for (String group : first(groups)) {
        if (users.principal(users.identity(account + ":", List.of(group))).isResellerAdmin()) {
          warnings.add("The users in " + group + " are operators: the Deny does not bind them.");
        } else if (!hasMembers(account, group, planned)) {
          warnings.add(
              "No user of %s is in the group \"%s\", so the Deny binds nobody there."
                  .formatted(account, group));
        }
      }
    }
    return warnings;
  }

  private Optional<String> ofUser(String login, IdentityPolicy document, Planned planned) {
    Optional<Principal> user = identity(login, planned).map(users::principal);
    if (user.isEmpty()) {
      return Optional.of(
          "The cluster has no user "
              + login
              + " of its own. Check the name, unless it is that of an external user.");
    }
    if (user.get().isResellerAdmin()) {
      return Optional.of(login + " is an operator: attached policies have no effect.");
    }
    return users.owns(user.get(), login) && !document.hasDenial()
        ? Optional.of(
            login + " owns the account, and keeps all rights: only a Deny takes any away.")
        : Optional.empty();
  }

  /// @param by learns nothing about the users of accounts that it does not manage
  List<String> ofBucketPolicy(Principal by, String owner, BucketPolicy policy, Planned planned) {
    List<String> warnings = new ArrayList<>(policy.warnings());
    for (String written : first(policy.deniedNames())) {
      String name =
          written.replaceFirst(
              "^" + AccountNumber.of(owner) + "(?=:|$)", Matcher.quoteReplacement(owner));
      if ((!name.contains(":") || by.readsAllAccounts() || users.owns(by, name))
          && !meansAnybody(name, planned)) {
        warnings.add("A Deny names \"" + name + "\", which is no user, group or account here.");
      } else if (name.contains(":") && !users.owns(by, name) && !by.readsAllAccounts()) {
        String account = OwnUsers.tenantOf(name);
        if (!meansAnybody(account, planned)) {
          warnings.add("A Deny names \"" + name + "\", but there is no account " + account + ".");
        }
      }
    }
    return warnings;
  }

  private boolean meansAnybody(String name, Planned planned) {
    String account = OwnUsers.tenantOf(name);
    if (AccountNumber.isOne(account)
        || Keystone.isId(account.substring(account.indexOf('_') + 1))
        || federation.mayMeanAnybody(name)
        || planned.users.keySet().stream()
            .flatMap(login -> identity(login, planned).stream())
            .anyMatch(user -> isCalled(user, name))) {
      return true;
    }
    String login = name.contains(":") ? name.substring(account.indexOf('_') + 1) : "";
    return login.isEmpty()
        ? users.mayMeanAnybody(name)
        : users.user(name).isPresent()
            || users.user(login).filter(user -> user.account().equals(account)).isPresent();
  }

  private boolean isCalled(Identity user, String name) {
    return user.groups().contains(name) || users.principal(user).accounts().contains(name);
  }

  private Optional<Identity> identity(String login, Planned planned) {
    List<String> groups = planned.users.get(login);
    return groups == null
        ? users.user(login).map(KnownUser::identity)
        : Optional.of(users.identity(login, groups));
  }

  /// @param group the account's own name stands for all its users
  private boolean hasMembers(String account, String group, Planned planned) {
    String name = group.equals(AccountPolicies.OWNERS) ? users.storageAccount(account) : group;
    BiPredicate<String, List<String>> isMember =
        (login, groups) ->
            OwnUsers.tenantOf(login).equals(account)
                && users.identity(login, groups).groups().contains(name);
    return Keystone.isId(account)
        || has(planned.users, isMember)
        || has(users.configuredGroups(), isMember)
        || federation.providers().rules().values().stream()
            .flatMap(rules -> rules.rules().stream())
            .anyMatch(rule -> isMember.test(rule.account(), rule.groups()))
        || mayExist(() -> storedGroups.test(account, group));
  }

  /// An outage elsewhere must not keep a `Deny` from being stored.
  private static boolean mayExist(BooleanSupplier lookup) {
    try {
      return lookup.getAsBoolean();
    } catch (Failure unknown) {
      return true;
    }
  }

  private static boolean has(
      Map<String, List<String>> groupsByLogin, BiPredicate<String, List<String>> wanted) {
    return groupsByLogin.entrySet().stream()
        .anyMatch(user -> wanted.test(user.getKey(), user.getValue()));
  }

  private static List<String> first(Collection<String> names) {
    return names.stream().limit(MOST_NAMES).toList();
  }
}
