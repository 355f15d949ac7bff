package org.martlet.proxyserver.auth.policy;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Principal;

/// The HTTP API that disables and enables groups, below `/api/v1/groups`: JSON, for operators, who
/// also decide about members. Read-only operators and the account's owners may list.
public final class GroupRequests implements Filter.Next {
  public static final String PATH = "/api/v1/groups";
  private static final int MAX_NAME = 128;

  private final DisabledGroups groups;
  private final ReloadableAuth users;

  public record Disabled(String account, List<String> disabled) {}

  record Switched(String account, String group, boolean disabled) {}

  /// Requests come with their sender known.
  public GroupRequests(DisabledGroups groups, ReloadableAuth users) {
    this.groups = groups;
    this.users = users;
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    Principal by = request.manager("groups");
    String account = PolicyRequests.account(request, by, users);
    String path = request.rawPath().substring(PATH.length());
    try {
      return path.length() < 2
          ? list(request, by, account)
          : change(request, by, account, path.substring(1));
    } catch (Failure failure) {
      throw switch (failure.kind()) {
        case MISSING, GONE ->
            new ApiException(404, "There is no account " + account + ": create it first.");
        case OLD_FORMAT -> new ApiException(501, failure.text(), new Headers());
        case FULL -> new ApiException(507, failure.text(), new Headers());
        default -> new ApiException(503, "The groups cannot be reached now: try again.");
      };
    }
  }

  private Response list(RequestContext request, Principal by, String account)
      throws InterruptedException {
    if (!request.method().equals("GET")) {
      throw JsonApi.notAllowed("GET");
    }
    if (!by.readsAllAccounts() && !users.owns(by, account)) {
      throw new ApiException(
          403, "Only operators, and owners of " + account + ", may list its disabled groups.");
    }
    return JsonApi.answer(200, new Disabled(account, List.copyOf(groups.read(account))));
  }

  /// @param path the group, percent-encoded, and what to do
  private Response change(RequestContext request, Principal by, String account, String path)
      throws IOException, InterruptedException {
    String[] parts = path.split("/", 2);
    boolean disabled =
        switch (parts.length == 1 ? "" : parts[1]) {
          case "disable" -> true;
          case "enable" -> false;
          default -> throw new ApiException(404);
        };
    if (!request.method().equals("POST")) {
      throw JsonApi.notAllowed("POST");
    }
    String group = PercentCoding.decodeName(parts[0]).orElse("");
    request
        .audit()
        .changes(disabled ? "group:Disable" : "group:Enable", group)
        .detail("account", account);
    if (!by.isResellerAdmin()) {
      throw new ApiException(403, "Only members of .reseller_admin may disable and enable groups.");
    }
    JsonApi.body(request, Set.of(), "no fields");
    if (disabled) {
      mustBeOrdinary(group, account);
    }
    groups.set(account, group, disabled);
    return JsonApi.answer(200, new Switched(account, group, disabled));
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
    if (users.isOfOwnership(group)) {
      throw ApiException.badRequest(
          group
              + " is one of the groups that make owners and operators, which cannot be disabled:"
              + " disable its members, or change their groups.");
    }
  }
}
