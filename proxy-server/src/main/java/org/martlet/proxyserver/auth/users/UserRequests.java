package org.martlet.proxyserver.auth.users;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.auth.GroupNames;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KeyGuard;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.OwnUsers;
import tools.jackson.databind.JsonNode;

/// The HTTP API for the users that the cluster stores, below `/api/v1/users`: JSON, for operators.
/// Read-only operators may list all users, and owners those of their account.
public final class UserRequests implements Filter.Next {
  public static final String PATH = "/api/v1/users";
  private static final String KEEP = "keep_access_keys";

  private final StoredUsers users;
  private final AccessKeys keys;
  private final KeyGuard guard;
  private final ReloadableAuth auth;
  private final Filter authentication;

  private final Attachments attachments;

  /// The policies that are attached to users.
  @FunctionalInterface
  public interface Attachments {
    /// @return whether the user had any
    boolean forgetUser(String login) throws InterruptedException;
  }

  public UserRequests(
      StoredUsers users,
      AccessKeys keys,
      Attachments attachments,
      ReloadableAuth auth,
      Filter authentication) {
    this.attachments = attachments;
    this.users = users;
    this.keys = keys;
    this.guard = new KeyGuard(keys, users::hasKey);
    this.auth = auth;
    this.authentication = authentication;
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    return authentication.handle(request, this::answer);
  }

  private Response answer(RequestContext request) throws IOException, InterruptedException {
    Principal by = request.manager("users");
    if (!by.isResellerAdmin() && !isAllowedListing(request, by)) {
      throw new ApiException(
          403,
          "Only members of .reseller_admin may manage users. On a machine of the cluster, root"
              + " needs no log-in: run martlet without ST_USER.");
    }
    String path = request.rawPath().substring(PATH.length());
    try {
      return path.length() < 2 ? all(request) : one(request, path.substring(1));
    } catch (Failure failure) {
      throw refusal(failure);
    }
  }

  static ApiException refusal(Failure failure) {
    int status =
        switch (failure.kind()) {
          case FULL -> 507;
          case OLD_FORMAT -> 501;
          default -> 503;
        };
    return new ApiException(
        status,
        Optional.ofNullable(failure.text()).orElse("Users cannot be reached now: try again."));
  }

  private boolean isAllowedListing(RequestContext request, Principal by) {
    String whose = QueryString.parse(request.received().rawQuery()).getOr("of", "");
    return request.method().equals("GET")
        && request.rawPath().equals(PATH)
        && (by.readsAllAccounts() || (!whose.isEmpty() && auth.owns(by, whose)));
  }

  private static String login(String part) {
    String login = PercentCoding.decodeName(part).orElseThrow(() -> new ApiException(404));
    if (!StoredUser.isLogin(login)) {
      throw StoredUsers.unknown(login);
    }
    return login;
  }

  private Response all(RequestContext request) throws IOException, InterruptedException {
    return switch (request.method()) {
      case "GET" -> list(request);
      case "POST" -> add(request);
      default -> throw JsonApi.notAllowed("GET, POST");
    };
  }

  /// @param path the login, percent-encoded, and what to change
  private Response one(RequestContext request, String path)
      throws IOException, InterruptedException {
    String[] parts = path.split("/", 2);
    String login = login(parts[0]);
    String what = parts.length == 1 ? "" : parts[1];
    String method =
        switch (what) {
          case "" -> "DELETE";
          case "groups" -> "PUT";
          case "key", "check-key", "disable", "enable" -> "POST";
          default -> throw new ApiException(404);
        };
    if (!request.method().equals(method)) {
      throw JsonApi.notAllowed(method);
    }
    switch (what) {
      case "" -> request.audit().changes("user:Delete", login);
      case "groups" -> request.audit().changes("user:SetGroups", login);
      case "key" -> request.audit().changes("user:SetKey", login);
      case "disable" -> request.audit().changes("user:Disable", login);
      case "enable" -> request.audit().changes("user:Enable", login);
      default -> request.audit().changesNothing();
    }
    if (what.isEmpty() && auth.userKey(login).isPresent() && users.remove(login)) {
      // An entry of the cluster would count again once the configuration has lost the name.
      return Response.empty(204);
    }
    mustNotBeConfigured(login);
    return switch (what) {
      case "groups" -> changeGroups(login, request);
      case "key" -> changeKey(login, key(request));
      case "check-key" -> checkKey(login, key(request).orElse(""));
      case "disable" -> setDisabled(request, login, true);
      case "enable" -> setDisabled(request, login, false);
      default -> remove(request, login);
    };
  }

  private Response changeKey(String login, Optional<String> key) throws InterruptedException {
    Optional<String> doubt = guard.resetsPassword(login);
    Map<String, Object> answer = shown(users.changeKey(login, key));
    doubt.ifPresent(text -> answer.put("warnings", List.of(text)));
    return JsonApi.answer(200, answer);
  }

  private Response setDisabled(RequestContext request, String login, boolean disabled)
      throws IOException, InterruptedException {
    JsonApi.body(request, Set.of(), "no fields");
    if (disabled && request.manager("users").id().equals(login)) {
      throw new ApiException(
          409, "You would lock yourself out: another operator must disable " + login + ".");
    }
    return JsonApi.answer(200, shown(users.setDisabled(login, disabled)));
  }

  /// Tells whether a user has this key, so that a repeated declaration ends no session.
  private Response checkKey(String login, String key) {
    return JsonApi.answer(200, Map.of("matches", users.hasKey(login, key)));
  }

  private void mustNotBeConfigured(String login) {
    if (auth.userKey(login).isPresent()) {
      throw new ApiException(
          409, login + " is a user of proxy-server.toml: change that file instead.");
    }
  }

  private Response list(RequestContext request) throws InterruptedException {
    QueryString query = QueryString.parse(request.received().rawQuery());
    StoredUsers.Page page =
        users.list(query.getOr("of", ""), query.getOr("after", ""), JsonApi.limit(query));
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("users", page.users().stream().map(UserRequests::shown).toList());
    page.next().ifPresent(after -> answer.put("next", after));
    if (query.getOr("after", "").isEmpty()) {
      answer.put("configured", configured(query.getOr("of", "")));
      if (query.getOr("of", "").isEmpty()) {
        auth.onlyAccount().ifPresent(account -> answer.put("only_account", account));
      }
    }
    return JsonApi.answer(200, answer);
  }

  private record Configured(String user, List<String> groups) {}

  private List<Configured> configured(String whose) {
    return auth.configuredGroups().entrySet().stream()
        .map(one -> new Configured(one.getKey(), one.getValue()))
        .filter(one -> List.of("", one.user, OwnUsers.tenantOf(one.user)).contains(whose))
        .toList();
  }

  private Response add(RequestContext request) throws IOException, InterruptedException {
    JsonNode fields =
        JsonApi.body(
            request,
            Set.of("user", "groups", "key", "disabled", KEEP),
            "user, groups, key, disabled and keep_access_keys");
    String login =
        JsonApi.text(fields, "user")
            .orElseThrow(() -> ApiException.badRequest("user is missing: ACCOUNT:USER."));
    List<String> groups = fields.has("groups") ? groups(fields) : List.of();
    request.audit().changes("user:Create", login).detail("groups", groups);
    boolean disabled = JsonApi.isTrue(fields, "disabled");
    if (disabled) {
      request.audit().detail("disabled", true);
    }
    if (auth.isReserved(OwnUsers.tenantOf(login))) {
      throw ApiException.badRequest(
          "The account in "
              + login
              + " must be without the prefix of storage accounts: write main for AUTH_main.");
    }
    mustNotBeConfigured(login);
    users.mustBeNew(login, groups);
    if (!JsonApi.isTrue(fields, KEEP) && keys.hasAny(login)) {
      throw new ApiException(
          409,
          "There are access keys of an earlier user "
              + login
              + ": revoke them, or say that they are to work again (keep_access_keys).");
    }
    StoredUsers.Made made = users.add(login, groups, JsonApi.text(fields, "key"), disabled);
    return JsonApi.answer(201, warned(shown(made), groups));
  }

  private Response changeGroups(String login, RequestContext request)
      throws IOException, InterruptedException {
    JsonNode fields = JsonApi.body(request, Set.of("groups", KEEP), "groups and keep_access_keys");
    List<String> groups = groups(fields);
    request.audit().detail("groups", groups);
    if (!JsonApi.isTrue(fields, KEEP) && users.gains(login, groups) && keys.hasAny(login)) {
      throw new ApiException(
          409,
          login
              + " has access keys, which would get the rights of the new groups, whoever holds them:"
              + " revoke them, or say that they are to work on (keep_access_keys).");
    }
    return JsonApi.answer(200, warned(shown(users.changeGroups(login, groups)), groups));
  }

  private static Map<String, Object> warned(Map<String, Object> answer, List<String> groups) {
    List<String> doubts = GroupNames.doubts(groups);
    if (!doubts.isEmpty()) {
      answer.put("warnings", doubts);
    }
    return answer;
  }

  private static List<String> groups(JsonNode fields) {
    JsonNode given = fields.path("groups");
    List<String> groups = new ArrayList<>();
    if (!given.isArray()) {
      throw ApiException.badRequest("groups must be a list of texts.");
    }
    for (JsonNode group : given) {
      if (!group.isString()) {
        throw ApiException.badRequest("groups must be a list of texts.");
      }
      groups.add(group.stringValue());
    }
    return groups;
  }

  private static Optional<String> key(RequestContext request) throws IOException {
    return JsonApi.text(JsonApi.body(request, Set.of("key"), "key"), "key");
  }

  /// Removes a user with all access keys and attachments, or what an earlier attempt has left.
  private Response remove(RequestContext request, String login) throws InterruptedException {
    guard.mayRemove(request, login);
    boolean removed = users.remove(login);
    int revoked = keys.revokeAll(login);
    if (!attachments.forgetUser(login) && revoked == 0 && !removed) {
      throw StoredUsers.unknown(login);
    }
    return Response.empty(204);
  }

  private static Map<String, Object> shown(StoredUser user) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("user", user.login());
    fields.put("groups", user.groups());
    fields.put("created", user.created().toString());
    fields.put("key_created", user.keyCreated().toString());
    fields.put("disabled", user.disabled());
    return fields;
  }

  private static Map<String, Object> shown(StoredUsers.Listed listed) {
    Map<String, Object> fields = shown(listed.user());
    fields.put("valid", listed.isValid());
    return fields;
  }

  private static Map<String, Object> shown(StoredUsers.Made made) {
    Map<String, Object> fields = shown(made.user());
    made.key().ifPresent(key -> fields.put("key", key));
    return fields;
  }
}
