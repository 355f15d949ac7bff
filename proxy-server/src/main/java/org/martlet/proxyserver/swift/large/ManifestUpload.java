package org.martlet.proxyserver.swift.large;

import com.google.common.base.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.swift.Failures;
import org.martlet.proxyserver.swift.ManifestCopies;
import org.martlet.proxyserver.swift.ObjectUpload;
import org.martlet.proxyserver.swift.SwiftCaller;
import org.martlet.proxyserver.swift.SyncReceiver;
import org.martlet.proxyserver.swift.bulk.BulkAnswer;
import org.martlet.proxyserver.swift.bulk.BulkAnswer.Failed;
import org.martlet.proxyserver.swift.bulk.BulkForm;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.large.ManifestFormat;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Objects.Stored;

/// Stores manifests after checking that all their segments exist and match.
public final class ManifestUpload implements ManifestCopies {
  /// Memory for an entry and the facts about its segment, without their names, until the manifest
  /// is stored.
  private static final int ENTRY_BYTES = 500;

  /// Longer names are cut in responses.
  private static final int MAX_SHOWN = 4096;

  private static final long LEAST_MEMORY = 64 << 20;

  private final LargeObjects large;

  /// For manifests that are being stored.
  private final ManifestMemory memory;

  /// For manifests that are being shown. It is separate, so that slow readers cannot stop others
  /// from storing.
  private final ManifestMemory shown;

  private final int maxSegments;

  public ManifestUpload(LargeObjects large, LargeObjectConfig config, SharedMemory heap) {
    this.large = large;
    int maxBytes = (int) config.maxManifest().bytes();
    this.maxSegments = config.maxSegments();
    // One user's half has room for the longest manifest; a copy holds it in both forms.
    long stored = (long) ManifestMemory.STORED_FACTOR * maxBytes;
    long copied = stored + maxBytes + (long) ENTRY_BYTES * maxSegments;
    this.memory = new ManifestMemory(maxBytes, heap.pool(Math.max(LEAST_MEMORY, 2 * copied)));
    this.shown = new ManifestMemory(maxBytes, heap.pool(Math.max(LEAST_MEMORY / 2, 2 * stored)));
  }

  /// The outcome of storing a manifest.
  sealed interface Outcome {
    record Made(Stored stored) implements Outcome {}

    /// @param failed the errors, by the names of the pieces
    record Refused(List<Failed> failed) implements Outcome {}
  }

  /// Reads the manifest that a client sends. Close it once it is stored.
  HeldManifest read(RequestContext request) {
    return held(request, request.path(), lease -> lease.read(request.body()));
  }

  /// @param json reads the manifest's text
  private HeldManifest held(
      RequestContext request, ObjectPath path, Function<ManifestMemory.Lease, byte[]> json) {
    ManifestMemory.Lease lease = memory.lease(Payer.of(request.user(), path.account()));
    try {
      AskedManifest asked = new ManifestParser(path, maxSegments).parse(json.apply(lease));
      lease.take((long) ENTRY_BYTES * asked.pieces().size());
      return new HeldManifest(asked, lease);
    } catch (RuntimeException e) {
      lease.close();
      throw e;
    }
  }

  /// See [SyncReceiver.StoredManifests]. The entries are counted while they are parsed.
  public Response withStored(
      RequestContext request, Optional<String> md5, SyncReceiver.StoredManifests.Use use)
      throws InterruptedException {
    try (ManifestMemory.Lease lease =
        memory.lease(Payer.of(request.user(), request.path().account()))) {
      byte[] text = lease.readStored(request.body());
      if (!md5.map(Md5.hex(text)::equals).orElse(true)) {
        throw new ApiException(422);
      }
      List<ManifestEntry> entries = new ArrayList<>();
      try (var rows = ManifestFormat.Entries.ofStranger(text)) {
        for (var entry = rows.next(); entry.isPresent(); entry = rows.next()) {
          lease.take(ENTRY_BYTES);
          entries.add(entry.get());
        }
      } catch (HttpFault e) {
        throw ApiException.badRequest("The body is no manifest in its stored form.");
      }
      return use.of(entries);
    }
  }

  /// Answers `format=raw`: a stored manifest in the form that clients send.
  ///
  /// @param stored closed by this method
  Response asSent(RequestContext request, Headers headers, Body stored) {
    ManifestMemory.Lease lease = shown.lease(Payer.of(request.user(), request.path().account()));
    try {
      LargeObjects.Text raw = LargeObjects.asSent(lease.readStored(stored));
      return new Response(200, headers.copy().set("ETag", raw.etag()), lease.during(raw.body()));
    } catch (RuntimeException e) {
      lease.close();
      throw e;
    } finally {
      stored.close();
    }
  }

  Outcome store(
      RequestContext request, ObjectPath to, AskedManifest asked, Objects.NewObject wanted)
      throws InterruptedException {
    SwiftCaller caller = new SwiftCaller(request);
    LargeObjects.Checked checked = large.check(caller, to, asked.pieces());
    if (checked.problems().isEmpty()) {
      Headers attributes = checked.storage().addTo(wanted.attributes().copy());
      return new Outcome.Made(
          large.write(caller, to, checked.manifest(), wanted.with(attributes, wanted.etag())));
    }
    List<Failed> failed = new ArrayList<>();
    for (LargeObjects.Problem problem :
        checked.problems().stream().limit(ManifestParser.MAX_TOLD).toList()) {
      String name =
          Ascii.truncate(
              PercentCoding.encodePath(asked.names().get(problem.index())), MAX_SHOWN, "...");
      failed.add(new Failed(name, text(request, problem)));
    }
    return new Outcome.Refused(failed);
  }

  private static String text(RequestContext request, LargeObjects.Problem problem) {
    return switch (problem.reason()) {
      case NOT_READ -> status(request, problem.failure());
      case NO_SUCH_RANGE -> "Unsatisfiable Range";
      case EMPTY -> "Too small; each segment must be at least 1 byte.";
      case OTHER_SIZE -> "Size Mismatch";
      case OTHER_ETAG -> "Etag Mismatch";
    };
  }

  private static String status(RequestContext request, Optional<Failure> failure) {
    Failure why = failure.orElseGet(() -> Failure.unavailable("a segment was not checked"));
    return ErrorResponses.statusLine(Failures.inBody(request, why).status());
  }

  /// @param told further headers of the answer
  static Response answer(RequestContext request, Outcome outcome, Headers told) {
    return switch (outcome) {
      case Outcome.Made made -> ObjectUpload.created(quoted(made.stored()), told);
      case Outcome.Refused refused -> refusal(request, refused);
    };
  }

  static Stored quoted(Stored stored) {
    return stored.withEtag('"' + stored.etag() + '"');
  }

  private static Response refusal(RequestContext request, Outcome.Refused refused) {
    BulkForm form = BulkForm.accepted(request.headers()).orElse(BulkForm.TEXT);
    String text =
        BulkAnswer.ofUpload(new LinkedHashMap<>(), 400, "", refused.failed()).failedIn(form);
    return new Response(
        400,
        Headers.of("Content-Type", form.mediaType()),
        Body.of(text.getBytes(StandardCharsets.UTF_8)));
  }

  /// Copies a manifest as if the client had sent it, so its segments are checked again.
  @Override
  public Response copy(
      RequestContext request, ObjectPath to, Objects.NewObject wanted, Found source, Headers told)
      throws InterruptedException {
    try (HeldManifest held =
        held(
            request,
            to,
            lease ->
                lease.readStored(LargeObjects.asSent(lease.readStored(source.body())).body()))) {
      return answer(request, store(request, to, held.asked(), wanted), told);
    }
  }
}
