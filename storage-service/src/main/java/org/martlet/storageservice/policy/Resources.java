package org.martlet.storageservice.policy;

import java.util.List;
import java.util.stream.Stream;

/// The buckets and objects to which a statement applies.
///
/// @param patterns of `bucket` and `bucket/key`
/// @param isNegated whether it applies to all others instead
record Resources(List<Template> patterns, boolean isNegated) {
  boolean include(PolicyRequest request) {
    return isNegated != Glob.anyMatches(Template.patterns(patterns, request), request.resource());
  }

  /// Whether they include the request's resource whatever else its sender sends. An action of
  /// objects on a bucket means all its objects.
  boolean includeAll(PolicyRequest request) {
    return isNegated ? !matchSome(request) : matchAll(request);
  }

  /// Whether they may include a part of the same.
  boolean includeSome(PolicyRequest request) {
    return isNegated ? !matchAll(request) : matchSome(request);
  }

  private boolean matchAll(PolicyRequest request) {
    String name = request.resource();
    return patterns.stream()
        .filter(one -> isSettled(one, request))
        .flatMap(one -> one.pattern(request).stream())
        .anyMatch(
            one ->
                request.isOfAllObjects()
                    ? one.matchesAllFrom(request.beginning())
                    : one.matches(name));
  }

  private boolean matchSome(PolicyRequest request) {
    String name = request.resource();
    return patterns.stream()
        .flatMap(
            one ->
                isSettled(one, request) ? one.pattern(request).stream() : Stream.of(one.widest()))
        .anyMatch(
            one ->
                request.isOfAllObjects()
                    ? one.matchesSomeFrom(request.beginning())
                    : one.matches(name));
  }

  private static boolean isSettled(Template pattern, PolicyRequest request) {
    return pattern.variables().stream()
        .allMatch(
            key ->
                request
                    .sender()
                    .filter(who -> !UserFacts.of(who, key.name()).isEmpty())
                    .isPresent());
  }
}
