package org.martlet.proxyserver.front;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.function.Function;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.json.Json;
import org.martlet.common.json.Shape;
import org.martlet.common.runtime.JsonFaults;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// What the requests below `/api/v1` have in common: JSON in, JSON out, lists in pages.
public final class JsonApi {
  public static final String ROOT = "/api/v1";

  private static final int MAX_BODY = 64 << 10;
  private static final int MAX_PAGE = 1000;

  private JsonApi() {}

  /// Reads the request's message; an empty body means an empty object.
  ///
  /// @param allowed tells the client the names of its fields
  /// @throws ApiException for anything else
  public static <T extends Record> T body(RequestContext request, Class<T> type, String allowed)
      throws IOException {
    return read(body(request, Shape.names(type), allowed), type, JsonApi::notTexts);
  }

  /// The second step of reading a message, for callers that also ask which fields are there.
  ///
  /// @param notList the refusal of a list or a map, by its name
  public static <T extends Record> T read(
      JsonNode fields, Class<T> type, Function<String, ApiException> notList) {
    Shape.Misfit wrong = Shape.misfit(fields, type).orElse(null);
    if (wrong == null) {
      return Json.MAPPER.treeToValue(fields, type);
    }
    if (wrong.expected() == Boolean.class) {
      throw ApiException.badRequest(wrong.field() + " must be true or false.");
    }
    throw wrong.expected() == String.class
        ? ApiException.badRequest(wrong.field() + " must be a text.")
        : notList.apply(wrong.field());
  }

  public static ApiException notTexts(String field) {
    return ApiException.badRequest(field + " must be a list of texts.");
  }

  /// Reads the request's JSON object; an empty body means an empty object.
  ///
  /// @param fields the names that it may have
  /// @param allowed says the same to the client
  /// @throws ApiException for anything else
  public static JsonNode body(RequestContext request, Set<String> fields, String allowed)
      throws IOException {
    byte[] body = bytes(request);
    if (body.length == 0) {
      return Json.MAPPER.createObjectNode();
    }
    JsonNode given;
    try {
      given = Json.MAPPER.readTree(body);
    } catch (JacksonException e) {
      throw ApiException.badRequest("The body is no JSON: " + JsonFaults.inWords(e));
    }
    if (!given.isObject() || !fields.containsAll(given.propertyNames())) {
      throw ApiException.badRequest("The body must be a JSON object; it may have " + allowed + ".");
    }
    return given;
  }

  /// Reads the request's body.
  ///
  /// @throws ApiException if it is too long for this API
  public static byte[] bytes(RequestContext request) throws IOException {
    try {
      return new BlockingBody(request.body()).readAll(MAX_BODY);
    } catch (HttpFault e) {
      if (e.kind() == HttpFault.Kind.TOO_LARGE) {
        throw new ApiException(413);
      }
      throw e;
    }
  }

  /// How many entries the client wants in a page.
  public static int limit(QueryString query) {
    try {
      int limit = Integer.parseInt(query.getOr("limit", Integer.toString(MAX_PAGE)));
      if (limit >= 1 && limit <= MAX_PAGE) {
        return limit;
      }
    } catch (NumberFormatException e) {
      // The exception below reports it.
    }
    throw ApiException.badRequest("limit must be a number from 1 to " + MAX_PAGE + ".");
  }

  public static Response answer(int status, Object answer) {
    Headers headers =
        Headers.of("Content-Type", "application/json; charset=utf-8", "Cache-Control", "no-store");
    byte[] body =
        answer instanceof byte[] encoded
            ? encoded
            : (Json.text(answer) + "\n").getBytes(StandardCharsets.UTF_8);
    return new Response(status, headers, Body.of(body));
  }

  /// @param methods the ones that the resource has
  public static ApiException notAllowed(String methods) {
    return new ApiException(405, null, Headers.of("Allow", methods));
  }
}
