package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.martlet.common.json.Json;
import tools.jackson.databind.JsonNode;

/// An operation as a proxy's OpenAPI document describes it.
record DescribedOperation(String method, String path, JsonNode about, JsonNode document) {
  static JsonNode documentOf(ProxyFixture proxy) throws Exception {
    String token = proxy.token("test:tester", "testing");
    var response = proxy.ask("GET", "/api/v1/openapi.json", "", "X-Auth-Token", token);
    assertThat(response.statusCode()).as("the log says which message has no schema").isEqualTo(200);
    return Json.MAPPER.readTree(response.body());
  }

  static List<DescribedOperation> in(JsonNode document) {
    List<DescribedOperation> all = new ArrayList<>();
    document
        .path("paths")
        .forEachEntry(
            (path, methods) ->
                methods.forEachEntry(
                    (method, about) ->
                        all.add(
                            new DescribedOperation(
                                method.toUpperCase(Locale.ROOT), path, about, document))));
    return all;
  }

  String text(String field) {
    return about.path(field).asString("");
  }

  List<JsonNode> query() {
    return about
        .path("parameters")
        .valueStream()
        .filter(one -> one.path("in").asString().equals("query"))
        .toList();
  }

  JsonNode request() {
    return schemaOf(about.path("requestBody"));
  }

  JsonNode response() {
    return schemaOf(about.path("responses").iterator().next());
  }

  private JsonNode schemaOf(JsonNode message) {
    JsonNode schema = message.findPath("schema");
    return schema.has("$ref") ? document.at(schema.path("$ref").asString().substring(1)) : schema;
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
