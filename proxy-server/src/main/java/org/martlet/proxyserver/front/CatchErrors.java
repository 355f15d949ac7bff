package org.martlet.proxyserver.front;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BiFunction;
import org.martlet.common.http.Body;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.LoggedTarget;
import org.martlet.common.http.Response;
import org.martlet.common.runtime.LoggedTransaction;
import org.martlet.identity.ProviderUnavailable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns every failure into an answer, and gives every answer its transaction id.
///
/// A client that stops sending is answered with 408, one that disconnects with 499 (for the log).
/// Unexpected exceptions are logged with their stack trace and answered with 500. Answers to HEAD
/// lose their body.
public final class CatchErrors implements Filter {
  private static final Logger LOG = LoggerFactory.getLogger(CatchErrors.class);

  private final BiFunction<RequestContext, ApiException, Response> responses;

  /// Answers in Swift's words.
  public CatchErrors() {
    this((request, problem) -> ErrorResponses.of(problem));
  }

  public CatchErrors(BiFunction<RequestContext, ApiException, Response> responses) {
    this.responses = responses;
  }

  @Override
  public Response handle(RequestContext request, Next next) {
    Response response = withoutBodyForHead(request, answer(request, next));
    response.headers().set("X-Trans-Id", request.transactionId());
    response.headers().set("X-Openstack-Request-Id", request.transactionId());
    return response;
  }

  private Response answer(RequestContext request, Next next) {
    try {
      return next.handle(request);
    } catch (ApiException problem) {
      request.audit().because(problem);
      return error(request, problem);
    } catch (ProviderUnavailable logged) {
      return error(request, new ApiException(503, ProviderUnavailable.FOR_USERS).because(logged));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return error(request, new ApiException(503, e));
    } catch (IOException | RuntimeException e) {
      return error(request, unexpected(request, e));
    }
  }

  private Response error(RequestContext request, ApiException problem) {
    request.failures().answered(problem.status(), problem);
    return responses.apply(request, problem);
  }

  private static ApiException unexpected(RequestContext request, Exception problem) {
    Optional<HttpFault.Kind> fault = request.clientFault();
    if (fault.isEmpty()) {
      LOG.error(
          "{} {} failed (txn: {})",
          request.method(),
          LoggedTarget.of(request.target()),
          new LoggedTransaction(request.transactionId()),
          problem);
      return new ApiException(500, problem);
    }
    return switch (fault.get()) {
      case TIMEOUT -> new ApiException(408);
      case PROTOCOL -> new ApiException(400);
      case TOO_LARGE -> new ApiException(413);
      case EXHAUSTED -> new ApiException(503, problem);
      case CLOSED, CONNECT, ABORTED -> new ApiException(499);
    };
  }

  private static Response withoutBodyForHead(RequestContext request, Response response) {
    if (!request.method().equals("HEAD")) {
      return response;
    }
    if (response.body().length() > 0) {
      response.headers().setIfAbsent("Content-Length", Long.toString(response.body().length()));
    }
    response.body().close();
    return new Response(response.status(), response.headers(), Body.empty());
  }
}
