package org.martlet.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.chaos.Failure.Rivalry;

class FailuresTest {
  private final List<Failure> told = new ArrayList<>();
  private final Failures failures =
      new Failures(failure -> told.add(Failure.parse(failure.json())));

  /// @return ends it without a response
  private Runnable begin(String method, String path, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://proxy" + path))
            .method(method, HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    var end = failures.at(1).begins(request.build());
    return () -> end.accept(null, new IOException("closed"));
  }

  @Test
  void rivalsAreWritesOfOneNameThatOverlapInEitherApi() {
    Runnable first = begin("PUT", "/b/o");
    begin("GET", "/b/o").run();
    begin("PUT", "/b/other").run();
    begin("DELETE", "/v1/AUTH_test/b/o").run();
    begin("PUT", "/b/o", "If-Match", "x").run();
    first.run();
    begin("PUT", "/b/o", "If-Match", "x").run();

    assertThat(told)
        .extracting(Failure::rivalry)
        .containsExactly(
            Rivalry.NONE,
            Rivalry.NONE,
            Rivalry.PLAIN,
            Rivalry.CONDITIONAL,
            Rivalry.CONDITIONAL,
            Rivalry.NONE);
  }

  @Test
  void theLogLinesOfAFailureAreItsOwnAndTheWarningsOfItsProxyMeanwhile(@TempDir Path work)
      throws IOException {
    String own = "1970-01-01T00:00:09Z INFO  [x] access tx1 503";
    String warning = "1970-01-01T00:00:02Z WARN  [x] too few";
    Path one =
        Files.write(work.resolve("1"), List.of("1970-01-01T00:00:00Z WARN  [x] old", warning));
    Path two = Files.write(work.resolve("2"), List.of(warning, own));
    Failure failure = new Failure(1_000, 3_000, 1, "GET /b/o", 503, false, Rivalry.NONE, "tx1", "");

    assertThat(new LogLines(Map.of(1, one, 2, two)).about(failure))
        .containsExactly("machine2.log: " + own, "machine1.log: " + warning);
  }
}
