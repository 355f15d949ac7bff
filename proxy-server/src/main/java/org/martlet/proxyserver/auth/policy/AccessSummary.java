package org.martlet.proxyserver.auth.policy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.auth.Identity;
import org.martlet.proxyserver.auth.KnownUser;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.PolicyBound;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.AccessDecider;
import org.martlet.storageservice.rights.AccountAcl;
import org.martlet.storageservice.rights.AclNames;
import org.martlet.storageservice.rights.Attached;
import org.martlet.storageservice.rights.ContainerAcl;
import org.martlet.storageservice.rights.OwnUsers;
import org.martlet.storageservice.rights.Verdict;

/// Who may read and write a bucket, by its ACLs, its account's ACL, its policy and its public
/// access block together. Identity policies and the ACLs of objects are left out.
///
/// An [AccessDecider] judges a stand-in for each grantee twice: under the worst circumstances and
/// under the best. Users of other accounts are never looked up.
final class AccessSummary {
  private static final int MAX_NAMES = 50;
  private static final List<Action> ACTIONS =
      List.of(
          Action.GET_OBJECT,
          Action.LIST_BUCKET,
          Action.PUT_OBJECT,
          Action.DELETE_OBJECT,
          Action.GET_OBJECT_VERSION,
          Action.DELETE_OBJECT_VERSION);

  /// The name of an account, user or object that no rule names.
  private static final String ANY = "?/?";

  private final ObjectPath path;
  private final ContainerInfo bucket;
  private final @Nullable String accountAcl;
  private final ReloadableAuth users;
  private final String tenant;
  private final AccessDecider decider;
  private final Map<PolicyBound, String> referrers;

  AccessSummary(
      ObjectPath path, ContainerInfo bucket, @Nullable String accountAcl, ReloadableAuth users) {
    this.path = path;
    this.bucket = bucket;
    this.accountAcl = accountAcl;
    this.users = users;
    this.tenant = path.account().substring(path.account().indexOf('_') + 1);
    this.decider =
        new AccessDecider(
            users::serves, account -> accountAcl, who -> Attached.NONE, new StandInNames());
    ContainerAcl read = ContainerAcl.parse(PublicAcl.withoutS3Grants(bucket.readAcl()));
    this.referrers =
        Map.of(
            PolicyBound.LEAST,
            read.sampleReferrer(false).orElse(""),
            PolicyBound.MOST,
            read.sampleReferrer(true).orElse(""));
  }

  /// A name means its stand-in, whichever provider has such users.
  private static final class StandInNames implements AclNames {
    @Override
    public boolean mean(Predicate<Set<String>> acl, Principal who, String account) {
      return !wildcardMeans(who, account) && acl.test(who.groups());
    }

    @Override
    public boolean wildcardMeans(Principal who, String account) {
      return who.id().equals(PublicAcl.KEYSTONE_USERS);
    }
  }

  record Answer(List<Grantee> grantees, int omitted, boolean publicPolicy) {}

  /// @param rights by action
  record Grantee(String kind, String name, Map<String, Right> rights) {}

  record Right(String allowed, List<String> rules) {}

  Answer json() {
    List<Grantee> grantees = new ArrayList<>();
    grantees.add(grantee("anonymous", "", Optional.empty()));
    grantees.add(grantee("authenticated", "", Optional.of(standIn(ANY))));
    grantees.add(grantee("account", tenant, Optional.of(standIn(tenant))));
    Principal owner = OwnUsers.owner(tenant + ":" + ANY, path.account());
    grantees.add(grantee("owners", tenant, Optional.of(owner)));
    Set<String> names = names();
    names.stream()
        .limit(MAX_NAMES)
        .forEach(name -> grantees.add(grantee("named", name, Optional.of(standIn(name)))));
    return new Answer(
        grantees,
        Math.max(0, names.size() - MAX_NAMES),
        bucket.rules().policy().filter(BucketPolicy::isPublic).isPresent());
  }

  private Set<String> names() {
    Set<String> names = new TreeSet<>(AccountAcl.parse(accountAcl).names());
    ContainerAcl.parse(bucket.readAcl()).names().forEach(names::add);
    ContainerAcl.parse(bucket.writeAcl()).names().forEach(names::add);
    bucket.rules().policy().stream().flatMap(PolicyBound::namesIn).forEach(names::add);
    List.of("", PublicAcl.USERS, tenant, path.account()).forEach(names::remove);
    return names;
  }

  /// @param name of a user, a group or an account
  private Principal standIn(String name) {
    String login = name.contains(":") ? name : name + ":" + ANY;
    Optional<KnownUser> own = name.startsWith(tenant + ":") ? users.user(name) : Optional.empty();
    Set<String> groups = Set.copyOf(List.of(name, OwnUsers.tenantOf(login)));
    return users.principal(
        own.filter(user -> user.account().equals(path.account()))
            .map(KnownUser::identity)
            .orElseGet(() -> new Identity(login, groups)));
  }

  private Grantee grantee(String kind, String name, Optional<Principal> who) {
    Map<String, Right> rights = new LinkedHashMap<>();
    for (Action action : ACTIONS) {
      Verdict least = decide(who, action, PolicyBound.LEAST);
      Verdict most = decide(who, action, PolicyBound.MOST);
      if (least.isAllowed()) {
        rights.put(action.text(), right("always", least));
      } else {
        rights.put(
            action.text(),
            most.isAllowed() ? right("sometimes", most, least) : right("never", most));
      }
    }
    return new Grantee(kind, name, rights);
  }

  private static Right right(String allowed, Verdict... reasons) {
    List<String> rules =
        Stream.of(reasons)
            .filter(verdict -> verdict.rule() != Verdict.Rule.NOTHING)
            .map(Verdict::text)
            .toList();
    return new Right(allowed, rules);
  }

  private Verdict decide(Optional<Principal> who, Action action, PolicyBound bound) {
    PolicyRequest.Facts facts = key -> key.equals("aws:referer") ? referrers.get(bound) : null;
    PolicyRequest request = new PolicyRequest(action, path, who, false, facts);
    ContainerInfo bounded =
        bucket.withBucketPolicy(bucket.rules().policy().map(policy -> bound.of(policy, request)));
    ObjectPath target =
        action.on() == Action.On.OBJECT
            ? ObjectPath.object(path.account(), String.valueOf(path.container()), ANY)
            : path;
    return decider.decide(who, Effect.of(action, target), bounded, facts);
  }
}
