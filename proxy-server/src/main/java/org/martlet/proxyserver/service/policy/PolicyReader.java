package org.martlet.proxyserver.service.policy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.JsonFaults;
import org.martlet.proxyserver.service.policy.Statement.Patterns;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads policies. Unknown elements are refused: no part of a policy may be ignored.
///
/// - Errors: an [IllegalArgumentException] with a text for the policy's author.
public final class PolicyReader {
  /// Amazon's limit, in bytes of UTF-8.
  public static final int MAX_BYTES = 20 << 10;

  private static final String ARN = "arn:aws:s3:::";
  private static final Set<String> VERSIONS = Set.of("2012-10-17", "2008-10-17");
  private static final Set<String> PARTS = Set.of("Version", "Id", "Statement");
  private static final Set<String> STATEMENT_PARTS =
      Set.of(
          "Sid",
          "Effect",
          "Principal",
          "NotPrincipal",
          "Action",
          "NotAction",
          "Resource",
          "NotResource",
          "Condition");

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /// The policy's bucket; empty for a stored policy, which was already checked.
  private final Optional<String> bucket;

  private PolicyReader(Optional<String> bucket) {
    this.bucket = bucket;
  }

  /// @param bucket the policy's bucket
  /// @throws IllegalArgumentException if an element is unknown or makes no sense
  public static BucketPolicy read(String text, ObjectPath bucket) {
    if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
      throw new IllegalArgumentException("A policy has at most " + MAX_BYTES + " bytes.");
    }
    JsonNode document;
    try {
      document = JSON.readTree(text);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("The policy is no JSON: " + JsonFaults.inWords(e), e);
    }
    return new PolicyReader(Optional.ofNullable(bucket.container())).policy(text, document);
  }

  /// Reads a stored policy.
  static BucketPolicy stored(String text) {
    return new PolicyReader(Optional.empty()).policy(text, JSON.readTree(text));
  }

  private BucketPolicy policy(String text, JsonNode document) {
    checkParts(document, PARTS, "The policy");
    JsonNode version = document.path("Version");
    if (!version.isMissingNode() && !VERSIONS.contains(version.asString(""))) {
      throw new IllegalArgumentException("Version must be \"2012-10-17\" or \"2008-10-17\".");
    }
    JsonNode statements = document.path("Statement");
    List<Statement> read = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (JsonNode statement : statements.isObject() ? List.of(statements) : statements) {
      Statement next = statement(statement, Integer.toString(read.size() + 1));
      if (!names.add(next.name())) {
        throw new IllegalArgumentException("Two statements have the Sid " + next.name() + ".");
      }
      read.add(next);
    }
    if (read.isEmpty()) {
      throw new IllegalArgumentException("The policy has no Statement.");
    }
    return new BucketPolicy(text, read);
  }

  private static void checkParts(JsonNode object, Set<String> known, String what) {
    if (!object.isObject()) {
      throw new IllegalArgumentException(what + " must be a JSON object.");
    }
    for (String name : object.propertyNames()) {
      if (!known.contains(name)) {
        throw new IllegalArgumentException(what + " has \"" + name + "\", which is not known.");
      }
    }
  }

  private Statement statement(JsonNode node, String number) {
    checkParts(node, STATEMENT_PARTS, "Statement " + number);
    String name = node.path("Sid").asString("");
    String label = name.isEmpty() ? number : name;
    try {
      return statement(node, label, effect(node));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("Statement " + label + ": " + e.getMessage(), e);
    }
  }

  private static PolicyEffect effect(JsonNode node) {
    return switch (node.path("Effect").asString("")) {
      case "Allow" -> PolicyEffect.ALLOW;
      case "Deny" -> PolicyEffect.DENY;
      default -> throw new IllegalArgumentException("Effect must be \"Allow\" or \"Deny\".");
    };
  }

  private Statement statement(JsonNode node, String name, PolicyEffect effect) {
    Principals who = PrincipalReader.read(node, effect, bucket.isPresent());
    if (effect == PolicyEffect.ALLOW && who.isNegated()) {
      throw new IllegalArgumentException(
          "NotPrincipal goes with Deny only: it would allow something to everybody else.");
    }
    Patterns actions = actions(node, effect);
    Patterns resources = resources(node);
    List<Action> meant = Actions.meantBy(actions.patterns());
    if (bucket.isPresent() && !actions.isNegated() && !resources.isNegated()) {
      checkTogether(actions, resources, bucket.get());
    }
    List<PolicyCondition> conditions = ConditionReader.read(node.path("Condition"));
    for (PolicyCondition condition : conditions) {
      if (!actions.isNegated() && meant.stream().noneMatch(condition.key()::belongsTo)) {
        throw new IllegalArgumentException(
            "No request for its actions has " + condition.key().name() + ".");
      }
    }
    boolean isPublic =
        effect == PolicyEffect.ALLOW
            && who.isEverybody()
            && !ConditionReader.nameSomebody(node.path("Condition"));
    return new Statement(name, effect, who, actions, resources, conditions, isPublic);
  }

  private static Patterns actions(JsonNode node, PolicyEffect effect) {
    boolean isNegated = isNegated(node, "Action");
    List<Glob> patterns = new ArrayList<>();
    for (String action : Texts.of(node.path(isNegated ? "NotAction" : "Action"), "Action")) {
      Glob pattern = new Glob(action.equals("*") ? "s3:*" : Actions.lower(action));
      if (Actions.meantBy(List.of(pattern)).isEmpty()) {
        throw new IllegalArgumentException("\"" + action + "\" is no action that is known here.");
      }
      if (effect == PolicyEffect.ALLOW
          && !isNegated
          && Action.named(action)
              .filter(named -> named.need() == Action.Need.OWNER_ALONE)
              .isPresent()) {
        throw new IllegalArgumentException(
            action + " cannot be allowed: only the account's owners do that.");
      }
      patterns.add(pattern);
    }
    return new Patterns(patterns, isNegated);
  }

  private Patterns resources(JsonNode node) {
    boolean isNegated = isNegated(node, "Resource");
    List<Glob> patterns = new ArrayList<>();
    for (String resource :
        Texts.of(node.path(isNegated ? "NotResource" : "Resource"), "Resource")) {
      String name = resource.startsWith(ARN) ? resource.substring(ARN.length()) : "";
      if (bucket.filter(own -> !isIn(own, name)).isPresent()) {
        String own = ARN + bucket.get();
        throw new IllegalArgumentException(
            "\"%s\" is no resource of this bucket: expected is %s or %s/*."
                .formatted(resource, own, own));
      }
      patterns.add(new Glob(name));
    }
    return new Patterns(patterns, isNegated);
  }

  private static boolean isIn(String bucket, String name) {
    String rest = name.startsWith(bucket) ? name.substring(bucket.length()) : "-";
    return rest.isEmpty() || rest.startsWith("/") || rest.startsWith("*");
  }

  private static boolean isNegated(JsonNode node, String part) {
    if (node.has(part) == node.has("Not" + part)) {
      throw new IllegalArgumentException("It needs either " + part + " or Not" + part + ".");
    }
    return node.has("Not" + part);
  }

  /// Checks that each action has a resource of its kind: a bucket or objects.
  private static void checkTogether(Patterns actions, Patterns resources, String bucket) {
    boolean hasBucket = resources.mean(bucket);
    boolean hasObjects =
        resources.patterns().stream()
            .anyMatch(pattern -> pattern.pattern().length() > bucket.length());
    for (Glob action : actions.patterns()) {
      boolean fits =
          Actions.meantBy(List.of(action)).stream()
              .anyMatch(meant -> meant.on() == Action.On.OBJECT ? hasObjects : hasBucket);
      if (!fits) {
        throw new IllegalArgumentException(
            action.pattern()
                + " applies to no resource: "
                + (hasBucket
                    ? "it is about objects, as in " + ARN + bucket + "/*."
                    : "it is about the bucket, " + ARN + bucket + "."));
      }
    }
  }
}
