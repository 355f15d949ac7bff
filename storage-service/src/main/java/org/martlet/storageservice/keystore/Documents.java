package org.martlet.storageservice.keystore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.DateTimeException;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.json.Json;
import org.martlet.common.json.Shape;
import org.martlet.common.model.Sha256;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// What the JSON documents of this package have in common.
final class Documents {
  private static final int FORMAT = 1;

  private Documents() {}

  /// The fields of a document, after that of its format.
  static JsonNode json(Object document) {
    ObjectNode fields = Json.MAPPER.valueToTree(document);
    return Json.MAPPER.createObjectNode().put("format", FORMAT).setAll(fields);
  }

  static byte[] bytes(Object document) {
    return (json(document) + "\n").getBytes(UTF_8);
  }

  /// @param what the document, in messages
  /// @param reader throws [IllegalArgumentException] if a field is wrong
  /// @throws KeyProblem if it is damaged, or from a later release
  static <R extends Record, T> T parse(
      String what, byte[] content, Class<R> type, Function<R, T> reader) {
    try {
      JsonNode fields = Json.MAPPER.readTree(content);
      int format = fields.path("format").intValue(0);
      if (format > FORMAT) {
        throw KeyProblem.refused(what + " is from a later release: upgrade this proxy");
      }
      if (format != FORMAT) {
        throw new IllegalArgumentException("it has no format");
      }
      Optional<Shape.Misfit> wrong = Shape.misfit(fields, type);
      if (wrong.isPresent()) {
        throw lacks(
            (wrong.get().expected() == String.class ? "text " : "field ") + wrong.get().field());
      }
      return reader.apply(Json.MAPPER.treeToValue(fields, type));
    } catch (JacksonException | DateTimeException e) {
      throw KeyProblem.lost(what + " is damaged");
    } catch (IllegalArgumentException e) {
      throw KeyProblem.lost(what + " is damaged: " + e.getMessage());
    }
  }

  static IllegalArgumentException lacks(String what) {
    return new IllegalArgumentException("it lacks the " + what);
  }

  /// A part of an object's name, for a text of any length.
  static String nameOf(String text) {
    return Sha256.hex(text.getBytes(UTF_8));
  }
}
