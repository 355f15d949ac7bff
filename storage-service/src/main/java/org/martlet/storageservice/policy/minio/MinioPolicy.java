package org.martlet.storageservice.policy.minio;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.common.json.Json;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.PolicyReader;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Writes out what a policy means at MinIO and not at Amazon, whose rules Martlet follows. The
/// result allows nothing that MinIO denies, also together with other policies. Its warnings name
/// what only MinIO allows.
public final class MinioPolicy {
  private static final String STATEMENT = "Statement";
  private static final Set<String> EVERYBODY =
      Set.of("\"*\"", "{\"AWS\":\"*\"}", "{\"AWS\":[\"*\"]}");

  private MinioPolicy() {}

  /// @throws IllegalArgumentException with a text for the policy's author
  public static IdentityPolicy read(JsonNode document) {
    String valid = IdentityPolicy.read(withoutEverybody(document).toString()).text();
    ObjectNode policy = (ObjectNode) Json.MAPPER.readTree(valid);
    JsonNode given = policy.path(STATEMENT);
    List<JsonNode> statements = given.isArray() ? given.valueStream().toList() : List.of(given);
    // Each statement keeps its number: what it needs besides comes at the end.
    ArrayNode all = policy.putArray(STATEMENT);
    List<ObjectNode> further = new ArrayList<>();
    List<ObjectNode> ofTags = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (JsonNode written : statements) {
      String sid = written.path("Sid").asString("");
      String name = sid.isEmpty() ? Integer.toString(all.size() + 1) : sid;
      MinioStatement statement =
          new MinioStatement(
              (ObjectNode) written, note -> notes.add("Statement " + name + ": " + note));
      List<ObjectNode> parts = statement.translated();
      all.add(parts.isEmpty() ? givingNothing(name) : parts.getFirst());
      for (int i = 1; i < parts.size(); i++) {
        further.add(parts.get(i).put("Sid", name + "-" + (i + 1)));
      }
      statement.tagsOfUploads().forEach(part -> ofTags.add(part.put("Sid", name + "-tags")));
    }
    all.addAll(further);
    String withoutTags = policy.toString();
    all.addAll(ofTags);
    boolean fits = policy.toString().getBytes(UTF_8).length <= PolicyReader.MAX_BYTES;
    if (!fits) {
      notes.add("Uploads and copies with tags need the rights to tags: there is no room for them.");
    }
    return IdentityPolicy.read(fits ? policy.toString() : withoutTags).warningOf(notes);
  }

  /// MinIO skips the `Principal` of a user's policy. For everybody, that changes no meaning.
  private static JsonNode withoutEverybody(JsonNode document) {
    JsonNode copy = document.deepCopy();
    oneOrMany(copy.path(STATEMENT))
        .filter(one -> EVERYBODY.contains(one.path("Principal").toString()))
        .forEach(one -> ((ObjectNode) one).remove("Principal"));
    return copy;
  }

  /// Whether a text has an empty list of statements, which at MinIO stands for no policy.
  public static boolean isEmpty(String text) {
    try {
      JsonNode document =
          Json.FOR_REQUESTS
              .reader()
              .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
              .readTree(text);
      return document.path(STATEMENT).toString().equals("[]")
          && Set.of("Version", "Id", "ID", STATEMENT).containsAll(document.propertyNames());
    } catch (JacksonException e) {
      return false;
    }
  }

  private static ObjectNode givingNothing(String name) {
    return Json.MAPPER
        .createObjectNode()
        .put("Sid", name)
        .put("Effect", "Allow")
        .put("NotAction", "*")
        .put("Resource", "*");
  }

  /// Whether a document denies one of MinIO's `admin:` actions.
  public static boolean deniesAdministration(JsonNode document) {
    return oneOrMany(document.path("Statement"))
        .filter(one -> !one.path("Effect").asString("").equals("Allow"))
        .flatMap(one -> oneOrMany(one.path("Action")))
        .anyMatch(action -> action.asString("").toLowerCase(Locale.ROOT).startsWith("admin:"));
  }

  private static Stream<JsonNode> oneOrMany(JsonNode value) {
    return value.isArray() ? value.valueStream() : Stream.of(value);
  }
}
