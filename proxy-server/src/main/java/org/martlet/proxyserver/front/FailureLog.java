package org.martlet.proxyserver.front;

import com.google.common.base.Ascii;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.martlet.common.http.LoggedTarget;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.runtime.Failures;
import org.martlet.common.runtime.LogFields;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the one line that says why a request got a server error: the first report wins.
///
/// The line has the level info, like the access line. As a warning, it would be dropped when it
/// repeats, and an outage would push all other warnings out of `martlet log`.
///
/// - Threads: any; does not block.
public final class FailureLog {
  public static final String LOGGER = "martlet.proxy.failure";

  private static final Logger LOG = LoggerFactory.getLogger(LOGGER);
  private static final int MAX_REQUEST = 300;
  private static final int MAX_REASON = 500;
  private static final int MAX_DEVICES = 3000;

  private final Request request;
  private final String transactionId;
  private final Supplier<String> devices;
  private final AtomicBoolean isWritten = new AtomicBoolean();

  private record Line(String failure, String transactionId, int status) implements LogFields {
    @Override
    public void forEach(BiConsumer<String, Object> field) {
      field.accept("txn", transactionId);
      field.accept("status", status);
    }

    @Override
    public String toString() {
      return failure + " (txn: " + transactionId + ")";
    }
  }

  /// @param devices tells what they have answered so far
  FailureLog(Request request, String transactionId, Supplier<String> devices) {
    this.request = request;
    this.transactionId = transactionId;
    this.devices = devices;
  }

  /// Reports an error response. Only server errors are logged.
  public void answered(int status, Throwable why) {
    write("answered", status, why);
  }

  /// The same for an error in the body of a response that has another status.
  public void answeredInPart(int status, Throwable why) {
    write("answered a part of", status, why);
  }

  void brokeOff(Throwable why) {
    write("broke off", 500, Failures.withCauses(why));
  }

  private void write(String verb, int status, Throwable why) {
    if (Response.isServerError(
        status)) { // An API's words for a failure of the service add nothing to it.
      Throwable told =
          !(why instanceof Failure) && why.getCause() instanceof Failure inner ? inner : why;
      write(verb, status, Failures.withCauses(told));
    }
  }

  void write(String verb, int status, String reason) {
    if (Response.isServerError(status) && isWritten.compareAndSet(false, true)) {
      String text =
          "%s %s with %d: %s | %s"
              .formatted(
                  verb,
                  cut(request.method() + " " + LoggedTarget.of(request.target()), MAX_REQUEST),
                  status,
                  cut(reason, MAX_REASON),
                  cut(devices.get(), MAX_DEVICES));
      LOG.info("{}", new Line(text, transactionId, status));
    }
  }

  private static String cut(String text, int most) {
    return Ascii.truncate(text, most, "...").replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " ");
  }
}
