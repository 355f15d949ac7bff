package org.martlet.proxyserver.swift.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.martlet.common.http.Body;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.ProducedBody;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.FormPart;
import org.martlet.proxyserver.front.FormProblem;
import org.martlet.proxyserver.front.MultipartReader;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.policy.Limit.KeyScope;

/// Stores the files of one form POST one after the other, and stops at the first failure.
final class FormPostUpload {
  private static final int MAX_VALUE = 4096;

  private final RequestContext request;
  private final Filter.Next next;
  private final MultipartReader reader;
  private final Form form;
  private final String prefix;
  private final Executor executor;
  private final Headers crossOrigin = new Headers();

  /// @param prefix the beginning of each file's path, decoded
  /// @param executor runs tasks that block
  FormPostUpload(
      RequestContext request,
      Filter.Next next,
      MultipartReader reader,
      Form form,
      String prefix,
      Executor executor) {
    this.request = request;
    this.next = next;
    this.reader = reader;
    this.form = form;
    this.prefix = prefix;
    this.executor = executor;
  }

  Response run() throws IOException, InterruptedException {
    int status = 0;
    long files = 0;
    Optional<FormPart> part = reader.next();
    while (part.isPresent()) {
      if (part.get().isFile()) {
        if (++files > form.maxFiles()) {
          return answer(400, "max file count exceeded");
        }
        status = store(part.get());
        if (status / 100 != 2) {
          return answer(status, "");
        }
      } else {
        form.put(part.get().name(), reader.value(MAX_VALUE));
      }
      part = reader.next();
    }
    return status == 0 ? answer(400, "no files to process") : answer(status, "");
  }

  private long now() {
    return request.start().getEpochSecond();
  }

  private int store(FormPart part) throws IOException, InterruptedException {
    long maxSize = form.maxFileSize();
    Headers headers = headers(part);
    KeyScope scope = form.verify(now());
    request.releaseBody();
    FilePart file = new FilePart(reader, maxSize);
    RequestContext upload =
        request.inner(
            "PUT",
            PercentCoding.encodePath(prefix) + PercentCoding.encodeLatin1(part.filename(), "/"),
            headers,
            ProducedBody.ofLength(-1, file, executor));
    upload.grant(scope);
    int status = status(upload, file);
    upload.policy().ifPresent(request::concerns);
    if (file.problem().isPresent()) {
      throw file.problem().get();
    }
    if (request.clientFault().isPresent()) {
      throw new IOException("the form broke off");
    }
    return status;
  }

  private Headers headers(FormPart part) throws FormProblem {
    Headers headers = Headers.of("Transfer-Encoding", "chunked");
    Form.setPrintable(headers, "Content-Type", part.type());
    Form.setPrintable(headers, "Content-Encoding", part.encoding());
    form.ofFiles().forEach(headers::set);
    String origin = request.headers().getOr("Origin", "");
    if (!origin.isEmpty()) {
      headers.set("Origin", origin);
    }
    return headers;
  }

  private int status(RequestContext upload, FilePart file)
      throws IOException, InterruptedException {
    try {
      Response response = next.handle(upload);
      response.body().close();
      response
          .headers()
          .forEach(
              (name, value) -> {
                if (FieldName.lower(name).startsWith("access-control-")) {
                  crossOrigin.set(name, value);
                }
              });
      return response.status();
    } catch (ApiException refusal) {
      request.failures().answered(refusal.status(), refusal);
      return refusal.status();
    } catch (IOException broken) {
      if (file.problem().isEmpty()) {
        throw broken;
      }
      return 400;
    }
  }

  /// Answers with a redirect if the page asks for one. Only a signed form may send browsers
  /// elsewhere.
  private Response answer(int status, String message) throws FormProblem {
    if (form.redirect().isEmpty()) {
      String text = status + " " + ErrorResponses.title(status);
      return FormPost.text(
          status, crossOrigin, message.isEmpty() ? text : text + "\r\nFormPost: " + title(message));
    }
    form.verify(now());
    String query = "status=" + status + "&message=" + PercentCoding.encode(message);
    String target = form.redirect() + (form.redirect().indexOf('?') < 0 ? "?" : "&") + query;
    // The encoded text cannot end a header, an attribute or a tag.
    String safe = PercentCoding.encodeLatin1(target, "!#$%&()*+,/:;=?@[]");
    String page =
        "<html><body><p><a href=\"" + safe + "\">Click to continue...</a></p></body></html>";
    return new Response(
        303,
        crossOrigin.copy().set("Location", safe),
        Body.of(page.getBytes(StandardCharsets.US_ASCII)));
  }

  /// Capitalizes each word, as Swift does.
  private static String title(String message) {
    StringBuilder title = new StringBuilder(message);
    for (int i = 0; i < title.length(); i++) {
      if (i == 0 || title.charAt(i - 1) == ' ') {
        title.setCharAt(i, Character.toUpperCase(title.charAt(i)));
      }
    }
    return title.toString();
  }
}
