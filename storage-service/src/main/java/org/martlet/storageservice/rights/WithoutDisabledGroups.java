package org.martlet.storageservice.rights;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.Principal;

/// Allows a member of disabled groups only what is allowed both with and without them. So such a
/// group loses its grants, while every `Deny` binds as before, however it names the group.
///
/// @param disabled the groups of a principal that are disabled; may block
public record WithoutDisabledGroups(Authorizer decider, Function<Principal, Set<String>> disabled)
    implements Authorizer {
  /// Up to so many groups, each combination is judged: a condition can set one against another.
  private static final int MAX_COMBINED = 4;

  @Override
  public Verdict decide(
      Optional<Principal> who, Effect effect, ContainerInfo container, PolicyRequest.Facts facts) {
    Verdict verdict = decider.decide(who, effect, container, facts);
    if (!verdict.isAllowed() || who.isEmpty()) {
      return verdict;
    }
    Set<String> groups = disabled.apply(who.get());
    if (groups.isEmpty()) {
      return verdict;
    }
    Set<String> sorted = new TreeSet<>(groups);
    for (Set<String> left :
        sorted.size() > MAX_COMBINED ? List.of(sorted) : Sets.powerSet(sorted)) {
      if (!left.isEmpty()) {
        verdict = decider.decide(Optional.of(who.get().without(left)), effect, container, facts);
      }
      if (!verdict.isAllowed()) {
        return verdict.isExplicitDenial()
            ? verdict
            : new Verdict(Verdict.Rule.GROUP_DISABLED, String.join(", ", left));
      }
    }
    return verdict;
  }

  @Override
  public Attached attached(Principal who) {
    return decider.attached(who);
  }
}
