package org.martlet.common.trace;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.http.QueryString;

/// One trace, and the requests that it wants. An empty filter takes all.
///
/// @param id tells it from other traces with the same filters
/// @param bucket `BUCKET` or `ACCOUNT/BUCKET`
/// @param user a user or an access key, whether proved or only claimed
/// @param status codes and classes with commas between them: `403,5xx`
public record TraceQuery(String id, String bucket, String user, String status) {
  private static final int MAX_TEXT = 512;
  private static final Pattern STATUS = Pattern.compile("[1-5]([0-9]{2}|xx)");

  /// @throws IllegalArgumentException with a text for the user
  public TraceQuery {
    if (Stream.of(id, bucket, user, status).anyMatch(text -> text.length() > MAX_TEXT)) {
      throw new IllegalArgumentException("a filter or an id can have " + MAX_TEXT + " characters");
    }
    if (!bucket.matches("([^/]+(/[^/]+)?)?")) {
      throw new IllegalArgumentException("bucket must be BUCKET or ACCOUNT/BUCKET");
    }
    if (!status.isEmpty()
        && !Stream.of(status.split(",", -1)).allMatch(STATUS.asMatchPredicate())) {
      throw new IllegalArgumentException(
          "status must be a code or a class, or several: 403, 4xx or 403,5xx");
    }
  }

  public static TraceQuery of(QueryString query) {
    return new TraceQuery(
        query.getOr("id", ""),
        query.getOr("bucket", ""),
        query.getOr("user", ""),
        query.getOr("status", ""));
  }

  public QueryString asQuery() {
    return QueryString.empty()
        .add("id", id)
        .add("bucket", bucket)
        .add("user", user)
        .add("status", status);
  }

  boolean takes(TracedRequest request) {
    return (status.isEmpty()
            || status.contains(Integer.toString(request.status()))
            || status.contains(request.status() / 100 + "xx"))
        && (user.isEmpty()
            || List.of(request.user(), request.key(), request.claimed()).contains(user))
        && (bucket.isEmpty() || isOfBucket(request));
  }

  /// A request with a wrong signature has no account, and may be meant for any.
  private boolean isOfBucket(TracedRequest request) {
    int slash = bucket.indexOf('/');
    String account = request.account();
    return request.bucket().equals(bucket.substring(slash + 1))
        && (slash < 0
            || account.isEmpty()
            || List.of(account, account.substring(account.indexOf('_') + 1))
                .contains(bucket.substring(0, slash)));
  }
}
