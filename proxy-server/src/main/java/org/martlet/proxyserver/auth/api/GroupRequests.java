package org.martlet.proxyserver.auth.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.martlet.common.json.OrEmpty;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.manage.GroupAdministration;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.policy.Labels;

/// The operations on the groups of an account.
///
/// @param spelling gives a login as principals have it
public record GroupRequests(
    GroupAdministration groups, ReloadableAuth users, UnaryOperator<String> spelling) {
  private static final String REFUSAL =
      "Only members of .reseller_admin may disable and enable groups.";

  public static final Operation<Query, None, GroupPage> LIST =
      Operation.read(
              "listGroups",
              "GET /groups",
              Right.OWNER_OR_READER,
              "Lists the disabled groups of an account, and with `members=true` all its groups.")
          .with(Query.class)
          .returns(GroupPage.class)
          .lenient();
  public static final Operation<Name, None, Group> GET =
      Operation.read(
              "getGroup",
              "GET /groups/{group}",
              Right.OWNER_OR_READER,
              "Shows a group with its members and policies.")
          .with(Name.class)
          .returns(Group.class);
  public static final Operation<Name, None, Group> CREATE =
      Operation.change(
              "createGroup",
              "PUT /groups/{group}",
              Right.OWNER,
              "group:Create",
              "Creates a group without members.")
          .with(Name.class)
          .returns(Group.class, 201);
  public static final Operation<Name, None, None> DELETE =
      Operation.change(
              "deleteGroup",
              "DELETE /groups/{group}",
              Right.OWNER,
              "group:Delete",
              "Removes a group that has no members.")
          .with(Name.class);
  public static final Operation<Member, None, None> ADD =
      Operation.change(
              "addGroupMember",
              "PUT /groups/{group}/members/{user}",
              Right.OWNER,
              "group:AddMembers",
              "Adds a user to a group, which is created if it is missing.")
          .with(Member.class);
  public static final Operation<Member, None, None> DROP =
      Operation.change(
              "removeGroupMember",
              "DELETE /groups/{group}/members/{user}",
              Right.OWNER,
              "group:RemoveMembers",
              "Takes a user out of a group.")
          .with(Member.class);
  public static final Operation<Name, None, Switched> DISABLE =
      Operation.change(
              "disableGroup",
              "POST /groups/{group}/disable",
              Right.OPERATOR,
              "group:Disable",
              "Disables a group.")
          .with(Name.class)
          .returns(Switched.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<Name, None, Switched> ENABLE =
      Operation.change(
              "enableGroup",
              "POST /groups/{group}/enable",
              Right.OPERATOR,
              "group:Enable",
              "Enables a group.")
          .with(Name.class)
          .returns(Switched.class)
          .refusing(REFUSAL)
          .lenient();

  /// @param account empty for the sender's
  public record Query(
      Optional<String> account,
      @OrEmpty boolean members,
      @OrEmpty String after,
      Optional<Integer> limit) {}

  public record Name(String group, Optional<String> account) {}

  public record Member(String group, String user, Optional<String> account) {}

  /// @param locksOut whether `mc admin` has disabled it, so that its members are refused everything
  /// @param created empty for a group that only users or attachments name
  @JsonInclude(Include.NON_ABSENT)
  public record Group(
      String group,
      boolean disabled,
      @OrEmpty @JsonInclude(Include.NON_DEFAULT) boolean locksOut,
      List<String> members,
      List<String> policies,
      Optional<Instant> created) {}

  /// @param groups only if they were asked for
  @JsonInclude(Include.NON_ABSENT)
  public record GroupPage(
      String account, List<String> disabled, Optional<List<Group>> groups, Optional<String> next) {}

  public record Switched(String account, String group, boolean disabled) {}

  public List<Route<?, ?, ?>> routes() {
    return Calls.routes(
        "The groups",
        LIST.to(this::list),
        GET.to(call -> shown(groups.get(manager(call), call.parameters().group()))),
        CREATE.to(
            call -> shown(groups.create(manager(call), call.parameters().group(), Labels.NONE))),
        DELETE.to(this::delete),
        ADD.to(this::add),
        DROP.to(this::drop),
        DISABLE.to(call -> setDisabled(call, true)),
        ENABLE.to(call -> setDisabled(call, false)));
  }

  private GroupPage list(AdminCall<Query, None> call) throws InterruptedException {
    Manager manager = manager(call);
    Query query = call.parameters();
    List<String> disabled = List.copyOf(groups.disabled(manager));
    if (!query.members) {
      return new GroupPage(manager.account(), disabled, Optional.empty(), Optional.empty());
    }
    List<Group> all = groups.list(manager).stream().map(GroupRequests::shown).toList();
    Paging.Slice<Group> page = new Paging(query.after, query.limit).of(all, Group::group);
    return new GroupPage(manager.account(), disabled, Optional.of(page.items()), page.next());
  }

  private None delete(AdminCall<Name, None> call) throws InterruptedException {
    groups.remove(manager(call), call.parameters().group);
    return None.NONE;
  }

  private None add(AdminCall<Member, None> call) throws InterruptedException {
    groups.addMembers(manager(call), call.parameters().group, login(call));
    return None.NONE;
  }

  private None drop(AdminCall<Member, None> call) throws InterruptedException {
    groups.removeMembers(manager(call), call.parameters().group, login(call));
    return None.NONE;
  }

  private Switched setDisabled(AdminCall<Name, None> call, boolean disabled)
      throws InterruptedException {
    Manager manager = manager(call);
    groups.setDisabled(manager, call.parameters().group, disabled);
    return new Switched(manager.account(), call.parameters().group, disabled);
  }

  private Manager manager(AdminCall<?, ?> call) {
    return Calls.inAccount(call, users);
  }

  private Set<String> login(AdminCall<Member, None> call) {
    return Set.of(spelling.apply(call.parameters().user));
  }

  private static Group shown(GroupAdministration.Group group) {
    return new Group(
        group.name(),
        group.disabled(),
        group.locksOut(),
        group.members(),
        group.policies(),
        Calls.known(group.created()));
  }
}
