package org.martlet.common.json;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.LogicalType;

/// Reads a file of ours, or a message that is as exact: as [Json] does, but it converts no value,
/// such as `"7"` or `7.5` to 7, and its refusal names the field without quoting the value.
///
/// It takes a tree, so that a caller can read the version first, and refuse a later one as such.
public final class StrictJson {
  private static final JsonMapper MAPPER =
      Json.MAPPER
          .rebuild()
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .withCoercionConfig(
              LogicalType.Textual,
              text ->
                  text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
          .build();

  private StrictJson() {}

  /// @param tree all but an object counts as an object without fields
  /// @throws IllegalArgumentException a [WrongField], or what a record's constructor throws
  public static <T> T read(JsonNode tree, Class<T> type) {
    try {
      return MAPPER.treeToValue(tree.isObject() ? tree : MAPPER.createObjectNode(), type);
    } catch (JacksonException e) {
      if (e instanceof ValueInstantiationException
          && e.getCause() instanceof IllegalArgumentException refusal) {
        throw refusal;
      }
      throw new WrongField(
          e.getPath().reversed().stream()
              .map(JacksonException.Reference::getPropertyName)
              .filter(Objects::nonNull)
              .findFirst()
              .orElse(""),
          e instanceof MismatchedInputException mismatch ? mismatch.getTargetType() : null);
    }
  }

  /// The same from bytes.
  ///
  /// @throws IllegalArgumentException also if they are not JSON
  public static <T> T read(byte[] json, Class<T> type) {
    try {
      return read(MAPPER.readTree(json), type);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("it is not JSON", e);
    }
  }

  /// A field is missing, or has a value of another type.
  public static final class WrongField extends IllegalArgumentException {
    private static final long serialVersionUID = 1;
    private static final Map<Class<?>, String> TYPES =
        Map.of(String.class, "a string", double.class, "a number", int.class, "a whole number");

    private final String name;
    private final @Nullable Class<?> type;

    public WrongField(String name, @Nullable Class<?> type) {
      super("\"" + name + "\" is missing or has a wrong value");
      this.name = name;
      this.type = type;
    }

    /// The same message, but with the type if that is a simple one.
    public String withType() {
      String words = type == null ? null : TYPES.get(type);
      return words == null ? String.valueOf(getMessage()) : "\"" + name + "\" is not " + words;
    }
  }
}
