package org.martlet.proxyserver.auth.manage;

import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultimap;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.policy.AccountPolicies;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.proxyserver.auth.policy.IdentityPolicies;
import org.martlet.proxyserver.auth.policy.PolicyNames;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.rights.OwnUsers;

/// Finds the users and groups of an account, wherever they are defined, and reads and changes the
/// entry with its policies and groups.
record AccountDirectory(
    StoredUsers users,
    ReloadableAuth auth,
    IdentityPolicies policies,
    Predicate<String> isExternal,
    ManagerRights rights,
    InstantSource clock) {
  /// None of these means anything else in an ACL or a policy.
  private static final Pattern PLAIN_NAME = Pattern.compile("[\\w+=@-][\\w+=.@-]{0,127}");

  static void mustBePlain(String kind, String name) {
    if (!PLAIN_NAME.matcher(name).matches()) {
      throw ApiException.badRequest(
          "The name of a "
              + kind
              + " has 1 to 128 letters, digits and characters of _+=.@-, and does not begin with a dot.");
    }
  }

  Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }

  AccountPolicies read(Manager manager) throws InterruptedException {
    rights.mustRead(manager, manager.account());
    return policies.read(manager.account());
  }

  /// @param change may run several times
  AccountPolicies change(Manager manager, UnaryOperator<AccountPolicies> change)
      throws InterruptedException {
    String account = manager.account();
    rights.mustOwn(manager, account);
    return policies.change(
        account,
        before -> {
          AccountPolicies next = change.apply(before);
          if (manager.by().tenant().equals(account)
              && next.of(manager.by(), auth.storageAccount(account)).restricts()) {
            throw new ApiException(
                409,
                "This would put you under a Deny, and you could not undo it: ask another owner or an operator.");
          }
          return next;
        });
  }

  /// Refuses a user or a group that is missing, or that the manager may not give policies or
  // groups.
  void mustManage(Manager manager, Holder holder) throws InterruptedException {
    rights.mustOwn(manager, manager.account());
    mustExist(manager, holder);
    if (holder.isUser()) {
      rights.mustSpareOperator(manager, holder.name());
    }
  }

  void mustExist(Manager manager, Holder holder) throws InterruptedException {
    String name = holder.name();
    if (holder.isUser()) {
      if (!name.startsWith(manager.login(""))
          || !PolicyNames.isName(name)
          || (auth.user(name).isEmpty() && !isExternal.test(name))) {
        throw new ApiException(
            ApiCode.NO_SUCH_USER,
            "The account " + manager.account() + " has no user " + name + ".");
      }
    } else if (!hasGroup(manager, name)) {
      throw noSuchGroup(name);
    }
  }

  boolean hasGroup(Manager manager, String name) throws InterruptedException {
    return isOrdinary(manager.account(), name)
        && (read(manager).groups().contains(name)
            || clusterGroups(manager.account()).containsKey(name));
  }

  static ApiException noSuchGroup(String name) {
    return new ApiException(ApiCode.NO_SUCH_GROUP, "The account has no group " + name + ".");
  }

  /// Whether a group is more than a name for the account, a user, owners or operators.
  boolean isOrdinary(String account, String group) {
    return !group.equals(account) && !group.startsWith(account + ":") && !auth.isOfOwnership(group);
  }

  /// The logins of the account by the groups that operators have given them.
  SetMultimap<String, String> clusterGroups(String account) throws InterruptedException {
    SetMultimap<String, String> members = TreeMultimap.create();
    Map<String, List<String>> groups = new HashMap<>();
    users.ofAccount(account).forEach(user -> groups.put(user.login(), user.groups()));
    groups.putAll(configured(account));
    groups.forEach((login, names) -> names.forEach(name -> members.put(name, login)));
    return members;
  }

  /// The groups of the users of `proxy-server.toml`.
  ///
  /// @param whose a login, an account, or nothing for all
  Map<String, List<String>> configured(String whose) {
    return Maps.filterKeys(
        auth.configuredGroups(),
        login -> List.of("", login, OwnUsers.tenantOf(login)).contains(whose));
  }
}
