package org.martlet.proxyserver.auth.users;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.json.OrEmpty;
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

/// The HTTP API for the users that the cluster stores, below `/api/v1/users`: JSON, for operators.
/// Read-only operators may list all users, and owners those of their account.
public final class UserRequests implements Filter.Next {
  public static final String PATH = "/api/v1/users";

  private final StoredUsers users;
  private final AccessKeys keys;
  private final KeyGuard guard;
  private final ReloadableAuth auth;
  private final Filter authentication;

  private final Attachments attachments;

  /// A stored user.
  ///
  /// @param disabled earlier releases do not tell, and have no such users
  /// @param valid only in lists: whether the proxy can open the user's key
  /// @param key only if the proxy has just made it
  @JsonInclude(Include.NON_ABSENT)
  public record User(
      String user,
      List<String> groups,
      Instant created,
      Instant keyCreated,
      @OrEmpty boolean disabled,
      Optional<Boolean> valid,
      Optional<String> key,
      @OrEmpty @JsonInclude(Include.NON_EMPTY) List<String> warnings) {}

  /// @param next empty on the last page
  /// @param configured only on the first page
  @JsonInclude(Include.NON_ABSENT)
  public record Page(
      List<User> users,
      Optional<String> next,
      Optional<List<Configured>> configured,
      Optional<String> onlyAccount) {}

  /// A user of the proxy's own file.
  public record Configured(String user, List<String> groups) {}

  /// @param key empty to have one made
  /// @param disabled earlier releases refuse a request that has it
  @JsonInclude(Include.NON_ABSENT)
  public record NewUser(
      @OrEmpty boolean keepAccessKeys,
      @OrEmpty List<String> groups,
      Optional<String> user,
      Optional<Boolean> disabled,
      Optional<String> key) {
    public NewUser(
        String user, List<String> groups, Optional<String> key, boolean disabled, boolean keep) {
      this(keep, groups, Optional.of(user), disabled ? Optional.of(true) : Optional.empty(), key);
    }
  }

  public record NewGroups(@OrEmpty boolean keepAccessKeys, List<String> groups) {}

  @JsonInclude(Include.NON_ABSENT)
  public record LogInKey(Optional<String> key) {}

  public record KeyCheck(boolean matches) {}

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
    StoredUsers.Made made = users.changeKey(login, new StoredUsers.Password(key, false), any -> {});
    return JsonApi.answer(
        200, shown(made.user(), Optional.empty(), made.key(), doubt.stream().toList()));
  }

  private Response setDisabled(RequestContext request, String login, boolean disabled)
      throws IOException, InterruptedException {
    JsonApi.body(request, Set.of(), "no fields");
    if (disabled && request.manager("users").id().equals(login)) {
      throw new ApiException(
          409, "You would lock yourself out: another operator must disable " + login + ".");
    }
    StoredUser user = users.setDisabled(login, disabled, any -> {});
    return JsonApi.answer(200, shown(user, Optional.empty(), Optional.empty(), List.of()));
  }

  /// Tells whether a user has this key, so that a repeated declaration ends no session.
  private Response checkKey(String login, String key) {
    return JsonApi.answer(200, new KeyCheck(users.hasKey(login, key)));
  }

  private void mustNotBeConfigured(String login) {
    if (auth.userKey(login).isPresent()) {
      throw new ApiException(
          409, login + " is a user of proxy-server.toml: change that file instead.");
    }
  }

  private Response list(RequestContext request) throws InterruptedException {
    QueryString query = QueryString.parse(request.received().rawQuery());
    String whose = query.getOr("of", "");
    String after = query.getOr("after", "");
    StoredUsers.Page page = users.list(whose, after, JsonApi.limit(query));
    return JsonApi.answer(
        200,
        new Page(
            page.users().stream().map(UserRequests::listed).toList(),
            page.next(),
            after.isEmpty() ? Optional.of(configured(whose)) : Optional.empty(),
            after.isEmpty() && whose.isEmpty() ? auth.onlyAccount() : Optional.empty()));
  }

  private List<Configured> configured(String whose) {
    return auth.configuredGroups().entrySet().stream()
        .map(one -> new Configured(one.getKey(), one.getValue()))
        .filter(one -> List.of("", one.user, OwnUsers.tenantOf(one.user)).contains(whose))
        .toList();
  }

  private Response add(RequestContext request) throws IOException, InterruptedException {
    NewUser asked =
        JsonApi.body(request, NewUser.class, "user, groups, key, disabled and keep_access_keys");
    String login =
        asked.user.orElseThrow(() -> ApiException.badRequest("user is missing: ACCOUNT:USER."));
    List<String> groups = asked.groups;
    request.audit().changes("user:Create", login).detail("groups", groups);
    boolean disabled = asked.disabled.orElse(false);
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
    if (!asked.keepAccessKeys && keys.hasAny(login)) {
      throw new ApiException(
          409,
          "There are access keys of an earlier user "
              + login
              + ": revoke them, or say that they are to work again (keep_access_keys).");
    }
    StoredUsers.Made made =
        users.add(login, groups, new StoredUsers.Password(asked.key, false), disabled);
    return JsonApi.answer(
        201, shown(made.user(), Optional.empty(), made.key(), GroupNames.doubts(groups)));
  }

  private Response changeGroups(String login, RequestContext request)
      throws IOException, InterruptedException {
    NewGroups asked = JsonApi.body(request, NewGroups.class, "groups and keep_access_keys");
    List<String> groups = asked.groups;
    request.audit().detail("groups", groups);
    if (!asked.keepAccessKeys
        && users.read(login).filter(old -> old.user().groups().containsAll(groups)).isEmpty()
        && keys.hasAny(login)) {
      throw new ApiException(
          409,
          login
              + " has access keys, which would get the rights of the new groups, whoever holds them:"
              + " revoke them, or say that they are to work on (keep_access_keys).");
    }
    StoredUser user = users.changeGroups(login, any -> groups);
    return JsonApi.answer(
        200, shown(user, Optional.empty(), Optional.empty(), GroupNames.doubts(groups)));
  }

  private static Optional<String> key(RequestContext request) throws IOException {
    return JsonApi.body(request, LogInKey.class, "key").key;
  }

  /// Removes a user with all access keys and attachments, or what an earlier attempt has left.
  private Response remove(RequestContext request, String login) throws InterruptedException {
    if (!QueryString.parse(request.received().rawQuery()).getOr("force", "").equals("true")) {
      guard.mayRemove(login);
    }
    boolean removed = users.remove(login);
    int revoked = keys.revokeAll(login);
    if (!attachments.forgetUser(login) && revoked == 0 && !removed) {
      throw StoredUsers.unknown(login);
    }
    return Response.empty(204);
  }

  private static User shown(
      StoredUser user, Optional<Boolean> valid, Optional<String> key, List<String> warnings) {
    return new User(
        user.login(),
        user.groups(),
        user.created(),
        user.keyCreated(),
        user.disabled(),
        valid,
        key,
        warnings);
  }

  private static User listed(StoredUsers.Listed one) {
    return shown(one.user(), Optional.of(one.isValid()), Optional.empty(), List.of());
  }
}
