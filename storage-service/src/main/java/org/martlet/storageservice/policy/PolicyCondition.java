package org.martlet.storageservice.policy;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// A `Condition` of a statement.
///
/// @param isNegated whether it holds if none of the wanted values matches
/// @param ifExists whether it holds for a request without such a value
/// @param wanted tells whether a value matches one of the condition's fixed ones
/// @param templates the condition's values with variables
/// @param numbers the account numbers in its values
record PolicyCondition(
    ConditionKey key,
    Quantifier quantifier,
    Operator operator,
    boolean isNegated,
    boolean ifExists,
    Predicate<String> wanted,
    List<Template> templates,
    Set<String> numbers) {
  /// The set operator before an operator's name.
  enum Quantifier {
    NONE,
    FOR_ANY_VALUE,
    FOR_ALL_VALUES
  }

  boolean holds(PolicyRequest request, PolicyEffect effect, Comparisons comparisons) {
    if (request.isTentative() && key.isOfUpload()) {
      return effect == PolicyEffect.ALLOW;
    }
    if (key.isOfClient() && !request.facts().hasClient()) {
      return false;
    }
    if (request.lacks(key) || !request.canFill(templates)) {
      return effect == PolicyEffect.DENY;
    }
    List<String> found = request.valuesOf(key, numbers);
    boolean isMissing = found.isEmpty() || (key.isOfListing() && found.getFirst().isEmpty());
    if (operator == Operator.NULL) {
      return comparisons.isWanted(wanted, Boolean.toString(isMissing));
    }
    if (ifExists && isMissing) {
      return true;
    }
    Predicate<String> fixed = value -> comparisons.isWanted(wanted, value);
    Predicate<String> matches = templates.isEmpty() ? fixed : fixed.or(filled(request));
    if (quantifier == Quantifier.NONE || (!key.isSet() && !found.isEmpty())) {
      return isNegated != found.stream().anyMatch(matches);
    }
    Predicate<String> fits = isNegated ? matches.negate() : matches;
    return quantifier == Quantifier.FOR_ALL_VALUES
        ? found.stream().allMatch(fits)
        : found.stream().anyMatch(fits);
  }

  private Predicate<String> filled(PolicyRequest request) {
    if (operator.hasPatterns()) {
      List<Glob> patterns = Template.patterns(templates, request);
      return value -> Glob.anyMatches(patterns, value);
    }
    return operator.comparedWithAny(
        templates.stream().flatMap(one -> one.text(request).stream()).toList());
  }
}
