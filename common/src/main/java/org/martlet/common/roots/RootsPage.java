package org.martlet.common.roots;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.json.StrictJson;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;

/// Answers `POST /devices.roots` for the devices of one service. A device that fails or is slow
/// holds up no other: its answer is left out.
///
/// - Bound: see [RootRequests].
/// - Threads: any; does not block.
public final class RootsPage {
  /// How long the answers of the others wait for a device.
  public static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final String PATH = "/" + RootRequests.NAME;

  /// The devices of a service.
  public interface Devices {
    /// Does not block.
    ///
    /// @throws Refused if the device cannot answer; the future may also fail
    CompletableFuture<Roots> roots(RootQuestion question);
  }

  private final Devices devices;
  private final Predicate<String> serves;
  private final BackendSignature signature;
  private final Duration patience;

  /// @param serves whether the device of a name may get requests now
  public RootsPage(
      Devices devices, Predicate<String> serves, BackendSignature signature, Duration patience) {
    this.devices = devices;
    this.serves = serves;
    this.signature = signature;
    this.patience = patience;
  }

  /// Returns a handler that answers this request, and passes on all others.
  public HttpHandler before(HttpHandler behind) {
    return server ->
        server.request().target().equals(PATH) && server.request().method().equals("POST")
            ? answer(server)
            : behind.handle(server);
  }

  private CompletableFuture<Response> answer(ServerRequest server) {
    try {
      signature.check(server);
    } catch (Refused refused) {
      return CompletableFuture.completedFuture(refused.response());
    }
    return Bodies.readAll(server.request().body(), RootRequests.MAX_REQUEST_BYTES)
        .thenCompose(this::answer)
        .exceptionally(failure -> Refused.of(HttpFault.of(failure)).response());
  }

  CompletableFuture<Response> answer(byte[] request) {
    List<RootQuestion> questions;
    try {
      questions = StrictJson.read(request, RootRequests.Questions.class).questions();
    } catch (IllegalArgumentException e) {
      return CompletableFuture.completedFuture(
          new Refused(400, "The questions are not understood: " + e.getMessage()).response());
    }
    Queue<RootRequests.Answer> answers = new ConcurrentLinkedQueue<>();
    AtomicLong digests = new AtomicLong();
    CompletableFuture<?>[] all = new CompletableFuture<?>[questions.size()];
    Arrays.setAll(
        all,
        at ->
            ask(questions.get(at))
                .thenAccept(
                    roots -> {
                      if (roots.size() <= Roots.MAX_DIGESTS
                          && digests.addAndGet(roots.size()) <= RootRequests.MAX_PARTITIONS) {
                        answers.add(RootRequests.Answer.of(at, roots));
                      }
                    }));
    return CompletableFuture.allOf(all)
        .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS)
        .handle((done, failure) -> Response.json(new RootRequests.Answers(List.copyOf(answers))));
  }

  private CompletableFuture<Roots> ask(RootQuestion question) {
    try {
      if (!serves.test(question.device())) {
        throw new Refused(507, "Drive " + question.device() + " gets no requests now");
      }
      return devices.roots(question);
    } catch (Refused refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }
}
