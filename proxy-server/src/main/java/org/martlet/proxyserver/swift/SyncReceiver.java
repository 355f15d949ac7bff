package org.martlet.proxyserver.swift;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.RequestFlags;
import org.martlet.remote.sync.SyncedContainer;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Symlink;
import org.martlet.storageservice.sync.SyncedWrites;

/// Answers the requests that [SyncAuthentication] has accepted. They always mean the object as it
/// is stored, and follow no link or manifest.
public record SyncReceiver(SyncedWrites writes, StoredManifests manifests, Constraints constraints)
    implements Filter.Next {

  private static final Reading STORED =
      Reading.head()
          .asStored(Reading.Reference.SYMLINK)
          .asStored(Reading.Reference.MANIFEST)
          .withoutCustomerKey();

  /// Reads a request's body as a manifest in its stored form, within the memory for manifests.
  @FunctionalInterface
  public interface StoredManifests {
    /// @param md5 that the body must have
    Response with(RequestContext request, Optional<String> md5, Use use)
        throws InterruptedException;

    @FunctionalInterface
    interface Use {
      Response of(List<ManifestEntry> entries) throws InterruptedException;
    }
  }

  @Override
  public Response handle(RequestContext request) throws InterruptedException {
    return switch (request.method()) {
      case "HEAD" -> head(request);
      case "PUT" -> put(request, clockOfChange(request));
      case "DELETE" -> delete(request, clockOfChange(request));
      default -> throw new ApiException(405, null, Headers.of("Allow", "DELETE, HEAD, PUT"));
    };
  }

  private static Timestamp clockOfChange(RequestContext request) {
    if (!request.received().rawQuery().isEmpty()
        || Stream.of("X-Copy-From", "If-Match", "If-None-Match")
            .anyMatch(request.headers()::contains)) {
      throw ApiException.badRequest(
          "A change by container sync has no query, condition or source of a copy.");
    }
    return clock("X-Timestamp", SyncAuthentication.timestamp(request));
  }

  private static Timestamp clock(String header, String text) {
    try {
      return Timestamp.parse(text);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(header + " must be a number of seconds since 1970.");
    }
  }

  /// A lost object counts as missing, so that the sender's verification names it, and its resync
  /// sends it again.
  private Response head(RequestContext request) throws InterruptedException {
    Caller caller = new SwiftCaller(request);
    try {
      Found found = writes.objects().read(caller, request.path(), STORED);
      found.discard();
      return writes.isLost(caller, request.path())
          ? ErrorResponses.of(404)
          : ObjectController.forClient(request, found);
    } catch (LostFailure lost) {
      return ErrorResponses.of(404);
    }
  }

  private Response put(RequestContext request, Timestamp at) throws InterruptedException {
    ObjectPath path = request.path();
    constraints.checkNames(path);
    Headers headers = request.headers();
    boolean isManifest = RequestFlags.isTrue(headers, Attributes.SLO_FLAG);
    headers.remove(Attributes.SLO_FLAG);
    Optional<Symlink> link = SymlinkHeaders.synced(headers, path);
    NewObject wanted =
        new SwiftEncryption(writes.access())
            .ofSync(
                RequestFlags.isTrue(headers, SyncedContainer.ENCRYPTED),
                path,
                ObjectUpload.wanted(request, constraints.ofBothApis(), link));
    Caller caller = new SwiftCaller(request);
    if (link.isPresent()) {
      ObjectController.refuseBody(request, SymlinkHeaders.NO_BODY);
      return created(writes.put(caller, path, at, wanted, Body.empty()));
    }
    String written = headers.get(SyncedContainer.BODY_TIMESTAMP);
    if (written != null) {
      writes.post(
          caller, path, at, clock(SyncedContainer.BODY_TIMESTAMP, written), wanted, isManifest);
    }
    if (isManifest) {
      return manifests.with(
          request,
          wanted.etag(),
          entries -> created(writes.put(caller, path, at, wanted, entries)));
    }
    Optional<Stored> stored = writes.put(caller, path, at, wanted, request.body());
    if (stored.isEmpty() && !headers.contains("Expect")) {
      skip(request.body());
    }
    return created(stored);
  }

  /// Swift's daemon reads no response before it has sent all, and would try again for ever.
  private void skip(Body body) {
    BlockingBody source = new BlockingBody(body);
    try {
      for (long left = constraints.maxFileSize().bytes(), size = 1;
          left > 0 && size > 0;
          left -= size) {
        Chunk chunk = source.read();
        size = chunk.size();
        chunk.release();
      }
    } catch (HttpFault gone) {
      throw new ApiException(499);
    }
  }

  private static Response created(Optional<Stored> stored) {
    return stored
        .map(made -> ObjectUpload.created(made, new Headers()))
        .orElseGet(() -> ErrorResponses.of(202));
  }

  private Response delete(RequestContext request, Timestamp at) throws InterruptedException {
    return ErrorResponses.of(
        writes.delete(new SwiftCaller(request), request.path(), at) ? 204 : 409);
  }
}
