package org.martlet.proxyserver.front;

import com.google.common.base.Preconditions;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;

/// Ends a request with an answer that says what is wrong with it. The pipeline makes the response
/// with [ErrorResponses].
///
/// It has no stack trace: it reports a client's mistake, not a bug.
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int status;
  private final ApiCode code;
  private final @Nullable String text;
  private final transient Headers headers;

  /// Uses the standard text of that status, which must be no server error: that needs a reason.
  public ApiException(int status) {
    this(status, null, new Headers());
  }

  /// @param text short, for the client; shown as plain text
  public ApiException(int status, String text) {
    this(status, text, new Headers());
  }

  /// @param text short, for the client; null for the standard text of that status
  /// @param headers further fields of the answer; a content type in them describes the text
  public ApiException(int status, @Nullable String text, Headers headers) {
    this(status, ApiCode.of(status), text, headers, null);
  }

  /// @param cause only for the log
  public ApiException(int status, @Nullable String text, Headers headers, Throwable cause) {
    this(status, ApiCode.of(status), text, headers, cause);
  }

  /// Uses the standard text of that status.
  public ApiException(int status, Throwable cause) {
    this(status, null, new Headers(), cause);
  }

  public ApiException(ApiCode code, String text) {
    this(code.status(), code, text, new Headers(), null);
  }

  private ApiException(
      int status, ApiCode code, @Nullable String text, Headers headers, @Nullable Throwable cause) {
    super(text == null ? Integer.toString(status) : status + " " + text, cause, false, false);
    Preconditions.checkArgument(
        text != null || cause != null || !Response.isServerError(status),
        "%s needs a reason",
        status);
    this.status = status;
    this.code = code;
    this.text = text;
    this.headers = headers;
  }

  public static ApiException badRequest(String text) {
    return new ApiException(400, text);
  }

  /// The same status and text with a more exact code.
  public ApiException as(ApiCode exact) {
    return new ApiException(status, exact, text, headers, getCause());
  }

  /// The same response, with a cause for the log.
  public ApiException because(Throwable cause) {
    return new ApiException(status, code, text, headers, cause);
  }

  public ApiException withHeaders(Headers others) {
    return new ApiException(status, code, text, others, getCause());
  }

  public ApiCode code() {
    return code;
  }

  public int status() {
    return status;
  }

  public @Nullable String text() {
    return text;
  }

  public Headers headers() {
    return headers;
  }
}
