package org.martlet.proxyserver.auth.policy;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.martlet.common.config.NearestName;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Attached;

/// All identity policies of one account. They change as a whole, so that no attachment can lack its
/// policy.
///
/// - Errors: an [ApiException] for a change that is not possible.
/// - Threads: any; immutable.
final class AccountPolicies {
  static final AccountPolicies NONE = new AccountPolicies(Map.of());

  /// The group of the account's owners.
  static final String OWNERS = ".admin";

  private final ImmutableSortedMap<String, NamedPolicy> all;
  private final ImmutableListMultimap<String, String> byUser;
  private final ImmutableListMultimap<String, String> byGroup;

  AccountPolicies(Map<String, NamedPolicy> own) {
    Map<String, NamedPolicy> both = new HashMap<>(own);
    NamedPolicy.BUILT_IN.forEach(
        (name, document) -> both.putIfAbsent(name, new NamedPolicy(document)));
    this.all = ImmutableSortedMap.copyOf(both);
    this.byUser = index(all, NamedPolicy::users);
    this.byGroup = index(all, NamedPolicy::groups);
  }

  private static ImmutableListMultimap<String, String> index(
      Map<String, NamedPolicy> policies, Function<NamedPolicy, Set<String>> holders) {
    ImmutableListMultimap.Builder<String, String> index = ImmutableListMultimap.builder();
    policies.forEach(
        (name, policy) -> holders.apply(policy).forEach(holder -> index.put(holder, name)));
    return index.build();
  }

  /// By name, with the built-in ones.
  Map<String, NamedPolicy> all() {
    return all;
  }

  /// Their weight in caches, in bytes.
  int memory() {
    return all.values().stream().mapToInt(policy -> policy.document().memory()).sum()
        + Stream.concat(byUser.entries().stream(), byGroup.entries().stream())
            .mapToInt(attached -> 150 + attached.getKey().length())
            .sum();
  }

  NamedPolicy get(String name) {
    NamedPolicy policy = all.get(name);
    if (policy == null) {
      throw new ApiException(
          404,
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
  Attached of(Principal who, String account) {
    List<String> names = new ArrayList<>(who.grants().policies());
    if (!who.isResellerAdmin()) {
      names.addAll(byUser.get(who.id()));
      who.groups().forEach(group -> names.addAll(byGroup.get(group)));
      if (who.owned().contains(account)) {
        names.addAll(byGroup.get(OWNERS));
      }
    }
    Map<String, IdentityPolicy> found = new TreeMap<>();
    for (String name : names) {
      NamedPolicy policy = all.get(name);
      if (policy == null) {
        return Attached.unusable(
            "a rule attaches the identity policy " + name + ", which the account does not have");
      }
      found.put(name, policy.document());
    }
    return new Attached(account, found, Optional.empty());
  }

  AccountPolicies set(String name, IdentityPolicy document) {
    mustNotBeBuiltIn(name);
    NamedPolicy before = all.getOrDefault(name, new NamedPolicy(document));
    return with(name, new NamedPolicy(document, before.users(), before.groups()));
  }

  AccountPolicies remove(String name) {
    mustNotBeBuiltIn(name);
    if (get(name).isAttached()) {
      throw new ApiException(
          409, "The policy " + name + " is attached to users or groups: detach it first.");
    }
    return new AccountPolicies(Maps.filterKeys(all, other -> !name.equals(other)));
  }

  AccountPolicies attach(String name, Set<String> users, Set<String> groups) {
    AccountPolicies next = with(name, get(name).attach(users, groups));
    if (Stream.concat(users.stream().map(next.byUser::get), groups.stream().map(next.byGroup::get))
        .anyMatch(names -> names.size() > NamedPolicy.MAX_ATTACHED)) {
      throw new ApiException(
          409,
          "A user or a group can have "
              + NamedPolicy.MAX_ATTACHED
              + " policies: detach one first.");
    }
    return next;
  }

  AccountPolicies detach(String name, Set<String> users, Set<String> groups) {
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
    return byUser.containsKey(login);
  }

  AccountPolicies withoutUser(String login) {
    Map<String, NamedPolicy> next = new HashMap<>(all);
    next.replaceAll((name, policy) -> policy.detach(Set.of(login), Set.of()));
    return new AccountPolicies(next);
  }

  private AccountPolicies with(String name, NamedPolicy policy) {
    Map<String, NamedPolicy> next = new HashMap<>(all);
    next.put(name, policy);
    return new AccountPolicies(next);
  }

  private static void mustNotBeBuiltIn(String name) {
    if (NamedPolicy.BUILT_IN.containsKey(name)) {
      throw new ApiException(
          409, "The policy " + name + " is built in, and stays as it is: use another name.");
    }
  }
}
