package org.martlet.proxyserver.minio;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.common.http.Response;
import org.martlet.common.json.OrEmpty;
import org.martlet.proxyserver.auth.manage.GroupAdministration;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.rights.OwnUsers;

/// `mc admin group`.
record GroupRoutes(GroupAdministration groups) {
  /// @param remove MinIO's library for Java repeats `isRemove` under this name
  record Membership(
      String group,
      @OrEmpty List<String> members,
      @OrEmpty boolean isRemove,
      Optional<Boolean> remove,
      Optional<String> groupStatus) {}

  record GroupInfo(
      String name, String status, List<String> members, String policy, Instant updatedAt) {}

  List<MinioRoute> routes() {
    return List.of(
        MinioRoute.forManagers("PUT update-group-members", this::update),
        MinioRoute.forManagers("PUT set-group-status", this::setStatus),
        MinioRoute.forManagers("GET group", this::info),
        MinioRoute.forManagers("GET groups", this::list));
  }

  private Response update(MinioCall call) throws InterruptedException {
    Manager manager = call.manager();
    Membership asked = call.message(Membership.class);
    if (asked.remove.orElse(asked.isRemove) != asked.isRemove) {
      throw ApiException.badRequest("The field remove must be equal to isRemove, or be left out.");
    }
    Set<String> logins = asked.members.stream().map(manager::login).collect(Collectors.toSet());
    if (!asked.isRemove) {
      // As at MinIO, "enabled" leaves a disabled group as it is.
      if (asked.groupStatus.filter(MinioCall::isDisabled).isPresent()) {
        groups.mustTake(manager, asked.group, logins);
        groups.lockOut(manager, asked.group);
      }
      groups.addMembers(manager, asked.group, logins);
    } else if (!logins.isEmpty()) {
      groups.removeMembers(manager, asked.group, logins);
    } else {
      try {
        groups.remove(manager, asked.group);
      } catch (ApiException problem) {
        throw MinioException.renamed(problem, ApiCode.IN_USE, "XMinioAdminGroupNotEmpty");
      }
    }
    return MinioCall.done(200);
  }

  /// Jobs enable every group that they make, and only a change takes an operator.
  private Response setStatus(MinioCall call) throws InterruptedException {
    String name = call.parameter("group");
    boolean disabled = MinioCall.isDisabled(call.parameter("status"));
    GroupAdministration.Group group = groups.get(call.manager(), name);
    if (disabled && !group.locksOut()) {
      groups.lockOut(call.manager(), name);
    } else if (!disabled && group.disabled()) {
      groups.setDisabled(call.manager(), name, false);
    }
    return MinioCall.done(200);
  }

  private Response info(MinioCall call) throws InterruptedException {
    GroupAdministration.Group group = groups.get(call.manager(), call.parameter("group"));
    return MinioJson.answer(
        200,
        new GroupInfo(
            group.name(),
            group.disabled() ? "disabled" : "enabled",
            group.members().stream().map(OwnUsers::nameOf).toList(),
            InlineName.joined(
                CannedPolicies.shownNames(group.policies()),
                Holder.group(group.name()),
                group.inline()),
            group.created()));
  }

  private Response list(MinioCall call) throws InterruptedException {
    return MinioJson.answer(
        200, groups.list(call.manager()).stream().map(GroupAdministration.Group::name).toList());
  }
}
