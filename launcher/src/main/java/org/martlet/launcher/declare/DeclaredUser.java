package org.martlet.launcher.declare;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.Secret;
import org.martlet.launcher.declare.Plan.Step;
import org.martlet.launcher.user.UserApi;
import org.martlet.launcher.user.UserApi.Refused;
import org.martlet.proxyserver.auth.GroupNames;
import org.martlet.proxyserver.auth.TempAuthPrincipals;
import org.martlet.proxyserver.auth.users.StoredUser;
import org.martlet.proxyserver.auth.users.StoredUsers;

/// A table `[[user]]`.
///
/// @param groups all of them, sorted
/// @param key with which the user logs in; empty to leave it as it is, or random
/// @param keepAccessKeys whether access keys that the file does not have may gain rights
record DeclaredUser(
    int line, String login, List<String> groups, Optional<Secret> key, boolean keepAccessKeys)
    implements Plan.Entry {

  static DeclaredUser read(ConfigTable table, SecretSources secrets) {
    String login = login(table, "name");
    List<String> groups = new ArrayList<>(table.texts("groups", List.of()));
    GroupNames.doubts(groups).forEach(doubt -> table.warn("groups", doubt));
    if (table.bool("owner", false)) {
      groups.add(".admin");
    }
    if (table.bool("operator", false)) {
      groups.add(".reseller_admin");
    }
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
        Checks.made(table, "groups", () -> user("a:b", groups).groups()).orElse(List.of()),
        key,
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
    plan.account(TempAuthPrincipals.tenantOf(login));
    Optional<List<String>> now = api.groupsOf(login);
    boolean hasKey =
        (now.isPresent() && key.isEmpty())
            || api.hasKey(login, key.map(Secret::reveal).orElse("-"));
    if (!now.filter(before -> before.containsAll(groups)).isPresent()) {
      mustNotWidenOtherKeys(plan);
    }
    if (now.isEmpty()) {
      plan.add(
          step(
              "",
              List.of(),
              groups,
              () -> api.createUser(login, groups, key.map(Secret::reveal), true)));
      return;
    }
    if (!now.get().equals(groups)) {
      plan.add(step("groups", now.get(), groups, () -> api.changeGroups(login, groups, true)));
    }
    if (!hasKey) {
      plan.add(
          step("key", List.of(), List.of(), () -> api.setKey(login, key.orElseThrow().reveal())));
    }
  }

  private Step step(String setting, List<String> before, List<String> after, Plan.Action action) {
    return new Step(subject(), setting, line, before, after, action);
  }

  /// The owner of an account can make keys for its users, and would gain what they gain.
  private void mustNotWidenOtherKeys(Plan plan) throws Refused {
    List<String> others =
        plan.api().keys(login).stream()
            .map(found -> found.path("access_key_id").asString(""))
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
