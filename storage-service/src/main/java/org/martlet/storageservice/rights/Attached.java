package org.martlet.storageservice.rights;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.policy.Ruling;

/// The identity policies of one principal.
///
/// @param account the only account in which they allow anything; they deny in all
/// @param policies by name
/// @param problem why they cannot be applied. Then everything is denied, since a denial might be
///     lost
/// @param groups the account's own groups of which the principal is a member
public record Attached(
    String account,
    Map<String, IdentityPolicy> policies,
    Optional<String> problem,
    Set<String> groups) {
  public static final Attached NONE = new Attached("", Map.of(), Optional.empty());

  public Attached(String account, Map<String, IdentityPolicy> policies, Optional<String> problem) {
    this(account, policies, problem, Set.of());
  }

  /// The principal as the ACLs and policies of an account see it. Owners choose the names of their
  /// groups, so these count nowhere else.
  public Principal seenIn(String other, Principal who) {
    return groups.isEmpty() || !other.equals(account) ? who : who.alsoIn(groups);
  }

  public static Attached unusable(String problem) {
    return new Attached("", Map.of(), Optional.of(problem));
  }

  /// Whether they deny anything.
  public boolean restricts() {
    for (IdentityPolicy policy : policies.values()) {
      if (policy.hasDenial()) {
        return true;
      }
    }
    return problem.isPresent();
  }

  /// These policies, and those of a limit.
  public List<IdentityPolicy> and(Limit limit) {
    if (policies.isEmpty()) {
      return Limit.policies(limit);
    }
    List<IdentityPolicy> all = new ArrayList<>(policies.values());
    all.addAll(Limit.policies(limit));
    return all;
  }

  /// The first denial, or else the first grant that counts.
  Optional<Ruling> judge(PolicyRequest request) {
    Optional<Ruling> grant = Optional.empty();
    for (Map.Entry<String, IdentityPolicy> policy : policies.entrySet()) {
      Optional<Ruling> ruling =
          policy
              .getValue()
              .judge(request)
              .map(
                  found ->
                      new Ruling(
                          found.effect(), policy.getKey() + ", statement " + found.statement()));
      if (ruling.filter(Ruling::denies).isPresent()) {
        return ruling;
      }
      grant = grant.or(() -> ruling);
    }
    return request.path().account().equals(account) ? grant : Optional.empty();
  }
}
