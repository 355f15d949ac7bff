package org.martlet.storageservice.policy;

import java.util.List;
import java.util.Optional;

/// A policy's decision about a request.
///
/// @param statement the statement that decides: its `Sid`, or its number
public record Ruling(PolicyEffect effect, String statement) {
  public boolean denies() {
    return effect == PolicyEffect.DENY;
  }

  /// Denials take precedence. Empty if no statement applies.
  static Optional<Ruling> of(List<Statement> statements, PolicyRequest request) {
    Comparisons comparisons = request.facts().comparisons();
    return comparisons.judge(
        () ->
            first(statements, PolicyEffect.DENY, request, comparisons)
                .or(() -> first(statements, PolicyEffect.ALLOW, request, comparisons)));
  }

  private static Optional<Ruling> first(
      List<Statement> statements,
      PolicyEffect effect,
      PolicyRequest request,
      Comparisons comparisons) {
    for (Statement statement : statements) {
      if (statement.effect() == effect && statement.isAbout(request, comparisons)) {
        return Optional.of(new Ruling(effect, statement.name()));
      }
    }
    return Optional.empty();
  }
}
