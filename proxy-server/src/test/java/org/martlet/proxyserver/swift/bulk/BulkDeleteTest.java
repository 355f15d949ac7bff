package org.martlet.proxyserver.swift.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.Body;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;

class BulkDeleteTest {
  private static final BulkConfig CONFIG =
      new BulkConfig(
          new BulkConfig.Deletions(10, 2, 3),
          new BulkConfig.Extractions(1, 1),
          Duration.ofMinutes(1));

  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final BulkDelete filter = new BulkDelete(CONFIG, executor, new SharedMemory(1 << 30));
  private final List<String> asked = new CopyOnWriteArrayList<>();

  /// By target; 204 for what is not here.
  private final Map<String, Integer> statuses = new HashMap<>();

  @AfterEach
  void stop() {
    executor.shutdownNow();
  }

  private Response behind(RequestContext request) {
    asked.add(request.method() + " " + request.target());
    int status = statuses.getOrDefault(request.target(), 204);
    if (status == 500) {
      throw new IllegalStateException("a test says this, with a stack trace");
    }
    if (status / 100 != 2) {
      throw new ApiException(status, new Exception("as the test asks"));
    }
    return Response.empty(status);
  }

  private String delete(String names, String... headers) throws Exception {
    RequestContext request =
        Requests.of(
            "POST",
            "/v1/a?bulk-delete",
            Body.of(names.getBytes(StandardCharsets.ISO_8859_1)),
            headers.length > 0 ? headers : new String[] {"Content-Length", "" + names.length()});
    Response response = filter.handle(request, this::behind);
    assertThat(response.status()).isEqualTo(200);
    return Requests.text(response);
  }

  private static String outcome(
      int deleted, int notFound, String body, String status, String... errors) {
    return "Number Deleted: %d\nNumber Not Found: %d\nResponse Body: %s\nResponse Status: %s\n"
            .formatted(deleted, notFound, body, status)
        + "Errors:\n"
        + String.join("", errors);
  }

  @Test
  void objectsGoBeforeTheirContainers() throws Exception {
    assertThat(delete("c\n/c/a\r\n\n  c/b%20%c3%a9  \n///c/d\nc/e"))
        .isEqualTo(outcome(5, 0, "", "200 OK"));
    assertThat(asked)
        .containsExactlyInAnyOrder(
            "DELETE /v1/a/c/a",
            "DELETE /v1/a/c/b%20%C3%A9",
            "DELETE /v1/a/c/d",
            "DELETE /v1/a/c/e",
            "DELETE /v1/a/c")
        .last()
        .isEqualTo("DELETE /v1/a/c");
  }

  @Test
  void whatIsNotDoneIsNamedInTheOrderOfTheList() throws Exception {
    statuses.putAll(Map.of("/v1/a/c", 409, "/v1/a/c/%FF", 412, "/v1/a/c/gone", 404));
    assertThat(delete("/c\n/c/%ff\nc/gone\nc/x"))
        .isEqualTo(
            outcome(
                1,
                1,
                "",
                "400 Bad Request",
                "/c, 409 Conflict\n",
                "/c/%FF, 412 Precondition Failed\n"));
  }

  @Test
  void aFailureOfServersIsToldApart() throws Exception {
    statuses.putAll(Map.of("/v1/a/c/x", 500, "/v1/a/c/y", 403));
    assertThat(delete("c/x\nc/y"))
        .isEqualTo(
            outcome(
                0, 0, "", "502 Bad Gateway", "c/x, 500 Internal Error\n", "c/y, 403 Forbidden\n"));
  }

  @Test
  void aLineWithoutANameIsNotTheWholeAccount() throws Exception {
    assertThat(delete("/\n%2F"))
        .isEqualTo(
            outcome(0, 0, "", "400 Bad Request", "/, 403 Forbidden\n", "/, 403 Forbidden\n"));
    assertThat(asked).isEmpty();
  }

  @Test
  void itEndsAfterTooManyFailures() throws Exception {
    List<String> names = List.of("c/1", "c/2", "c/3", "c/4", "c/5", "c/6", "c/7", "c/8", "c");
    names.forEach(name -> statuses.put("/v1/a/" + name, 403));
    assertThat(delete(String.join("\n", names)))
        .contains("Response Body: Max delete failures exceeded\nResponse Status: 400 Bad Request");
    assertThat(asked).hasSizeBetween(3, 5).doesNotContain("DELETE /v1/a/c");
  }

  @ParameterizedTest
  @CsvSource({
    "'', 'Content-Length: 0', 400 Bad Request, Invalid bulk delete.",
    "'\n \n', 'Content-Length: 3', 400 Bad Request, Invalid bulk delete.",
    "c/a, 'X-A: b', 411 Length Required, ''",
    "c/a, 'Transfer-Encoding: chunked;Content-Type: application/x', 406 Not Acceptable, ''",
  })
  void whatIsNoListIsRefusedInTheBody(String names, String headers, String status, String body)
      throws Exception {
    assertThat(delete(names, headers.split(": ?|;"))).isEqualTo(outcome(0, 0, body, status));
    assertThat(asked).isEmpty();
  }

  @Test
  void tooManyNamesDeleteNothing() throws Exception {
    assertThat(delete("c/x\n".repeat(11)))
        .isEqualTo(
            outcome(0, 0, "Maximum Bulk Deletes: 10 per request", "413 Request Entity Too Large"));
    assertThat(asked).isEmpty();
  }

  @Test
  void theLongestNameMayBeEncodedInEveryByte() throws Exception {
    String name = "%C3%A9".repeat(128) + "/" + "%C3%A9".repeat(512);
    assertThat(delete(name)).isEqualTo(outcome(1, 0, "", "200 OK"));
    assertThat(asked).singleElement().asString().endsWith("/" + name);
  }

  @Test
  void aLineThatIsTooLongDeletesNothing() throws Exception {
    String longest = "c/" + "x".repeat(NameList.MAX_LINE - 3) + "\n";
    assertThat(delete("c/a\n" + longest)).isEqualTo(outcome(2, 0, "", "200 OK"));
    asked.clear();
    assertThat(delete("c/a\nx" + longest))
        .isEqualTo(outcome(0, 0, "Invalid File Name", "400 Bad Request"));
    assertThat(asked).isEmpty();
  }

  @Test
  void whoAcceptsNothingOfItIsToldSo() throws Exception {
    RequestContext request =
        Requests.of(
            "DELETE", "/v1/a/c?bulk-delete=1", "Accept", "image/png", "Content-Length", "0");
    Response response = filter.handle(request, this::behind);
    assertThat(response.headers().get("Content-Type")).isEqualTo("text/html; charset=UTF-8");
    assertThat(Requests.text(response)).isEqualTo(outcome(0, 0, "", "406 Not Acceptable"));
  }

  @ParameterizedTest
  @CsvSource({"GET, /v1/a?bulk-delete", "PUT, /v1/a?bulk-delete", "DELETE, /v1/a/c/o"})
  void otherRequestsPass(String method, String target) throws Exception {
    filter.handle(Requests.of(method, target), this::behind);
    assertThat(asked).containsExactly(method + " " + target);
  }

  @Test
  void aListGivesItsMemoryBack() throws Exception {
    SharedMemory memory = new SharedMemory(400);
    Payer payer = Payer.of("test:tester", "AUTH_test");
    NameList list = NameList.read(lines(2), 10, memory.part(payer));
    assertThat(memory.left()).isLessThan(300);
    try {
      NameList.read(lines(2), 10, memory.part(payer));
    } catch (BulkRefusal refusal) {
      assertThat(refusal.status()).isEqualTo(503);
    }
    list.close();
    list.close();
    assertThat(memory.left()).isEqualTo(400);
  }

  private static InputStream lines(int lines) {
    return new ByteArrayInputStream(
        String.join("\n", Collections.nCopies(lines, "c/o")).getBytes(StandardCharsets.US_ASCII));
  }

  /// Whatever the bytes, each name is deleted or told of, and nothing outside the account is asked
  /// for.
  @Test
  void anyBytesAreNamesInTheAccount() throws Exception {
    Random random = new Random(20_261_218);
    byte[] alphabet =
        "c/%2f0a. \r\t\0?#&<\"\u00ff\u00c3\u00a9\n".getBytes(StandardCharsets.ISO_8859_1);
    for (int round = 0; round < 2000; round++) {
      byte[] bytes = new byte[random.nextInt(40)];
      for (int i = 0; i < bytes.length; i++) {
        bytes[i] = alphabet[random.nextInt(alphabet.length)];
      }
      asked.clear();
      String answer = delete(new String(bytes, StandardCharsets.ISO_8859_1));
      assertThat(answer).startsWith("Number Deleted: ");
      assertThat(asked)
          .allSatisfy(request -> assertThat(request).matches("DELETE /v1/a/[A-Za-z0-9%._~/-]+"));
    }
  }
}
