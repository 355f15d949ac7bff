package org.martlet.storageservice.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.model.ObjectPath;

/// A statement of a bucket policy that can decide about a sender whom it does not name.
///
/// @param index its place in the policy
/// @param isCertain whether it applies to every such request, wherever it comes from
public record PublicStatement(int index, PolicyEffect effect, boolean isCertain) {
  /// The statements about an action on an object.
  ///
  /// @param path the object, or the bucket for any of its objects
  /// @param tags of the object
  public static List<PublicStatement> about(
      BucketRules rules, Action action, ObjectPath path, Map<String, String> tags) {
    List<Statement> all = rules.policy().map(BucketPolicy::statements).orElse(List.of());
    boolean isRestricted =
        rules.blocked().restrict() && rules.policy().filter(BucketPolicy::isPublic).isPresent();
    PolicyRequest request =
        new PolicyRequest(action, path, Optional.empty(), false, key -> null).withTags(tags);
    Comparisons comparisons = new Comparisons();
    List<PublicStatement> found = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      Statement statement = all.get(i);
      boolean isOfAll = statement.who().include(Optional.empty());
      if ((isOfAll || statement.who().names().contains(Principals.AUTHENTICATED))
          && statement.actions().contains(action)
          && !(isRestricted && statement.effect() == PolicyEffect.ALLOW)) {
        Reach reach =
            path.object() == null
                ? inBucket(statement, request)
                : comparisons.judge(() -> ofObject(statement, request, comparisons));
        if (reach != Reach.NEVER) {
          found.add(new PublicStatement(i, statement.effect(), isOfAll && reach == Reach.ALWAYS));
        }
      }
    }
    return found;
  }

  /// When the resources and conditions of a statement apply.
  private enum Reach {
    NEVER,
    SOMETIMES,
    ALWAYS
  }

  /// Only conditions on the object's tags are known without a request.
  private static Reach ofObject(
      Statement statement, PolicyRequest request, Comparisons comparisons) {
    List<PolicyCondition> known =
        statement.conditions().stream()
            .filter(
                condition ->
                    condition.key().isFrom(TagSource.OBJECT) && condition.templates().isEmpty())
            .toList();
    if (!statement.resources().includeSome(request)
        || !known.stream().allMatch(one -> one.holds(request, statement.effect(), comparisons))) {
      return Reach.NEVER;
    }
    return known.size() == statement.conditions().size()
            && statement.resources().includeAll(request)
        ? Reach.ALWAYS
        : Reach.SOMETIMES;
  }

  private static Reach inBucket(Statement statement, PolicyRequest request) {
    if (statement.resources().isNegated()) {
      return Reach.SOMETIMES;
    }
    List<String> patterns =
        statement.resources().patterns().stream().map(Template::written).toList();
    String bucket = request.resource();
    if (patterns.stream().allMatch(bucket::equals)) {
      return Reach.NEVER;
    }
    boolean hasAll = Stream.of("*", bucket + "*", bucket + "/*").anyMatch(patterns::contains);
    return hasAll && statement.conditions().isEmpty() ? Reach.ALWAYS : Reach.SOMETIMES;
  }
}
