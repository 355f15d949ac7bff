package org.martlet.storageservice.policy;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.martlet.storageservice.policy.PolicySyntax.Element;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Reads one identity policy. It takes what only MinIO or Amazon have, with a warning, and refuses
/// what may be a slip: a mistyped denial must not be ignored.
final class IdentityPolicyReader {
  private static final Pattern OTHER_SERVICE =
      Pattern.compile(
          "arn:(aws|minio):((?!s3:)[a-z0-9-]+:|s3:[^:]*:[^:]+:(accesspoint|job|storage-lens)/).*");

  private final Set<String> warnings = new LinkedHashSet<>();

  IdentityPolicy read(String json) {
    JsonNode document = PolicySyntax.parse(json.startsWith("\uFEFF") ? json.substring(1) : json);
    String text = document.toString();
    PolicySyntax.checkSize(text);
    if (document instanceof ObjectNode parts) {
      // MinIO's spelling of Id, and of a missing Version.
      parts.remove("ID");
      if (parts.path("Version").asString("-").isEmpty()) {
        parts.remove("Version");
      }
    }
    List<Statement> statements = PolicySyntax.statements(document, this::statement);
    return new IdentityPolicy(text, () -> statements, List.copyOf(warnings));
  }

  private Statement statement(JsonNode node, String name, PolicyEffect effect) {
    if (node.has("Principal") || node.has("NotPrincipal")) {
      throw new IllegalArgumentException(
          "Only bucket policies have a Principal: this one applies to the users or keys that get it.");
    }
    Element written = Element.of(node, "Action");
    for (String action : written.texts()) {
      if (Actions.meantBy(action).isEmpty()) {
        if (!isHarmless(action, (effect == PolicyEffect.ALLOW) != written.isNegated())) {
          throw PolicySyntax.unknownAction(action);
        }
        warnings.add(PolicySyntax.withoutEffect(name, action));
      }
    }
    Set<Action> actions = written.asActions(effect);
    if (actions.isEmpty()) {
      return new Statement(
          name, effect, Principals.ALL, actions, new Resources(List.of(), false), List.of(), false);
    }
    Statement statement;
    try {
      statement =
          new Statement(
              name,
              effect,
              Principals.ALL,
              actions,
              resources(node, name),
              ConditionReader.read(node.path("Condition")),
              false);
    } catch (IllegalArgumentException e) {
      // Earlier releases stored such statements unread, and their policies must still open.
      if (!actions.stream().allMatch(Action::replicates)) {
        throw e;
      }
      boolean denies = effect == PolicyEffect.DENY;
      warn(name, (denies ? "it always denies. " : "it has no effect. ") + e.getMessage());
      return new Statement(
          name,
          effect,
          Principals.ALL,
          actions,
          new Resources(List.of(), denies),
          List.of(),
          false);
    }
    warnings.addAll(Gaps.in(statement, node));
    if (!written.isNegated()) {
      warnOfIdleParts(statement, written);
    }
    return statement;
  }

  /// @param gives whether the action stands among those that give rights
  private static boolean isHarmless(String action, boolean gives) {
    return Actions.isForeign(action)
        || Actions.isOfOtherService(action)
        || (gives && Actions.isOfS3(action) && Actions.mistypedAs(action).isEmpty());
  }

  private Resources resources(JsonNode node, String name) {
    Element written = Element.of(node, "Resource");
    List<Template> patterns = new ArrayList<>();
    for (String resource : written.texts()) {
      if (resource.equals("*")) {
        patterns.add(new Template(resource));
      } else if (resource.startsWith(PolicySyntax.ARN) && !resource.equals(PolicySyntax.ARN)) {
        patterns.add(new Template(resource.substring(PolicySyntax.ARN.length())));
      } else if (OTHER_SERVICE.matcher(resource).matches()) {
        warn(name, resource + " has no effect: it names no bucket.");
      } else {
        throw new IllegalArgumentException(
            "\""
                + resource
                + "\" is no resource: expected is *, arn:aws:s3:::BUCKET or arn:aws:s3:::BUCKET/KEY.");
      }
    }
    return new Resources(patterns, written.isNegated());
  }

  private void warnOfIdleParts(Statement statement, Element written) {
    Set<Action> actions = statement.actions();
    String name = statement.name();
    for (Action action :
        written.texts().stream().flatMap(text -> Action.named(text).stream()).toList()) {
      if (statement.effect() == PolicyEffect.ALLOW && action.need() == Action.Need.OWNER_ALONE) {
        warn(name, action.text() + " has no effect for users who do not own the account.");
      }
    }
    for (PolicyCondition condition : statement.conditions()) {
      if (actions.stream().noneMatch(condition.key()::belongsTo)) {
        warn(name, "no request for its actions has " + condition.key().name() + ".");
      }
    }
  }

  private void warn(String statement, String text) {
    warnings.add("Statement " + statement + ": " + text);
  }
}
