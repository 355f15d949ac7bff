package org.martlet.identity;

import java.util.List;
import java.util.Map;
import org.martlet.common.config.ConfigTable;

/// One table of a provider's rules: subjects with these claims get this account, groups and
/// policies. Nothing is copied from a claim, so no claim gives a right that a rule does not name.
///
/// @param claims each claim must have a value that matches; a `*` at either end matches any text
/// @param role if not empty, the rule counts only for requests that ask for this role
public record MappingRule(
    Map<String, String> claims,
    String role,
    String account,
    List<String> groups,
    List<String> policies) {
  public MappingRule {
    claims = Map.copyOf(claims);
    groups = List.copyOf(groups);
    policies = List.copyOf(policies);
    if (claims.isEmpty()) {
      throw new IllegalArgumentException(
          "a rule needs claims that name your users, such as claims = { groups = \"staff\" }");
    }
    if (!claims.values().stream().allMatch(wanted -> wanted.matches("\\*[^*]*|[^*]+\\*?"))) {
      throw new IllegalArgumentException(
          "a value in claims must not be empty, and can have one *, at its beginning or its end");
    }
    if (!role.matches("[\\w+=,.@-]{0,64}")) {
      throw new IllegalArgumentException("role must be a name such as \"backup\", not an ARN");
    }
  }

  static MappingRule read(ConfigTable table) {
    return new MappingRule(
        table.textsByName("claims"),
        table.text("role", ""),
        table.requiredText("account"),
        table.texts("groups", List.of()),
        table.texts("policies", List.of()));
  }

  boolean matches(Subject subject) {
    return unmet(subject).isEmpty();
  }

  /// The claims for which the subject has no value that matches.
  List<String> unmet(Subject subject) {
    return claims.entrySet().stream()
        .filter(
            wanted ->
                subject.values(wanted.getKey()).stream()
                    .noneMatch(value -> matches(wanted.getValue(), value)))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private static boolean matches(String wanted, String value) {
    if (wanted.startsWith("*")) {
      return value.endsWith(wanted.substring(1));
    }
    return wanted.endsWith("*")
        ? value.startsWith(wanted.substring(0, wanted.length() - 1))
        : value.equals(wanted);
  }
}
