package org.martlet.proxyserver.s3.iam;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.proxyserver.auth.manage.Administration;
import org.martlet.proxyserver.auth.manage.KeyAdministration;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.manage.UserAdministration;
import org.martlet.proxyserver.auth.manage.UserAdministration.User;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.proxyserver.auth.policy.Labels;

/// The actions on users, for one call.
record IamUsers(Administration admin, Manager by, IamForm form, IamResult out) {
  /// Nobody learns the user's password.
  void create() throws InterruptedException {
    admin
        .users()
        .create(
            by, UserAdministration.Wanted.member(login(), Optional.empty(), false, form.labels()));
    get();
  }

  void get() throws InterruptedException {
    User user = namedOrCaller();
    out.within(
        "User",
        () -> {
          out.user(user);
          out.tags(user.labels());
        });
  }

  /// With a `PathPrefix`, a page may be short although more follow.
  void list() throws InterruptedException {
    String prefix = form.pathPrefix();
    UserAdministration.Page page =
        admin.users().list(by, out.paging().after(), out.paging().size());
    out.members(
        "Users",
        page.users().stream().filter(user -> user.labels().path().startsWith(prefix)).toList(),
        out::user);
    out.endPage(page.next());
  }

  void relabel(UnaryOperator<Labels> change) throws InterruptedException {
    admin.users().relabel(by, login(), change);
  }

  /// As at Amazon, only a user who has nothing goes: `force_destroy = false` relies on that.
  void delete() throws InterruptedException {
    admin.rights().mustOwn(by, by.account());
    User user = named();
    mustLack(user, "groups", user.groups());
    mustLack(user, "attached policies", user.policies());
    mustLack(user, "inline policies", admin.policies().inline(by, holder()).keySet());
    Optional<String> after = Optional.of("");
    while (after.isPresent()) {
      KeyAdministration.Page page =
          admin.keys().list(by, user.login(), after.get(), out.paging().size());
      mustLack(user, "access keys", page.keys());
      after = page.next();
    }
    admin.users().remove(by, user.login(), false);
  }

  private static void mustLack(User user, String what, Collection<?> found) {
    if (!found.isEmpty()) {
      throw IamErrors.deleteConflict(
          "The user " + user.name() + " still has " + what + ": remove them first.");
    }
  }

  /// Lists credentials of a kind that nobody has here.
  void listNone(String element) throws InterruptedException {
    namedOrCaller();
    out.names(element, List.of());
  }

  User named() throws InterruptedException {
    return admin.users().get(by, login());
  }

  User namedOrCaller() throws InterruptedException {
    return form.raw().optional("UserName").isPresent()
        ? named()
        : admin.users().get(by, by.by().id());
  }

  Holder holder() {
    return Holder.user(login());
  }

  String login() {
    return by.login(form.name("UserName"));
  }
}
