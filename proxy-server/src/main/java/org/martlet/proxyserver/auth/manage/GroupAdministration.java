package org.martlet.proxyserver.auth.manage;

import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.martlet.proxyserver.auth.KnownUser;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.policy.AccountPolicies;
import org.martlet.proxyserver.auth.policy.DisabledGroups;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.proxyserver.auth.policy.Labels;
import org.martlet.proxyserver.auth.policy.Profile;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.AccountNumber;

/// The groups of [Administration], in the manager's account. A membership that is made here counts
/// only in that account. Members by a cluster group of the same name are shown with them.
public final class GroupAdministration {
  private static final int MAX_NAME = 128;

  private final AccountDirectory directory;
  private final DisabledGroups disabled;
  private final StoredUsers users;
  private final ReloadableAuth auth;
  private final ManagerRights rights;

  /// @param members their logins, sorted
  /// @param created the epoch for a group that only users or attachments name
  /// @param locksOut whether it is disabled so that its members are refused everything
  /// @param policies the attached ones
  /// @param inline the names of its own policies
  public record Group(
      String name,
      List<String> members,
      Instant created,
      boolean disabled,
      boolean locksOut,
      Labels labels,
      List<String> policies,
      Set<String> inline) {}

  GroupAdministration(
      AccountDirectory directory,
      DisabledGroups disabled,
      StoredUsers users,
      ReloadableAuth auth,
      ManagerRights rights) {
    this.directory = directory;
    this.disabled = disabled;
    this.users = users;
    this.auth = auth;
    this.rights = rights;
  }

  /// Sorted by name.
  public List<Group> list(Manager manager) throws InterruptedException {
    AccountPolicies all = directory.read(manager);
    SetMultimap<String, String> ofCluster = directory.clusterGroups(manager.account());
    Set<String> off = disabled.read(manager.account());
    Set<String> locking = off.isEmpty() ? off : disabled.readLockedOut(manager.account());
    List<Group> groups = new ArrayList<>();
    for (String name : new TreeSet<>(Sets.union(all.groups(), ofCluster.keySet()))) {
      if (directory.isOrdinary(manager.account(), name)) {
        Profile profile = all.profile(Holder.group(name));
        groups.add(
            new Group(
                name,
                Sets.union(profile.members(), ofCluster.get(name)).stream().sorted().toList(),
                profile.created(),
                off.contains(name),
                locking.contains(name),
                profile.labels(),
                all.attachedTo(Holder.group(name)),
                profile.inline().keySet()));
      }
    }
    return groups;
  }

  public Group get(Manager manager, String name) throws InterruptedException {
    return list(manager).stream()
        .filter(group -> group.name.equals(name))
        .findFirst()
        .orElseThrow(() -> AccountDirectory.noSuchGroup(name));
  }

  /// Refuses a group that is missing, without a search for all its members.
  public void mustExist(Manager manager, String name) throws InterruptedException {
    directory.mustExist(manager, Holder.group(name));
  }

  /// The names of the disabled groups, sorted.
  public Set<String> disabled(Manager manager) throws InterruptedException {
    rights.mustRead(manager, manager.account());
    return disabled.read(manager.account());
  }

  /// Makes a group without members. Of several requests for one name, one succeeds.
  public Group create(Manager manager, String name, Labels labels) throws InterruptedException {
    manager.changes("group:Create", name);
    rights.mustOwn(manager, manager.account());
    mustBeUsable(manager, name);
    boolean isOfCluster = directory.clusterGroups(manager.account()).containsKey(name);
    directory.change(
        manager,
        all -> {
          if (isOfCluster || all.groups().contains(name)) {
            throw new ApiException(
                ApiCode.ALREADY_EXISTS, "The account has a group " + name + " already.");
          }
          return all.with(Holder.group(name), none -> Profile.of(directory.now(), labels));
        });
    return get(manager, name);
  }

  private void mustBeUsable(Manager manager, String name) {
    AccountDirectory.mustBePlain("group", name);
    if (!directory.isOrdinary(manager.account(), name) || AccountNumber.isOne(name)) {
      throw ApiException.badRequest(
          name + " stands for an account or its owners: choose another name for the group.");
    }
  }

  public void relabel(Manager manager, String name, UnaryOperator<Labels> change)
      throws InterruptedException {
    manager.changes("group:SetLabels", name);
    directory.mustManage(manager, Holder.group(name));
    directory.change(manager, all -> all.with(Holder.group(name), old -> old.relabelled(change)));
  }

  /// Adds users, unless they are members. Makes the group if it is missing.
  public void addMembers(Manager manager, String name, Set<String> logins)
      throws InterruptedException {
    manager.changes("group:AddMembers", name).detail("users", logins);
    mustTake(manager, name, logins);
    directory.change(
        manager,
        all ->
            all.with(
                Holder.group(name),
                old ->
                    (all.groups().contains(name) ? old : Profile.of(directory.now(), Labels.NONE))
                        .withMembers(Sets.union(old.members(), logins))));
  }

  /// Refuses what [#addMembers] would refuse.
  public void mustTake(Manager manager, String name, Set<String> logins)
      throws InterruptedException {
    rights.mustOwn(manager, manager.account());
    mustBeUsable(manager, name);
    for (String login : logins) {
      directory.mustManage(manager, Holder.user(login));
    }
    if (logins.contains(manager.by().id())
        && !manager.by().isResellerAdmin()
        && disabled.readLockedOut(manager.account()).contains(name)) {
      throw new ApiException(409, "You would lock yourself out: " + name + " is disabled.");
    }
  }

  /// Takes users out, if they are members. For a cluster group, that takes an operator.
  public void removeMembers(Manager manager, String name, Set<String> logins)
      throws InterruptedException {
    manager.changes("group:RemoveMembers", name).detail("users", logins);
    Holder group = Holder.group(name);
    directory.mustManage(manager, group);
    Set<String> members = directory.read(manager).profile(group).members();
    List<String> ofCluster = new ArrayList<>();
    for (String login : logins) {
      // A member may have left the configuration.
      if (!members.contains(login)) {
        directory.mustExist(manager, Holder.user(login));
      }
      rights.mustSpareOperator(manager, login);
      Optional<KnownUser> user =
          auth.user(login).filter(one -> one.identity().groups().contains(name));
      if (user.isPresent()) {
        mustLeaveClusterGroup(manager, user.get(), name);
        ofCluster.add(login);
      }
    }
    directory.change(
        manager,
        all -> all.with(group, old -> old.withMembers(Sets.difference(old.members(), logins))));
    for (String login : ofCluster) {
      users.changeGroups(
          login, user -> user.groups().stream().filter(other -> !other.equals(name)).toList());
    }
  }

  /// Another account may have a `Deny` for the group.
  private static void mustLeaveClusterGroup(Manager manager, KnownUser user, String name) {
    if (!manager.by().isResellerAdmin()) {
      throw new ApiException(
          403,
          "An operator has put %s into the cluster group %s, and only an operator can undo that."
              .formatted(user.login(), name));
    }
    if (!user.isStored()) {
      throw new ApiException(
          409, user.login() + " is a user of proxy-server.toml: change that file instead.");
    }
  }

  /// Removes a group that has no members, with its attachments and inline policies.
  public void remove(Manager manager, String name) throws InterruptedException {
    manager.changes("group:Delete", name);
    Holder group = Holder.group(name);
    directory.mustManage(manager, group);
    boolean isOfCluster = directory.clusterGroups(manager.account()).containsKey(name);
    directory.change(
        manager,
        all -> {
          if (isOfCluster || !all.profile(group).members().isEmpty()) {
            throw new ApiException(
                ApiCode.IN_USE, "The group " + name + " has members: take them out first.");
          }
          return all.without(group);
        });
    // As at MinIO, a new group of the name locks nobody out. But a provider may have members in
    // it, so only an operator's removal ends that.
    if (manager.by().isResellerAdmin()
        && disabled.readLockedOut(manager.account()).contains(name)) {
      disabled.set(manager.account(), name, false);
    }
  }

  /// Only for operators: an owner could get back what a cluster group has in other accounts.
  public void setDisabled(Manager manager, String name, boolean isDisabled)
      throws InterruptedException {
    mustSwitch(manager, name, isDisabled);
    disabled.set(manager.account(), name, isDisabled);
  }

  /// Disables a group so that its members are refused everything, until it is enabled.
  public void lockOut(Manager manager, String name) throws InterruptedException {
    mustSwitch(manager, name, true);
    manager.audit().detail("locks_out", true);
    disabled.lockOut(manager.account(), name);
  }

  private void mustSwitch(Manager manager, String name, boolean isDisabled) {
    manager.changes(isDisabled ? "group:Disable" : "group:Enable", name);
    rights.mustReach(manager, manager.account());
    if (!manager.by().isResellerAdmin()) {
      throw new ApiException(403, "Only members of .reseller_admin may disable and enable groups.");
    }
    if (isDisabled) {
      mustBeOrdinary(name, manager.account());
    }
  }

  private void mustBeOrdinary(String group, String account) {
    if (group.isEmpty()
        || group.length() > MAX_NAME
        || group.chars().anyMatch(Character::isISOControl)) {
      throw ApiException.badRequest(
          "The name of a group must be one line of 1 to " + MAX_NAME + " characters.");
    }
    if (group.equals(account) || group.startsWith(account + ":")) {
      throw ApiException.badRequest(
          group + " names the account or a user, not a group: disable the users.");
    }
    if (auth.isOfOwnership(group)) {
      throw ApiException.badRequest(
          group
              + " is one of the groups that make owners and operators, which cannot be disabled:"
              + " disable its members, or change their groups.");
    }
  }
}
