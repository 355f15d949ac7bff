package org.martlet.cli.declare;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.Secret;
import org.martlet.proxyserver.auth.api.KeyRequests.KeyInfo;
import org.martlet.proxyserver.auth.api.UserRequests;
import org.martlet.proxyserver.auth.api.UserRequests.Name;
import org.martlet.proxyserver.auth.api.UserRequests.NewGroups;
import org.martlet.proxyserver.auth.api.UserRequests.NewUser;
import org.martlet.proxyserver.auth.api.UserRequests.User;
import org.martlet.proxyserver.auth.users.StoredUser;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.storageservice.rights.OwnUsers;

/// A table `[[user]]`.
///
/// @param key with which the user logs in; empty to leave it as it is, or random
/// @param disabled empty to leave it as it is
/// @param keepAccessKeys whether access keys that the file does not have may gain rights
record DeclaredUser(
    int line,
    String login,
    Membership membership,
    Optional<Secret> key,
    Optional<Boolean> disabled,
    boolean keepAccessKeys)
    implements Plan.Entry {

  static DeclaredUser read(ConfigTable table, SecretSources secrets) {
    String login = login(table, "name");
    Membership membership = Membership.read(table);
    Checks.made(table, "groups", () -> user("a:b", membership.after(List.of())));
    Optional<Secret> key = secrets.optional(table, "key");
    key.ifPresent(
        given ->
            Checks.made(
                table,
                SecretSources.keyIn(table, "key"),
                () -> StoredUsers.checkedKey(given.reveal())));
    return new DeclaredUser(
        table.line(),
        login,
        membership,
        key,
        Checks.flag(table, Disabling.KEY),
        table.bool("keep_access_keys", false));
  }

  /// Reads `ACCOUNT:USER`.
  static String login(ConfigTable table, String key) {
    String login = table.requiredText(key);
    if (table.has(key)) {
      Checks.made(table, key, () -> user(login, List.of()));
    }
    return login;
  }

  private static StoredUser user(String login, List<String> groups) {
    return new StoredUser(login, groups, Instant.EPOCH, Instant.EPOCH);
  }

  @Override
  public String subject() {
    return "user " + login;
  }

  @Override
  public void addTo(Plan plan) throws Refused {
    UserApi api = plan.api();
    // These two refuse reserved accounts, and users of proxy-server.toml.
    plan.account(OwnUsers.tenantOf(login));
    Optional<List<String>> now = api.groupsOf(login);
    List<String> after = membership.after(now.orElse(List.of()));
    if (now.isPresent()) {
      checkOmissions(plan, now.get(), after);
    }
    boolean hasKey =
        (now.isPresent() && key.isEmpty())
            || api.hasKey(login, key.map(Secret::reveal).orElse("-"));
    if (!now.filter(before -> before.containsAll(after)).isPresent()) {
      mustNotWidenOtherKeys(plan);
    }
    if (now.isEmpty()) {
      addCreation(plan, after);
      return;
    }
    if (disabled.isPresent() && disabled.get() != isDisabled(plan)) {
      Disabling.add(plan, this, disabled.get(), () -> api.setUserDisabled(login, disabled.get()));
    }
    if (!now.get().equals(after)) {
      boolean outgrowsOwners =
          after.stream()
              .anyMatch(group -> !group.equals(Membership.OWNER) && !now.get().contains(group));
      if (outgrowsOwners
          && key.isEmpty()
          && !keepAccessKeys
          && api.users(login).stream().anyMatch(User::keyFromOwner)) {
        throw new Refused(
            409,
            "an owner of the account has set the password, and would gain rights: give the user a key, or set keep_access_keys = true");
      }
      plan.add(
          step(
              "groups",
              now.get(),
              after,
              () -> {
                if (outgrowsOwners) {
                  restoreSecrets(plan);
                }
                api.changeGroups(login, after, true);
              }));
    }
    if (!hasKey) {
      plan.add(step("key", List.of(), List.of(), () -> setKey(plan)));
    }
  }

  /// The access key with the user's name may follow the password, but the file has the last word.
  private void setKey(Plan plan) throws Refused {
    plan.api().setKey(login, key.orElseThrow().reveal());
    for (DeclaredKey declared : plan.file().keys()) {
      if (declared.user().equals(login) && declared.id().equals(OwnUsers.nameOf(login))) {
        declared.restore(plan.api());
      }
    }
  }

  /// An owner may have replaced the file's secrets, and must not have the new rights for a moment.
  private void restoreSecrets(Plan plan) throws Refused {
    if (key.isPresent() && plan.api().users(login).stream().anyMatch(User::keyFromOwner)) {
      plan.api().setKey(login, key.get().reveal());
    }
    for (DeclaredKey declared : plan.file().keys()) {
      if (declared.user().equals(login)) {
        declared.restore(plan.api());
      }
    }
  }

  private boolean isDisabled(Plan plan) throws Refused {
    return plan.api().users(login).stream().anyMatch(User::disabled);
  }

  private void addCreation(Plan plan, List<String> groups) throws Refused {
    boolean isSameUser = keepAccessKeys || !plan.api().keys(login).isEmpty();
    plan.api().call(UserRequests.CHECK_NAME, new Name(login), new NewGroups(isSameUser, groups));
    NewUser wanted =
        new NewUser(login, groups, key.map(Secret::reveal), disabled.orElse(false), isSameUser);
    List<String> words = new ArrayList<>(groups);
    if (disabled.orElse(false)) {

      words.add(Disabling.KEY);
    }
    plan.add(step("", List.of(), words, () -> plan.api().createUser(wanted)));
  }

  /// What the table leaves out must not free the user from a `Deny`.
  private void checkOmissions(Plan plan, List<String> now, List<String> after) throws Refused {
    if (!membership.kept(now).isEmpty()) {
      plan.warn(
          line,
          "%s stays in the groups %s: list them in groups, or set groups = []"
              .formatted(subject(), String.join(", ", membership.kept(now))));
    }
    String account = OwnUsers.tenantOf(login);
    if (membership.isOwner().isEmpty()
        && now.contains(Membership.OWNER)
        && !after.contains(Membership.OWNER)
        && plan.attachments(account).denies(Membership.OWNER)) {
      throw new Refused(
          409, "the user is an owner now, and so under a Deny: set owner to true or to false");
    }
  }

  private Step step(String setting, List<String> before, List<String> after, Plan.Action action) {
    return new Step(subject(), setting, line, before, after, action);
  }

  /// The owner of an account can make keys for its users, and would gain what they gain.
  private void mustNotWidenOtherKeys(Plan plan) throws Refused {
    List<String> others =
        plan.api().keys(login).stream()
            .map(KeyInfo::accessKeyId)
            .filter(id -> !plan.file().hasKey(id))
            .toList();
    if (!others.isEmpty() && !keepAccessKeys) {
      throw new Refused(
          409,
          "access keys that the file does not have would gain rights: revoke %s, or set keep_access_keys = true"
              .formatted(String.join(", ", others)));
    }
  }
}
