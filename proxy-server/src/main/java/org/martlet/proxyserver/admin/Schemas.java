package org.martlet.proxyserver.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.base.Preconditions;
import com.google.common.primitives.Primitives;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.json.Shape;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import tools.jackson.databind.node.ObjectNode;

/// Describes messages as schemas of OpenAPI 3.0. It asks [Json]'s own writer for their fields.
///
/// - Errors: an [IllegalArgumentException] for a type that it cannot describe.
/// - Threads: one.
final class Schemas {
  private static final Map<Class<?>, String> SCALARS =
      Map.ofEntries(
          Map.entry(String.class, "string"),
          Map.entry(Boolean.class, "boolean"),
          Map.entry(Integer.class, "integer int32"),
          Map.entry(Long.class, "integer int64"),
          Map.entry(Double.class, "number double"),
          Map.entry(Instant.class, "string date-time"),
          Map.entry(Duration.class, "string"),
          Map.entry(Timestamp.class, "string"),
          Map.entry(ObjectHash.class, "string"),
          Map.entry(RecordName.class, "string"));

  private final Map<Class<?>, String> names = new HashMap<>();
  private final Map<String, ObjectNode> named = new TreeMap<>();

  /// Those that the schemas so far refer to.
  Map<String, ObjectNode> named() {
    return named;
  }

  ObjectNode of(Class<?> type) {
    return of(Json.MAPPER.constructType(type));
  }

  ObjectNode of(JavaType type) {
    Class<?> kind = Primitives.wrap(type.getRawClass());
    ObjectNode schema = Json.MAPPER.createObjectNode();
    if (SCALARS.containsKey(kind)) {
      String[] words = SCALARS.get(kind).split(" ", 2);
      schema.put("type", words[0]);
      return words.length == 1 ? schema : schema.put("format", words[1]);
    }
    if (kind == Optional.class) {
      return of(type.containedType(0));
    }
    if (kind == Object.class || JsonNode.class.isAssignableFrom(kind)) {
      return schema;
    }
    if (type.isCollectionLikeType() || type.isArrayType()) {
      return schema.put("type", "array").set("items", of(type.getContentType()));
    }
    if (type.isMapLikeType()) {
      return schema.put("type", "object").set("additionalProperties", of(type.getContentType()));
    }
    Optional<Method> value =
        Stream.of(kind.getDeclaredMethods())
            .filter(method -> method.isAnnotationPresent(JsonValue.class))
            .findFirst();
    return value.isPresent() && !kind.isEnum()
        ? of(Json.MAPPER.constructType(value.get().getGenericReturnType()))
        : schema.put("$ref", "#/components/schemas/" + define(kind));
  }

  private String define(Class<?> kind) {
    String name = names.get(kind);
    if (name == null) {
      name = name(kind);
      Preconditions.checkArgument(!names.containsValue(name), "two messages are named %s", name);
      names.put(kind, name);
      named.put(name, kind.isEnum() ? choice(kind) : object(kind));
    }
    return name;
  }

  /// `UserRequests.Page` is a `UserPage`, and `UserRequests.NewUser` a `NewUser`.
  private static String name(Class<?> kind) {
    String outer = kind.getEnclosingClass() == null ? "" : name(kind.getEnclosingClass());
    String own = kind.getSimpleName().replaceFirst("(Requests|Operations|Messages)$", "");
    return own.contains(outer) ? own : outer + own;
  }

  private static ObjectNode choice(Class<?> kind) {
    return Json.MAPPER
        .createObjectNode()
        .put("type", "string")
        .putPOJO("enum", kind.getEnumConstants());
  }

  /// A sealed type has the fields of all its records, since generators are poor at alternatives.
  private ObjectNode object(Class<?> kind) {
    List<Class<?>> variants = variants(kind).toList();
    List<BeanProperty> all =
        variants.stream().flatMap(variant -> properties(variant).stream()).toList();
    ObjectNode schema = Json.MAPPER.createObjectNode().put("type", "object");
    ObjectNode fields = schema.putObject("properties");
    all.forEach(property -> fields.set(property.getName(), field(property)));
    List<String> always =
        all.stream().filter(Schemas::isAlwaysThere).map(BeanProperty::getName).toList();
    List<String> required =
        always.stream()
            .filter(name -> Collections.frequency(always, name) == variants.size())
            .distinct()
            .toList();
    return required.isEmpty() ? schema : schema.putPOJO("required", required);
  }

  private static Stream<Class<?>> variants(Class<?> kind) {
    Preconditions.checkArgument(kind.isRecord() || kind.isSealed(), "%s has no schema", kind);
    return kind.isRecord()
        ? Stream.of(kind)
        : Stream.of(kind.getPermittedSubclasses()).flatMap(Schemas::variants);
  }

  private ObjectNode field(BeanProperty property) {
    ObjectNode schema = of(property.getType());
    ObjectNode notes = Json.MAPPER.createObjectNode();
    if (mayBeNull(property) && !schema.isEmpty()) {
      notes.put("nullable", true);
    }
    Optional.ofNullable(property.getMetadata().getDescription())
        .ifPresent(text -> notes.put("description", text));
    // Nothing counts beside a reference.
    return schema.has("$ref") && !notes.isEmpty()
        ? notes.putPOJO("allOf", List.of(schema))
        : schema.setAll(notes);
  }

  private static boolean isAlwaysThere(BeanProperty property) {
    return component(property).filter(Shape.Field::isRequired).isPresent()
        && !Set.of(Include.NON_EMPTY, Include.NON_DEFAULT).contains(inclusion(property));
  }

  private static boolean mayBeNull(BeanProperty property) {
    Include inclusion = inclusion(property);
    if (property.getType().hasRawClass(Optional.class)) {
      return inclusion == Include.ALWAYS || inclusion == Include.NON_NULL;
    }
    return inclusion == Include.ALWAYS
        && !property.getType().isPrimitive()
        && component(property)
            .filter(
                field -> field.isRequired() || field.component().isAnnotationPresent(OrEmpty.class))
            .isEmpty();
  }

  private static Include inclusion(BeanProperty property) {
    return Optional.ofNullable(property.getAnnotation(JsonInclude.class))
        .or(
            () ->
                Optional.ofNullable(
                    property.getMember().getDeclaringClass().getAnnotation(JsonInclude.class)))
        .map(JsonInclude::value)
        .orElse(Include.ALWAYS);
  }

  /// Empty for a field that a method computes.
  private static Optional<Shape.Field> component(BeanProperty property) {
    return Shape.fields(property.getMember().getDeclaringClass().asSubclass(Record.class)).stream()
        .filter(field -> field.component().getName().equals(property.getMember().getName()))
        .findFirst();
  }

  private static List<BeanProperty> properties(Class<?> record) {
    List<BeanProperty> found = new ArrayList<>();
    Json.MAPPER.acceptJsonFormatVisitor(
        record,
        new JsonFormatVisitorWrapper.Base() {
          @Override
          public JsonObjectFormatVisitor expectObjectFormat(JavaType type) {
            return new JsonObjectFormatVisitor.Base(getContext()) {
              @Override
              public void property(BeanProperty property) {
                found.add(property);
              }

              @Override
              public void optionalProperty(BeanProperty property) {
                found.add(property);
              }
            };
          }
        });
    return found;
  }
}
