package org.martlet.proxyserver.minio;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.martlet.common.http.Response;
import org.martlet.common.json.OrEmpty;
import org.martlet.proxyserver.auth.keys.AccessKey;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KeyPair;
import org.martlet.proxyserver.auth.manage.Administration;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.manage.UserAdministration;
import org.martlet.proxyserver.auth.manage.UserAdministration.User;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.proxyserver.auth.policy.Labels;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.container.Failure;

/// `mc admin user`. MinIO's user `NAME` is the member `ACCOUNT:NAME` and an admin key with the id
/// `NAME`, whose secret is the password.
record UserRoutes(Administration admin) {
  private static final String OPERATORS = ".reseller_admin";

  /// Some libraries also send policies and groups, which MinIO skips.
  record NewUser(
      String secretKey,
      String status,
      @OrEmpty String policy,
      @OrEmpty String policyName,
      @OrEmpty List<String> memberOf) {
    /// Leaves out the secret.
    @Override
    public String toString() {
      return status;
    }
  }

  record UserInfo(String status, String policyName, List<String> memberOf, Instant updatedAt) {
    static UserInfo of(User user) {
      return new UserInfo(
          user.disabled() ? "disabled" : "enabled",
          InlineName.joined(CannedPolicies.namesOf(user), Holder.user(user.login()), user.inline()),
          user.groups(),
          user.created());
    }
  }

  List<MinioRoute> routes() {
    return List.of(
        MinioRoute.forManagers("PUT add-user", this::put),
        MinioRoute.forUsers("GET user-info", this::info),
        MinioRoute.forManagers("GET list-users", this::list),
        MinioRoute.forManagers("PUT set-user-status", this::setStatus),
        MinioRoute.forManagers("DELETE remove-user", this::remove));
  }

  /// A user who exists gets the password and the status, and keeps all else.
  private Response put(MinioCall call) throws InterruptedException {
    Manager manager = call.manager();
    String login = login(call);
    NewUser asked = call.decrypted(NewUser.class);
    KeyPair pair = pair(call.parameter("accessKey"), asked.secretKey);
    boolean disabled = MinioCall.isDisabled(asked.status);
    Optional<User> user = Lookup.user(admin, manager, login);
    if (user.filter(UserRoutes::isOperator).isPresent()) {
      throw new ApiException(
          403,
          login
              + " is an operator, whom mc cannot change: choose another name, or start a new server with another MARTLET_USER.");
    }
    try {
      if (user.isEmpty()) {
        create(manager, login, pair, disabled);
      } else {
        update(manager, user.get(), pair, disabled);
      }
    } catch (ApiException problem) {
      throw MinioException.renamed(problem, ApiCode.ALREADY_EXISTS, "XMinioIAMActionNotAllowed");
    }
    return MinioCall.done(200);
  }

  private void create(Manager manager, String login, KeyPair pair, boolean disabled)
      throws InterruptedException {
    admin.keys().mustBeFree(manager, pair.id());
    admin
        .users()
        .create(
            manager,
            UserAdministration.Wanted.member(
                login, Optional.of(pair.secret()), disabled, Labels.NONE));
    try {
      admin.keys().create(manager, adminKey(login), pair);
    } catch (ApiException | Failure refused) {
      if (refused instanceof ApiException && keyOf(manager, login, pair).isPresent()) {
        // An equal request has found the user, and made the key.
        return;
      }
      // Jobs skip a user who exists, so this one would never get a key.
      admin.users().undoCreation(manager, login);
      throw refused;
    }
  }

  private void update(Manager manager, User user, KeyPair pair, boolean disabled)
      throws InterruptedException {
    String login = user.login();
    Optional<AccessKey> present = keyOf(manager, login, pair);
    boolean hasKey = present.isPresent();
    if (!hasKey) {
      admin.keys().mustBeFree(manager, pair.id());
    }
    if (present.filter(key -> key.isLimited() || key.disabled()).isPresent()) {
      // As a password, the secret would have all rights of the user.
      admin.users().setPassword(manager, login, Optional.empty());
    } else if (!admin.users().hasPassword(manager, login, pair.secret())) {
      admin.users().setPassword(manager, login, Optional.of(pair.secret()));
    }
    if (hasKey) {
      admin
          .keys()
          .update(
              manager,
              pair.id(),
              Optional.of(pair.secret()),
              key -> key.withAdmin(!key.isLimited()));
    } else {
      admin.keys().create(manager, adminKey(login), pair);
    }
    if (user.disabled() != disabled) {
      admin.users().setDisabled(manager, login, disabled);
    }
  }

  private Optional<AccessKey> keyOf(Manager manager, String login, KeyPair pair)
      throws InterruptedException {
    return Lookup.key(admin, manager, pair.id()).filter(key -> key.user().equals(login));
  }

  /// It administers only as far as its user may: a member can manage only its own keys.
  static AccessKeys.Wanted adminKey(String login) {
    return new AccessKeys.Wanted(login, "", Optional.empty(), false).withAdmin(true);
  }

  static KeyPair pair(String id, String secret) {
    try {
      return new KeyPair(id, secret);
    } catch (IllegalArgumentException e) {
      throw new MinioException(
          400,
          KeyPair.isId(id) ? "XMinioAdminInvalidSecretKey" : "XMinioAdminInvalidAccessKey",
          String.valueOf(e.getMessage()));
    }
  }

  private Response info(MinioCall call) throws InterruptedException {
    return MinioJson.answer(200, UserInfo.of(admin.users().get(call.manager(), login(call))));
  }

  private Response list(MinioCall call) throws InterruptedException {
    Map<String, UserInfo> users = new TreeMap<>();
    all(admin.users(), call.manager()).forEach(user -> users.put(user.name(), UserInfo.of(user)));
    return call.encrypted(users);
  }

  /// Without operators, as MinIO's lists lack its root user.
  static List<User> all(UserAdministration users, Manager manager) throws InterruptedException {
    List<User> all = new ArrayList<>();
    Optional<String> after = Optional.of("");
    while (after.isPresent()) {
      UserAdministration.Page page = users.list(manager, after.get(), MinioCall.PAGE);
      page.users().stream().filter(user -> !isOperator(user)).forEach(all::add);
      MinioCall.mustFit(all.size(), "martlet users list");
      after = page.next();
    }
    return all;
  }

  private static boolean isOperator(User user) {
    return user.clusterGroups().contains(OPERATORS);
  }

  private Response setStatus(MinioCall call) throws InterruptedException {
    admin
        .users()
        .setDisabled(call.manager(), login(call), MinioCall.isDisabled(call.parameter("status")));
    return MinioCall.done(200);
  }

  private Response remove(MinioCall call) throws InterruptedException {
    admin.users().remove(call.manager(), login(call), false);
    return MinioCall.done(200);
  }

  private static String login(MinioCall call) {
    return call.manager().login(call.parameter("accessKey"));
  }
}
