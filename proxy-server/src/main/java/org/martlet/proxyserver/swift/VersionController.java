package org.martlet.proxyserver.swift;

import java.io.IOException;
import java.util.Set;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Versioning;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.Archive;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.copy.ForeignIds;
import org.martlet.storageservice.object.ObjectVersions;

/// Answers requests to objects whose container keeps versions, and passes all others on to another
/// controller.
public final class VersionController implements Controller {
  static final String VERSION = "X-Object-Version-Id";
  private static final Set<String> READING = Set.of("GET", "HEAD");
  private static final String NO_BODY = "PUT version-id requests require a zero byte body";
  private static final String CURRENT = "X-Object-Current-Version-Id";

  private final Controller objects;
  private final ObjectVersions versions;
  private final ForeignIds ids;

  /// @param objects answers all requests that concern no version
  public VersionController(Controller objects, ObjectVersions versions, ForeignIds ids) {
    this.objects = objects;
    this.versions = versions;
    this.ids = ids;
  }

  @Override
  public Set<String> methods() {
    return objects.methods();
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    String version = request.query().get("version-id").orElse("");
    boolean isKept = versions.of(request.path()) != Versioning.NEVER;
    if (version.isEmpty()) {
      return isKept && READING.contains(request.method())
          ? read(request, version)
          : objects.handle(request);
    }
    if (request.method().equals("POST")) {
      throw ApiException.badRequest("POST to a specific version is not allowed");
    }
    if (request.method().equals("PUT") && !request.headers().getOr("X-Copy-From", "").isEmpty()) {
      // The version is the source's, whether or not the destination keeps versions.
      return copy(request, version);
    }
    return isKept ? ofVersion(request, version) : ofOnlyOne(request, version);
  }

  /// Answers for a container without versions, in which the only version is `null`.
  private Response ofOnlyOne(RequestContext request, String version)
      throws IOException, InterruptedException {
    boolean isPut = request.method().equals("PUT");
    if (isPut && version.equals(ObjectVersions.UNVERSIONED)) {
      ObjectController.refuseBody(request, NO_BODY);
    }
    if (isPut || !version.equals(ObjectVersions.UNVERSIONED)) {
      throw ApiException.badRequest(
          "version-aware operations require that the container is versioned");
    }
    return switch (request.method()) {
      case "GET", "HEAD" -> read(request, version);
      case "COPY" -> copy(request, version);
      default -> {
        versions.mustBeRemovable(new SwiftCaller(request), request.path(), version);
        yield objects.handle(request);
      }
    };
  }

  private Response ofVersion(RequestContext request, String version)
      throws IOException, InterruptedException {
    return switch (request.method()) {
      case "GET", "HEAD" -> read(request, version);
      case "COPY" -> copy(request, version);
      case "PUT" -> makeCurrent(request, version);
      case "DELETE" -> delete(request, version);
      default -> objects.handle(request);
    };
  }

  private Response copy(RequestContext request, String version)
      throws IOException, InterruptedException {
    ObjectPath source =
        request.method().equals("PUT")
            ? ObjectCopier.source(request.path(), request.headers())
            : request.path();
    request.select(ObjectVersions.id(own(source, version)));
    Response copied = objects.handle(request);
    copied.headers().set("X-Copied-From-Version-Id", version);
    return copied;
  }

  /// Martlet's id of the version that a client names.
  private String own(ObjectPath object, String named) {
    String version = ids.resolve(object, named);
    if (!isVersion(version)) {
      throw ApiException.badRequest("Invalid version parameter");
    }
    return version;
  }

  /// Whether a text can be the id of a version.
  static boolean isVersion(String text) {
    try {
      return text.equals(ObjectVersions.UNVERSIONED)
          || !Timestamp.parse(text).equals(Timestamp.ZERO);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private Response read(RequestContext request, String version)
      throws IOException, InterruptedException {
    if (!version.isEmpty()) {
      request.select(ObjectVersions.id(own(request.path(), version)));
    }
    try {
      Response answer = objects.handle(request);
      Headers headers = answer.headers().setIfAbsent(VERSION, ObjectVersions.UNVERSIONED);
      if (!version.isEmpty()) {
        headers.set(VERSION, version);
      }
      String found = headers.getOr(VERSION, "");
      if (version.isEmpty() && !found.equals(ObjectVersions.UNVERSIONED)) {
        headers.setIfAbsent(
            "Content-Location",
            SymlinkHeaders.location(request.path()) + "?version-id=" + PercentCoding.encode(found));
      }
      return answer;
    } catch (Failure failure) {
      throw failure.kind() == Failure.Kind.MISSING && version.isEmpty()
          ? naming(ObjectVersions.UNVERSIONED, failure)
          : ofMarker(failure);
    }
  }

  /// The answer to the read of a version. That of a delete marker has the type of its row.
  private static ApiException ofMarker(Failure failure) {
    ApiException answer = namingMarker(failure);
    if (failure.marker().isEmpty()) {
      return answer;
    }
    Headers headers = answer.headers().copy().set("Content-Type", Archive.DELETED);
    return answer.withHeaders(headers);
  }

  /// The answer to a failure, which names the delete marker that was read or written.
  static ApiException namingMarker(Failure failure) {
    return failure
        .marker()
        .map(marker -> naming(marker, failure))
        .orElseGet(() -> Failures.answer(failure));
  }

  private static ApiException naming(String version, Failure failure) {
    ApiException answer = Failures.answer(failure);
    Headers headers = answer.headers().copy().set(VERSION, version);
    return answer.withHeaders(headers);
  }

  private Response makeCurrent(RequestContext request, String version) throws InterruptedException {
    String own = own(request.path(), version);
    ObjectController.refuseBody(request, NO_BODY);
    try {
      Headers found = versions.makeCurrent(new SwiftCaller(request), request.path(), own);
      return Response.empty(
          201,
          Headers.of(
              "ETag",
              found.getOr("ETag", ""),
              "Last-Modified",
              found.getOr("Last-Modified", ""),
              "Content-Type",
              "text/html; charset=UTF-8",
              VERSION,
              version));
    } catch (Failure failure) {
      throw failure.kind() == Failure.Kind.MISSING
          ? new ApiException(404, "The specified version does not exist")
          : failure;
    }
  }

  private Response delete(RequestContext request, String version)
      throws IOException, InterruptedException {
    String own = own(request.path(), version);
    if (request.query().get("multipart-manifest").filter("delete"::equals).isPresent()) {
      request.select(ObjectVersions.id(own));
      return objects.handle(request);
    }
    SwiftCaller caller = new SwiftCaller(request);
    Headers headers = Headers.of(VERSION, version);
    ApiException missing = null;
    try {
      versions.delete(caller, request.path(), own);
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.MISSING) {
        throw failure;
      }
      missing = Failures.answer(failure);
    }
    headers.set(CURRENT, versions.current(caller, request.path()));
    if (missing != null) {
      throw missing.withHeaders(headers);
    }
    Response answer = ErrorResponses.of(204);
    headers.forEach(answer.headers()::set);
    return answer;
  }
}
