package org.martlet.proxyserver.auth.operator;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.trace.TraceQuery;
import org.martlet.common.trace.Tracer;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiException;

/// Shows operators the live requests of all proxies.
public record TraceRequests(Tracer tracer) {
  public static final Operation<TraceFilter, None, Tracer.TracePoll> POLL =
      Operation.read(
              "pollTrace",
              "POST /trace",
              Right.READER,
              "Begins a trace; with its id, returns the requests since the last poll.")
          .with(TraceFilter.class)
          .returns(Tracer.TracePoll.class);

  /// See [TraceQuery].
  public record TraceFilter(
      Optional<String> id, @OrEmpty String bucket, @OrEmpty String user, @OrEmpty String status) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(POLL.to(call -> tracer.poll(query(call.parameters()))));
  }

  private static TraceQuery query(TraceFilter given) {
    try {
      return new TraceQuery(
          given.id.filter(id -> !id.isEmpty()).orElseGet(() -> UUID.randomUUID().toString()),
          given.bucket,
          given.user,
          given.status);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(e.getMessage() + ".");
    }
  }
}
