package org.martlet.proxyserver.admin;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.google.common.base.Ascii;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.wire.ReasonPhrase;
import org.martlet.common.json.Json;
import org.martlet.common.json.Shape;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Describes operations in a document of OpenAPI 3.0.
final class OpenApi {
  static final Operation<None, None, JsonNode> GET =
      Operation.read(
              "getOpenApi", "GET /openapi.json", Right.USER, "Describes this API in OpenAPI 3.0.")
          .returns(JsonNode.class);

  private static final String HEAD =
      """
      {"openapi": "3.0.3",
       "info": {"title": "Martlet admin API", "version": "1",
         "description": "Responses may gain fields. An empty or missing next ends a list."},
       "servers": [{"url": "http://127.0.0.1:8080"}],
       "security": [{"token": []}, {"sigv4": []}],
       "paths": {},
       "components": {"securitySchemes": {
         "token": {"type": "apiKey", "in": "header", "name": "X-Auth-Token",
           "description": "From GET /auth/v1.0 with X-Auth-User and X-Auth-Key."},
         "sigv4": {"type": "apiKey", "in": "header", "name": "Authorization",
           "description": "SigV4 for the service martlet, by a key that is marked to administer.",
           "x-amazon-apigateway-authtype": "awsSigv4"}}}}
      """;

  private final Schemas schemas = new Schemas();

  private OpenApi() {}

  static JsonNode of(List<Operation<?, ?, ?>> operations) {
    return new OpenApi().document(operations);
  }

  private JsonNode document(List<Operation<?, ?, ?>> operations) {
    JsonNode document = Json.MAPPER.readTree(HEAD);
    for (Operation<?, ?, ?> operation : operations) {
      describe(
          operation,
          document
              .withObjectProperty("paths")
              .withObjectProperty(operation.path().toString())
              .putObject(Ascii.toLowerCase(operation.method())));
    }
    ObjectNode components = document.withObjectProperty("components");
    ObjectNode error =
        components
            .putObject("responses")
            .putObject("Error")
            .put(
                "description",
                "An error. Send Accept: application/json to get this form from every operation.");
    content(error, Operation.JSON, schemas.of(ApiError.class));
    components.putObject("schemas").setAll(schemas.named());
    return document;
  }

  private void describe(Operation<?, ?, ?> operation, ObjectNode to) {
    Operation.Head head = operation.head();
    to.put("operationId", head.id())
        .put("summary", head.summary())
        .put("description", "For " + head.right().holders() + ".")
        .put("x-martlet-right", Ascii.toLowerCase(head.right().name()));
    head.audit().ifPresent(action -> to.put("x-martlet-audit", action));
    if (operation.isLenient()) {
      to.put("x-martlet-lenient", true);
    }
    to.putArray("tags").add(head.path().part());
    for (Shape.Field field : Shape.fields(operation.parameters())) {
      parameter(
          field,
          head.path().variables().contains(field.name()),
          to.withArrayProperty("parameters").addObject());
    }
    if (operation.input().type() != None.class) {
      content(
          to.putObject("requestBody").put("required", true),
          operation.input().mediaType(),
          body(operation.input()));
    }
    ObjectNode responses = to.putObject("responses");
    for (int status : operation.output().statuses()) {
      ObjectNode response =
          responses.putObject(Integer.toString(status)).put("description", ReasonPhrase.of(status));
      if (operation.output().type() != None.class) {
        content(response, Operation.JSON, schemas.of(operation.output().type()));
      }
    }
    responses.putObject("default").put("$ref", "#/components/responses/Error");
  }

  private void parameter(Shape.Field field, boolean isInPath, ObjectNode to) {
    to.put("name", field.name()).put("in", isInPath ? "path" : "query");
    if (isInPath || (field.isRequired() && !field.type().isCollectionLikeType())) {
      to.put("required", true);
    }
    Optional.ofNullable(
            field.component().getAccessor().getAnnotation(JsonPropertyDescription.class))
        .ifPresent(text -> to.put("description", text.value()));
    to.set("schema", schemas.of(field.type()));
  }

  private ObjectNode body(Operation.Input<?> input) {
    if (input.type() != String.class) {
      return schemas.of(input.type());
    }
    return input.mediaType().equals(Operation.JSON)
        ? schemas.of(Map.class)
        : schemas.of(String.class).put("format", "binary");
  }

  private static void content(ObjectNode message, String mediaType, ObjectNode schema) {
    message.putObject("content").putObject(mediaType).set("schema", schema);
  }
}
