package org.martlet.proxyserver.auth.manage;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.proxyserver.auth.Identity;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.policy.AccountPolicies;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.OwnUsers;

/// Who may administer what. Each method returns, or throws an [ApiException] with the status 403.
public final class ManagerRights {
  private final ReloadableAuth users;

  ManagerRights(ReloadableAuth users) {
    this.users = users;
  }

  /// Lets owners and operators pass, also read-only ones.
  ///
  /// @param whose a login, an account, or nothing for all accounts
  public void mustRead(Manager manager, String whose) {
    if (!manager.by().readsAllAccounts() || !manager.reaches(whose)) {
      mustOwn(manager, whose);
    }
  }

  /// Lets owners and operators pass.
  public void mustOwn(Manager manager, String whose) {
    mustReach(manager, whose);
    if (!users.owns(manager.by(), whose)) {
      throw denied(
          whose.isEmpty()
              ? "Only members of .reseller_admin may manage the users of all accounts: name your account."
              : "Only operators, and owners of %s who are under no Deny, may manage its policies, users and groups."
                  .formatted(OwnUsers.tenantOf(whose)));
    }
  }

  void mustReach(Manager manager, String whose) {
    if (!manager.reaches(whose)) {
      throw denied("This API acts only in your own account, " + manager.by().tenant() + ".");
    }
  }

  void mustBeOperator(Manager manager, String deed) {
    if (!manager.isOperator()) {
      throw denied(
          "Only members of .reseller_admin may "
              + deed
              + (manager.isConfined() ? ", with the command martlet." : "."));
    }
  }

  /// To create or change a user takes all the rights that the user has, since it gives the means to
  /// act as that user.
  void mustControl(Manager manager, String login, List<String> groups) {
    mustOwn(manager, login);
    Identity user = users.identity(login, groups);
    mustSpareOperator(manager, user);
    Principal by = manager.by();
    if (by.isResellerAdmin()) {
      return;
    }
    if (!OwnUsers.isOwn(by)) {
      throw denied(
          "Users of an external provider cannot manage local users, which would outlast their rights there: ask an operator.");
    }
    if (!by.groups().containsAll(Sets.difference(user.groups(), Set.of(login)))) {
      throw denied(login + " has rights that you lack, or would get them: ask an operator.");
    }
  }

  /// The groups in a user's entry count in all accounts, so owners decide only about `.admin`.
  void mustAssign(Manager manager, List<String> before, List<String> after) {
    if (!manager.isOperator()
        && !Set.of(AccountPolicies.OWNERS)
            .containsAll(Sets.symmetricDifference(Set.copyOf(before), Set.copyOf(after)))) {
      throw denied(
          "Only members of .reseller_admin may give or take cluster groups other than .admin. Use a group of the account: martlet groups add GROUP USER");
    }
  }

  void mustSpareOperator(Manager manager, String login) {
    if (manager.isConfined()) {
      users.user(login).ifPresent(user -> mustSpareOperator(manager, user.identity()));
    }
  }

  /// To end or change the key of a local user takes the right to make it. External users have
  /// groups from their provider, so of those only operators are out of an owner's reach.
  ///
  /// @param holder empty if the user is gone
  void mustControlKeysOf(Manager manager, Optional<Principal> holder) {
    Principal user = holder.filter(one -> !manager.is(one.id())).orElse(null);
    if (user == null || manager.isOperator()) {
      return;
    }
    boolean isAbove =
        user.readsAllAccounts()
            || users.user(user.id()).filter(one -> !users.mayActAs(manager.by(), one)).isPresent();
    if (isAbove) {
      throw denied(
          user.id()
              + " has rights that you lack: only that user or an operator can change these keys.");
    }
  }

  private void mustSpareOperator(Manager manager, Identity user) {
    if (manager.isConfined() && users.principal(user).readsAllAccounts()) {
      throw denied(
          "This API neither makes nor changes an operator, such as "
              + user.user()
              + ": use the command martlet.");
    }
  }

  private static ApiException denied(String why) {
    return new ApiException(ApiCode.ACCESS_DENIED, why);
  }
}
