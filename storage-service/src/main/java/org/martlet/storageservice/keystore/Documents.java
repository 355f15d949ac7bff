package org.martlet.storageservice.keystore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.DateTimeException;
import java.util.function.Function;
import org.martlet.common.model.Sha256;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// What the JSON documents of this package have in common.
final class Documents {
  private static final int FORMAT = 1;

  private Documents() {}

  static ObjectNode begin() {
    return JsonMapper.shared().createObjectNode().put("format", FORMAT);
  }

  static byte[] bytes(JsonNode fields) {
    return (fields + "\n").getBytes(UTF_8);
  }

  /// @param what the document, in messages
  /// @param reader throws [IllegalArgumentException] if a field is wrong
  /// @throws KeyProblem if it is damaged, or from a later release
  static <T> T parse(String what, byte[] content, Function<JsonNode, T> reader) {
    try {
      JsonNode fields = JsonMapper.shared().readTree(content);
      int format = fields.path("format").intValue(0);
      if (format > FORMAT) {
        throw KeyProblem.refused(what + " is from a later release: upgrade this proxy");
      }
      if (format != FORMAT) {
        throw new IllegalArgumentException("it has no format");
      }
      return reader.apply(fields);
    } catch (JacksonException | DateTimeException e) {
      throw KeyProblem.lost(what + " is damaged");
    } catch (IllegalArgumentException e) {
      throw KeyProblem.lost(what + " is damaged: " + e.getMessage());
    }
  }

  static String text(JsonNode fields, String name) {
    if (!fields.path(name).isString()) {
      throw new IllegalArgumentException("it lacks the text " + name);
    }
    return fields.path(name).stringValue();
  }

  /// A part of an object's name, for a text of any length.
  static String nameOf(String text) {
    return Sha256.hex(text.getBytes(UTF_8));
  }
}
