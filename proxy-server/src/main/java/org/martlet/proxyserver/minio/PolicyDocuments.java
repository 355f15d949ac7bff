package org.martlet.proxyserver.minio;

import java.util.stream.Stream;
import org.martlet.common.json.Json;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.minio.MinioPolicy;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Reads policies with the meaning that they have at MinIO, and shows them as they were sent.
final class PolicyDocuments {
  private static final String STATEMENT = "Statement";

  /// `admin:` actions mean nothing here, but nobody under a `Deny` manages the account, by any API.
  /// This one withholds only what owners alone may do.
  private static final String NO_ADMINISTRATION =
      """
      {"Effect": "Deny", "Action": "s3:PutBucketPolicy", "Resource": "*"}""";

  private PolicyDocuments() {}

  /// @throws ApiException if it is no policy
  static IdentityPolicy read(JsonNode document) {
    try {
      IdentityPolicy meant = MinioPolicy.read(document);
      if (MinioPolicy.deniesAdministration(document) && !meant.hasDenial()) {
        ObjectNode stricter = (ObjectNode) Json.MAPPER.readTree(meant.text());
        stricter.withArray(STATEMENT).add(Json.MAPPER.readTree(NO_ADMINISTRATION));
        meant = IdentityPolicy.read(stricter.toString());
      }
      return meant.sentAs(document.toString());
    } catch (IllegalArgumentException e) {
      throw new ApiException(ApiCode.MALFORMED_POLICY, String.valueOf(e.getMessage()));
    }
  }

  static JsonNode shown(IdentityPolicy policy) {
    return Json.MAPPER.readTree(policy.asSent());
  }

  /// One document with all their statements.
  static JsonNode merged(Stream<JsonNode> documents) {
    ObjectNode all = Json.MAPPER.createObjectNode().put("Version", "2012-10-17");
    documents
        .flatMap(one -> items(one, STATEMENT))
        .distinct()
        .forEach(all.putArray(STATEMENT)::add);
    return all;
  }

  static boolean allowsEverything(JsonNode document) {
    return items(document, STATEMENT)
            .allMatch(one -> has(one, "Effect", "Allow") && !one.has("Condition"))
        && items(document, STATEMENT).anyMatch(one -> has(one, "Action", "admin:*"))
        && items(document, STATEMENT)
            .anyMatch(one -> has(one, "Action", "s3:*") && has(one, "Resource", "arn:aws:s3:::*"));
  }

  private static boolean has(JsonNode statement, String element, String text) {
    return items(statement, element).anyMatch(one -> one.asString("").equals(text));
  }

  private static Stream<JsonNode> items(JsonNode parent, String element) {
    JsonNode value = parent.path(element);
    return value.isArray() ? value.valueStream() : Stream.of(value);
  }
}
