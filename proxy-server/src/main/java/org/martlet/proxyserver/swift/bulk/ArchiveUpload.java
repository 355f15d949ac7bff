package org.martlet.proxyserver.swift.bulk;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.Attributes;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.policy.Action;

/// `PUT ?extract-archive=tar`, `tar.gz` or `tar.bz2`: stores the files of an archive as objects.
///
/// - Source: Swift's documentation of its bulk middleware, and the answers of Swift 2.30.
public final class ArchiveUpload implements Filter {

  private final BulkConfig config;
  private final ExecutorService executor;
  private final BulkMemory memory;

  /// Threads of the system, as many as the memory admits archives. Unpacking what is skipped can
  /// take seconds without blocking, and on virtual threads it would hold up all other requests.
  private final ExecutorService unpacking =
      Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().name("unpack-", 0).factory());

  /// @param executor runs each task on a thread of its own
  public ArchiveUpload(BulkConfig config, ExecutorService executor, SharedMemory heap) {
    this.memory = new BulkMemory(heap, Action.PUT_OBJECT);
    this.config = config;
    this.executor = executor;
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    if (!request.method().equals("PUT") || !request.query().contains("extract-archive")) {
      return next.handle(request);
    }
    ArchiveFormat format =
        request
            .query()
            .get("extract-archive")
            .flatMap(ArchiveFormat::of)
            .orElseThrow(() -> ApiException.badRequest("Unsupported archive format"));
    Optional<BulkForm> form = BulkForm.accepted(request.headers());
    if (form.isEmpty()) {
      return BulkTarget.notAcceptable(refused(new BulkRefusal(406, "")));
    }
    try {
      InnerRequests requests = new InnerRequests(request, next, BulkTarget.accountOf(request));
      BulkTarget.checkLength(request.headers());
      return extract(requests, format, form.get());
    } catch (BulkRefusal refusal) {
      request.failures().answeredInPart(refusal.status(), refusal);
      return BulkTarget.respond(refused(refusal), form.get());
    }
  }

  private static BulkAnswer refused(BulkRefusal refusal) {
    return Extraction.ofExtraction(0, refusal.status(), refusal.text(), List.of());
  }

  private Response extract(InnerRequests requests, ArchiveFormat format, BulkForm form)
      throws IOException, BulkRefusal {
    SharedMemory.Part part = memory.part(requests);
    if (!part.take(format.memory())) {
      throw Extraction.noMemory();
    }
    RequestContext request = requests.client();
    InputStream body;
    try {
      body = begun(new BlockingBody(request.body()).stream());
    } catch (IOException | RuntimeException e) {
      part.close();
      throw e;
    }
    Extraction extraction =
        new Extraction(
            () -> format.open(body),
            requests,
            prefix(request.rawPath(), requests.account()),
            inherited(request.headers()),
            config.extractions(),
            part,
            executor);
    ExecutorService threads = format == ArchiveFormat.TAR ? executor : unpacking;
    Body answer =
        PatientAnswer.to(extraction::run, form, config.yieldFrequency(), threads, part::close);
    return BulkTarget.respond(answer, form);
  }

  /// Reads the first byte. A client that waits for `100 Continue` gets it only before the answer
  /// begins.
  private static InputStream begun(InputStream body) throws IOException {
    PushbackInputStream begun = new PushbackInputStream(body, 1);
    int first = begun.read();
    if (first >= 0) {
      begun.unread(first);
    }
    return begun;
  }

  /// The path after the account in the URL, with one slash at its end.
  private static String prefix(String rawPath, String account) {
    String rest = rawPath.substring(account.length());
    int start = 0;
    int end = rest.length();
    while (start < end && rest.charAt(start) == '/') {
      start++;
    }
    while (end > start && rest.charAt(end - 1) == '/') {
      end--;
    }
    return start == end ? "" : rest.substring(start, end) + "/";
  }

  /// The headers of the request that apply to each of its objects.
  private static Headers inherited(Headers request) {
    Headers headers = new Headers();
    request.forEach(
        (name, value) -> {
          String lower = name.toLowerCase(Locale.ROOT);
          if (lower.startsWith("x-object-meta-")
              || lower.startsWith("x-delete-a")
              || name.equalsIgnoreCase(Attributes.ASKED_CLASS)) {
            headers.set(name, value);
          }
        });
    return headers;
  }
}
