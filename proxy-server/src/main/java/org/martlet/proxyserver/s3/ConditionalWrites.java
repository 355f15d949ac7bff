package org.martlet.proxyserver.s3;

import java.util.Optional;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.storageservice.object.WriteCondition;

/// Reads the conditions of a conditional write or delete: `If-Match` and `If-None-Match`.
final class ConditionalWrites {
  private ConditionalWrites() {}

  /// The condition on a write or a deletion.
  ///
  /// @throws S3Exception `NotImplemented` for conditions that Amazon does not support either
  static Optional<WriteCondition> in(Headers request) {
    Optional<String> match = Optional.ofNullable(request.get("If-Match")).map(String::strip);
    Optional<String> none = Optional.ofNullable(request.get("If-None-Match")).map(String::strip);
    if (none.isEmpty()) {
      return match.map(ConditionalWrites::matching);
    }
    if (match.isPresent() || !none.get().equals("*")) {
      throw S3Errors.headerNotImplemented(
          "If-None-Match",
          "A conditional write can depend on If-None-Match: * or on If-Match, not on other conditions.");
    }
    return Optional.of(WriteCondition.ABSENT);
  }

  /// @param etag with or without quotes, or `*`
  static WriteCondition matching(String etag) {
    return etag.equals("*") ? WriteCondition.PRESENT : WriteCondition.is(Conditions.unquoted(etag));
  }
}
