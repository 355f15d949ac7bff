package org.martlet.cli.minio;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.PolicyReader;
import org.martlet.storageservice.policy.minio.MinioPolicy;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Carries over as much of a policy as can be without giving a right: an `Allow` may be left out,
/// and a `Deny` never.
public final class Policies {
  private static final String STATEMENT = "Statement";

  private Policies() {}

  /// The policy of a user, a group or a key.
  ///
  /// @return empty if it cannot be carried over; a note says why
  public static Optional<IdentityPolicy> identity(JsonNode document, Consumer<String> notes) {
    return narrowed(document, MinioPolicy::read, notes);
  }

  /// MinIO asks a bucket's policy only about requests without a key, so only statements for `*`
  /// count, and here they get a condition that says so.
  ///
  /// @return empty if nothing of it can be carried over
  static Optional<String> bucket(String bucket, JsonNode document, Consumer<String> notes) {
    List<JsonNode> counting = new ArrayList<>();
    for (JsonNode statement : statements(document)) {
      if (isForEverybody(statement.path("Principal"))) {
        counting.add(statement);
      } else if (!statement.path("Principal").isObject() && denies(statement)) {
        notes.accept("it is left out, because the Principal of a Deny is not understood");
        return Optional.empty();
      } else {
        notes.accept("a statement for others than * is left out: it has no effect at MinIO");
      }
    }
    if (counting.stream().allMatch(Policies::denies)) {
      return Optional.empty();
    }
    Optional<ForAnonymous> policy =
        narrowed(with(document, counting), part -> forAnonymous(bucket, part), notes);
    policy.ifPresent(read -> read.warnings.forEach(notes));
    return policy.map(ForAnonymous::text);
  }

  private record ForAnonymous(String text, List<String> warnings) {}

  /// MinIO compares the patterns with the empty name.
  static boolean isForEverybody(JsonNode principal) {
    JsonNode names = principal.isObject() ? principal.path("AWS") : principal;
    return listed(names).stream().anyMatch(name -> name.asString("").matches("\\*+"));
  }

  private static ForAnonymous forAnonymous(String bucket, JsonNode document) {
    JsonNode plain = document.deepCopy();
    statements(plain).forEach(statement -> ((ObjectNode) statement).remove(List.of("Principal")));
    ObjectNode policy = Json.MAPPER.createObjectNode().put("Version", "2012-10-17");
    ArrayNode all = policy.putArray(STATEMENT);
    IdentityPolicy meant = MinioPolicy.read(plain);
    for (JsonNode translated : statements(tree(meant.text()))) {
      if (!denies(translated) && translated.path("NotAction").asString("").equals("*")) {
        // It only keeps the number of a statement that is left out.
        continue;
      }
      ObjectNode statement = ((ObjectNode) translated).put("Principal", "*");
      // MinIO lets two statements have the same name.
      statement.remove("Sid");
      inner(inner(statement, "Condition"), "StringEquals").put("aws:PrincipalType", "Anonymous");
      all.add(statement);
    }
    if (all.isEmpty()) {
      throw new IllegalArgumentException(String.join(" ", meant.warnings()));
    }
    return new ForAnonymous(
        PolicyReader.read(policy.toString(), ObjectPath.container("-", bucket)).text(),
        meant.warnings());
  }

  private static ObjectNode inner(ObjectNode outer, String name) {
    if (outer.hasNonNull(name) && !outer.path(name).isObject()) {
      throw new IllegalArgumentException(name + " must be an object.");
    }
    return outer.withObjectProperty(name);
  }

  /// @param reader throws an [IllegalArgumentException] with the reason why it refuses a document
  static <T> Optional<T> narrowed(
      JsonNode document, Function<JsonNode, T> reader, Consumer<String> notes) {
    try {
      return Optional.of(reader.apply(document));
    } catch (IllegalArgumentException whole) {
      if (document.toString().length() > PolicyReader.MAX_BYTES) {
        notes.accept("it is left out: " + whole.getMessage());
        return Optional.empty();
      }
      List<JsonNode> kept = new ArrayList<>();
      List<String> lost = new ArrayList<>();
      for (JsonNode statement : statements(document)) {
        if (denies(statement)) {
          kept.add(statement);
        } else {
          allowed(document, statement, reader, lost).ifPresent(kept::add);
        }
      }
      try {
        T rest = reader.apply(with(document, kept));
        lost.forEach(notes);
        return Optional.of(rest);
      } catch (IllegalArgumentException e) {
        notes.accept("it is left out: " + (kept.isEmpty() ? whole : e).getMessage());
        return Optional.empty();
      }
    }
  }

  /// An `Allow` with those of its actions that the reader takes.
  private static Optional<JsonNode> allowed(
      JsonNode document, JsonNode statement, Function<JsonNode, ?> reader, List<String> lost) {
    Optional<String> whole = refusal(reader, with(document, List.of(statement)));
    List<JsonNode> actions = listed(statement.path("Action"));
    if (whole.isEmpty() || actions.isEmpty()) {
      whole.ifPresent(reason -> lost.add("an Allow is left out: " + reason));
      return Optional.of(statement).filter(any -> whole.isEmpty());
    }
    ObjectNode rest = (ObjectNode) statement.deepCopy();
    ArrayNode kept = rest.putArray("Action");
    for (JsonNode action : actions) {
      JsonNode alone = ((ObjectNode) statement.deepCopy()).set("Action", action);
      refusal(reader, with(document, List.of(alone)))
          .ifPresentOrElse(
              reason -> lost.add("an Allow of " + action.asString("") + " is left out: " + reason),
              () -> kept.add(action));
    }
    return kept.isEmpty() ? Optional.empty() : Optional.of(rest);
  }

  private static Optional<String> refusal(Function<JsonNode, ?> reader, JsonNode document) {
    try {
      return Optional.of(reader.apply(document)).flatMap(read -> Optional.empty());
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()).replaceFirst("^Statement 1: ", ""));
    }
  }

  static JsonNode with(JsonNode document, List<JsonNode> statements) {
    ObjectNode copy = Json.MAPPER.createObjectNode();
    document.forEachEntry(copy::set);
    copy.putArray(STATEMENT).addAll(statements);
    return copy;
  }

  private static List<JsonNode> listed(JsonNode value) {
    if (value.isMissingNode() || value.isNull()) {
      return List.of();
    }
    return value.isArray() ? value.valueStream().toList() : List.of(value);
  }

  static List<JsonNode> statements(JsonNode document) {
    return listed(document.path(STATEMENT));
  }

  static boolean denies(JsonNode statement) {
    return !statement.path("Effect").asString("").equals("Allow");
  }

  /// Whether a document, which may be broken, could take a right away.
  public static boolean mayDeny(JsonNode document) {
    return !document.has(STATEMENT) || statements(document).stream().anyMatch(Policies::denies);
  }

  /// Whether a stored document could give a right.
  public static boolean mayAllow(String document) {
    return !statements(tree(document)).stream().allMatch(Policies::denies);
  }

  /// The statements of a stored document, each in one line. MinIO writes lists in any order, so
  /// they are sorted.
  public static List<String> lines(String document) {
    return statements(tree(document)).stream()
        .map(statement -> sorted(statement).toString())
        .sorted()
        .toList();
  }

  private static JsonNode sorted(JsonNode value) {
    ObjectNode copy = Json.MAPPER.createObjectNode();
    if (value.isArray()) {
      return copy.arrayNode()
          .addAll(
              value
                  .valueStream()
                  .map(Policies::sorted)
                  .sorted(Comparator.comparing(JsonNode::toString))
                  .toList());
    }
    new TreeSet<>(value.propertyNames()).forEach(name -> copy.set(name, sorted(value.path(name))));
    return value.isObject() ? copy : value;
  }

  private static JsonNode tree(String json) {
    return Json.MAPPER.readTree(json);
  }
}
