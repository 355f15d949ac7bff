package org.martlet.proxyserver.minio;

import static org.martlet.proxyserver.minio.CannedPolicies.CONSOLE_ADMIN;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.auth.manage.Administration;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.manage.UserAdministration.User;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.proxyserver.front.ApiException;

/// `mc admin policy attach`, `detach` and `entities`, and the `set` of older clients.
///
/// Ownership is given last and taken first, so that nobody has it without a `Deny` of the same
/// request.
record AttachmentRoutes(Administration admin) {
  record Association(List<String> policies, Optional<String> user, Optional<String> group) {
    Holder holder(Manager manager) {
      if (policies.isEmpty() || user.isPresent() == group.isPresent()) {
        throw ApiException.badRequest("Name some policies, and either a user or a group.");
      }
      return user.map(manager::login)
          .map(Holder::user)
          .orElseGet(() -> Holder.group(group.orElseThrow()));
    }
  }

  record Entities(
      Instant timestamp,
      List<OfUser> userMappings,
      List<OfGroup> groupMappings,
      List<OfPolicy> policyMappings) {}

  record OfUser(String user, Set<String> policies, List<OfGroup> memberOfMappings) {}

  record OfGroup(String group, Set<String> policies) {}

  record OfPolicy(String policy, List<String> users, List<String> groups) {}

  List<MinioRoute> routes() {
    return List.of(
        MinioRoute.forManagers("POST idp/builtin/policy/attach", call -> change(call, true)),
        MinioRoute.forManagers("POST idp/builtin/policy/detach", call -> change(call, false)),
        MinioRoute.forManagers("PUT set-user-or-group-policy", this::replace),
        MinioRoute.forManagers("GET idp/builtin/policy-entities", this::entities));
  }

  private Response change(MinioCall call, boolean attaches) throws InterruptedException {
    Manager manager = call.manager();
    Association asked = call.decrypted(Association.class);
    Holder holder = asked.holder(manager);
    Set<String> names = Set.copyOf(asked.policies);
    Set<String> changed =
        attaches ? attach(manager, holder, names) : detach(manager, holder, names);
    if (changed.isEmpty()) {
      throw new MinioException(
          400,
          "XMinioAdminPolicyChangeAlreadyApplied",
          "The specified policy change is already in effect.");
    }
    return call.encrypted(
        Map.of(
            attaches ? "policiesAttached" : "policiesDetached",
            changed,
            "updatedAt",
            call.request().start()));
  }

  private Response replace(MinioCall call) throws InterruptedException {
    Manager manager = call.manager();
    String name = call.parameter("userOrGroup");
    Holder holder = call.flag("isGroup") ? Holder.group(name) : Holder.user(manager.login(name));
    Set<String> wanted =
        Set.copyOf(
            Splitter.on(',')
                .trimResults()
                .omitEmptyStrings()
                .splitToStream(String.join(",", call.parameters("policyName")))
                // Clients send back what they were shown, and inline policies stay.
                .filter(
                    one ->
                        InlineName.parse(manager, one)
                            .filter(own -> own.holder().equals(holder))
                            .isEmpty())
                .toList());
    Set<String> before =
        holder.isUser()
            ? CannedPolicies.namesOf(admin.users().get(manager, holder.name()))
            : CannedPolicies.shownNames(admin.policies().attachedTo(manager, holder));
    attach(manager, holder, wanted);
    detach(manager, holder, Sets.difference(before, CannedPolicies.shownNames(wanted)));
    return MinioCall.done(200);
  }

  /// @return those that were not attached before
  private Set<String> attach(Manager manager, Holder holder, Set<String> names)
      throws InterruptedException {
    CannedPolicies all = having(manager, names);
    boolean makesOwner = holder.isUser() && names.contains(CONSOLE_ADMIN);
    List<String> stored = new ArrayList<>();
    for (String name : makesOwner ? Sets.difference(names, Set.of(CONSOLE_ADMIN)) : names) {
      String here = all.toAttach(name);
      if (!all.stored().containsKey(here)) {
        admin.policies().put(manager, here, PolicyDocuments.read(all.document(name)));
      }
      stored.add(here);
    }
    Set<String> changed =
        CannedPolicies.shownNames(
            stored.isEmpty() ? stored : admin.policies().attach(manager, holder, stored));
    if (makesOwner && admin.users().setOwner(manager, holder.name(), true)) {
      changed.add(CONSOLE_ADMIN);
    }
    return changed;
  }

  /// @return those that were attached
  private Set<String> detach(Manager manager, Holder holder, Set<String> names)
      throws InterruptedException {
    CannedPolicies all = having(manager, names);
    List<String> attached = admin.policies().attachedTo(manager, holder);
    List<String> stored = names.stream().flatMap(all::shownAs).filter(attached::contains).toList();
    Set<String> changed = CannedPolicies.shownNames(stored);
    if (holder.isUser()
        && names.contains(CONSOLE_ADMIN)
        && admin.users().setOwner(manager, holder.name(), false)) {
      changed.add(CONSOLE_ADMIN);
    }
    if (!stored.isEmpty()) {
      admin.policies().detach(manager, holder, stored);
    }
    return changed;
  }

  private CannedPolicies having(Manager manager, Set<String> names) throws InterruptedException {
    CannedPolicies all = new CannedPolicies(admin.policies().list(manager));
    names.forEach(all::mustHave);
    return all;
  }

  /// Without any name, it tells about all policies that are attached.
  private Response entities(MinioCall call) throws InterruptedException {
    List<OfGroup> groups =
        admin.groups().list(call.manager()).stream()
            .filter(group -> !group.policies().isEmpty())
            .map(group -> new OfGroup(group.name(), CannedPolicies.shownNames(group.policies())))
            .toList();
    List<User> users = UserRoutes.all(admin.users(), call.manager());
    List<String> userNames = call.parameters("user");
    List<String> groupNames = call.parameters("group");
    List<String> policyNames = call.parameters("policy");
    boolean asksForAll = userNames.isEmpty() && groupNames.isEmpty() && policyNames.isEmpty();
    return call.encrypted(
        new Entities(
            call.request().start(),
            users.stream()
                .filter(user -> userNames.contains(user.name()))
                .map(
                    user ->
                        new OfUser(
                            user.name(),
                            CannedPolicies.namesOf(user),
                            named(groups, user.groups())))
                .toList(),
            named(groups, groupNames),
            byPolicy(users, groups)
                .filter(one -> asksForAll || policyNames.contains(one.policy))
                .toList()));
  }

  private static List<OfGroup> named(List<OfGroup> groups, List<String> names) {
    return groups.stream().filter(one -> names.contains(one.group)).toList();
  }

  private static Stream<OfPolicy> byPolicy(List<User> users, List<OfGroup> groups) {
    Map<String, OfPolicy> all = new TreeMap<>();
    Function<String, OfPolicy> entry =
        name ->
            all.computeIfAbsent(
                name, any -> new OfPolicy(name, new ArrayList<>(), new ArrayList<>()));
    users.forEach(
        user ->
            CannedPolicies.namesOf(user).forEach(name -> entry.apply(name).users.add(user.name())));
    groups.forEach(
        group -> group.policies.forEach(name -> entry.apply(name).groups.add(group.group)));
    return all.values().stream();
  }
}
