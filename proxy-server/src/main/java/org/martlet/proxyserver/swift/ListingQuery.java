package org.martlet.proxyserver.swift;

import java.util.Optional;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.QueryParameters;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.ListingPart;

/// Reads which part of a listing a request asks for.
final class ListingQuery {
  private ListingQuery() {}

  /// The part that a request for a listing asks for; empty for HEAD, which lists nothing and whose
  /// parameters do not count.
  ///
  /// @param max as for [#part(QueryParameters, int)]
  static Optional<ListingPart> part(RequestContext request, int max) {
    return request.method().equals("HEAD")
        ? Optional.empty()
        : Optional.of(part(request.query(), max));
  }

  /// @param max the largest limit, and the default
  /// @throws ApiException 412 for a larger limit, 400 for a parameter that is not UTF-8
  static ListingPart part(QueryParameters query, int max) {
    return new ListingPart(
        limit(query, max),
        query.get("marker").orElse(""),
        query.get("end_marker").orElse(""),
        query.get("prefix").orElse(""),
        query.get("delimiter").orElse(""),
        query.get("path"),
        query.isTrue("reverse"));
  }

  private static long limit(QueryParameters query, int max) {
    Optional<String> given = query.get("limit");
    if (given.isEmpty() || given.get().isEmpty() || !isDigits(given.get())) {
      return max;
    }
    long limit = given.get().length() > 18 ? Long.MAX_VALUE : Long.parseLong(given.get());
    if (limit > max) {
      throw new ApiException(412, "Maximum limit is " + max);
    }
    return limit;
  }

  private static boolean isDigits(String text) {
    return text.chars().allMatch(c -> c >= '0' && c <= '9');
  }
}
