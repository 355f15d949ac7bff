package org.martlet.storageservice.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// Reads texts from a JSON document, in which a single text may stand for a list of one.
final class Texts {
  private Texts() {}

  /// @param name the element's name, for messages
  static List<String> of(JsonNode node, String name) {
    List<String> texts = new ArrayList<>();
    for (JsonNode text : node.isArray() ? node : List.of(node)) {
      if (!text.isString() && !text.isNumber() && !text.isBoolean()) {
        throw new IllegalArgumentException(name + " must be a text, or a list of texts.");
      }

      texts.add(text.asString());
    }
    if (texts.isEmpty()) {
      throw new IllegalArgumentException(name + " is an empty list.");
    }
    return texts;
  }

  /// Fields of an object by name.
  static Set<Map.Entry<String, JsonNode>> fields(JsonNode node, String name) {
    if (!node.isObject()) {
      throw new IllegalArgumentException(name + " must be a JSON object.");
    }
    return node.properties();
  }
}
