package org.martlet.proxyserver.s3.error;

import com.google.common.base.Preconditions;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;

/// Ends a request to the S3 API with an error.
///
/// It has no stack trace: it reports a client's mistake, not a bug. [S3Errors] makes the errors
/// that have further elements.
public final class S3Exception extends RuntimeException {
  private static final long serialVersionUID = 1;

  /// What XML 1.0 cannot hold. If a client's value brought it in, SDKs could not even read the
  /// code.
  private static final Pattern NOT_XML =
      Pattern.compile("[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\ufffe\\uffff]");

  private final ErrorCode code;
  private final String text;
  private final transient Map<String, String> details = new LinkedHashMap<>();
  private final transient Headers headers = new Headers();

  /// Uses the usual text of that error, which must be no server error: that needs a reason.
  public S3Exception(ErrorCode code) {
    this(code, code.message());
    Preconditions.checkArgument(!Response.isServerError(code.status()), "%s needs a reason", code);
  }

  /// Uses the usual text of that error.
  ///
  /// @param cause only for the log
  public S3Exception(ErrorCode code, Throwable cause) {
    this(code, code.message(), cause);
  }

  /// @param text for the client: what, where, what to do
  public S3Exception(ErrorCode code, String text) {
    this(code, text, null);
  }

  public S3Exception(ErrorCode code, String text, @Nullable Throwable cause) {
    super(code.text() + ": " + text, cause, false, false);
    this.code = code;
    this.text = readable(text);
  }

  /// Adds an element to the error's document.
  ///
  /// @param name e.g. `StringToSign`
  public S3Exception with(String name, String value) {
    details.put(name, readable(value));
    return this;
  }

  public S3Exception with(String name, long number) {
    return with(name, Long.toString(number));
  }

  /// Adds an element unless the document has it.
  public S3Exception orWith(String name, String value) {
    details.putIfAbsent(name, readable(value));
    return this;
  }

  private static String readable(String text) {
    return NOT_XML.matcher(text).replaceAll("\ufffd");
  }

  /// Further header fields of the answer. Callers may add to them.
  public Headers headers() {
    return headers;
  }

  public ErrorCode code() {
    return code;
  }

  public String text() {
    return text;
  }

  /// Further elements of the document, in their order.
  public Map<String, String> details() {
    return Collections.unmodifiableMap(details);
  }
}
