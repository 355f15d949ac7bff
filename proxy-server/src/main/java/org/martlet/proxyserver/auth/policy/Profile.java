package org.martlet.proxyserver.auth.policy;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.IdentityPolicy;

/// What an account keeps about one of its users or groups, besides attachments.
///
/// @param created of a group; else the epoch
/// @param members the logins in a group
/// @param inline the policies that belong to this holder alone, by name
public record Profile(
    Instant created, Labels labels, Set<String> members, Map<String, IdentityPolicy> inline) {
  static final Profile NONE = of(Instant.EPOCH, Labels.NONE);

  public Profile {
    members = ImmutableSortedSet.copyOf(members);
    inline = ImmutableSortedMap.copyOf(inline);
  }

  public static Profile of(Instant created, Labels labels) {
    return new Profile(created, labels, Set.of(), Map.of());
  }

  public Profile relabelled(UnaryOperator<Labels> change) {
    return new Profile(created, change.apply(labels), members, inline);
  }

  public Profile withMembers(Set<String> logins) {
    return new Profile(created, labels, logins, inline);
  }

  /// @throws ApiException if it is missing
  public IdentityPolicy policy(String name) {
    IdentityPolicy policy = inline.get(name);
    if (policy == null) {
      throw new ApiException(ApiCode.NO_SUCH_POLICY, "There is no inline policy " + name + ".");
    }
    return policy;
  }

  public Profile withPolicy(String name, IdentityPolicy document) {
    Map<String, IdentityPolicy> next = new HashMap<>(inline);
    next.put(name, document);
    return new Profile(created, labels, members, next);
  }

  /// @throws ApiException if it is missing
  public Profile withoutPolicy(String name) {
    policy(name);
    return new Profile(
        created, labels, members, Maps.filterKeys(inline, other -> !name.equals(other)));
  }

  /// Its weight in caches, in bytes.
  int memory() {
    return 300
        + labels.memory()
        + members.stream().mapToInt(login -> 150 + login.length()).sum()
        + inline.values().stream().mapToInt(IdentityPolicy::memory).sum();
  }
}
