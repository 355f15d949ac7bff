package org.martlet.cli.declare;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.cli.declare.Plan.Phase;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.user.PolicyApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.config.ConfigTable;
import org.martlet.proxyserver.auth.api.PolicyRequests.Policy;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.proxyserver.auth.policy.PolicyNames;
import org.martlet.storageservice.policy.IdentityPolicy;

/// A table `[[policy]]`.
///
/// @param document empty to leave it as it is
/// @param users all users to whom it is attached; empty to leave them as they are
/// @param groups the same for groups
record DeclaredPolicy(
    int line,
    String account,
    String name,
    Optional<IdentityPolicy> document,
    Optional<List<String>> users,
    Optional<List<String>> groups)
    implements Plan.Entry {
  static DeclaredPolicy read(ConfigTable table) {
    String account = DeclaredAccount.name(table, "account");
    String name = table.requiredText("name");
    if (table.has("name")) {
      Checks.made(table, "name", () -> NamedPolicy.checkedName(name));
    }
    Optional<IdentityPolicy> document =
        table.optionalJson("document").flatMap(text -> document(table, "document", text));
    if (document.isPresent() && NamedPolicy.BUILT_IN.containsKey(name)) {
      table.problem("name", "is that of a built-in policy: use another, or leave out document");
    }
    Optional<List<String>> users = names(table, "users");
    if (!users.orElse(List.of()).stream()
        .allMatch(user -> user.startsWith(account + ":") && !user.endsWith(":"))) {
      table.problem("users", "must be users of the policy's account, as " + account + ":USER");
    }
    return new DeclaredPolicy(table.line(), account, name, document, users, names(table, "groups"));
  }

  /// Reads the text of a key as an identity policy.
  static Optional<IdentityPolicy> document(ConfigTable table, String key, String text) {
    Optional<IdentityPolicy> policy = Checks.made(table, key, () -> IdentityPolicy.read(text));
    policy.ifPresent(read -> read.warnings().forEach(warning -> table.warn(key, warning)));
    return policy;
  }

  private static Optional<List<String>> names(ConfigTable table, String key) {
    Optional<List<String>> names = Checks.names(table, key);
    if (!names.orElse(List.of()).stream().allMatch(PolicyNames::isName)) {
      table.problem(key, "has a name that is empty, too long, or not in one line");
    }
    return names.map(all -> all.stream().distinct().toList());
  }

  @Override
  public String subject() {
    return "policy " + name + " of " + account;
  }

  @Override
  public void addTo(Plan plan) throws Refused {
    PolicyApi api = new PolicyApi(plan.api(), Optional.of(account));
    Policy now = present(api);
    String before = now.policy();
    IdentityPolicy old = IdentityPolicy.stored(before);
    boolean denies = document.orElse(old).hasDenial();
    Phase phase = denies ? Phase.RESTRICT : Phase.USUAL;
    boolean changes = document.filter(given -> !given.text().equals(before)).isPresent();
    Holders are = Holders.of(now);
    Holders wanted = new Holders(users.orElse(are.users), groups.orElse(are.groups));
    Holders come = wanted.without(are);
    Holders go = are.without(wanted);
    // In this order, nobody has the wrong document for a moment, unless the old one has a Deny.
    if (!go.words().isEmpty()) {
      Plan.Action detach = () -> api.detach(name, go.users, go.groups);
      Step step = new Step(subject(), "attached", line, go.words(), List.of(), detach);
      plan.attachments(account).add(plan, old.hasDenial() ? Phase.RELEASE : phase, step);
    }
    if (changes) {
      plan.add(phase, change(api, before, document.orElseThrow()));
    }
    if (!come.words().isEmpty()) {
      Plan.Action attach = () -> api.attach(name, come.users, come.groups);
      Step step = new Step(subject(), "attached", line, List.of(), come.words(), attach);
      plan.attachments(account).add(plan, phase, step);
    }
    // Nobody notices a Deny that has no effect, so each run tells of it.
    if (denies || changes || !come.words().isEmpty()) {
      if (!denies) {
        DeclaredAccount.warnIfUnused(plan, line, account);
      }
      Holders asked = denies ? wanted : come;
      IdentityPolicy policy = document.orElse(old);
      api.warnings(policy, asked.users, asked.groups, plan.planned(account)).stream()
          .filter(warning -> !policy.warnings().contains(warning))
          .forEach(warning -> plan.warn(line, subject() + ": " + warning));
    }
  }

  private Step change(PolicyApi api, String before, IdentityPolicy after) {
    Plan.Action set = () -> api.set(name, after);
    return before.isEmpty()
        ? new Step(subject(), "", line, List.of(), List.of(), set)
        : new Step(subject(), "document", line, List.of(before), List.of(after.text()), set);
  }

  private Policy present(PolicyApi api) throws Refused {
    try {
      return api.get(name);
    } catch (Refused e) {
      if (e.status() != 404 || document.isEmpty()) {
        throw e;
      }
      return new Policy(account, name, false, List.of(), List.of(), "", List.of());
    }
  }

  /// Those to whom a policy is attached.
  record Holders(List<String> users, List<String> groups) {
    static Holders of(Policy policy) {
      return new Holders(policy.users(), policy.groups());
    }

    Holders without(Holders others) {
      return new Holders(
          users.stream().filter(user -> !others.users.contains(user)).toList(),
          groups.stream().filter(group -> !others.groups.contains(group)).toList());
    }

    List<String> words() {
      return Stream.concat(users.stream(), groups.stream().map(group -> "group " + group)).toList();
    }
  }
}
