package org.martlet.proxyserver.front;

import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Consumer;
import org.martlet.common.http.Response;
import org.martlet.common.runtime.LogFields;
import org.martlet.proxyserver.front.LoggedBody.Outcome;

/// Writes one line for each request once its answer is sent, in the form of Swift's proxy; an
/// answer that was not sent completely has the status 499 if the client left, 500 if its body could
/// not be read, and 503 if the server cut it off because it stops.
///
/// - Threads: a line may be written on an event loop; its consumer must not block for long.
public final class AccessLog implements Filter {
  private final InstantSource clock;
  private final Consumer<LogFields> lines;
  private volatile boolean on = true;
  private volatile int revealedTokenChars;

  /// @param lines receives each line, without a line end
  /// @param revealedTokenChars the number of a token's characters that the log shows
  public AccessLog(InstantSource clock, Consumer<LogFields> lines, int revealedTokenChars) {
    this.clock = clock;
    this.lines = lines;
    this.revealedTokenChars = revealedTokenChars;
  }

  /// Turns the log on or off from the next request on.
  ///
  /// @param revealed the number of a token's characters that the log shows
  public void set(boolean write, int revealed) {
    on = write;
    revealedTokenChars = revealed;
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    if (!on) {
      return next.handle(request);
    }
    Response response = next.handle(request);
    AccessLogLine line = new AccessLogLine(request, revealedTokenChars);
    return whenSent(
        request,
        response,
        (status, sent) -> lines.accept(line.ended(status, sent, clock.instant())));
  }

  /// Hears how a response has ended.
  @FunctionalInterface
  interface Sent {
    void ended(int status, long bytes);
  }

  /// The same response, which reports its end.
  static Response whenSent(RequestContext request, Response response, Sent listener) {
    if (response.body().length() == 0) {
      listener.ended(status(request, response, Outcome.WHOLE), 0);
      return response;
    }
    LoggedBody body =
        new LoggedBody(
            response.body(),
            (outcome, sent, problem) -> listener.ended(status(request, response, outcome), sent));
    return new Response(response.status(), response.headers(), body);
  }

  static boolean isCutOff(RequestContext request, Response response, Outcome outcome) {
    return (outcome != Outcome.WHOLE || response.status() >= 400) && request.wasCutOff();
  }

  private static int status(RequestContext request, Response response, Outcome outcome) {
    if (isCutOff(request, response, outcome)) {
      return 503;
    }
    return switch (outcome) {
      case WHOLE -> response.status();
      case ABANDONED -> 499;
      case BROKEN -> 500;
    };
  }
}
