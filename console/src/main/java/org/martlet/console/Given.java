package org.martlet.console;

import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.json.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The body of a request under `api/`.
record Given(JsonNode json) {
  /// What is not JSON counts as a request without fields.
  static Given by(ServerRequest server, int mostBytes) throws HttpFault {
    try (BlockingBody body = new BlockingBody(server.request().body())) {
      return new Given(Json.FOR_REQUESTS.readTree(body.readAll(mostBytes)));
    } catch (JacksonException e) {
      return new Given(Json.MAPPER.createObjectNode());
    }
  }

  /// A request with a field of the wrong type has no fields, so that no part of it is carried out.
  ///
  /// @param type whose components are all `@OrEmpty`
  <T> T as(Class<T> type) {
    try {
      return Json.read(Json.bytes(json), type);
    } catch (JacksonException e) {
      return Json.MAPPER.readValue("{}", type);
    }
  }
}
