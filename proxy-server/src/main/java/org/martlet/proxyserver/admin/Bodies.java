package org.martlet.proxyserver.admin;

import com.google.common.primitives.Primitives;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.json.Json;
import org.martlet.common.json.Shape;
import org.martlet.common.runtime.JsonFaults;
import org.martlet.proxyserver.front.ApiException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.ValueInstantiationException;

/// Reads the bodies of requests, and says what is wrong with them.
public final class Bodies {
  private Bodies() {}

  public static <B> B read(byte[] content, Class<B> type) {
    if (type == String.class) {
      return type.cast(
          Optional.ofNullable(PercentCoding.utf8(content))
              .orElseThrow(() -> ApiException.badRequest("The document is not UTF-8.")));
    }
    JsonNode given = tree(content);
    check(given, type.asSubclass(Record.class));
    return convert(given, type);
  }

  /// An empty body means an empty object.
  static JsonNode tree(byte[] content) {
    try {
      return content.length == 0 ? Json.MAPPER.createObjectNode() : Json.MAPPER.readTree(content);
    } catch (JacksonException e) {
      throw ApiException.badRequest("The body is no JSON: " + JsonFaults.inWords(e));
    }
  }

  private static void check(JsonNode given, Class<? extends Record> type) {
    List<Shape.Field> fields = Shape.fields(type);
    List<String> names = fields.stream().map(Shape.Field::name).toList();
    if (!given.isObject() || !names.containsAll(given.propertyNames())) {
      throw ApiException.badRequest(
          "The body must be a JSON object; it may have "
              + (names.isEmpty() ? "no fields" : String.join(", ", names))
              + ".");
    }
    Shape.Misfit wrong = Shape.misfit(given, type).orElse(null);
    if (wrong != null) {
      throw mustBe(wrong.field(), wrong.expected());
    }
    for (Shape.Field field : fields) {
      JsonNode value = given.path(field.name());
      if (isWhole(field.kind())
          && (field.isRequired() || given.hasNonNull(field.name()))
          && !(value.isIntegralNumber() && value.canConvertToLong())) {
        throw mustBe(field.name(), field.kind());
      }
    }
  }

  static <T> T convert(JsonNode given, Class<T> type) {
    try {
      return Json.MAPPER
          .readerFor(type)
          .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .with(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .without(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .readValue(given);
    } catch (JacksonException e) {
      throw refusal(e);
    }
  }

  private static ApiException refusal(JacksonException problem) {
    if (problem.getCause() instanceof ApiException own) {
      return own;
    }
    if (problem instanceof ValueInstantiationException
        && problem.getCause() instanceof IllegalArgumentException own) {
      return ApiException.badRequest(String.valueOf(own.getMessage()));
    }
    String field =
        problem.getPath().stream()
            .map(JacksonException.Reference::getPropertyName)
            .filter(Objects::nonNull)
            .collect(Collectors.joining("."));
    return problem instanceof InvalidFormatException format
        ? mustBe(field, Primitives.wrap(format.getTargetType()))
        : ApiException.badRequest(field + " is missing, unknown or out of range.");
  }

  static boolean isWhole(Class<?> kind) {
    return kind == Long.class || kind == Integer.class;
  }

  static ApiException mustBe(String name, Class<?> kind) {
    return ApiException.badRequest(name + " must be " + inWords(kind) + ".");
  }

  private static String inWords(Class<?> kind) {
    if (kind.isEnum()) {
      return "one of " + Json.text(kind.getEnumConstants());
    }
    if (Number.class.isAssignableFrom(kind)) {
      return isWhole(kind) ? "a whole number" : "a number";
    }
    if (Collection.class.isAssignableFrom(kind)) {
      return "a list of texts";
    }
    return Map.<Class<?>, String>of(
            Boolean.class,
            "true or false",
            String.class,
            "a text",
            Instant.class,
            "a moment such as 2030-01-31T12:00:00Z")
        .getOrDefault(kind, "an object");
  }
}
