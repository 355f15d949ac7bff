package org.martlet.cli.declare;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.cli.declare.ImportedKeys.Parent;
import org.martlet.cli.minio.IamExport;
import org.martlet.cli.minio.IamExport.Group;
import org.martlet.cli.minio.IamExport.Status;
import org.martlet.cli.minio.IamExport.User;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.config.Secret;
import org.martlet.proxyserver.auth.api.UserRequests.NewUser;
import org.martlet.proxyserver.auth.federation.IdentityOverview;
import org.martlet.proxyserver.auth.users.StoredUser;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.rights.OwnUsers;

/// Plans the policies, groups and users of an archive, in this order: nobody exists for a moment
/// without a `Deny`. A user who might gain a right is created disabled.
///
/// - Threads: one.
final class ImportedUsers {
  /// Condition keys and variables that have the name of the user.
  static final List<String> OWN_NAME = List.of("aws:username", "aws:userid");

  private final Import run;
  private final IamExport export;
  private final ImportedPolicies policies;
  private final ImportedKeys keys;
  private final PresentGrants grants;
  private final List<IdentityOverview.Provider> providers;
  private final Set<String> userNames;

  /// The stored and configured users of all accounts, by login: groups count in all of them.
  private final Map<String, Present> present = new HashMap<>();

  private record Present(List<String> groups, boolean isDisabled) {}

  /// By MinIO's name, the name here.
  private final Map<String, String> groups = new HashMap<>();

  ImportedUsers(Import run, IamExport export, ImportedKeys keys) throws Refused {
    this.run = run;
    this.export = export;
    this.keys = keys;
    this.policies = new ImportedPolicies(run, export.policies());
    this.grants = new PresentGrants(run);
    this.providers = run.api().identity().providers();
    this.userNames = export.users().stream().map(User::name).collect(Collectors.toSet());
    for (var user : run.api().users(null)) {
      present.put(user.user(), new Present(user.groups(), user.disabled()));
    }
    for (var user : run.api().firstUsers().configured().orElse(List.of())) {
      present.put(user.user(), new Present(user.groups(), false));
    }
  }

  /// Plans all of an archive, with its keys.
  ///
  /// @param buckets those that come from the same MinIO
  static void planAll(Import run, IamExport export, Set<String> buckets) throws Refused {
    if (!export.policies().isEmpty()) {
      new ImportedBuckets(run).warnOfOthers(buckets);
    }
    export.notes().forEach(note -> run.plan().warn(Plan.NO_LINE, note));
    ImportedKeys keys = new ImportedKeys(run);
    keys.plan(export, new ImportedUsers(run, export, keys).plan());
  }

  /// @return by MinIO's name, the users that exist after the import
  Map<String, Parent> plan() throws Refused {
    planGroups();
    Map<String, Parent> parents = new HashMap<>();
    for (User user : export.users()) {
      plan(user, false).ifPresent(parent -> parents.put(user.name(), parent));
    }
    for (String root : run.options().root().stream().toList()) {
      plan(new User(root, new Secret(""), new Status(true, List.of()), List.of()), true)
          .ifPresent(parent -> parents.put(root, parent));
    }
    Set<String> logins = parents.values().stream().map(Parent::login).collect(Collectors.toSet());
    for (String login : new TreeSet<>(present.keySet())) {
      if (!logins.contains(login) && run.record().has("user " + login)) {
        run.warn("user " + login, "it stays, although only an earlier archive had it");
      }
    }
    return parents;
  }

  private void planGroups() throws Refused {
    Set<String> used = new HashSet<>(Set.of(run.account()));
    present.forEach(
        (login, user) -> {
          used.add(OwnUsers.tenantOf(login));
          used.addAll(user.groups);
        });
    for (var provider : providers) {
      for (var rule : provider.rules()) {
        used.add(rule.account());
        used.addAll(rule.groups());
      }
    }
    List<String> all = export.groups().stream().map(Group::name).toList();
    List<String> disabled = run.api().disabledGroups(run.account());
    for (Group group : export.groups()) {
      Optional<Import.Name> name =
          run.name("group", group.name(), all, here -> !used.contains(here) && isOrdinary(here));
      if (name.isPresent()) {
        groups.put(group.name(), name.get().here());
        plan(group, name.get(), disabled.contains(name.get().here()));
      }
    }
  }

  /// Other names make owners and operators, or stand for a user. The proxy knows its prefixes.
  private boolean isOrdinary(String group) throws Refused {
    if (group.startsWith(".")
        || group.contains(":")
        || !isValid(run.account() + ":-", List.of(group))) {
      return false;
    }
    try {
      run.api().disabledGroups(group);
      return true;
    } catch (Refused e) {
      if (e.status() != 400) {
        throw e;
      }
      return false;
    }
  }

  private static boolean isValid(String login, List<String> groups) {
    try {
      return !new StoredUser(login, groups, Instant.EPOCH, Instant.EPOCH).login().isEmpty();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private void plan(Group group, Import.Name name, boolean isDisabledHere) {
    String subject = "group " + name.here();
    boolean isOff = !group.status().isEnabled();
    Plan.Action disable = () -> run.api().setGroupDisabled(run.account(), name.here(), true);
    if (run.record().has(subject)) {
      if (!policies.of(List.of(name.here())).equals(policies.here(group.policies()))) {
        run.stays(subject, "its list of policies differs");
      }
      run.compareStatus(subject, isOff, isDisabledHere, disable);
      return;
    }
    List<String> attached = policies.plan(subject, name.here(), group.policies());
    run.create(
        subject,
        words(name.here(), group.name(), List.of(), attached, isOff),
        () -> {
          run.record().add(name.claim());
          if (isOff) {
            disable.run();
            run.record().add(Import.disabled(subject));
          }
          policies.attach(attached, List.of(), List.of(name.here()));
        });
  }

  private static List<String> words(
      String here, String there, List<String> groups, List<String> policies, boolean isDisabled) {
    List<String> words = new ArrayList<>();
    if (!here.equals(there)) {
      words.add("MinIO's " + there);
    }
    groups.forEach(group -> words.add("in " + group));
    policies.forEach(policy -> words.add("with " + policy));
    if (isDisabled) {
      words.add("disabled");
    }
    return words;
  }

  /// A user of the archive in the terms of the cluster.
  ///
  /// @param groups by their names here
  /// @param own those of the user at MinIO
  private record Wanted(
      User user, Import.Name name, String login, List<String> groups, List<Group> own) {
    String subject() {
      return "user " + login;
    }

    boolean isRenamed() {
      return !name.here().equals(user.name());
    }

    /// MinIO refuses the members of a disabled group everything.
    boolean isOff() {
      return !user.status().isEnabled()
          || own.stream().anyMatch(group -> !group.status().isEnabled());
    }
  }

  private Optional<Parent> plan(User user, boolean isRoot) throws Refused {
    String before = run.account() + ":";
    Optional<Import.Name> name =
        run.name(
            isRoot ? "root user" : "user",
            user.name(),
            userNames,
            here ->
                isValid(before + here, List.of())
                    && !isOfProvider(here)
                    && !present.containsKey(before + here)
                    && !keys.hasAny(before + here));
    if (name.isEmpty()) {
      return Optional.empty();
    }
    List<Group> own = isRoot ? List.of() : export.groupsOf(user.name());
    List<String> here =
        isRoot
            ? List.of(Membership.OWNER)
            : own.stream()
                .flatMap(group -> Stream.ofNullable(groups.get(group.name())))
                .sorted()
                .toList();
    Wanted wanted = new Wanted(user, name.get(), before + name.get().here(), here, own);
    Present found = present.get(wanted.login);
    if (found == null && !isValid(wanted.login, here)) {
      run.warn(wanted.subject(), "it is left out: it is in more groups than a user can be");
      return Optional.empty();
    }
    if (found == null && !run.isNew(wanted.subject())) {
      return Optional.empty();
    }
    List<String> gains = found == null ? create(wanted, isRoot) : compare(wanted, found, isRoot);
    return Optional.of(
        new Parent(
            wanted.login,
            wanted.isRenamed(),
            own.stream().map(Group::name).collect(Collectors.toSet()),
            gains));
  }

  /// A local user with such a name would take the place of an external one.
  private boolean isOfProvider(String name) {
    return providers.stream().anyMatch(provider -> name.endsWith("@" + provider.name()));
  }

  /// @return why new keys could gain rights: never, because the user is disabled then
  private List<String> create(Wanted wanted, boolean isRoot) {
    String subject = wanted.subject();
    List<String> attached = policies.plan(subject, wanted.login, wanted.user.policies());
    List<String> gains = gains(wanted, wanted.groups, isRoot);
    gains.forEach(gain -> run.warn(subject, "it is disabled, because " + gain));
    wanted.own.stream()
        .filter(group -> wanted.user.status().isEnabled() && !group.status().isEnabled())
        .forEach(
            group ->
                run.warn(
                    subject,
                    "it is disabled, because MinIO refuses all members of the disabled group "
                        + group.name()));
    if (wanted.isRenamed()) {
      run.warn(subject, "MinIO's " + wanted.user.name() + " cannot have that name here");
    }
    boolean isDisabled = wanted.isOff() || !gains.isEmpty();
    Optional<String> key =
        wanted.user.secret().reveal().isEmpty() ? Optional.empty() : password(wanted);
    run.create(
        subject,
        words(wanted.name.here(), wanted.user.name(), wanted.groups, attached, isDisabled),
        () -> {
          run.record().add(wanted.name.claim());
          policies.attach(attached, List.of(wanted.login), List.of());
          // What is still granted to a removed namesake is among the gains.
          boolean keeps = !gains.isEmpty() && run.api().keys(wanted.login).isEmpty();
          run.api()
              .createUser(
                  new NewUser(
                      keeps,
                      wanted.groups,
                      Optional.of(wanted.login),
                      Optional.of(isDisabled),
                      key));
          if (wanted.isOff()) {
            run.record().add(Import.disabled(subject));
          }
        });
    return List.of();
  }

  private Optional<String> password(Wanted wanted) {
    try {
      return Optional.of(StoredUsers.checkedKey(wanted.user.secret().reveal()));
    } catch (ApiException e) {
      run.warn(wanted.subject(), "it cannot log in with its password. " + e.text());
      return Optional.empty();
    }
  }

  /// @return why new keys could gain rights
  private List<String> compare(Wanted wanted, Present found, boolean isRoot) {
    String subject = wanted.subject();
    run.record().notice(subject);
    List<String> now = found.groups;
    if (!now.equals(wanted.groups)) {
      run.stays(subject, "its list of groups differs");
    }
    if (!policies.of(List.of(wanted.login)).equals(policies.here(wanted.user.policies()))) {
      run.stays(subject, "its list of policies differs");
    }
    run.compareStatus(
        subject,
        wanted.isOff(),
        found.isDisabled,
        () -> run.api().setUserDisabled(wanted.login, true));
    List<String> gains = gains(wanted, now, isRoot);
    gains.forEach(gain -> run.warn(subject, gain));
    return gains;
  }

  /// Why a user who is in these groups could do more here than at MinIO.
  private List<String> gains(Wanted wanted, List<String> groupsHere, boolean isRoot) {
    List<String> gains = new ArrayList<>(wanted.user.status().doubts());
    groupsHere.stream()
        .filter(group -> !wanted.groups.contains(group))
        .forEach(group -> gains.add("it is in " + group + " only here"));
    if (isRoot) {
      return gains;
    }
    List<String> stated = new ArrayList<>(wanted.user.policies());
    for (Group group : wanted.own) {
      stated.addAll(group.policies());
      group
          .status()
          .doubts()
          .forEach(doubt -> gains.add("of group " + group.name() + ", " + doubt));
    }
    List<String> holders = new ArrayList<>(List.of(wanted.login, run.account()));
    holders.addAll(groupsHere);
    gains.addAll(policies.gains(holders, stated));
    gains.addAll(grants.gains(holders));
    if (wanted.isRenamed() && policies.mentions(stated, OWN_NAME)) {
      gains.add("a policy uses its name, which is another one here");
    }
    return gains;
  }
}
