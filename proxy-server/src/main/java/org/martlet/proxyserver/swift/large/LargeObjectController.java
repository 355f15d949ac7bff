package org.martlet.proxyserver.swift.large;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.VersionId;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.swift.Constraints;
import org.martlet.proxyserver.swift.Controller;
import org.martlet.proxyserver.swift.Failures;
import org.martlet.proxyserver.swift.ObjectUpload;
import org.martlet.proxyserver.swift.SwiftCaller;
import org.martlet.proxyserver.swift.SwiftEncryption;
import org.martlet.proxyserver.swift.bulk.BulkAnswer;
import org.martlet.proxyserver.swift.bulk.BulkAnswer.Failed;
import org.martlet.proxyserver.swift.bulk.BulkForm;
import org.martlet.proxyserver.swift.bulk.PatientAnswer;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects;

/// Answers requests for objects that have the parameter `multipart-manifest`, and passes all others
/// on to another controller.
public final class LargeObjectController implements Controller {
  private static final String LARGE = "X-Static-Large-Object";

  private final Controller objects;
  private final LargeObjects large;
  private final ManifestUpload upload;
  private final ObjectAccess access;
  private final Constraints constraints;
  private final LargeObjectConfig config;
  private final ExecutorService executor;

  /// @param objects answers all other requests
  /// @param executor runs each task on a thread of its own
  public LargeObjectController(
      Controller objects,
      LargeObjects large,
      ManifestUpload upload,
      ObjectAccess access,
      Constraints constraints,
      LargeObjectConfig config,
      ExecutorService executor) {
    this.objects = objects;
    this.large = large;
    this.upload = upload;
    this.access = access;
    this.constraints = constraints;
    this.config = config;
    this.executor = executor;
  }

  @Override
  public Set<String> methods() {
    return objects.methods();
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    String what = request.query().get("multipart-manifest").orElse("");
    return switch (request.method() + " " + what) {
      case "PUT put" -> put(request);
      case "DELETE delete" -> delete(request);
      case "GET get", "HEAD get" -> show(request);
      default -> objects.handle(request);
    };
  }

  private Response put(RequestContext request) throws InterruptedException {
    access.writable(new SwiftCaller(request), request.path());
    // The header says no more than the parameter does.
    request.headers().remove(LARGE);
    Objects.NewObject wanted =
        new SwiftEncryption(access)
            .ofUpload(request.path(), ObjectUpload.wanted(request, constraints));
    HeldManifest held = upload.read(request);
    AskedManifest asked = held.asked();
    if (!request.query().isTrue("heartbeat")) {
      try (held) {
        return ManifestUpload.answer(
            request, upload.store(request, request.path(), asked, wanted), new Headers());
      }
    }
    BulkForm form = BulkForm.accepted(request.headers()).orElse(BulkForm.TEXT);
    Body body =
        PatientAnswer.begun(
            () -> outcome(request, asked, wanted), form, config.pause(), executor, held::close);
    return new Response(202, Headers.of("Content-Type", form.mediaType()), body);
  }

  /// The outcome for a client that gets signs of life while it waits.
  private BulkAnswer outcome(RequestContext request, AskedManifest asked, Objects.NewObject wanted)
      throws InterruptedException {
    SequencedMap<String, Object> facts = new LinkedHashMap<>();
    try {
      return switch (upload.store(request, request.path(), asked, wanted)) {
        case ManifestUpload.Outcome.Made made -> {
          facts.put("Etag", ManifestUpload.quoted(made.stored()).etag());
          facts.put("Last Modified", HttpDate.format(made.stored().at().secondsRoundedUp()));
          yield BulkAnswer.ofUpload(facts, 201, "", List.of());
        }
        case ManifestUpload.Outcome.Refused refused ->
            BulkAnswer.ofUpload(facts, 400, ErrorResponses.inWords(400), refused.failed());
      };
    } catch (Failure failure) {
      ApiException problem = Failures.inBody(request, failure);
      String text =
          problem.text() == null
              ? ErrorResponses.inWords(problem.status())
              : String.valueOf(problem.text());
      return BulkAnswer.ofUpload(facts, problem.status(), text, List.of());
    }
  }

  /// Deletes a large object with its segments. The status is always 200, with the outcome in the
  /// body. Segments are deleted at once, even if the client allows later deletion (`async`).
  private Response delete(RequestContext request) {
    Optional<BulkForm> form = BulkForm.accepted(request.headers());
    if (form.isEmpty()) {
      String text = BulkAnswer.ofDeletion(0, 0, 406, "", List.of()).in(BulkForm.TEXT);
      return new Response(200, Headers.of("Content-Type", "text/html; charset=UTF-8"), body(text));
    }
    Body body =
        PatientAnswer.to(() -> deleted(request), form.get(), config.pause(), executor, () -> {});
    return new Response(200, Headers.of("Content-Type", form.get().mediaType()), body);
  }

  private static Body body(String text) {
    return Body.of(text.getBytes(StandardCharsets.UTF_8));
  }

  private BulkAnswer deleted(RequestContext request) throws InterruptedException {
    ObjectPath path = request.path();
    SwiftCaller caller = new SwiftCaller(request);
    Optional<String> version = request.version().map(VersionId::toString);
    try {
      // A manifest that must stay keeps its segments.
      version.ifPresentOrElse(
          name -> access.removable(caller, path, name), () -> access.deletable(caller, path));
      Optional<LargeObjects.Deleted> deleted = large.delete(caller, path, version);
      if (deleted.isEmpty()) {
        return refused(path, "Not an SLO manifest");
      }
      List<Failed> failed = new ArrayList<>();
      for (LargeObjects.Refused refused : deleted.get().refused()) {
        failed.add(
            Failed.of(name(refused.path()), Failures.inBody(request, refused.why()).status()));
      }
      int status = failed.isEmpty() ? 200 : 400;
      return BulkAnswer.ofDeletion(
          deleted.get().deleted(), deleted.get().missing(), status, "", failed);
    } catch (Failure failure) {
      return failure.kind() == Failure.Kind.MISSING
          ? BulkAnswer.ofDeletion(0, 1, 200, "", List.of())
          : refused(path, ErrorResponses.statusLine(Failures.inBody(request, failure).status()));
    } catch (ApiException denial) {
      return refused(path, ErrorResponses.statusLine(denial.status()));
    }
  }

  private static BulkAnswer refused(ObjectPath path, String why) {
    return BulkAnswer.ofDeletion(0, 0, 400, "", List.of(new Failed(name(path), why)));
  }

  private static String name(ObjectPath path) {
    return PercentCoding.encodePath("/" + path.container() + "/" + path.object());
  }

  /// Shows the manifest itself, in its stored form or as a client would send it (`format=raw`).
  private Response show(RequestContext request) throws IOException, InterruptedException {
    boolean isRaw = request.query().get("format").filter("raw"::equals).isPresent();
    if (!isRaw) {
      Response stored = objects.handle(request);
      if (stored.headers().contains(LARGE) && stored.status() / 100 != 4) {
        stored.headers().set("Content-Type", "application/json; charset=utf-8");
      }
      return stored;
    }
    request.headers().remove("Range");
    Response stored = objects.handle(whole(request));
    if (stored.status() != 200 || !stored.headers().contains(LARGE)) {
      return stored;
    }
    return upload.asSent(request, stored.headers(), stored.body());
  }

  /// Turns a HEAD into a GET: the length of the answer depends on the whole manifest.
  private static RequestContext whole(RequestContext request) {
    if (!request.method().equals("HEAD")) {
      return request;
    }
    RequestContext get = request.inner("GET", request.target(), request.headers(), Body.empty());
    request.version().ifPresent(get::select);
    get.route(request.path());
    return get;
  }
}
