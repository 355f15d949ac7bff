package org.martlet.identity;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.config.ConfigTable;

/// A provider's rules. The first one that matches decides the account; all that match and have this
/// account add their groups and policies.
public record MappingRules(List<MappingRule> rules) {
  public MappingRules {
    rules = List.copyOf(rules);
  }

  public static MappingRules read(ConfigTable provider) {
    return new MappingRules(provider.tables("rule", MappingRule::read));
  }

  /// @param role the role that the request asks for. If no rule has it, those without a role count
  /// @return empty if no rule lets the subject in, or the result is [#undecided]
  public Optional<ExternalUser> map(Subject subject, String role) {
    List<MappingRule> matching = of(role).filter(rule -> rule.matches(subject)).toList();
    if (matching.isEmpty() || undecided(subject, role).isPresent()) {
      return Optional.empty();
    }
    String account = matching.getFirst().account();
    List<MappingRule> counted =
        matching.stream().filter(rule -> rule.account().equals(account)).toList();
    return Optional.of(
        new ExternalUser(
            subject.provider(),
            subject.id(),
            account,
            counted.stream().flatMap(rule -> rule.groups().stream()).distinct().toList(),
            counted.stream().flatMap(rule -> rule.policies().stream()).distinct().toList(),
            subject.facts()));
  }

  public boolean hasRole(String role) {
    return rules.stream().anyMatch(rule -> rule.role().equals(role));
  }

  private Stream<MappingRule> of(String role) {
    String known = hasRole(role) ? role : "";
    return rules.stream().filter(rule -> rule.role().equals(known));
  }

  /// Present if a rule may count by a claim that is withheld. It could choose another account, or
  /// attach a `Deny`.
  ///
  /// @return the reason, fit for users and logs
  public Optional<String> undecided(Subject subject, String role) {
    Optional<String> account = Optional.empty();
    for (MappingRule rule : of(role).toList()) {
      List<String> unmet = rule.unmet(subject);
      if (unmet.isEmpty()) {
        account = account.or(() -> Optional.of(rule.account()));
      } else if (account.orElse(rule.account()).equals(rule.account())
          && unmet.stream().allMatch(claim -> subject.whyWithheld(claim).isPresent())) {
        return subject
            .whyWithheld(unmet.getFirst())
            .map(cause -> "a rule needs the claim " + unmet.getFirst() + ", but " + cause);
      }
    }
    return Optional.empty();
  }

  /// For an operator: what the subject has in the claims that the rules ask for.
  public String compared(Subject subject) {
    return rules.stream()
        .flatMap(rule -> rule.claims().keySet().stream())
        .distinct()
        .sorted()
        .map(
            claim ->
                subject.claims().containsKey(claim)
                    ? claim + " = " + subject.values(claim)
                    : claim + " is missing" + (claim.equals("email") ? ", or is unverified" : ""))
        .collect(Collectors.joining("; "));
  }
}
