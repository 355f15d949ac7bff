package org.martlet.common.http.server;

import io.micrometer.core.instrument.Clock;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Request;
import org.martlet.common.http.UrlForm;

/// Measures one request, from its head to the end of its answer.
///
/// - Ends once: later events have no effect.
/// - Threads: the connection's event loop, except for [#concerns], which comes before the answer.
final class RequestTrace {
  private static final int CLIENT_GONE = 499;
  private static final int BROKEN = 500;
  private static final int STOPPING = 503;

  private final ServerMeters meters;
  private final Request request;
  private final @Nullable InetSocketAddress client;
  private final RequestLog log;
  private final Clock clock;
  private final long began;
  private volatile int policy = ServerMeters.NO_POLICY;
  private volatile UrlForm.@Nullable Resource resource;
  private int status;
  private long firstByte;
  private boolean over;

  RequestTrace(
      ServerMeters meters, Request request, @Nullable InetSocketAddress client, RequestLog log) {
    this.meters = meters;
    this.request = request;
    this.client = client;
    this.log = log;
    this.clock = meters.clock();
    this.began = clock.monotonicTime();
  }

  void concerns(int policyIndex) {
    policy = policyIndex;
  }

  void addresses(UrlForm.Resource named) {
    resource = named;
  }

  /// The head of the answer was written.
  void answered(int code) {
    status = code;
    firstByte = clock.monotonicTime();
  }

  /// The whole answer was sent, as far as the server knows.
  void finished(long received, long sent) {
    end(status, true, received, sent);
  }

  /// The answer cannot be finished. That is the server's failure, whatever its head has said.
  ///
  /// @param replaced whether it had not begun, so that the client gets an error in its place
  void broken(boolean replaced, long received, long sent) {
    end(BROKEN, replaced, received, sent);
  }

  /// The client disconnected.
  void gone(long received, long sent) {
    end(status == 0 ? CLIENT_GONE : status, status == 0, received, sent);
  }

  /// The server closed the connection because it stops.
  void cutOff(long received, long sent) {
    end(status == 0 ? STOPPING : status, status == 0, received, sent);
  }

  private void end(int code, boolean whole, long received, long sent) {
    if (over) {
      return;
    }
    over = true;
    RequestMeters counted = meters.of(request, resource, policy);
    long took = clock.monotonicTime() - began;
    counted.count(code, took, received, sent);
    if (!whole) {
      counted.cut();
    }
    if (sent > 0 && code / 100 == 2) {
      counted.began(firstByte - began);
    }
    log.ended(
        new RequestLog.Ended(
            request, client, code, whole, received, sent, policy, Duration.ofNanos(took)));
  }
}
