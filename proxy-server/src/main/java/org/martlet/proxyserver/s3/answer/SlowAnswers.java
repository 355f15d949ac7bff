package org.martlet.proxyserver.s3.answer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.runtime.LoggedTransaction;
import org.martlet.proxyserver.front.PatientBody;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers requests whose work may take minutes, such as copies of large objects.
///
/// Work that ends soon is answered with its own status and headers. Otherwise the answer begins
/// with 200, and white space follows at intervals, so that no proxy or client gives up the
/// connection. Then comes the document, or an error in its place; S3 clients check for that.
///
/// - Ends: the work continues if the client disconnects.
/// - Threads: any; blocks until the answer begins.
public final class SlowAnswers {
  private static final Logger LOG = LoggerFactory.getLogger(SlowAnswers.class);
  private static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

  /// XML allows white space between the declaration and the root.
  private static final PatientBody.Signs SIGNS = new PatientBody.Signs(DECLARATION, " ", "");

  /// No document sent in this way is longer.
  private static final int MAX_DOCUMENT = 1 << 20;

  private final Function<Failure, S3Exception> errors;
  private final ExecutorService executor;
  private final Pace pace;

  /// @param patience how long the work may take before the answer begins
  /// @param pause between signs of life after that
  public record Pace(Duration patience, Duration pause) {
    /// Shorter than the timeouts of clients and load balancers.
    public static Pace usual() {
      return new Pace(Duration.ofSeconds(10), Duration.ofSeconds(5));
    }
  }

  /// @param errors turns failures into errors for clients
  /// @param executor runs each task on a thread of its own
  public SlowAnswers(Function<Failure, S3Exception> errors, ExecutorService executor, Pace pace) {
    this.errors = errors;
    this.executor = executor;
    this.pace = pace;
  }

  /// @param work gives an answer with a document
  /// @return that answer, or one that has begun
  /// @throws RuntimeException the work's own exception, if it fails before the answer begins
  public Response answer(Caller caller, Callable<Response> work) throws InterruptedException {
    Future<Response> running = executor.submit(work);
    try {
      return running.get(pace.patience().toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      Future<String> document = executor.submit(() -> document(running, caller));
      Body body = PatientBody.begun(document, SIGNS, pace.pause(), executor, () -> {});
      return new Response(200, Headers.of("Content-Type", "application/xml"), body);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException problem) {
        throw problem;
      }
      throw new IllegalStateException("an answer did not come about", e.getCause());
    }
  }

  private String document(Future<Response> running, Caller caller)
      throws IOException, InterruptedException {
    byte[] document;
    try {
      document = new BlockingBody(running.get().body()).readAll(MAX_DOCUMENT);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      document = error(cause == null ? e : cause, caller);
    }
    return new String(document, StandardCharsets.UTF_8).substring(DECLARATION.length());
  }

  private byte[] error(Throwable problem, Caller caller) {
    S3Exception error =
        switch (problem) {
          case S3Exception known -> known;
          case Failure failure -> errors.apply(failure);
          default -> {
            LOG.error(
                "an answer broke off (txn: {})",
                new LoggedTransaction(caller.transactionId()),
                problem);
            yield new S3Exception(ErrorCode.INTERNAL_ERROR, problem);
          }
        };
    caller.failedLate(error.code().status(), error);
    XmlWriter document =
        XmlWriter.error()
            .element("Code", error.code().text())
            .element("Message", error.text())
            .element("RequestId", caller.transactionId());
    error.details().forEach(document::element);
    return document.bytes();
  }
}
