package org.martlet.common.json;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;

/// Writes and reads messages, which are records.
///
/// - Names: a component `bytesPerSecond` is the field `bytes_per_second`; the order stays.
/// - Methods: an `isX()` or `getX()` of a record is a field only with `@JsonProperty`.
/// - Missing fields: a field that is missing or null is refused, unless its component is
///   `@Nullable`, `Optional` or [OrEmpty]. So a reader must say what an older writer's silence
///   means.
/// - Unknown fields: they are skipped, since the writer may be newer.
/// - Timestamps, hashes and names of records are texts.
/// - Bounds: callers limit the bytes.
/// - Threads: any.
public final class Json {
  /// Where other features are needed, take a `reader()` or `writer()` of it with them.
  public static final JsonMapper MAPPER = mapper(StreamReadConstraints.defaults());

  /// For a client's text that may have more than 64 KiB. A tree takes up to 50 times the memory of
  /// its text, so this mapper refuses more tokens than any valid request has.
  public static final JsonMapper FOR_REQUESTS =
      mapper(StreamReadConstraints.builder().maxTokenCount(40_000).build());

  private Json() {}

  private static JsonMapper mapper(StreamReadConstraints limits) {
    return JsonMapper.builder(JsonFactory.builder().streamReadConstraints(limits).build())
        .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
        .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
        .annotationIntrospector(new RequiredComponents())
        .addModule(Scalars.module())
        .build();
  }

  public static byte[] bytes(Object message) {
    return MAPPER.writeValueAsBytes(message);
  }

  /// On one line.
  public static String text(Object message) {
    return MAPPER.writeValueAsString(message);
  }

  /// For people.
  public static String indented(Object message) {
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(message);
  }

  /// @throws JacksonException if it is no such message
  public static <T> T read(byte[] json, Class<T> type) {
    return read(MAPPER.reader(), json, type);
  }

  /// @param reader with features of its own
  /// @throws JacksonException if it is no such message
  public static <T> T read(ObjectReader reader, byte[] json, Class<T> type) {
    @Nullable T message = reader.forType(type).readValue(json);
    if (message == null) {
      throw MismatchedInputException.from(null, type, "the message is null");
    }
    return message;
  }
}
