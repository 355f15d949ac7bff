package org.martlet.storageservice.policy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.JsonFaults;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

/// What the documents of bucket policies and identity policies have in common.
///
/// - Errors: an [IllegalArgumentException] with a text for the policy's author.
final class PolicySyntax {
  static final String ARN = "arn:aws:s3:::";
  private static final String WITHOUT_VARIABLES = "2008-10-17";
  private static final Set<String> VERSIONS = Set.of("2012-10-17", WITHOUT_VARIABLES);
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
  private static final ObjectReader JSON =
      Json.MAPPER
          .reader()
          .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private PolicySyntax() {}

  /// Reads one statement.
  @FunctionalInterface
  interface StatementReader {
    Statement read(JsonNode node, String name, PolicyEffect effect);
  }

  /// The texts of an element such as `Action`, or of its opposite, `NotAction`.
  record Element(List<String> texts, boolean isNegated) {
    static Element of(JsonNode statement, String name) {
      boolean isNegated = statement.has("Not" + name);
      if (statement.has(name) == isNegated) {
        throw new IllegalArgumentException("It needs either " + name + " or Not" + name + ".");
      }
      return new Element(
          Texts.of(statement.path(isNegated ? "Not" + name : name), name), isNegated);
    }

    Set<Action> asActions(PolicyEffect effect) {
      Set<Action> meant = matched();
      if (effect == PolicyEffect.ALLOW) {
        meant.removeIf(
            action ->
                action.replicates() && texts.stream().noneMatch(action.text()::equalsIgnoreCase));
      }
      return meant;
    }

    private Set<Action> matched() {
      EnumSet<Action> named = EnumSet.noneOf(Action.class);
      texts.forEach(text -> named.addAll(Actions.meantBy(text)));
      if (!isNegated) {
        return named;
      }
      Set<Action> others = EnumSet.copyOf(Actions.meantBy("*"));
      others.removeAll(named);
      return others;
    }
  }

  static void checkSize(String text) {
    if (text.getBytes(StandardCharsets.UTF_8).length > PolicyReader.MAX_BYTES) {
      throw new IllegalArgumentException(
          "A policy has at most " + PolicyReader.MAX_BYTES + " bytes.");
    }
  }

  /// About the most bytes that a document takes once it is parsed. Each text, variable and wildcard
  /// becomes objects, so that can be a hundred times its length.
  static int memory(String text) {
    return text.chars()
        .map(
            letter ->
                switch (letter) {
                  case '"', ',' -> 120;
                  case '$' -> 300;
                  case '*' -> 36;
                  default -> 12;
                })
        .sum();
  }

  static JsonNode parse(String text) {
    try {
      return withoutEmptyParts(JSON.readTree(text));
    } catch (JacksonException e) {
      throw new IllegalArgumentException("The policy is no JSON: " + JsonFaults.inWords(e), e);
    }
  }

  /// Programs that write each field of a structure leave `"NotAction": []` beside `Action`. Alone,
  /// an empty list stays, and is refused: it could mean nothing or everything.
  private static JsonNode withoutEmptyParts(JsonNode document) {
    JsonNode statements = document.path("Statement");
    for (JsonNode statement : statements.isObject() ? List.of(statements) : statements) {
      if (statement instanceof ObjectNode parts) {
        for (String name : List.of("Principal", "Action", "Resource")) {
          if (parts.has(name) && parts.has("Not" + name)) {
            if (isEmpty(parts.path("Not" + name))) {
              parts.remove("Not" + name);
            } else if (isEmpty(parts.path(name))) {
              parts.remove(name);
            }
          }
        }
        if (isEmpty(parts.path("Condition")) && !parts.path("Condition").isObject()) {
          parts.remove("Condition");
        }
      }
    }
    return document;
  }

  private static boolean isEmpty(JsonNode part) {
    return part.isNull() || (part.isContainer() && part.isEmpty());
  }

  static List<Statement> statements(JsonNode document, StatementReader reader) {
    checkParts(document, PARTS, "The policy");
    JsonNode version = document.path("Version");
    if (!version.isMissingNode() && !VERSIONS.contains(version.asString(""))) {
      throw new IllegalArgumentException("Version must be \"2012-10-17\" or \"2008-10-17\".");
    }
    JsonNode statements = document.path("Statement");
    List<Statement> read = new ArrayList<>();
    for (JsonNode node : statements.isObject() ? List.of(statements) : statements) {
      String number = Integer.toString(read.size() + 1);
      checkParts(node, STATEMENT_PARTS, "Statement " + number);
      String sid = node.path("Sid").asString("");
      String name = sid.isEmpty() ? number : sid;
      try {
        Statement statement = reader.read(node, name, effect(node));
        if (version.asString("").equals(WITHOUT_VARIABLES) && hasVariables(statement)) {
          throw new IllegalArgumentException("Variables need the Version \"2012-10-17\".");
        }
        read.add(statement);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("Statement " + name + ": " + e.getMessage(), e);
      }
    }
    if (read.isEmpty()) {
      throw new IllegalArgumentException("The policy has no Statement.");
    }
    return read;
  }

  private static boolean hasVariables(Statement statement) {
    return statement.resources().patterns().stream().anyMatch(one -> one.written().contains("${"))
        || statement.conditions().stream().anyMatch(one -> !one.templates().isEmpty());
  }

  static String withoutEffect(String statement, String action) {
    return "Statement " + statement + ": " + action + " has no effect: Martlet has no such action.";
  }

  static IllegalArgumentException unknownAction(String action) {
    return new IllegalArgumentException(
        "\""
            + action
            + "\" is no action that is known here"
            + Actions.mistypedAs(action)
                .map(near -> ": did you mean " + near.text() + "?")
                .orElse("."));
  }

  private static void checkParts(JsonNode object, Set<String> known, String what) {
    for (Map.Entry<String, JsonNode> part : Texts.fields(object, what)) {
      if (!known.contains(part.getKey())) {
        throw new IllegalArgumentException(
            what + " has \"" + part.getKey() + "\", which is not known.");
      }
    }
  }

  private static PolicyEffect effect(JsonNode node) {
    return switch (node.path("Effect").asString("")) {
      case "Allow" -> PolicyEffect.ALLOW;
      case "Deny" -> PolicyEffect.DENY;
      default -> throw new IllegalArgumentException("Effect must be \"Allow\" or \"Deny\".");
    };
  }
}
