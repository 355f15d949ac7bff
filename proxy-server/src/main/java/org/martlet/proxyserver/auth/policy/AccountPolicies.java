package org.martlet.proxyserver.auth.policy;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.martlet.common.config.NearestName;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Attached;

/// All identity policies and groups of one account. They change as a whole, so that no attachment
/// can lack its policy.
///
/// - Errors: an [ApiException] for a change that is not possible.
/// - Threads: any; immutable.
public final class AccountPolicies {
  static final AccountPolicies NONE = new AccountPolicies(Map.of(), Map.of());

  /// The group of the account's owners.
  public static final String OWNERS = ".admin";

  private static final int MAX_GROUPS_OF_USER = 100;

  private final ImmutableSortedMap<String, NamedPolicy> all;
  private final ImmutableListMultimap<String, String> byUser;
  private final ImmutableListMultimap<String, String> byGroup;
  private final ImmutableMap<Holder, Profile> profiles;
  private final ImmutableSetMultimap<String, String> groupsByMember;

  AccountPolicies(Map<String, NamedPolicy> own, Map<Holder, Profile> profiles) {
    Map<String, NamedPolicy> both = new HashMap<>(own);
    NamedPolicy.BUILT_IN.forEach(
        (name, document) -> both.putIfAbsent(name, new NamedPolicy(document)));
    this.all = ImmutableSortedMap.copyOf(both);
    this.byUser = index(all, NamedPolicy::users);
    this.byGroup = index(all, NamedPolicy::groups);
    this.profiles = ImmutableMap.copyOf(profiles);
    ImmutableSetMultimap.Builder<String, String> groups = ImmutableSetMultimap.builder();
    profiles.forEach(
        (group, profile) -> profile.members().forEach(login -> groups.put(login, group.name())));
    this.groupsByMember = groups.build();
  }

  private static ImmutableListMultimap<String, String> index(
      Map<String, NamedPolicy> policies, Function<NamedPolicy, Set<String>> holders) {
    ImmutableListMultimap.Builder<String, String> index = ImmutableListMultimap.builder();
    policies.forEach(
        (name, policy) -> holders.apply(policy).forEach(holder -> index.put(holder, name)));
    return index.build();
  }

  /// By name, with the built-in ones.
  public Map<String, NamedPolicy> all() {
    return all;
  }

  Map<Holder, Profile> profiles() {
    return profiles;
  }

  public Profile profile(Holder holder) {
    return profiles.getOrDefault(holder, Profile.NONE);
  }

  /// The groups that were created, or have a policy.
  public Set<String> groups() {
    Set<String> names = new HashSet<>(byGroup.keySet());
    profiles.keySet().forEach(holder -> names.addAll(holder.groups()));
    return names;
  }

  public Set<String> groupsOf(String login) {
    return groupsByMember.get(login);
  }

  /// The names of the policies, sorted.
  public List<String> attachedTo(Holder holder) {
    return (holder.isUser() ? byUser : byGroup).get(holder.name());
  }

  /// Their weight in caches, in bytes.
  int memory() {
    return all.values().stream()
            .mapToInt(policy -> policy.document().memory() + policy.labels().memory())
            .sum()
        + profiles.values().stream().mapToInt(Profile::memory).sum()
        + Stream.concat(byUser.entries().stream(), byGroup.entries().stream())
            .mapToInt(attached -> 150 + attached.getKey().length())
            .sum();
  }

  public NamedPolicy get(String name) {
    NamedPolicy policy = all.get(name);
    if (policy == null) {
      throw new ApiException(
          ApiCode.NO_SUCH_POLICY,
          "The account has no policy "
              + name
              + NearestName.of(name, all.keySet().asList())
                  .map(near -> "; did you mean " + near + "?")
                  .orElse("."));
    }
    return policy;
  }

  /// Attachments do not bind operators: an owner could lock them out.
  ///
  /// @param account the name of this account in storage URLs
  public Attached of(Principal who, String account) {
    List<String> names = new ArrayList<>(who.grants().policies());
    Map<String, IdentityPolicy> found = new TreeMap<>();
    Set<String> groups = Set.of();
    if (!who.isResellerAdmin()) {
      groups = Sets.difference(groupsOf(who.id()), who.grants().left());
      collect(Holder.user(who.id()), names, found);
      Sets.union(who.groups(), groups).forEach(group -> collect(Holder.group(group), names, found));
      if (who.owned().contains(account)) {
        names.addAll(byGroup.get(OWNERS));
      }
    }
    for (String name : names) {
      NamedPolicy policy = all.get(name);
      if (policy == null) {
        return Attached.unusable(
            "a rule attaches the identity policy " + name + ", which the account does not have");
      }
      found.put(name, policy.document());
    }
    return new Attached(account, found, Optional.empty(), groups);
  }

  private void collect(Holder holder, List<String> attached, Map<String, IdentityPolicy> inline) {
    attached.addAll(attachedTo(holder));
    profile(holder)
        .inline()
        .forEach((name, policy) -> inline.put(name + " of " + holder.name(), policy));
  }

  public AccountPolicies set(String name, IdentityPolicy document, Instant now) {
    mustNotBeBuiltIn(name);
    NamedPolicy before = all.get(name);
    return with(
        name, before == null ? NamedPolicy.first(document, now) : before.next(document, now));
  }

  public AccountPolicies relabel(String name, UnaryOperator<Labels> change) {
    mustNotBeBuiltIn(name);
    return with(name, get(name).relabelled(change));
  }

  public AccountPolicies remove(String name) {
    mustNotBeBuiltIn(name);
    if (get(name).isAttached()) {
      throw new ApiException(
          ApiCode.IN_USE,
          "The policy " + name + " is attached to users or groups: detach it first.");
    }
    return new AccountPolicies(Maps.filterKeys(all, other -> !name.equals(other)), profiles);
  }

  public AccountPolicies attach(String name, Set<String> users, Set<String> groups) {
    AccountPolicies next = with(name, get(name).attach(users, groups));
    users.forEach(login -> next.mustHaveFewPolicies(Holder.user(login)));
    groups.forEach(group -> next.mustHaveFewPolicies(Holder.group(group)));
    return next;
  }

  private void mustHaveFewPolicies(Holder holder) {
    if (attachedTo(holder).size() + profile(holder).inline().size() > NamedPolicy.MAX_ATTACHED) {
      throw new ApiException(
          ApiCode.LIMIT_EXCEEDED,
          "A user or a group can have "
              + NamedPolicy.MAX_ATTACHED
              + " policies: detach one first.");
    }
  }

  public AccountPolicies detach(String name, Set<String> users, Set<String> groups) {
    NamedPolicy policy = get(name);
    Set<String> others =
        Sets.union(
            Sets.difference(users, policy.users()), Sets.difference(groups, policy.groups()));
    if (!others.isEmpty()) {
      throw new ApiException(
          404, "The policy " + name + " is not attached to " + String.join(", ", others) + ".");
    }
    return with(name, policy.detach(users, groups));
  }

  boolean hasUser(String login) {
    return byUser.containsKey(login)
        || groupsByMember.containsKey(login)
        || profiles.containsKey(Holder.user(login));
  }

  /// Forgets everything about a user or a group.
  public AccountPolicies without(Holder holder) {
    Map<Holder, Profile> others = new HashMap<>(profiles);
    others.remove(holder);
    others.replaceAll(
        (group, old) -> old.withMembers(Sets.difference(old.members(), holder.users())));
    return new AccountPolicies(
        Maps.transformValues(all, policy -> policy.detach(holder.users(), holder.groups())),
        others);
  }

  /// Changes a profile. A group exists from then on.
  public AccountPolicies with(Holder holder, UnaryOperator<Profile> change) {
    Profile profile = change.apply(profile(holder));
    Map<Holder, Profile> changed = new HashMap<>(profiles);
    changed.put(holder, profile);
    if (holder.isUser()) {
      changed.remove(holder, Profile.NONE);
    }
    AccountPolicies next = new AccountPolicies(all, changed);
    next.mustHaveFewPolicies(holder);
    if (profile.members().stream()
        .anyMatch(login -> next.groupsOf(login).size() > MAX_GROUPS_OF_USER)) {
      throw new ApiException(
          ApiCode.LIMIT_EXCEEDED,
          "A user can be in " + MAX_GROUPS_OF_USER + " groups of the account.");
    }
    return next;
  }

  private AccountPolicies with(String name, NamedPolicy policy) {
    Map<String, NamedPolicy> next = new HashMap<>(all);
    next.put(name, policy);
    return new AccountPolicies(next, profiles);
  }

  private static void mustNotBeBuiltIn(String name) {
    if (NamedPolicy.BUILT_IN.containsKey(name)) {
      throw new ApiException(
          409, "The policy " + name + " is built in, and stays as it is: use another name.");
    }
  }
}
