package org.martlet.proxyserver.auth.manage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.martlet.proxyserver.auth.policy.AccountPolicies;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.proxyserver.auth.policy.IdentityPolicies;
import org.martlet.proxyserver.auth.policy.Labels;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.IdentityPolicy;

/// The identity policies of [Administration], in the manager's account.
public final class PolicyAdministration {
  private final AccountDirectory directory;
  private final IdentityPolicies stored;
  private final ManagerRights rights;

  PolicyAdministration(AccountDirectory directory, IdentityPolicies stored, ManagerRights rights) {
    this.directory = directory;
    this.stored = stored;
    this.rights = rights;
  }

  /// Sorted by name, with the built-in ones.
  public Map<String, NamedPolicy> list(Manager manager) throws InterruptedException {
    return directory.read(manager).all();
  }

  public NamedPolicy get(Manager manager, String name) throws InterruptedException {
    return directory.read(manager).get(name);
  }

  /// Creates or replaces a policy.
  public NamedPolicy put(Manager manager, String name, IdentityPolicy document)
      throws InterruptedException {
    return write(manager, name, document, all -> all.set(name, document, directory.now()));
  }

  /// Of several requests for one name, one succeeds.
  public NamedPolicy create(Manager manager, String name, IdentityPolicy document, Labels labels)
      throws InterruptedException {
    return write(
        manager,
        name,
        document,
        all -> {
          if (all.all().containsKey(name)) {
            throw new ApiException(
                ApiCode.ALREADY_EXISTS, "The account has a policy " + name + " already.");
          }
          return all.set(name, document, directory.now()).relabel(name, none -> labels);
        });
  }

  /// Gives a policy that exists its next version.
  public NamedPolicy replace(Manager manager, String name, IdentityPolicy document)
      throws InterruptedException {
    return write(
        manager,
        name,
        document,
        all -> {
          all.get(name);
          return all.set(name, document, directory.now());
        });
  }

  private NamedPolicy write(
      Manager manager, String name, IdentityPolicy document, UnaryOperator<AccountPolicies> change)
      throws InterruptedException {
    manager.changes("policy:Put", NamedPolicy.checkedName(name)).document(document.text());
    return directory.change(manager, change).get(name);
  }

  public void relabel(Manager manager, String name, UnaryOperator<Labels> change)
      throws InterruptedException {
    manager.changes("policy:SetLabels", name);
    directory.change(manager, all -> all.relabel(name, change));
  }

  /// Removes a policy that is not attached.
  public void remove(Manager manager, String name) throws InterruptedException {
    manager.changes("policy:Delete", name);
    directory.change(manager, all -> all.remove(name));
  }

  /// Replaces the account's entry with an empty one, if it cannot be read.
  public void reset(Manager manager) throws InterruptedException {
    manager.changes("policy:Reset", "");
    rights.mustBeOperator(manager, "reset the policies of an account");
    stored.reset(manager.account());
  }

  /// Attaches or detaches one policy. Users and groups need not exist: they may be a provider's, or
  /// yet to come.
  public NamedPolicy setAttached(
      Manager manager, String name, Set<String> logins, Set<String> groups, boolean attaches)
      throws InterruptedException {
    manager
        .changes(attaches ? "policy:Attach" : "policy:Detach", name)
        .detail("users", logins)
        .detail("groups", groups);
    logins.forEach(login -> rights.mustSpareOperator(manager, login));
    return directory
        .change(
            manager,
            all -> attaches ? all.attach(name, logins, groups) : all.detach(name, logins, groups))
        .get(name);
  }

  /// Attaches all of these policies to a user or a group that exists, or none.
  ///
  /// @return those that were not attached before
  public List<String> attach(Manager manager, Holder holder, List<String> names)
      throws InterruptedException {
    return change(manager, holder, names, true);
  }

  /// @return those that were attached
  public List<String> detach(Manager manager, Holder holder, List<String> names)
      throws InterruptedException {
    return change(manager, holder, names, false);
  }

  private List<String> change(Manager manager, Holder holder, List<String> names, boolean attaches)
      throws InterruptedException {
    changes(manager, attaches ? "policy:Attach" : "policy:Detach", String.join(",", names), holder);
    List<String> changed = new ArrayList<>();
    directory.change(
        manager,
        before -> {
          changed.clear();
          AccountPolicies all = before;
          for (String name : names) {
            if (all.get(name).isAttachedTo(holder) != attaches) {
              changed.add(name);
              all =
                  attaches
                      ? all.attach(name, holder.users(), holder.groups())
                      : all.detach(name, holder.users(), holder.groups());
            }
          }
          return all;
        });
    return changed;
  }

  /// The names of the policies of a user or a group, sorted.
  public List<String> attachedTo(Manager manager, Holder holder) throws InterruptedException {
    return read(manager, holder).attachedTo(holder);
  }

  /// The inline policies of a user or a group, sorted by name.
  public Map<String, IdentityPolicy> inline(Manager manager, Holder holder)
      throws InterruptedException {
    return read(manager, holder).profile(holder).inline();
  }

  public IdentityPolicy inline(Manager manager, Holder holder, String name)
      throws InterruptedException {
    return read(manager, holder).profile(holder).policy(name);
  }

  public void putInline(Manager manager, Holder holder, String name, IdentityPolicy document)
      throws InterruptedException {
    changes(manager, "policy:PutInline", NamedPolicy.checkedName(name), holder);
    manager.audit().document(document.text());
    directory.change(manager, all -> all.with(holder, old -> old.withPolicy(name, document)));
  }

  public void removeInline(Manager manager, Holder holder, String name)
      throws InterruptedException {
    changes(manager, "policy:DeleteInline", name, holder);
    directory.change(manager, all -> all.with(holder, old -> old.withoutPolicy(name)));
  }

  private AccountPolicies read(Manager manager, Holder holder) throws InterruptedException {
    AccountPolicies all = directory.read(manager);
    directory.mustExist(manager, holder);
    return all;
  }

  private void changes(Manager manager, String action, String name, Holder holder)
      throws InterruptedException {
    manager.changes(action, name).detail(holder.isUser() ? "users" : "groups", holder.name());
    directory.mustManage(manager, holder);
  }
}
