package org.martlet.storageservice.policy;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// One rule of a policy.
///
/// @param name its `Sid`, or its number
/// @param who the users to whom it applies
/// @param conditions the conditions, which must all hold
/// @param isPublic whether it allows something to users whom it does not name
record Statement(
    String name,
    PolicyEffect effect,
    Principals who,
    Set<Action> actions,
    Resources resources,
    List<PolicyCondition> conditions,
    boolean isPublic) {

  /// Stands for a policy whose content is not known, and might be a denial.
  static Statement denyingAll(String name) {
    return new Statement(
        name,
        PolicyEffect.DENY,
        Principals.ALL,
        Set.of(Action.values()),
        new Resources(List.of(), true),
        List.of(),
        false);
  }

  /// Those of its conditions and variables.
  Stream<ConditionKey> keys() {
    Stream<Template> texts =
        Stream.concat(
            resources.patterns().stream(),
            conditions.stream().flatMap(one -> one.templates().stream()));
    return Stream.concat(
        conditions.stream().map(PolicyCondition::key),
        texts.flatMap(text -> text.variables().stream()));
  }

  /// Whether it could allow more, or deny less, if account numbers were taken for names.
  boolean restrictsByNumber() {
    return (who.areBound() && who.hasNumbers())
        || conditions.stream()
            .anyMatch(
                one ->
                    !one.numbers().isEmpty() && one.isNegated() == (effect == PolicyEffect.ALLOW));
  }

  boolean needsTags() {
    return compares(TagSource.OBJECT);
  }

  boolean compares(TagSource tags) {
    return conditions.stream().anyMatch(condition -> condition.key().isFrom(tags));
  }

  boolean isAbout(PolicyRequest request, Comparisons comparisons) {
    if (!actions.contains(request.action()) || !who.include(request)) {
      return false;
    }
    if (!(request.canFill(resources.patterns()) ? covers(request) : effect == PolicyEffect.DENY)) {
      return false;
    }
    for (PolicyCondition condition : conditions) {
      boolean isUnknown = request.isOfEachObject() && condition.key().isFrom(TagSource.OBJECT);
      if (!(isUnknown
          ? effect == PolicyEffect.DENY
          : condition.holds(request, effect, comparisons))) {
        return false;
      }
    }
    return true;
  }

  /// Of several objects, a denial needs only one, and a grant all.
  private boolean covers(PolicyRequest request) {
    if (!request.isOfEachObject()) {
      return resources.include(request);
    }
    return effect == PolicyEffect.DENY
        ? resources.includeSome(request)
        : resources.includeAll(request);
  }

  boolean mayAllow(Action action) {
    return effect == PolicyEffect.ALLOW && actions.contains(action);
  }

  /// Whether it allows the request under all circumstances.
  boolean alwaysAllows(PolicyRequest request) {
    return effect == PolicyEffect.ALLOW
        && actions.contains(request.action())
        && conditions.isEmpty()
        && request.canFill(resources.patterns())
        && resources.includeAll(request);
  }

  /// Whether it denies a part of the request under any circumstances.
  boolean mayDeny(PolicyRequest request) {
    return effect == PolicyEffect.DENY
        && actions.contains(request.action())
        && (!request.canFill(resources.patterns()) || resources.includeSome(request));
  }
}
