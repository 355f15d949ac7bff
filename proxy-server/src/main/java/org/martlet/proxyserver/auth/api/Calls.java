package org.martlet.proxyserver.auth.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.policy.PolicyNames;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.container.Failure;

/// What the operations of this package share.
final class Calls {
  private Calls() {}

  static Manager manager(AdminCall<?, ?> call) {
    return Manager.of(call.by(), call.request().audit());
  }

  /// The sender, in the account that the query names, or else in its own.
  static Manager inAccount(AdminCall<?, ?> call, ReloadableAuth users) {
    return manager(call).in(PolicyNames.account(call.request(), call.by(), users));
  }

  /// Unlike other flags of older routes, this one has only one spelling.
  static boolean isForced(AdminCall<?, ?> call) {
    return switch (QueryString.parse(call.request().received().rawQuery())
        .getOr("force", "false")) {
      case "true" -> true;
      case "false" -> false;
      default -> throw ApiException.badRequest("force must be true or false.");
    };
  }

  /// Empty for the epoch, which stands for a time that nobody has noted.
  static Optional<Instant> known(Instant time) {
    return time.equals(Instant.EPOCH) ? Optional.empty() : Optional.of(time);
  }

  /// @param things what the routes are about, for the message of an outage
  static List<Route<?, ?, ?>> routes(String things, Route<?, ?, ?>... routes) {
    return Stream.of(routes)
        .<Route<?, ?, ?>>map(route -> route.failing(failure -> refusal(things, failure)))
        .toList();
  }

  private static ApiException refusal(String things, Failure failure) {
    return switch (failure.kind()) {
      case MISSING, GONE ->
          new ApiException(
              ApiCode.NO_SUCH_ACCOUNT, "There is no account of that name: create it first.");
      case FULL -> new ApiException(507, failure.text(), new Headers());
      default -> new ApiException(503, things + " cannot be reached now: try again.");
    };
  }
}
