package org.martlet.proxyserver.swift.bulk;

import com.google.common.base.Ticker;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.DeletionWaves;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.policy.Action;

/// `POST` and `DELETE ?bulk-delete`: deletes the objects and empty containers that the body names.
///
/// - Source: Swift's documentation of its bulk middleware; the answer's status is always 200.
public final class BulkDelete implements Filter {
  private static final Set<String> METHODS = Set.of("POST", "DELETE");

  private final BulkConfig config;
  private final ExecutorService executor;
  private final BulkMemory memory;
  private final DeletionWaves waves;

  /// @param executor runs each task on a thread of its own
  public BulkDelete(BulkConfig config, ExecutorService executor, SharedMemory heap) {
    this.memory = new BulkMemory(heap, Action.DELETE_OBJECT);
    this.waves = new DeletionWaves(heap, Ticker.systemTicker());
    this.config = config;
    this.executor = executor;
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    if (!METHODS.contains(request.method()) || !request.query().contains("bulk-delete")) {
      return next.handle(request);
    }
    Optional<BulkForm> form = BulkForm.accepted(request.headers());
    if (form.isEmpty()) {
      return BulkTarget.notAcceptable(refused(new BulkRefusal(406, "")));
    }
    try {
      String account = BulkTarget.accountOf(request);
      checkBody(request.headers());
      return delete(new InnerRequests(request, next, account), form.get());
    } catch (BulkRefusal refusal) {
      request.failures().answeredInPart(refusal.status(), refusal);
      return BulkTarget.respond(refused(refusal), form.get());
    }
  }

  private static BulkAnswer refused(BulkRefusal refusal) {
    return BulkAnswer.ofDeletion(0, 0, refusal.status(), refusal.text(), List.of());
  }

  private static void checkBody(Headers headers) throws BulkRefusal {
    String type = headers.getOr("Content-Type", "");
    if (!type.isEmpty() && !type.regionMatches(true, 0, "text/plain", 0, 10)) {
      throw new BulkRefusal(406, "");
    }
    BulkTarget.checkLength(headers);
  }

  private Response delete(InnerRequests requests, BulkForm form) throws IOException, BulkRefusal {
    NameList list =
        NameList.read(
            new BlockingBody(requests.client().body()).stream(),
            config.deletions().max(),
            memory.part(requests));
    Deletion deletion =
        new Deletion(
            list.names(),
            config.deletions(),
            path -> requests.send("DELETE", path, new Headers(), Body.empty()),
            waves,
            requests.payer());
    Body answer =
        PatientAnswer.to(deletion::run, form, config.yieldFrequency(), executor, list::close);
    return BulkTarget.respond(answer, form);
  }
}
