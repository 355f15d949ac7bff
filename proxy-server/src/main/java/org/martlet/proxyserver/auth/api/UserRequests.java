package org.martlet.proxyserver.auth.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.auth.GroupNames;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.manage.ManagerRights;
import org.martlet.proxyserver.auth.manage.UserAdministration;
import org.martlet.proxyserver.auth.policy.Labels;
import org.martlet.proxyserver.auth.users.StoredUser;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.proxyserver.front.ApiException;

/// The operations on the users that the cluster stores.
public record UserRequests(UserAdministration users, ManagerRights rights, ReloadableAuth auth) {
  private static final String REFUSAL =
      "Only members of .reseller_admin may manage users, and owners those of their account. On a machine of the cluster, root needs no log-in: run martlet without ST_USER.";

  public static final Operation<Query, None, Page> LIST =
      Operation.read(
              "listUsers",
              "GET /users",
              Right.OWNER_OR_READER,
              "Lists the users of an account, or all.")
          .with(Query.class)
          .returns(Page.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<None, NewUser, User> CREATE =
      Operation.change("createUser", "POST /users", Right.OWNER, "user:Create", "Creates a user.")
          .takes(NewUser.class)
          .returns(User.class, 201)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<Name, None, UserDetails> GET =
      Operation.read(
              "getUser",
              "GET /users/{user}",
              Right.USER,
              "Shows a user with groups and policies. Plain users see only themselves.")
          .with(Name.class)
          .returns(UserDetails.class);
  public static final Operation<Removal, None, None> DELETE =
      Operation.change(
              "deleteUser",
              "DELETE /users/{user}",
              Right.OWNER,
              "user:Delete",
              "Removes a user with all access keys.")
          .with(Removal.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<Name, NewGroups, User> SET_GROUPS =
      Operation.change(
              "setUserGroups",
              "PUT /users/{user}/groups",
              Right.OWNER,
              "user:SetGroups",
              "Replaces the cluster groups of a user. Owners give and take only `.admin`.")
          .with(Name.class)
          .takes(NewGroups.class)
          .returns(User.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<Name, LogInKey, User> SET_KEY =
      Operation.change(
              "setUserPassword",
              "POST /users/{user}/key",
              Right.OWNER,
              "user:SetKey",
              "Gives a user a new password.")
          .with(Name.class)
          .takes(LogInKey.class)
          .returns(User.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<Name, LogInKey, KeyCheck> CHECK_KEY =
      Operation.read(
              "checkUserPassword",
              "POST /users/{user}/check-key",
              Right.OPERATOR,
              "Tells whether a user has a password.")
          .with(Name.class)
          .takes(LogInKey.class)
          .returns(KeyCheck.class)
          .lenient();
  public static final Operation<Name, NewGroups, None> CHECK_NAME =
      Operation.read(
              "checkUserName",
              "POST /users/{user}/check-name",
              Right.OPERATOR,
              "Refuses a name that a new user with these groups could not have.")
          .with(Name.class)
          .takes(NewGroups.class);
  public static final Operation<Name, None, User> DISABLE =
      Operation.change(
              "disableUser",
              "POST /users/{user}/disable",
              Right.OWNER,
              "user:Disable",
              "Disables a user with all credentials.")
          .with(Name.class)
          .returns(User.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<Name, None, User> ENABLE =
      Operation.change(
              "enableUser",
              "POST /users/{user}/enable",
              Right.OWNER,
              "user:Enable",
              "Enables a user.")
          .with(Name.class)
          .returns(User.class)
          .refusing(REFUSAL)
          .lenient();

  /// @param of `account:user`, an account, or nothing for all
  public record Query(@OrEmpty String of, @OrEmpty String after, Optional<Integer> limit) {}

  public record Name(String user) {}

  public record Removal(String user, @OrEmpty boolean force) {}

  /// @param groups cluster groups
  /// @param memberOf the groups that the account lists with this member
  /// @param created empty for a user of the configuration
  @JsonInclude(Include.NON_ABSENT)
  public record UserDetails(
      String user,
      List<String> groups,
      List<String> memberOf,
      List<String> policies,
      @OrEmpty @JsonInclude(Include.NON_EMPTY) List<String> inlinePolicies,
      Optional<Instant> created,
      boolean disabled,
      String path,
      Map<String, String> tags) {}

  /// A stored user.
  ///
  /// @param groups cluster groups
  /// @param memberOf the groups that the account lists with this member
  /// @param valid only in lists: whether the proxy can open the user's key
  /// @param key only if the proxy has just made it
  /// @param keyFromOwner whether an owner of the account may know the password
  @JsonInclude(Include.NON_ABSENT)
  public record User(
      String user,
      List<String> groups,
      @OrEmpty @JsonInclude(Include.NON_EMPTY) List<String> memberOf,
      Instant created,
      Instant keyCreated,
      boolean disabled,
      Optional<Boolean> valid,
      Optional<String> key,
      @OrEmpty @JsonInclude(Include.NON_EMPTY) List<String> warnings,
      @OrEmpty @JsonInclude(Include.NON_DEFAULT) boolean keyFromOwner) {}

  /// @param next empty on the last page
  /// @param configured only on the first page
  @JsonInclude(Include.NON_ABSENT)
  public record Page(
      List<User> users,
      Optional<String> next,
      Optional<List<Configured>> configured,
      Optional<String> onlyAccount) {}

  /// A user of the proxy's own file.
  public record Configured(
      String user,
      List<String> groups,
      @OrEmpty @JsonInclude(Include.NON_EMPTY) List<String> memberOf) {}

  /// @param key empty to have one made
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

  public List<Route<?, ?, ?>> routes() {
    return Calls.routes(
        "Users",
        LIST.to(this::list),
        CREATE.to(this::create),
        GET.to(this::get),
        DELETE.to(this::delete),
        SET_GROUPS.to(this::setGroups),
        SET_KEY.to(this::setKey),
        CHECK_KEY.to(this::checkKey),
        CHECK_NAME.to(this::checkName),
        DISABLE.to(call -> setDisabled(call, true)),
        ENABLE.to(call -> setDisabled(call, false)));
  }

  private Page list(AdminCall<Query, None> call) throws InterruptedException {
    Manager manager = Calls.manager(call);
    Query query = call.parameters();
    StoredUsers.Page page =
        users.entries(manager, query.of, query.after, new Paging(query.after, query.limit).size());
    List<Configured> configured =
        users.configured(manager, query.of).entrySet().stream()
            .map(one -> new Configured(one.getKey(), one.getValue(), users.memberOf(one.getKey())))
            .toList();
    return new Page(
        page.users().stream().map(this::listed).toList(),
        page.next(),
        query.after.isEmpty() ? Optional.of(configured) : Optional.empty(),
        query.after.isEmpty() && query.of.isEmpty() ? auth.onlyAccount() : Optional.empty());
  }

  private UserDetails get(AdminCall<Name, None> call) throws InterruptedException {
    UserAdministration.User user = users.get(Calls.manager(call), login(call));
    return new UserDetails(
        user.login(),
        user.clusterGroups(),
        user.groups(),
        user.policies(),
        List.copyOf(user.inline()),
        Calls.known(user.created()),
        user.disabled(),
        user.labels().path(),
        user.labels().tags());
  }

  private User create(AdminCall<None, NewUser> call) throws IOException, InterruptedException {
    NewUser asked = call.body();
    String login =
        asked.user.orElseThrow(() -> ApiException.badRequest("user is missing: ACCOUNT:USER."));
    StoredUsers.Made made =
        users.create(
            Calls.manager(call),
            new UserAdministration.Wanted(
                login,
                asked.groups,
                asked.key,
                asked.disabled.orElse(false),
                asked.keepAccessKeys,
                Labels.NONE));
    return shown(made.user(), Optional.empty(), made.key(), GroupNames.doubts(asked.groups));
  }

  private None delete(AdminCall<Removal, None> call) throws InterruptedException {
    users.remove(Calls.manager(call), call.parameters().user, Calls.isForced(call));
    return None.NONE;
  }

  private User setGroups(AdminCall<Name, NewGroups> call) throws IOException, InterruptedException {
    String login = login(call);
    rights.mustOwn(Calls.manager(call), login);
    NewGroups asked = call.body();
    StoredUser user =
        users.setGroups(Calls.manager(call), login, asked.groups, asked.keepAccessKeys);
    return shown(user, Optional.empty(), Optional.empty(), GroupNames.doubts(asked.groups));
  }

  private User setKey(AdminCall<Name, LogInKey> call) throws IOException, InterruptedException {
    UserAdministration.NewPassword set =
        users.setPassword(Calls.manager(call), login(call), call.body().key);
    return shown(
        set.made().user(), Optional.empty(), set.made().key(), set.doubt().stream().toList());
  }

  private KeyCheck checkKey(AdminCall<Name, LogInKey> call)
      throws IOException, InterruptedException {
    return new KeyCheck(
        users.hasPassword(Calls.manager(call), login(call), call.body().key.orElse("")));
  }

  private None checkName(AdminCall<Name, NewGroups> call) throws IOException, InterruptedException {
    String login = call.parameters().user;
    NewGroups asked = call.body();
    users.checkCreation(
        Calls.manager(call),
        new UserAdministration.Wanted(
            login, asked.groups, Optional.empty(), false, asked.keepAccessKeys, Labels.NONE));
    return None.NONE;
  }

  private User setDisabled(AdminCall<Name, None> call, boolean disabled)
      throws InterruptedException {
    return shown(
        users.setDisabled(Calls.manager(call), login(call), disabled),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  private static String login(AdminCall<Name, ?> call) {
    String login = call.parameters().user;
    if (!StoredUser.isLogin(login)) {
      throw StoredUsers.unknown(login);
    }
    return login;
  }

  private User shown(
      StoredUser user, Optional<Boolean> valid, Optional<String> key, List<String> warnings) {
    return new User(
        user.login(),
        user.groups(),
        users.memberOf(user.login()),
        user.created(),
        user.keyCreated(),
        user.disabled(),
        valid,
        key,
        warnings,
        user.hasKeyFromOwner());
  }

  private User listed(StoredUsers.Listed one) {
    return shown(one.user(), Optional.of(one.isValid()), Optional.empty(), List.of());
  }
}
