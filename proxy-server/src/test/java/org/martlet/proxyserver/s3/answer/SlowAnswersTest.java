package org.martlet.proxyserver.s3.answer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.AnyCaller;
import org.martlet.storageservice.container.Failure;

@Timeout(30)
class SlowAnswersTest {
  private static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final CountDownLatch done = new CountDownLatch(1);

  @AfterEach
  void stop() {
    executor.shutdownNow();
  }

  private Response answer(Duration patience, Callable<Response> work) throws InterruptedException {
    SlowAnswers answers =
        new SlowAnswers(
            failure -> S3Errors.preconditionFailed("If-Match"),
            executor,
            new SlowAnswers.Pace(patience, Duration.ofMillis(1)));
    return answers.answer(new AnyCaller(), work);
  }

  /// The work ends when the client has seen three signs of life.
  private String late(Callable<Response> work) throws Exception {
    Response answer =
        answer(
            Duration.ZERO,
            () -> {
              done.await();
              return work.call();
            });
    assertThat(answer.status()).isEqualTo(200);
    StringBuilder begun = new StringBuilder();
    for (int i = 0; i < 3; i++) {
      Chunk sign = answer.body().next().get();
      begun.append(StandardCharsets.UTF_8.decode(sign.bytes().duplicate()));
      sign.release();
    }
    assertThat(begun.toString()).isEqualTo(DECLARATION + "  ");
    done.countDown();
    byte[] rest = new BlockingBody(answer.body()).readAll(10_000);
    return new String(rest, StandardCharsets.UTF_8).strip();
  }

  private static Response result() {
    byte[] document = XmlWriter.answer("CopyObjectResult").element("ETag", "ü").bytes();
    return new Response(200, Headers.of("x-amz-version-id", "1"), Body.of(document));
  }

  @Test
  void whatIsSoonDoneHasItsOwnStatusAndHeaders() throws Exception {
    Response answer = answer(Duration.ofDays(1), SlowAnswersTest::result);
    assertThat(answer.headers().get("x-amz-version-id")).isEqualTo("1");
    Failure failure = new Failure(Failure.Plain.MISSING);
    assertThatThrownBy(
            () ->
                answer(
                    Duration.ofDays(1),
                    () -> {
                      throw failure;
                    }))
        .isSameAs(failure);
  }

  @Test
  void whatTakesLongIsFollowedByItsDocument() throws Exception {
    assertThat(late(SlowAnswersTest::result))
        .startsWith("<CopyObjectResult ")
        .endsWith("<ETag>ü</ETag></CopyObjectResult>");
  }

  @Test
  void whatFailsLateIsToldInTheDocument() throws Exception {
    assertThat(
            late(
                () -> {
                  throw Failure.unavailable("a fault of the test");
                }))
        .startsWith("<Error><Code>PreconditionFailed</Code>")
        .contains("<Condition>If-Match</Condition>");
  }

  @Test
  void whatBreaksLateIsAnErrorOfOurs() throws Exception {
    assertThat(
            late(
                () -> {
                  throw new IllegalStateException("on purpose");
                }))
        .startsWith("<Error><Code>InternalError</Code>");
  }
}
