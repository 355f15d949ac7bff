package org.martlet.e2e.chaos;

import com.google.common.base.Ascii;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.martlet.e2e.chaos.Failure.Rivalry;

/// Watches the requests of all clients, and tells of each one that was not served.
///
/// Threads: any.
final class Failures {
  private static final int MAX_TOLD = 300;
  private static final List<String> CONDITIONS =
      List.of("If-Match", "If-None-Match", "X-Rename-To");

  private static final class Write {
    final String name;
    final boolean conditional;
    Rivalry rivalry = Rivalry.NONE;

    Write(HttpRequest request) {
      this.name = request.uri().getPath().replaceFirst("^/v1/[^/]+", "");
      this.conditional = CONDITIONS.stream().anyMatch(request.headers().map()::containsKey);
    }

    void meet(Write other) {
      boolean claims = conditional || other.conditional || rivalry == Rivalry.CONDITIONAL;
      rivalry = claims ? Rivalry.CONDITIONAL : Rivalry.PLAIN;
    }
  }

  private final Consumer<Failure> listener;
  private final Set<Write> underWay = new HashSet<>();

  Failures(Consumer<Failure> listener) {
    this.listener = listener;
  }

  Wire.Witness at(int proxy) {
    return request -> {
      long began = System.currentTimeMillis();
      boolean reads = List.of("GET", "HEAD").contains(request.method());
      Optional<Write> write = reads ? Optional.empty() : Optional.of(begin(request));
      return (response, fault) -> {
        Rivalry rivalry = write.map(this::end).orElse(Rivalry.NONE);
        Answer answer = response == null ? Answer.none(Answer.LOST) : Answer.of(response);
        if (answer.isOpen()) {
          listener.accept(
              new Failure(
                  began,
                  System.currentTimeMillis(),
                  proxy,
                  inWords(request),
                  answer.status(),
                  !reads && !request.method().equals("DELETE"),
                  rivalry,
                  answer.transaction(),
                  Ascii.truncate(fault == null ? answer.body() : fault.toString(), MAX_TOLD, "…")
                      .replaceAll("\\s+", " ")));
        }
      };
    };
  }

  private static String inWords(HttpRequest request) {
    URI uri = request.uri();
    long length = request.bodyPublisher().map(body -> body.contentLength()).orElse(0L);
    return request.method()
        + " "
        + uri.getRawPath()
        + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery())
        + (length > 0 ? " of " + length + " bytes" : "");
  }

  private synchronized Write begin(HttpRequest request) {
    Write write = new Write(request);
    for (Write other : underWay) {
      if (other.name.equals(write.name)) {
        other.meet(write);
        write.meet(other);
      }
    }
    underWay.add(write);
    return write;
  }

  private synchronized Rivalry end(Write write) {
    underWay.remove(write);
    return write.rivalry;
  }
}
