package org.martlet.storageservice.policy;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Turns a policy into one that depends neither on an object's name nor on conditions. What the
/// real policy allows in a bucket lies between the two bounds.
public enum PolicyBound {
  /// Allows what the policy allows for every object, under all circumstances.
  LEAST,
  /// Allows all that the policy may allow. Statements are not compared with each other, so a grant
  /// counts even if a denial has the same condition.
  MOST;

  private static final Resources EVERYTHING = new Resources(List.of(), true);

  /// Keys whose values are the same for all anonymous requests.
  private static final Set<String> OF_SENDER =
      Set.of(
          "aws:username",
          "aws:userid",
          "aws:groups",
          "aws:principalaccount",
          "aws:principalarn",
          "aws:principaltype");

  /// The users, groups and accounts that a policy names: their bounds may differ from others'.
  public static Stream<String> namesIn(BucketPolicy policy) {
    return policy.statements().stream()
        .flatMap(statement -> statement.who().names().stream())
        .filter(name -> !name.equals(Principals.EVERYBODY));
  }

  /// @param request has the path of the bucket; the result holds for its sender and action only
  public BucketPolicy of(BucketPolicy policy, PolicyRequest request) {
    // A statement that does not count stays, without actions: it can still make the policy public.
    return new BucketPolicy(
        policy.text(),
        policy.statements().stream()
            .map(
                one ->
                    new Statement(
                        one.name(),
                        one.effect(),
                        one.who(),
                        counts(one, request) ? one.actions() : Set.of(),
                        EVERYTHING,
                        List.of(),
                        one.isPublic()))
            .toList());
  }

  private boolean counts(Statement statement, PolicyRequest request) {
    if (!statement.actions().contains(request.action()) || !statement.who().include(request)) {
      return false;
    }
    boolean inDoubt = (statement.effect() == PolicyEffect.ALLOW) == (this == MOST);
    for (PolicyCondition condition : statement.conditions()) {
      boolean isKnown =
          request.sender().isEmpty()
              && OF_SENDER.contains(condition.key().name())
              && condition.templates().isEmpty();
      if (!(isKnown ? condition.holds(request, statement.effect(), new Comparisons()) : inDoubt)) {
        return false;
      }
    }
    Resources resources = statement.resources();
    if (!request.canFill(resources.patterns())) {
      return inDoubt;
    }
    return inDoubt ? resources.includeSome(request) : resources.includeAll(request);
  }
}
