package org.martlet.cli.declare;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.martlet.cli.declare.DeclaredPolicy.Holders;
import org.martlet.cli.declare.Plan.Phase;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.user.PolicyApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.proxyserver.auth.api.PolicyRequests.Policy;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.storageservice.policy.IdentityPolicy;

/// Who has which policies of one account, and the steps that change it.
///
/// - Threads: one.
final class Attachments {
  private final PolicyApi api;
  private final List<Policy> present;
  private final List<Planned> planned = new ArrayList<>();

  private record Planned(Phase phase, Step step) {}

  Attachments(PolicyApi api) throws Refused {
    this.api = api;
    this.present = api.list();
  }

  /// @param step attaches the holders that it has after, and detaches those that it has before
  void add(Plan plan, Phase phase, Step step) {
    plan.add(phase, step);
    planned.add(new Planned(phase, step));
  }

  /// Whether a policy with a `Deny` is attached to a group now.
  boolean denies(String group) throws Refused {
    for (Policy policy : present) {
      if (policy.groups().contains(group)
          && IdentityPolicy.stored(api.get(policy.name()).policy()).hasDenial()) {
        return true;
      }
    }
    return false;
  }

  /// Finds the steps that would give somebody too many policies.
  void check(Plan plan) {
    Multiset<String> counts = HashMultiset.create();
    present.forEach(policy -> counts.addAll(Holders.of(policy).words()));
    planned.sort(Comparator.comparing(Planned::phase));
    for (Planned one : planned) {
      one.step.before().forEach(counts::remove);
      for (String holder : one.step.after()) {
        if (counts.add(holder, 1) == NamedPolicy.MAX_ATTACHED) {
          plan.obstacle(
              one.step.line(),
              one.step.subject(),
              "%s can have %d policies: detach one first"
                  .formatted(holder, NamedPolicy.MAX_ATTACHED));
        }
      }
    }
  }
}
