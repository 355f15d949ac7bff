package org.martlet.proxyserver.front;

import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import org.martlet.clusterclient.backend.DeviceAnswers;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.http.server.TrustedProxies;
import org.martlet.common.runtime.WitnessedClock;

/// Gives each request its [RequestContext], and passes it to the first filter.
///
/// - Threads: any; blocks.
public final class Pipeline implements BlockingHandlers.Blocking {
  private final TransactionIds transactionIds;
  private final InstantSource clock;
  private final TrustedProxies proxies;
  private final AuditLog audit;
  private final DeviceAnswers answers;
  private final Filter.Next first;

  /// @param proxies the trusted proxies in front of this one
  public Pipeline(
      TransactionIds transactionIds,
      InstantSource clock,
      TrustedProxies proxies,
      AuditLog audit,
      DeviceAnswers answers,
      Filter.Next first) {
    this.answers = answers;
    this.audit = audit;
    this.transactionIds = transactionIds;
    this.clock = clock;
    this.proxies = proxies;
    this.first = first;
  }

  @Override
  public Response handle(ServerRequest request) throws IOException, InterruptedException {
    Instant start = clock.instant();
    String id = transactionIds.next(start, request.request().headers().get("X-Trans-Id-Extra"));
    DeviceAnswers.Trail trail = answers.follow(id);
    try {
      RequestContext context =
          new RequestContext(
              request.request(), request.remoteAddress(), id, start, audit, trail::inWords);
      return followed(context, answer(request, context), trail);
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      trail.close();
      new FailureLog(request.request(), id, trail::inWords).answered(500, e);
      throw e;
    }
  }

  /// The same response, which closes the trail at its end. No server error passes without a line.
  private static Response followed(
      RequestContext context, Response response, DeviceAnswers.Trail trail) {
    FailureLog failures = context.failures();
    failures.write("answered", response.status(), "the handler gave no reason");
    LoggedBody.End end =
        (outcome, sent, problem) -> {
          trail.close();
          if (AccessLog.isCutOff(context, response, outcome)) {
            failures.write("broke off", 503, "the server is stopping");
          } else if (problem != null) {
            failures.brokeOff(problem);
          }
        };
    if (response.body().length() == 0) {
      end.ended(LoggedBody.Outcome.WHOLE, 0, null);
      return response;
    }
    return new Response(
        response.status(), response.headers(), new LoggedBody(response.body(), end));
  }

  private Response answer(ServerRequest request, RequestContext context)
      throws IOException, InterruptedException {
    if (request.isSecure()) {
      context.cameOverTls(request.tlsVersion());
    }
    context.cameThrough(proxies);
    context.cutOffIf(request::wasCutOff);
    Response response = first.handle(context);
    hideFutureDate(response.headers(), context.start());
    context.audit().ended(response.status(), response.body().length() >= 0);
    context.policy().ifPresent(request::concerns);
    context.resource().ifPresent(request::addresses);
    return response;
  }

  /// RFC 9110 §8.8.2.1. The dates of objects are rounded up, and must agree with listings. So
  /// `Date` gives way, for that and for the usual differences between the clocks of proxies.
  private void hideFutureDate(Headers headers, Instant start) {
    String date = headers.get("Last-Modified");
    long modified = date == null ? 0 : HttpDate.parse(date).orElse(0);
    if (modified > start.getEpochSecond()) {
      Instant now = clock.instant();
      if (modified > now.plus(WitnessedClock.LEAP).getEpochSecond()) {
        headers.set("Last-Modified", HttpDate.format(now.getEpochSecond()));
      } else if (modified > now.getEpochSecond()) {
        headers.set("Date", HttpDate.format(modified));
      }
    }
  }
}
