package org.martlet.common.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.common.base.CaseFormat;
import com.google.common.primitives.Primitives;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;

/// Compares a JSON object with a record, where `5` must not pass for a text, nor `"true"` or null
/// for a truth value, as they do for [Json]. It knows texts, truth values, and lists and maps of
/// them.
public final class Shape {
  private Shape() {}

  /// A field that is of the wrong kind, or is required and missing.
  ///
  /// @param expected primitives are boxed
  public record Misfit(String field, Class<?> expected) {}

  /// A component as JSON has it.
  ///
  /// @param type without an `Optional` around it
  public record Field(String name, JavaType type, boolean isRequired, RecordComponent component) {
    /// Primitives are boxed.
    public Class<?> kind() {
      return Primitives.wrap(type.getRawClass());
    }
  }

  public static List<Field> fields(Class<? extends Record> type) {
    return Stream.of(type.getRecordComponents())
        .map(one -> new Field(name(one), type(one), RequiredComponents.isRequired(one), one))
        .toList();
  }

  public static Set<String> names(Class<? extends Record> type) {
    return Stream.of(type.getRecordComponents()).map(Shape::name).collect(Collectors.toSet());
  }

  /// The first in the order of the components.
  public static Optional<Misfit> misfit(JsonNode fields, Class<? extends Record> type) {
    return Stream.of(type.getRecordComponents())
        .flatMap(component -> misfits(fields.path(name(component)), component))
        .findFirst();
  }

  private static Stream<Misfit> misfits(JsonNode value, RecordComponent component) {
    JavaType type = type(component);
    boolean isAbsent = value.isMissingNode() || (value.isNull() && type.hasRawClass(String.class));
    return isAbsent && !RequiredComponents.isRequired(component)
        ? Stream.empty()
        : misfits(name(component), value, type);
  }

  private static Stream<Misfit> misfits(String name, JsonNode value, JavaType type) {
    if (type.isMapLikeType() && value.isObject()) {
      return value
          .propertyStream()
          .flatMap(one -> misfits(one.getKey(), one.getValue(), type.getContentType()));
    }
    return fits(value, type)
        ? Stream.empty()
        : Stream.of(new Misfit(name, Primitives.wrap(type.getRawClass())));
  }

  private static boolean fits(JsonNode value, JavaType type) {
    if (type.isCollectionLikeType()) {
      return value.isArray() && value.valueStream().allMatch(v -> fits(v, type.getContentType()));
    }
    if (Primitives.wrap(type.getRawClass()) == Boolean.class) {
      return value.isBoolean();
    }
    return type.hasRawClass(String.class) ? value.isString() : !type.isMapLikeType();
  }

  private static JavaType type(RecordComponent component) {
    JavaType declared = Json.MAPPER.constructType(component.getGenericType());
    return declared.hasRawClass(Optional.class) ? declared.containedType(0) : declared;
  }

  private static String name(RecordComponent component) {
    JsonProperty stated = component.getAccessor().getAnnotation(JsonProperty.class);
    return stated != null
        ? stated.value()
        : CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_UNDERSCORE, component.getName());
  }
}
