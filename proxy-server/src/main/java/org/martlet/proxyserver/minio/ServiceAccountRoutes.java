package org.martlet.proxyserver.minio;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.Response;
import org.martlet.common.json.OrEmpty;
import org.martlet.proxyserver.auth.keys.AccessKey;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.AccessKeys.Wanted;
import org.martlet.proxyserver.auth.keys.KeyPair;
import org.martlet.proxyserver.auth.manage.Administration;
import org.martlet.proxyserver.auth.manage.KeyAdministration;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.minio.MinioPolicy;
import org.martlet.storageservice.rights.OwnUsers;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// `mc admin user svcacct` and `mc admin accesskey`. A service account is any access key but the
/// one that stands for its user: that with the user's name, or that of the server's variables. The
/// id of the latter is MinIO's name for the root user.
record ServiceAccountRoutes(Administration admin) {
  /// @param comment what older clients call the description
  record NewAccount(
      Optional<String> targetUser,
      @OrEmpty String accessKey,
      @OrEmpty String secretKey,
      @OrEmpty String name,
      Optional<String> description,
      @OrEmpty String comment,
      Optional<ObjectNode> policy,
      Optional<Instant> expiration,
      Optional<String> status) {
    /// Leaves out the secret.
    @Override
    public String toString() {
      return accessKey;
    }
  }

  record Update(
      Optional<String> newStatus,
      Optional<String> newSecretKey,
      Optional<String> newName,
      Optional<String> newDescription,
      Optional<ObjectNode> newPolicy,
      Optional<Instant> newExpiration) {
    boolean isOnlyOfStatus() {
      return Stream.of(newSecretKey, newName, newDescription, newPolicy, newExpiration)
          .allMatch(Optional::isEmpty);
    }

    Wanted applyTo(Wanted key) {
      KeyLabel old = KeyLabel.parse(key.description());
      return key.withDescription(
              new KeyLabel(newName.orElse(old.name()), newDescription.orElse(old.description()))
                  .text())
          .withPolicy(
              newPolicy.isEmpty()
                  ? key.policy()
                  : newPolicy
                      .filter(document -> !MinioPolicy.isEmpty(document.toString()))
                      .map(PolicyDocuments::read))
          .withExpiry(newExpiration.isPresent() ? end(newExpiration) : key.expires());
    }

    /// Leaves out the secret.
    @Override
    public String toString() {
      return "an update";
    }
  }

  record Account(
      String accessKey,
      String parentUser,
      String userType,
      String userProvider,
      String accountStatus,
      boolean impliedPolicy,
      Optional<String> policy,
      @JsonUnwrapped KeyLabel label,
      Optional<Instant> expiration) {
    static Account of(
        AccessKey key, String parent, Optional<String> policy, Optional<Instant> expiration) {
      return new Account(
          key.id(),
          parent,
          "Service Account",
          "builtin",
          key.disabled() ? "off" : "on",
          key.policy().isEmpty(),
          policy,
          KeyLabel.parse(key.description()),
          expiration);
    }

    /// In a list, `mc` needs an expiration.
    static Account listed(AccessKey key, String parent) {
      return of(key, parent, Optional.empty(), Optional.of(key.expires().orElse(Instant.EPOCH)));
    }
  }

  record OfUser(List<Account> serviceAccounts, List<Account> stsKeys) {}

  List<MinioRoute> routes() {
    return List.of(
        MinioRoute.forUsers("PUT add-service-account", this::add),
        MinioRoute.forUsers("GET info-service-account", this::info),
        MinioRoute.forUsers("GET info-access-key", this::info),
        MinioRoute.forUsers("GET list-service-accounts", this::list),
        MinioRoute.forUsers("GET list-access-keys-bulk", this::listMany),
        MinioRoute.forUsers("POST update-service-account", this::update),
        MinioRoute.forUsers("DELETE delete-service-account", this::delete));
  }

  private Response add(MinioCall call) throws InterruptedException {
    NewAccount asked = call.decrypted(NewAccount.class);
    Wanted wanted =
        UserRoutes.adminKey(parent(call, asked.targetUser))
            .withDescription(
                new KeyLabel(asked.name, asked.description.orElse(asked.comment)).text())
            .withPolicy(asked.policy.map(PolicyDocuments::read))
            .withExpiry(end(asked.expiration))
            .withDisabled(asked.status.filter(MinioCall::isDisabled).isPresent());
    AccessKeys.Made made =
        asked.accessKey.isEmpty() && asked.secretKey.isEmpty()
            ? admin.keys().create(call.manager(), wanted)
            : create(call.manager(), wanted, UserRoutes.pair(asked.accessKey, asked.secretKey));
    return call.encrypted(
        Map.of(
            "credentials",
            Map.of(
                "accessKey",
                made.key().id(),
                "secretKey",
                made.secret(),
                "expiration",
                made.key().expires().orElse(Instant.EPOCH))));
  }

  private AccessKeys.Made create(Manager manager, Wanted wanted, KeyPair pair)
      throws InterruptedException {
    try {
      if (manager.login(pair.id()).equals(wanted.user())) {
        throw new ApiException(
            ApiCode.ALREADY_EXISTS, "A service account cannot have the name of its user.");
      }
      return new AccessKeys.Made(admin.keys().create(manager, wanted, pair), pair.secret());
    } catch (ApiException problem) {
      throw MinioException.renamed(
          problem, ApiCode.ALREADY_EXISTS, "XMinioIAMServiceAccountNotAllowed");
    }
  }

  /// The epoch, and Go's zero time before it, mean never.
  private static Optional<Instant> end(Optional<Instant> expiration) {
    return expiration.filter(Instant.EPOCH::isBefore);
  }

  private Response info(MinioCall call) throws InterruptedException {
    AccessKey key = named(call);
    String policy =
        key.policy().isPresent()
            ? key.policy().get().asSent()
            : implied(call, key.user()).toString();
    return call.encrypted(
        Account.of(
            key, nameOf(key.user(), keysOf(call, key.user())), Optional.of(policy), key.expires()));
  }

  /// The policies of a user and of the user's groups. Members can read only those that bind them.
  private JsonNode implied(MinioCall call, String login) throws InterruptedException {
    Manager manager = call.manager();
    if (!manager.by().isResellerAdmin() && !manager.by().owned().contains(call.storageAccount())) {
      return PolicyDocuments.merged(
          call.request().identityPolicies().stream().map(PolicyDocuments::shown));
    }
    Set<String> names = new TreeSet<>();
    Lookup.user(admin, manager, login).map(CannedPolicies::namesOf).ifPresent(names::addAll);
    admin.groups().list(manager).stream()
        .filter(group -> group.members().contains(login))
        .forEach(group -> names.addAll(group.policies()));
    return PolicyDocuments.merged(
        names.stream().map(new CannedPolicies(admin.policies().list(manager))::document));
  }

  private Response list(MinioCall call) throws InterruptedException {
    String login = parent(call, call.parameters("user").stream().findFirst());
    return call.encrypted(Map.of("accounts", accounts(login, keysOf(call, login))));
  }

  /// Temporary keys are not stored, so their lists are empty.
  private Response listMany(MinioCall call) throws InterruptedException {
    boolean hasAccounts = !Set.of("users-only", "sts-only").contains(call.parameter("listType"));
    List<AccessKey> keys = new ArrayList<>();
    for (String whose : listed(call)) {
      keys.addAll(keysOf(call, whose));
      MinioCall.mustFit(keys.size(), "martlet keys list");
    }
    Map<String, OfUser> users = new TreeMap<>();
    keys.stream()
        .collect(Collectors.groupingBy(AccessKey::user))
        .forEach(
            (login, own) ->
                users.put(
                    nameOf(login, own),
                    new OfUser(hasAccounts ? accounts(login, own) : List.of(), List.of())));
    return call.encrypted(users);
  }

  /// Logins, or the account.
  private Set<String> listed(MinioCall call) throws InterruptedException {
    Manager manager = call.manager();
    if (call.flag("all")) {
      try {
        admin.rights().mustOwn(manager, manager.account());
      } catch (ApiException denied) {
        // After exactly this text, mc asks for the sender's own keys.
        throw new ApiException(403, "Access Denied.");
      }
      return Set.of(manager.account());
    }
    Set<String> logins = new HashSet<>();
    for (String name : call.parameters("users")) {
      logins.add(parent(call, Optional.of(name)));
    }
    return logins.isEmpty() ? Set.of(manager.by().id()) : logins;
  }

  private Response update(MinioCall call) throws InterruptedException {
    String id = named(call).id();
    Update asked = call.decrypted(Update.class);
    Optional<Boolean> disabled = asked.newStatus.map(MinioCall::isDisabled);
    if (!asked.isOnlyOfStatus()) {
      admin.keys().update(call.manager(), id, asked.newSecretKey, asked::applyTo);
    }
    if (disabled.isPresent()) {
      admin.keys().setDisabled(call.manager(), id, disabled.get(), false);
    }
    return MinioCall.done(204);
  }

  private Response delete(MinioCall call) throws InterruptedException {
    admin.keys().revoke(call.manager(), named(call).id(), false);
    return MinioCall.done(204);
  }

  private AccessKey named(MinioCall call) throws InterruptedException {
    return Lookup.key(admin, call.manager(), call.parameter("accessKey"))
        .filter(this::isServiceAccount)
        .orElseThrow(
            () ->
                new ApiException(
                    ApiCode.NO_SUCH_KEY, "The specified service account is not found."));
  }

  /// The login for one of MinIO's names; without a name, the sender's.
  private String parent(MinioCall call, Optional<String> name) throws InterruptedException {
    Manager manager = call.manager();
    if (name.isEmpty() || name.get().equals(call.keyId())) {
      return manager.by().id();
    }
    Optional<AccessKey> ofRoot =
        Lookup.key(admin, manager, name.get()).filter(admin.keys()::isOfVariables);
    return ofRoot.isPresent()
        ? ofRoot.get().user()
        : admin.users().get(manager, manager.login(name.get())).login();
  }

  private String nameOf(String login, List<AccessKey> own) {
    return own.stream()
        .filter(admin.keys()::isOfVariables)
        .map(AccessKey::id)
        .findFirst()
        .orElse(OwnUsers.nameOf(login));
  }

  private boolean isServiceAccount(AccessKey key) {
    return !key.id().equals(OwnUsers.nameOf(key.user())) && !admin.keys().isOfVariables(key);
  }

  private List<Account> accounts(String login, List<AccessKey> own) {
    String parent = nameOf(login, own);
    return own.stream()
        .filter(this::isServiceAccount)
        .map(key -> Account.listed(key, parent))
        .toList();
  }

  /// @param whose a login or the account
  private List<AccessKey> keysOf(MinioCall call, String whose) throws InterruptedException {
    List<AccessKey> keys = new ArrayList<>();
    Optional<String> after = Optional.of("");
    while (after.isPresent()) {
      KeyAdministration.Page page =
          admin.keys().list(call.manager(), whose, after.get(), MinioCall.PAGE);
      page.keys().forEach(state -> keys.add(state.key()));
      MinioCall.mustFit(keys.size(), "martlet keys list");
      after = page.next();
    }
    return keys;
  }
}
