package org.martlet.proxyserver.s3.iam;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.auth.manage.Administration;
import org.martlet.proxyserver.auth.manage.GroupAdministration.Group;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.manage.UserAdministration;
import org.martlet.proxyserver.auth.manage.UserAdministration.User;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.proxyserver.auth.policy.Labels;

/// The actions on groups, for one call.
record IamGroups(Administration admin, Manager by, IamForm form, IamResult out) {

  void create() throws InterruptedException {
    Group group = admin.groups().create(by, name(), form.labels());
    out.within("Group", () -> show(group));
  }

  void get() throws InterruptedException {
    Group group = named();
    Paging.Slice<String> page = out.paging().of(group.members(), login -> login);
    Map<String, User> local = stored(Set.copyOf(page.items()));
    out.within("Group", () -> show(group));
    out.members(
        "Users",
        page.items(),
        login ->
            Optional.ofNullable(local.get(login))
                .ifPresentOrElse(out::user, () -> out.user(login, Labels.NONE, Instant.EPOCH)));
    out.endPage(page.next());
  }

  /// Those of these users that the cluster stores. To get them one by one would read all the
  /// account's policies for each.
  private Map<String, User> stored(Set<String> logins) throws InterruptedException {
    Map<String, User> found = new HashMap<>();
    Optional<String> after = Optional.of("");
    while (after.isPresent() && found.size() < logins.size()) {
      UserAdministration.Page page = admin.users().list(by, after.get(), Paging.FIRST.size());
      page.users().stream()
          .filter(user -> logins.contains(user.login()))
          .forEach(user -> found.put(user.login(), user));
      after = page.next();
    }
    return found;
  }

  void list() throws InterruptedException {
    String prefix = form.pathPrefix();
    listThose(group -> group.labels().path().startsWith(prefix));
  }

  void listFor(User user) throws InterruptedException {
    listThose(group -> user.groups().contains(group.name()));
  }

  private void listThose(Predicate<Group> wanted) throws InterruptedException {
    out.page(
        "Groups",
        admin.groups().list(by).stream().filter(wanted).toList(),
        Group::name,
        this::show);
  }

  void update() throws InterruptedException {
    admin.groups().relabel(by, name(), form.moving("GroupName"));
  }

  /// A misspelled name must not make a group.
  void add(String login) throws InterruptedException {
    admin.groups().mustExist(by, name());
    admin.groups().addMembers(by, name(), Set.of(login));
  }

  void remove(String login) throws InterruptedException {
    admin.groups().removeMembers(by, name(), Set.of(login));
  }

  void delete() throws InterruptedException {
    if (!named().policies().isEmpty() || !admin.policies().inline(by, holder()).isEmpty()) {
      throw IamErrors.deleteConflict(
          "The group " + name() + " still has policies: remove them first.");
    }
    admin.groups().remove(by, name());
  }

  Holder holder() {
    return Holder.group(name());
  }

  private Group named() throws InterruptedException {
    return admin.groups().get(by, name());
  }

  private String name() {
    return form.name("GroupName");
  }

  private void show(Group group) {
    out.xml()
        .element("GroupName", group.name())
        .element("GroupId", group.name())
        .element("Arn", out.arns().ofGroup(group.name(), group.labels()))
        .element("Path", group.labels().path())
        .element("CreateDate", group.created().toString());
  }
}
