package org.martlet.storageservice.policy.minio;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.martlet.common.json.Json;
import org.martlet.storageservice.policy.Action;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The element `Condition` of a statement, with the keys that have the same values here as its own
/// have at MinIO.
///
/// @param json by operators, and in them by keys; nobody changes it
record MinioConditions(ObjectNode json) {
  private static final String EXISTING = "s3:ExistingObjectTag/";
  private static final String REQUESTED = "s3:RequestObjectTag/";

  /// Version ids do not move, and MinIO has an empty one where a request names none. Its own users
  /// have no `aws:groups`, and its service accounts are of the type `AssumedRole`.
  private static final List<String> OTHER_VALUES =
      List.of("s3:versionid", "aws:groups", "aws:principaltype");

  /// At MinIO, a user's id is the user's name; here it begins with the account.
  static MinioConditions of(JsonNode written) {
    return renamed(written, key -> key.equalsIgnoreCase("aws:userid") ? "aws:username" : key);
  }

  static String withLocalVariables(String text) {
    return text.replaceAll("(?i)\\$\\{aws:userid}", "\\${aws:username}");
  }

  /// A text, or a list of them.
  static List<String> texts(JsonNode element) {
    return (element.isArray() ? element.valueStream().toList() : List.of(element))
        .stream().map(text -> text.asString("")).toList();
  }

  /// Those of its keys that have other values at MinIO than here.
  List<String> incomparable() {
    return OTHER_VALUES.stream().filter(key -> compare(key::equalsIgnoreCase)).toList();
  }

  boolean compareTags() {
    return compare(key -> key.toLowerCase(Locale.ROOT).contains("objecttag"));
  }

  private boolean compare(Predicate<String> key) {
    return json.valueStream().flatMap(keys -> keys.propertyNames().stream()).anyMatch(key);
  }

  MinioConditions withoutIncomparable() {
    return renamed(json, key -> OTHER_VALUES.contains(key.toLowerCase(Locale.ROOT)) ? "" : key);
  }

  /// MinIO gives both keys for tags the same values: those of the upload, or of the object read.
  MinioConditions forAction(Action action) {
    if (action == Action.PUT_OBJECT) {
      return renamed(json, key -> key.replace(EXISTING, REQUESTED));
    }
    return action.reads() ? renamed(json, key -> key.replace(REQUESTED, EXISTING)) : this;
  }

  /// The same, but only for requests that store an object.
  MinioConditions inUploads() {
    ObjectNode more = json.deepCopy();
    more.withObjectProperty("Null").put("s3:ObjectCreationOperation", "false");
    return new MinioConditions(more);
  }

  /// @param name gives a key's new name, or an empty one to leave it out
  private static MinioConditions renamed(JsonNode conditions, UnaryOperator<String> name) {
    ObjectNode all = Json.MAPPER.createObjectNode();
    conditions.forEachEntry(
        (operator, keys) ->
            keys.forEachEntry(
                (key, values) -> {
                  if (!name.apply(key).isEmpty()) {
                    ArrayNode list = placeFor(all.withObjectProperty(operator), name.apply(key));
                    texts(values).forEach(value -> list.add(withLocalVariables(value)));
                  }
                }));
    return new MinioConditions(all);
  }

  private static ArrayNode placeFor(ObjectNode keys, String key) {
    if (keys.has(key)) {
      throw new IllegalArgumentException(
          "One operator compares two keys that both mean " + key + " at MinIO: remove one.");
    }
    return keys.putArray(key);
  }
}
