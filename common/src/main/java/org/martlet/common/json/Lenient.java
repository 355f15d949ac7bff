package org.martlet.common.json;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.base.CaseFormat;
import com.google.common.base.Strings;
import com.google.common.primitives.Primitives;
import com.google.common.reflect.TypeToken;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.StringNode;

/// Reads servers' answers into records without trusting them, for showing what can be shown. What
/// decides about data reads with [Json], which refuses instead.
///
/// - Odd fields: one that is missing or invalid is zero, false or empty; so is a negative number. A
///   `@Nullable` component is null instead, but for an invalid flag, list or record: those are
///   there, and say nothing. A moment that is not `@Nullable` is then [Instant#EPOCH].
/// - Bounds: a list or map ends after 10,000 items, and a text after 500 characters, on one line.
///   JSON with a depth above 20, or a text above 64 KiB, is refused.
/// - Types: records of those, `Object` for a flag, number or text, and `@JsonUnwrapped`.
/// - Threads: any.
public final class Lenient {
  private static final int MAX_ITEMS = 10_000;
  private static final int MAX_TEXT = 500;
  private static final StreamReadConstraints LIMITS =
      StreamReadConstraints.builder().maxNestingDepth(20).maxStringLength(64 << 10).build();
  private static final JsonMapper TREES =
      new JsonMapper(JsonFactory.builder().streamReadConstraints(LIMITS).build());
  private static final Pattern SPACES = Pattern.compile("\\s+");

  /// Later moments cannot come from a server's clock.
  private static final Instant FAR = Instant.parse("9999-01-01T00:00:00Z");

  private static final ClassValue<Reader> RECORDS =
      new ClassValue<>() {
        @Override
        protected Reader computeValue(Class<?> type) {
          return ofRecord(type);
        }
      };

  private interface Reader {
    @Nullable Object read(JsonNode node);
  }

  private Lenient() {}

  /// @throws tools.jackson.core.JacksonException if it is no JSON object within the bounds
  public static <T extends Record> T read(byte[] json, Class<T> type) {
    return type.cast(requireNonNull(RECORDS.get(type).read(object(json))));
  }

  /// Checks only the bounds of depth and size.
  ///
  /// @throws tools.jackson.core.JacksonException as [#read]
  public static JsonNode object(byte[] json) {
    JsonNode root = TREES.readTree(json);
    if (!root.isObject()) {
      throw MismatchedInputException.from(null, Record.class, "the message is no object");
    }
    return root;
  }

  /// The message without any field.
  public static <T extends Record> T nothing(Class<T> type) {
    return type.cast(requireNonNull(RECORDS.get(type).read(MissingNode.getInstance())));
  }

  public static String shortened(String text) {
    return shortened(text, MAX_TEXT);
  }

  public static String shortened(String text, int most) {
    String line = SPACES.matcher(text).replaceAll(" ").strip();
    return line.length() <= most ? line : line.substring(0, most) + "…";
  }

  /// Null if it is none.
  public static @Nullable Instant moment(String text) {
    try {
      Instant moment = text.isEmpty() ? FAR : Instant.parse(text);
      return !moment.isBefore(Instant.EPOCH) && moment.isBefore(FAR) ? moment : null;
    } catch (DateTimeException e) {
      return null;
    }
  }

  private static Reader ofRecord(Class<?> type) {
    List<RecordComponent> components = List.of(type.getRecordComponents());
    List<Reader> fields = components.stream().map(Lenient::ofField).toList();
    List<?> types = components.stream().map(RecordComponent::getType).toList();
    Constructor<?> canonical =
        Stream.of(type.getDeclaredConstructors())
            .filter(one -> List.of(one.getParameterTypes()).equals(types))
            .findFirst()
            .orElseThrow();
    canonical.setAccessible(true);
    return node -> {
      try {
        return canonical.newInstance(fields.stream().map(field -> field.read(node)).toArray());
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(type + " must take any values", e);
      }
    };
  }

  /// Some records have their fields in camel case.
  private static Reader ofField(RecordComponent component) {
    Reader value = of(component.getAnnotatedType());
    if (component.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
      return value;
    }
    String camel = component.getName();
    String snake = CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_UNDERSCORE, camel);
    return node -> value.read(node.path(node.has(snake) ? snake : camel));
  }

  private static Reader of(AnnotatedType type) {
    boolean isNullable = type.isAnnotationPresent(Nullable.class);
    Class<?> raw = Primitives.wrap(TypeToken.of(type.getType()).getRawType());
    Reader reader =
        type instanceof AnnotatedParameterizedType generic
            ? ofMany(generic.getAnnotatedActualTypeArguments())
            : ofOne(raw, isNullable);
    return node -> isNullable && (node.isMissingNode() || node.isNull()) ? null : reader.read(node);
  }

  private static Reader ofOne(Class<?> type, boolean isNullable) {
    BiFunction<Object, Reader, Reader> orElse =
        (zero, valid) -> isNullable ? valid : node -> requireNonNullElse(valid.read(node), zero);
    return switch (type.getName()) {
      case "java.lang.Boolean" -> node -> node.asBoolean(false);
      case "java.lang.Integer" -> node -> Math.max(0, node.asInt(0));
      case "java.lang.Long" -> orElse.apply(0L, node -> node.asLong(-1) < 0 ? null : node.asLong());
      case "java.lang.Double" -> orElse.apply(0.0, Lenient::decimal);
      case "java.lang.String" -> orElse.apply("", node -> Strings.emptyToNull(text(node)));
      case "java.time.Instant" -> orElse.apply(Instant.EPOCH, node -> moment(text(node)));
      case "java.lang.Object" -> Lenient::any;
      default -> RECORDS.get(type);
    };
  }

  /// A list, or a map whose keys are texts or numbers.
  private static Reader ofMany(AnnotatedType[] arguments) {
    Reader item = of(arguments[arguments.length - 1]);
    if (arguments.length == 1) {
      return node -> node.valueStream().limit(MAX_ITEMS).map(item::read).toList();
    }
    Reader key = of(arguments[0]);
    boolean takesAny = arguments[0].getType().equals(String.class);
    return node -> {
      Map<@Nullable Object, @Nullable Object> all = new TreeMap<>();
      node.propertyStream()
          .filter(one -> takesAny || one.getKey().matches("[0-9]{1,9}"))
          .limit(MAX_ITEMS)
          .forEach(
              one -> all.put(key.read(new StringNode(one.getKey())), item.read(one.getValue())));
      return all;
    };
  }

  private static String text(JsonNode node) {
    return node.isNull() ? "" : shortened(node.asString(""));
  }

  private static @Nullable Double decimal(JsonNode node) {
    double value = node.isNumber() ? node.asDouble(-1) : -1;
    return value >= 0 && Double.isFinite(value) ? value : null;
  }

  private static Object any(JsonNode node) {
    if (node.isBoolean()) {
      return node.booleanValue();
    }
    return node.isNumber() ? node.asLong(-1) : text(node);
  }
}
