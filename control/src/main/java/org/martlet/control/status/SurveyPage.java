package org.martlet.control.status;

import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;

/// Gives the surveys of this process to the consoles of others. All requests are signed;
/// `docs/internals/protocol/monitoring.md` describes them.
///
/// - Threads: any; requests are handled on `threads`.
public final class SurveyPage {

  private static final String PATH = "/recon/martlet/survey";

  /// What can be asked for.
  enum Part {
    /// An empty answer: this process has a console.
    PRESENCE,
    STATUS,
    LATELY,
    COPIES;

    String path() {
      return PATH + "/" + name().toLowerCase(Locale.ROOT);
    }
  }

  private final BackendSignature signature;
  private final Executor threads;
  private volatile @Nullable Surveys surveys;

  public SurveyPage(BackendSignature signature, Executor threads) {
    this.signature = signature;
    this.threads = threads;
  }

  /// From now on, this process has a console.
  public void servedBy(Surveys own) {
    surveys = own;
  }

  /// Returns a handler for the public port: requests without a signature go on to the proxy.
  public HttpHandler beforeProxy(HttpHandler behind) {
    return server -> {
      Optional<Part> part = part(server.request());
      if (part.isEmpty()) {
        return behind.handle(server);
      }
      try {
        signature.check(server);
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      }
      return BlockingHandlers.on(threads, admitted -> answer(part.get())).handle(server);
    };
  }

  private static Optional<Part> part(Request request) {
    return request.target().startsWith(PATH)
            && request.method().equals("GET")
            && request.headers().contains(BackendHeaders.SIGNATURE)
        ? Arrays.stream(Part.values())
            .filter(one -> one.path().equals(request.target()))
            .findFirst()
        : Optional.empty();
  }

  private Response answer(Part part) {
    Surveys own = surveys;
    if (own == null) {
      return Response.text(404, "this process has no console");
    }
    try {
      byte[] content = own.forOthers(part);
      return new Response(
          200,
          new Headers(),
          content.length == 0 ? Body.empty() : Bodies.sliced(content, () -> {}));
    } catch (IOException e) {
      return Response.text(503, String.valueOf(e.getMessage()));
    }
  }
}
