package org.martlet.storageservice.policy;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.policy.PolicySyntax.Element;
import tools.jackson.databind.JsonNode;

/// Reads bucket policies. Unknown elements are refused: no part of a policy may be ignored.
///
/// - Errors: an [IllegalArgumentException] with a text for the policy's author.
public final class PolicyReader {
  /// Amazon's limit, in bytes of UTF-8.
  public static final int MAX_BYTES = 20 << 10;

  private static final String ARN = PolicySyntax.ARN;

  /// The policy's bucket; empty for a stored policy, which was already checked.
  private final Optional<String> bucket;

  private final List<String> warnings = new ArrayList<>();

  private PolicyReader(Optional<String> bucket) {
    this.bucket = bucket;
  }

  /// @param bucket the policy's bucket
  /// @throws IllegalArgumentException if an element is unknown or makes no sense
  public static BucketPolicy read(String text, ObjectPath bucket) {
    PolicySyntax.checkSize(text);
    return new PolicyReader(Optional.ofNullable(bucket.container())).policy(text);
  }

  /// Reads a stored policy.
  static BucketPolicy stored(String text) {
    return new PolicyReader(Optional.empty()).policy(text);
  }

  private BucketPolicy policy(String text) {
    List<Statement> read = PolicySyntax.statements(PolicySyntax.parse(text), this::statement);
    Set<String> names = new HashSet<>();
    for (Statement statement : read) {
      if (!names.add(statement.name())) {
        throw new IllegalArgumentException("Two statements have the Sid " + statement.name() + ".");
      }
    }
    return new BucketPolicy(text, read, warnings);
  }

  private Statement statement(JsonNode node, String name, PolicyEffect effect) {
    Principals who = PrincipalReader.read(node, effect, bucket.isPresent());
    if (effect == PolicyEffect.ALLOW && who.isNegated()) {
      throw new IllegalArgumentException(
          "NotPrincipal goes with Deny only: it would allow something to everybody else.");
    }
    Element actions = actions(node, name, effect);
    Resources resources = resources(node);
    Set<Action> meant = actions.asActions(effect);
    if (bucket.isPresent() && !actions.isNegated() && !resources.isNegated()) {
      checkTogether(actions, resources, bucket.get());
    }
    List<PolicyCondition> conditions = ConditionReader.read(node.path("Condition"));
    for (PolicyCondition condition : conditions) {
      if (!actions.isNegated()
          && !meant.stream().allMatch(Action::replicates)
          && meant.stream().noneMatch(condition.key()::belongsTo)) {
        throw new IllegalArgumentException(
            "No request for its actions has " + condition.key().name() + ".");
      }
    }
    boolean isPublic =
        effect == PolicyEffect.ALLOW
            && who.isEverybody()
            && !ConditionReader.nameSomebody(node.path("Condition"));
    Statement statement = new Statement(name, effect, who, meant, resources, conditions, isPublic);
    if (bucket.isPresent()) {
      warnings.addAll(Gaps.in(statement, node));
    }
    return statement;
  }

  private Element actions(JsonNode node, String name, PolicyEffect effect) {
    Element actions = Element.of(node, "Action");
    for (String action : actions.texts()) {
      if (Actions.meantBy(action).stream().noneMatch(Action::isInPolicies)) {
        if (effect == PolicyEffect.DENY || actions.isNegated() || !Actions.isForeign(action)) {
          throw PolicySyntax.unknownAction(action);
        }
        warnings.add(PolicySyntax.withoutEffect(name, action));
      }
      if (effect == PolicyEffect.ALLOW
          && !actions.isNegated()
          && Action.named(action)
              .filter(named -> named.need() == Action.Need.OWNER_ALONE)
              .isPresent()) {
        throw new IllegalArgumentException(
            action + " cannot be allowed: only the account's owners may do this.");
      }
    }
    return actions;
  }

  private Resources resources(JsonNode node) {
    Element resources = Element.of(node, "Resource");
    List<Template> patterns = new ArrayList<>();
    for (String resource : resources.texts()) {
      String name = resource.startsWith(ARN) ? resource.substring(ARN.length()) : "";
      if (bucket.filter(own -> !isIn(own, name)).isPresent()) {
        String own = ARN + bucket.get();
        throw new IllegalArgumentException(
            "\"%s\" is no resource of this bucket: expected is %s or %s/*."
                .formatted(resource, own, own));
      }
      patterns.add(new Template(name));
    }
    return new Resources(patterns, resources.isNegated());
  }

  private static boolean isIn(String bucket, String name) {
    String rest = name.startsWith(bucket) ? name.substring(bucket.length()) : "-";
    return rest.isEmpty() || rest.startsWith("/") || rest.startsWith("*");
  }

  /// Checks that each action has a resource of its kind: a bucket or objects.
  private static void checkTogether(Element actions, Resources resources, String bucket) {
    boolean hasBucket =
        resources.patterns().stream().anyMatch(pattern -> pattern.widest().matches(bucket));
    boolean hasObjects =
        resources.patterns().stream()
            .anyMatch(pattern -> pattern.written().length() > bucket.length());
    for (String action : actions.texts()) {
      boolean fits =
          Actions.meantBy(action).stream().allMatch(Action::replicates)
              || Actions.meantBy(action).stream()
                  .anyMatch(meant -> meant.on() == Action.On.OBJECT ? hasObjects : hasBucket);
      if (!fits) {
        throw new IllegalArgumentException(
            Actions.lower(action)
                + " applies to no resource: "
                + (hasBucket
                    ? "it is about objects, as in " + ARN + bucket + "/*."
                    : "it is about the bucket, " + ARN + bucket + "."));
      }
    }
  }
}
