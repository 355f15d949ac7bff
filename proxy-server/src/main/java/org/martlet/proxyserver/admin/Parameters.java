package org.martlet.proxyserver.admin;

import com.google.common.primitives.Longs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.json.Shape;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestFlags;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Converts between a URL and the record of its parameters.
///
/// A component that the path does not name is in the query. It is a text, a truth value, a whole
/// number, an enum, or a list of texts for a name that may be repeated. [Json] says which may be
/// missing.
final class Parameters {
  private Parameters() {}

  /// @param ofPath percent-encoded
  /// @param isLenient whether to skip unknown names, and all but the last of repeated ones
  static <P extends Record> P read(
      Class<P> type, Map<String, String> ofPath, QueryString query, boolean isLenient) {
    List<Shape.Field> fields =
        Shape.fields(type).stream().filter(field -> !ofPath.containsKey(field.name())).toList();
    if (!isLenient) {
      check(query, fields);
    }
    ObjectNode values = Json.MAPPER.createObjectNode();
    ofPath.forEach(
        (name, raw) ->
            values.put(
                name, PercentCoding.decodeName(raw).orElseThrow(() -> new ApiException(404))));
    for (Shape.Field field : fields) {
      List<String> given = query.all(field.name());
      if (field.type().isCollectionLikeType()) {
        given.forEach(values.putArray(field.name())::add);
      } else if (!given.isEmpty()) {
        values.set(field.name(), Json.MAPPER.valueToTree(value(field, given.getLast(), isLenient)));
      } else if (field.isRequired()) {
        throw ApiException.badRequest("The query needs " + field.name() + ".");
      }
    }
    return Bodies.convert(values, type);
  }

  private static void check(QueryString query, List<Shape.Field> fields) {
    List<String> names = fields.stream().map(Shape.Field::name).toList();
    if (!names.containsAll(query.names())) {
      throw ApiException.badRequest(
          "The query can have "
              + (names.isEmpty() ? "no parameters" : String.join(", ", names))
              + ".");
    }
    for (Shape.Field field : fields) {
      if (query.malformed().contains(field.name())) {
        throw ApiException.badRequest(field.name() + " is not UTF-8.");
      }
      if (!field.type().isCollectionLikeType() && query.all(field.name()).size() > 1) {
        throw ApiException.badRequest("The query can have " + field.name() + " only once.");
      }
    }
  }

  private static Object value(Shape.Field field, String text, boolean isLenient) {
    if (field.kind() == Boolean.class) {
      if (!isLenient && !text.matches("(?i)true|false")) {
        throw Bodies.mustBe(field.name(), field.kind());
      }
      return RequestFlags.isTrue(text);
    }
    return Bodies.isWhole(field.kind())
        ? Optional.ofNullable(Longs.tryParse(text))
            .orElseThrow(() -> Bodies.mustBe(field.name(), field.kind()))
        : text;
  }

  /// Leaves out what is absent, and what the reader would assume.
  static String target(PathTemplate path, Record given) {
    JsonNode values = Json.MAPPER.valueToTree(given);
    QueryString query = QueryString.empty();
    for (Shape.Field field : Shape.fields(given.getClass())) {
      JsonNode value = values.path(field.name());
      if (value.isArray()) {
        value.forEach(one -> query.add(field.name(), one.asString()));
      } else if (values.hasNonNull(field.name())
          && !path.variables().contains(field.name())
          && !isAssumed(field, value)) {
        query.add(field.name(), value.asString());
      }
    }
    return path.fill(name -> segment(name, values.path(name).asString()))
        + (query.isEmpty() ? "" : "?" + query);
  }

  /// Without its last segment, a path would mean all instead of one.
  private static String segment(String name, String value) {
    if (value.isEmpty()) {
      throw new IllegalArgumentException("the " + name + " is empty");
    }
    return PercentCoding.encode(value);
  }

  private static boolean isAssumed(Shape.Field field, JsonNode value) {
    return field.component().isAnnotationPresent(OrEmpty.class)
        && value.asString().equals(value.isBoolean() ? "false" : "");
  }
}
