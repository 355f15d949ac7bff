package org.martlet.proxyserver.admin;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Principal;

/// Finds a request's operation and its sender, checks the right, and calls the handler.
///
/// - Threads: any; blocks.
public record AdminRouter(AdminTable table, Filter authentication) implements Filter.Next {
  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    List<AdminTable.Match> atPath = table.at(request.rawPath());
    if (atPath.isEmpty()) {
      throw new ApiException(404);
    }
    try {
      return authentication.handle(
          request,
          known -> {
            AdminTable.Match match =
                table.find(known).orElseThrow(() -> wrongMethod(known, atPath));
            return answer(known, match.route(), match.values());
          });
    } catch (Failure failure) {
      throw AdminErrors.of(failure);
    }
  }

  private static <P extends Record, B, R> Response answer(
      RequestContext request, Route<P, B, R> route, Map<String, String> ofPath)
      throws IOException, InterruptedException {
    Operation<P, B, R> operation = route.operation();
    operation
        .head()
        .audit()
        .ifPresentOrElse(request.audit()::calls, request.audit()::changesNothing);
    Principal by =
        entitled(request, operation).orElseThrow(() -> new ApiException(403, operation.refusal()));
    Request received = request.received();
    boolean isLenient = operation.isLenient() && !AdminSignature.isIn(received);
    if (!isLenient && request.rawPath().endsWith("/")) {
      // A script's empty variable must not turn a bucket's path into its account's.
      throw new ApiException(404, "The path ends with a slash: is a name missing?");
    }
    P parameters =
        Parameters.read(
            operation.parameters(), ofPath, QueryString.parse(received.rawQuery()), isLenient);
    AdminCall<P, B> call = new AdminCall<>(operation, request, by, parameters);
    if (operation.input().type() == None.class && (!isLenient || request.method().equals("POST"))) {
      // Refuses any field.
      call.body();
    }
    Object result = route.handler().handle(call);
    return result instanceof None
        ? Response.empty(call.status())
        : JsonApi.answer(call.status(), result);
  }

  /// The sender, if it has the operation's right.
  private static Optional<Principal> entitled(
      RequestContext request, Operation<?, ?, ?> operation) {
    Right right = operation.head().right();
    if (right == Right.OBSERVER
        && request
            .principal()
            .filter(who -> who.role() == Principal.Role.RESELLER_READER && !who.isLimited())
            .isPresent()) {
      return request.principal();
    }
    String realm = operation.path().part();
    Principal sender =
        right == Right.GRANTEE
            ? request.principal().orElseThrow(() -> RequestContext.unauthorized(realm))
            : request.manager(realm);
    return Optional.of(sender).filter(right::isHeldBy);
  }

  private static ApiException wrongMethod(RequestContext request, List<AdminTable.Match> atPath) {
    if (atPath.stream().allMatch(match -> entitled(request, match.operation()).isEmpty())) {
      return new ApiException(403, atPath.getFirst().operation().refusal());
    }
    String methods =
        atPath.stream()
            .map(match -> match.operation().method())
            .distinct()
            .collect(Collectors.joining(", "));
    return new ApiException(405, null, Headers.of("Allow", methods));
  }
}
