package org.martlet.proxyserver.auth;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.AccountAcl;
import org.martlet.storageservice.rights.Authorizer;

/// Finds the sender of a request by its token, or by the TempURL key that has signed it.
///
/// - Threads: any.
public final class Authentication implements Filter {
  private static final String ACCOUNT_ACL = "X-Account-Access-Control";

  private final Authenticator providers;
  private final Authorizer authorizer;

  /// @param authorizer decides what the sender may do
  public Authentication(Authenticator providers, Authorizer authorizer) {
    this.providers = providers;
    this.authorizer = authorizer;
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    request.authenticated(proof(request).flatMap(this::principal).orElse(null), authorizer);
    cleanAccountAcl(request.headers());
    return next.handle(request);
  }

  private static Optional<Authenticator.Proof> proof(RequestContext request) {
    if (request.isGranted()) {
      return request.grant().map(Authenticator.Proof.TempUrlKey::new);
    }
    Headers headers = request.headers();
    Optional<String> service = Optional.ofNullable(headers.get("X-Service-Token"));
    return Optional.ofNullable(headers.get("X-Auth-Token"))
        .or(() -> Optional.ofNullable(headers.get("X-Storage-Token")))
        .map(token -> new Authenticator.Proof.Token(token, service, request::source));
  }

  private Optional<Principal> principal(Authenticator.Proof proof) {
    return switch (reached(() -> providers.authenticate(proof))) {
      case Authenticator.Result.Known known -> Optional.of(known.principal());
      case Authenticator.Result.NotMine foreign -> Optional.empty();
      default -> throw RequestContext.unauthorized("unknown");
    };
  }

  /// Gets something that needs stored users. If the cluster does not answer, the answer is 503.
  static <T> T reached(Supplier<T> needed) {
    try {
      return needed.get();
    } catch (Failure failure) {
      throw new ApiException(503, "Users cannot be looked up now: try again.").because(failure);
    }
  }

  /// Refuses an invalid ACL in any request, so that the client learns what is wrong with it.
  private static void cleanAccountAcl(Headers headers) {
    String acl = headers.get(ACCOUNT_ACL);
    if (acl != null) {
      try {
        headers.set(ACCOUNT_ACL, AccountAcl.clean(acl));
      } catch (IllegalArgumentException e) {
        throw ApiException.badRequest(String.valueOf(e.getMessage()));
      }
    }
  }
}
