package org.martlet.proxyserver.minio;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Set;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.json.Json;
import org.martlet.common.json.Lenient;
import org.martlet.proxyserver.front.ApiException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Writes and reads MinIO's messages, as [Json] does ours, but with the names of the components as
/// they are.
final class MinioJson {
  private static final JsonMapper MAPPER =
      Json.MAPPER
          .rebuild()
          .propertyNamingStrategy(PropertyNamingStrategies.LOWER_CAMEL_CASE)
          .changeDefaultPropertyInclusion(
              all -> all.withValueInclusion(JsonInclude.Include.NON_ABSENT))
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .build();

  private MinioJson() {}

  static byte[] bytes(Object message) {
    return MAPPER.writeValueAsBytes(message);
  }

  static Response answer(int status, Object message) {
    return new Response(
        status,
        Headers.of("Content-Type", "application/json", "Cache-Control", "no-store"),
        Body.of(bytes(message)));
  }

  /// Clients write null, `""` or 0 for what is not set, so such fields count as missing. Any other
  /// unknown field is refused: it may be a restriction.
  ///
  /// @throws ApiException that quotes no value
  static <T> T read(byte[] json, Class<T> type) {
    ObjectNode fields = object(json);
    fields.removeIf(value -> Set.of("null", "\"\"", "0").contains(value.toString()));
    try {
      return MAPPER.treeToValue(fields, type);
    } catch (JacksonException e) {
      String field = e.getPath().isEmpty() ? null : e.getPath().getFirst().getPropertyName();
      throw ApiException.badRequest(
          (field == null ? "A field" : "The field " + Lenient.shortened(field))
              + (e instanceof UnrecognizedPropertyException
                  ? " is not supported here."
                  : " is missing, or has a wrong value."));
    }
  }

  static ObjectNode object(byte[] json) {
    try {
      if (MAPPER.readTree(json) instanceof ObjectNode fields) {
        return fields;
      }
    } catch (JacksonException e) {
      // Its message may quote a secret.
    }
    throw ApiException.badRequest("The body must be one JSON object, without a repeated field.");
  }
}
