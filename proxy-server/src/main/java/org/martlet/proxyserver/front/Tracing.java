package org.martlet.proxyserver.front;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.audit.AuditEntry.Field;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.trace.TraceQueues;
import org.martlet.common.trace.TracedRequest;

/// Gives the requests of all APIs to those who trace. It takes its texts from [RequestAudit], which
/// has no secrets.
///
/// - Cost: one volatile read while nobody traces.
///
/// @param proxy the name of this one
public record Tracing(TraceQueues queues, String proxy, InstantSource clock) implements Filter {
  /// A trace does not show its own polls.
  private static final String POLLS = "/api/v1/trace";

  private static final Pattern OF_SWIFT = Pattern.compile("/v1(?:\\.0)?/([^/]+)/?([^/]*)");

  private record Place(String account, String bucket) {}

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    Response response = next.handle(request);
    if (!queues.isOn()
        || (response.isSuccess()
            && request.routed().isEmpty()
            && request.rawPath().equals(POLLS))) {
      return response;
    }
    return AccessLog.whenSent(
        request, response, (status, sent) -> queues.add(traced(request, status, sent)));
  }

  private TracedRequest traced(RequestContext request, int status, long sent) {
    RequestAudit.Summary known = request.audit().summary(status);
    AuditEntry entry = known.entry();
    Place place = place(request, known);
    Instant end = clock.instant();
    return new TracedRequest(
        end,
        proxy,
        entry.text(Field.API),
        entry.text(Field.METHOD),
        entry.text(Field.TARGET),
        status,
        place.account,
        place.bucket,
        entry.text(Field.USER),
        entry.text(Field.KEY),
        entry.text(Field.CLAIMED),
        entry.text(Field.CLIENT),
        known.code(),
        entry.text(Field.REASON),
        request.bytesReceived(),
        sent,
        Duration.between(request.start(), end).toNanos() / 1e9,
        request.transactionId());
  }

  /// A request can be refused before it is routed.
  private static Place place(RequestContext request, RequestAudit.Summary known) {
    if (request.routed().isPresent()) {
      return new Place(request.path().account(), Objects.toString(request.path().container(), ""));
    }
    Matcher path = OF_SWIFT.matcher(PercentCoding.decodeLeniently(request.rawPath()));
    return known.bucket().isEmpty() && path.lookingAt()
        ? new Place(path.group(1), path.group(2))
        : new Place("", known.bucket());
  }
}
