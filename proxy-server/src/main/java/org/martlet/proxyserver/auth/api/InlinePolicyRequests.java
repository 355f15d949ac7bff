package org.martlet.proxyserver.auth.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.manage.ManagerRights;
import org.martlet.proxyserver.auth.manage.PolicyAdministration;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.proxyserver.auth.users.StoredUser;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.rights.OwnUsers;

/// The operations on policies that belong to one user or group.
public record InlinePolicyRequests(
    PolicyAdministration policies,
    ManagerRights rights,
    ReloadableAuth users,
    Federation federation) {
  public static final Operation<UserRequests.Name, None, InlinePolicies> LIST_OF_USER =
      Operation.read(
              "listUserPolicies",
              "GET /users/{user}/policies",
              Right.OWNER_OR_READER,
              "Shows the inline policies of a user.")
          .with(UserRequests.Name.class)
          .returns(InlinePolicies.class);
  public static final Operation<OfUser, String, InlinePolicy> PUT_OF_USER =
      Operation.change(
              "putUserPolicy",
              "PUT /users/{user}/policies/{name}",
              Right.OWNER,
              "policy:PutInline",
              "Creates or replaces an inline policy of a user.")
          .with(OfUser.class)
          .takesDocument("application/json")
          .returns(InlinePolicy.class);
  public static final Operation<OfUser, None, None> DELETE_OF_USER =
      Operation.change(
              "deleteUserPolicy",
              "DELETE /users/{user}/policies/{name}",
              Right.OWNER,
              "policy:DeleteInline",
              "Removes an inline policy of a user.")
          .with(OfUser.class);
  public static final Operation<GroupRequests.Name, None, InlinePolicies> LIST_OF_GROUP =
      Operation.read(
              "listGroupPolicies",
              "GET /groups/{group}/policies",
              Right.OWNER_OR_READER,
              "Shows the inline policies of a group.")
          .with(GroupRequests.Name.class)
          .returns(InlinePolicies.class);
  public static final Operation<OfGroup, String, InlinePolicy> PUT_OF_GROUP =
      Operation.change(
              "putGroupPolicy",
              "PUT /groups/{group}/policies/{name}",
              Right.OWNER,
              "policy:PutInline",
              "Creates or replaces an inline policy of a group.")
          .with(OfGroup.class)
          .takesDocument("application/json")
          .returns(InlinePolicy.class);
  public static final Operation<OfGroup, None, None> DELETE_OF_GROUP =
      Operation.change(
              "deleteGroupPolicy",
              "DELETE /groups/{group}/policies/{name}",
              Right.OWNER,
              "policy:DeleteInline",
              "Removes an inline policy of a group.")
          .with(OfGroup.class);

  public record OfUser(String user, String name) {}

  public record OfGroup(String group, String name, Optional<String> account) {}

  /// @param policy the document
  public record InlinePolicy(
      String name, String policy, @OrEmpty @JsonInclude(Include.NON_EMPTY) List<String> warnings) {}

  public record InlinePolicies(List<InlinePolicy> policies) {}

  private record Target(Manager manager, Holder holder) {}

  public List<Route<?, ?, ?>> routes() {
    return Calls.routes(
        "The policies",
        LIST_OF_USER.to(call -> list(user(call, call.parameters().user()))),
        PUT_OF_USER.to(
            call ->
                put(user(call, call.parameters().user()), call.parameters().name(), call.body())),
        DELETE_OF_USER.to(
            call -> delete(user(call, call.parameters().user()), call.parameters().name())),
        LIST_OF_GROUP.to(call -> list(group(call, call.parameters().group()))),
        PUT_OF_GROUP.to(
            call ->
                put(group(call, call.parameters().group()), call.parameters().name(), call.body())),
        DELETE_OF_GROUP.to(
            call -> delete(group(call, call.parameters().group()), call.parameters().name())));
  }

  private Target user(AdminCall<?, ?> call, String login) {
    if (!StoredUser.isLogin(login)) {
      throw StoredUsers.unknown(login);
    }
    return new Target(
        Calls.manager(call).in(OwnUsers.tenantOf(login)), Holder.user(federation.spelling(login)));
  }

  private Target group(AdminCall<?, ?> call, String name) {
    return new Target(Calls.inAccount(call, users), Holder.group(name));
  }

  private InlinePolicies list(Target target) throws InterruptedException {
    return new InlinePolicies(
        policies.inline(target.manager, target.holder).entrySet().stream()
            .map(one -> new InlinePolicy(one.getKey(), one.getValue().text(), List.of()))
            .toList());
  }

  private InlinePolicy put(Target target, String name, String text) throws InterruptedException {
    rights.mustOwn(target.manager, target.manager.account());
    IdentityPolicy document = NamedPolicy.parse(text);
    policies.putInline(target.manager, target.holder, name, document);
    return new InlinePolicy(name, document.text(), document.warnings());
  }

  private None delete(Target target, String name) throws InterruptedException {
    policies.removeInline(target.manager, target.holder, name);
    return None.NONE;
  }
}
