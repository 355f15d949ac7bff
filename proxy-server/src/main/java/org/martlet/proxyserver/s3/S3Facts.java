package org.martlet.proxyserver.s3;

import java.time.Duration;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.martlet.proxyserver.s3.sign.BodyForm;
import org.martlet.storageservice.policy.ConditionKey;
import org.martlet.storageservice.policy.PolicyRequest;

/// Values for a policy's conditions that only requests to the S3 API have. Versions, prefixes and
/// tags are not among them: the service takes those from what it does.
record S3Facts(S3Request request) implements PolicyRequest.Facts {
  @Override
  public @Nullable String of(String key) {
    return switch (key) {
      case "s3:max-keys" -> maxKeys();
      case "s3:objectcreationoperation" ->
          switch (request.operation()) {
            case PUT_OBJECT, COPY_OBJECT, COMPLETE_MULTIPART_UPLOAD -> "true";
            case CREATE_MULTIPART_UPLOAD, UPLOAD_PART, UPLOAD_PART_COPY -> "false";
            default -> null;
          };
      case "s3:signatureage" ->
          request
              .signed()
              .at()
              .map(at -> Long.toString(Duration.between(at, request.context().start()).toMillis()))
              .orElse(null);
      case "s3:authtype" -> authentication();
      case "s3:signatureversion" ->
          request.signed().isAnonymous()
              ? null
              : request.signed().isV4() ? "AWS4-HMAC-SHA256" : "AWS";
      case ConditionKey.COPY_SOURCE ->
          request.arguments().source().map(CopySourceHeader::bucketAndKey).orElse(null);
      default ->
          ConditionKey.headerOf(key)
              .map(request.headers()::get)
              .filter(value -> !value.isEmpty())
              .orElse(null);
    };
  }

  /// The size of the page. The service lists more, or in several steps, to find out if it is the
  /// last one.
  private @Nullable String maxKeys() {
    OptionalInt max = request.arguments().query().get().maxKeys();
    return max.isPresent() ? Integer.toString(max.getAsInt()) : null;
  }

  private @Nullable String authentication() {
    if (request.signed().isAnonymous()) {
      return null;
    }
    if (request.signed().form() == BodyForm.IN_FORM) {
      return "POST";
    }
    return request.signed().inUrl() ? "REST-QUERY-STRING" : "REST-HEADER";
  }
}
