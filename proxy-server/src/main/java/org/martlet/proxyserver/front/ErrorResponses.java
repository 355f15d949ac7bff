package org.martlet.proxyserver.front;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.http.wire.ReasonPhrase;

/// Makes the short bodies of error answers, in Swift's words.
public final class ErrorResponses {
  private static final String HTML = "text/html; charset=UTF-8";

  /// The statuses that bodies name with the words of the status line. Others get their number.
  private static final Set<Integer> TITLED =
      Set.of(
          200, 201, 202, 301, 307, 400, 401, 403, 404, 405, 406, 408, 409, 410, 411, 412, 413, 416,
          417, 422, 498, 499, 500, 501, 502, 503, 507);

  private ErrorResponses() {}

  /// Title and text of a status as a small HTML page; no body for a status that cannot have one.
  public static Response of(int status) {
    return of(status, null, new Headers());
  }

  /// The status with its words, e.g. `404 Not Found`.
  public static String statusLine(int status) {
    return status + " " + title(status);
  }

  /// Title and text of a status, each on a line.
  public static String inWords(int status) {
    return title(status) + "\n" + explanation(status);
  }

  public static Response of(ApiException problem) {
    return of(problem.status(), problem.text(), problem.headers());
  }

  private static Response of(int status, @Nullable String text, Headers headers) {
    if (status == 204 || status == 304) {
      return Response.empty(status, headers);
    }
    if (text != null) {
      return withBody(status, headers, "text/plain; charset=UTF-8", text);
    }
    String page = "<html><h1>" + title(status) + "</h1><p>" + explanation(status) + "</p></html>";
    return withBody(status, headers, HTML, page);
  }

  private static Response withBody(int status, Headers headers, String type, String body) {
    return new Response(
        status,
        headers.copy().setIfAbsent("Content-Type", type),
        Body.of(body.getBytes(StandardCharsets.UTF_8)));
  }

  /// The standard words for a status.
  public static String title(int status) {
    return TITLED.contains(status) ? ReasonPhrase.of(status) : "Status " + status;
  }

  private static String explanation(int status) {
    return switch (status) {
      case 202 -> "The request is accepted for processing.";
      case 301 -> "The resource has moved permanently.";
      case 307 -> "The resource has moved.";
      case 400 ->
          "The server could not comply with the request since it is either malformed or otherwise"
              + " incorrect.";
      case 401 ->
          "This server could not verify that you are authorized to access the document you"
              + " requested.";
      case 403 -> "Access was denied to this resource.";
      case 404 -> "The resource could not be found.";
      case 405 -> "The method is not allowed for this resource.";
      case 406 -> "The resource is not available in a format acceptable to your browser.";
      case 408 -> "The server has waited too long for the request to be sent by the client.";
      case 409 -> "There was a conflict when trying to complete your request.";
      case 410 -> "This resource is no longer available.";
      case 411 -> "Content-Length header required.";
      case 412 -> "A precondition for this request was not met.";
      case 413 -> "The body of your request was too large for this server.";
      case 416 -> "The Range requested is not available.";
      case 422 -> "Unable to process the contained instructions";
      case 499 -> "The client was disconnected during request.";
      case 500 ->
          "The server has either erred or is incapable of performing the requested operation.";
      case 501 -> "The requested method is not implemented by this server.";
      case 503 -> "The server is currently unavailable. Please try again at a later time.";
      case 507 -> "There was not enough space to save the resource.";
      default -> "";
    };
  }
}
