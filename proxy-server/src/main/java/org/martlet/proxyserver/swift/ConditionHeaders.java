package org.martlet.proxyserver.swift;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.object.Preconditions;
import org.martlet.storageservice.object.WriteCondition;

/// Reads the conditions of an upload or a deletion. A read ignores a condition that makes no sense;
/// a change is refused for it.
///
/// - Errors: [ApiException] 400.
final class ConditionHeaders {
  /// Whole seconds, also in the form of a timestamp.
  private static final Pattern SECONDS = Pattern.compile("([0-9]{1,10})([.]0*)?");

  private ConditionHeaders() {}

  static Optional<WriteCondition> ofUpload(Headers request) {
    Conditions.Match anyObject = Conditions.names(request, "If-None-Match", "*");
    if (request.contains("If-None-Match") && anyObject != Conditions.Match.YES) {
      throw ApiException.badRequest("If-None-Match only supports *");
    }
    Headers fields = fields(request);
    // Conditions on dates hold of every missing object.
    if (anyObject == Conditions.Match.YES && !fields.contains("If-Match")) {
      return Optional.of(WriteCondition.ABSENT);
    }
    return fields.isEmpty()
        ? Optional.empty()
        : Optional.of(new Preconditions(fields, OptionalLong.empty(), false));
  }

  static Optional<WriteCondition> ofDeletion(Headers request) {
    Headers fields = fields(request);
    OptionalLong deleteAt = deleteAt(request);
    return fields.isEmpty() && deleteAt.isEmpty()
        ? Optional.empty()
        : Optional.of(new Preconditions(fields, deleteAt, true));
  }

  private static Headers fields(Headers request) {
    Headers fields = new Headers();
    for (String name : Conditions.NAMES) {
      String value = request.get(name);
      if (value == null) {
        continue;
      }
      if (name.endsWith("-Since") && HttpDate.parse(value).isEmpty()) {
        throw ApiException.badRequest(name + " is not a date of HTTP.");
      }
      if (name.endsWith("-Match")
          && Conditions.names(request, name, "") == Conditions.Match.ABSENT) {
        throw ApiException.badRequest(name + " has no ETag.");
      }
      fields.set(name, value);
    }
    return fields;
  }

  private static OptionalLong deleteAt(Headers request) {
    String value = request.get("X-If-Delete-At");
    if (value == null) {
      return OptionalLong.empty();
    }
    Matcher seconds = SECONDS.matcher(value.strip());
    if (!seconds.matches()) {
      throw ApiException.badRequest("Bad X-If-Delete-At header value");
    }
    return OptionalLong.of(Long.parseLong(seconds.group(1)));
  }
}
