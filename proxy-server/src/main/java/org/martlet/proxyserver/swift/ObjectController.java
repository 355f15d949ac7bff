package org.martlet.proxyserver.swift;

import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Selection;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.RequestFlags;
import org.martlet.storageservice.container.CustomerKeyFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Consistency;
import org.martlet.storageservice.object.Reading.Reference;
import org.martlet.storageservice.object.Symlink;
import org.martlet.storageservice.object.WriteCondition;

/// Answers requests to objects.
public final class ObjectController implements Controller {
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "PUT", "POST", "DELETE", "COPY");

  private final Objects objects;
  private final ObjectAccess access;
  private final Constraints constraints;
  private final ObjectCopier copier;
  private final SwiftEncryption encryption;

  /// @param manifests copies the manifests of static large objects
  public ObjectController(
      Objects objects, ObjectAccess access, Constraints constraints, ManifestCopies manifests) {
    this.objects = objects;
    this.access = access;
    this.constraints = constraints;
    this.encryption = new SwiftEncryption(access);
    this.copier = new ObjectCopier(objects, access, constraints, manifests);
  }

  @Override
  public Set<String> methods() {
    return METHODS;
  }

  @Override
  public Response handle(RequestContext request) throws InterruptedException {
    return switch (request.method()) {
      case "PUT" ->
          request.headers().getOr("X-Copy-From", "").isEmpty()
              ? put(request)
              : copier.putFrom(request);
      case "COPY" -> copier.copy(request);
      case "POST" -> post(request);
      case "DELETE" -> delete(request);
      default -> read(request);
    };
  }

  private Response read(RequestContext request) throws InterruptedException {
    try {
      return read(request, reading(request));
    } catch (KeyFailure | CustomerKeyFailure locked) {
      // `swift delete` looks for segments so. A key that may come back stays an error: a client
      // could take the metadata for empty, and POST that.
      boolean precedesDeletion =
          locked instanceof CustomerKeyFailure
              && request.method().equals("HEAD")
              && SymlinkHeaders.wantsLink(request);
      if (!DetailHeaders.areWanted(request) && !precedesDeletion) {
        throw locked;
      }
      // What is stored in the clear is enough to tag, lock or delete the object.
      Response clear = read(request, reading(request).withoutKeys());
      clear.headers().remove("ETag");
      Failures.showKeyProblem(locked, clear.headers());
      return clear;
    }
  }

  private Response read(RequestContext request, Reading how) throws InterruptedException {
    Found found = objects.read(new SwiftCaller(request), request.path(), how);
    Response answer = forClient(request, found);
    if (DetailHeaders.areWanted(request) && found.isContent()) {
      DetailHeaders.show(request, access.containerOf(found.path()), found, answer.headers());
    }
    return answer;
  }

  static Reading reading(RequestContext request) {
    Headers headers = request.headers();
    return Reading.content()
        .withBody(!request.method().equals("HEAD"))
        .with(
            Selection.of(
                request.version(),
                RangeRequest.in(headers),
                Conditions.in(headers).at(request.start())))
        .with(RequestFlags.isTrue(headers, "X-Newest") ? Consistency.NEWEST : Consistency.MAJORITY)
        .resolving(Reference.MANIFEST, !wantsManifest(request))
        .resolving(Reference.SYMLINK, !SymlinkHeaders.wantsLink(request))
        .withPart(part(request));
  }

  /// The requested part of a large object; 0 if the request names none, negative for an invalid
  /// number.
  private static int part(RequestContext request) {
    String number = request.query().get("part-number").orElse("");
    if (number.isEmpty()) {
      return 0;
    }
    boolean isNumber = number.length() < 10 && number.chars().allMatch(c -> c >= '0' && c <= '9');
    int part = isNumber ? Integer.parseInt(number) : 0;
    return part == 0 ? -1 : part;
  }

  /// Whether the request is for a large object's stored manifest, not for its content.
  static boolean wantsManifest(RequestContext request) {
    return request.query().get("multipart-manifest").filter("get"::equals).isPresent();
  }

  static Response forClient(RequestContext request, Found found) {
    int status = status(found);
    if (!found.isContent()) {
      found.discard();
      return refused(found, request.path());
    }
    Headers headers = ClientHeaders.of(found.attributes());
    SymlinkHeaders.show(found, request.path(), headers);
    if (request.method().equals("HEAD")) {
      found.discard();
      String length = found.attributes().get("Content-Length");
      if (length == null) {
        return new Response(status, headers, Body.ofUnknownLength());
      }
      headers.set("Content-Length", length);
      return new Response(status, headers, Body.empty());
    }
    return new Response(status, headers, found.body());
  }

  private static int status(Found found) {
    return switch (found.result()) {
      case WHOLE -> 200;
      case PART -> 206;
      case UNCHANGED -> 304;
      case CONDITION_FAILED -> 412;
      case BAD_RANGE -> 416;
    };
  }

  /// The answer if an object exists, but a condition or a range of the request does not fit.
  ///
  /// @param asked the name that the client used
  static Response refused(Found found, ObjectPath asked) {
    int status = status(found);
    Headers headers = ClientHeaders.of(found.attributes());
    SymlinkHeaders.show(found, asked, headers);
    Response text = ErrorResponses.of(status);
    text.headers().forEach(headers::set);
    return new Response(status, headers, text.body());
  }

  private Response put(RequestContext request) throws InterruptedException {
    Optional<Symlink> link = SymlinkHeaders.asked(request.headers(), request.path());
    if (link.isPresent()) {
      refuseBody(request, SymlinkHeaders.NO_BODY);
    }
    SwiftCaller caller = new SwiftCaller(request);
    access.writable(caller, request.path());
    Objects.NewObject wanted =
        encryption.ofUpload(request.path(), ObjectUpload.wanted(request, constraints, link));
    Body body = link.isEmpty() ? request.body() : Body.empty();
    return ObjectUpload.created(objects.write(caller, request.path(), wanted, body), new Headers());
  }

  /// @throws ApiException 400 with this text if the client sends a body
  static void refuseBody(RequestContext request, String text) throws InterruptedException {
    long length = request.body().length();
    if (length < 0) {
      Chunk chunk = first(request.body());
      length = chunk.size();
      chunk.release();
    }
    if (length > 0) {
      throw ApiException.badRequest(text);
    }
  }

  private static Chunk first(Body body) throws InterruptedException {
    try {
      return new BlockingBody(body).read();
    } catch (HttpFault fault) {
      throw new ApiException(fault.kind() == HttpFault.Kind.TIMEOUT ? 408 : 499);
    }
  }

  private Response post(RequestContext request) throws InterruptedException {
    SymlinkHeaders.refuseTarget(request.headers());
    SwiftCaller caller = new SwiftCaller(request);
    access.writable(caller, request.path());
    constraints.checkMetadata(Constraints.Target.OBJECT, request.headers());
    Objects.Changed changed =
        objects.updateMetadata(
            caller, request.path(), StoredHeaders.ofPost(request.headers(), request.start()));
    Optional<Symlink> link = Symlink.of(changed.attributes());
    return link.isPresent()
        ? SymlinkHeaders.sendOn(link.get(), request.path())
        : ErrorResponses.of(202);
  }

  private Response delete(RequestContext request) throws InterruptedException {
    Optional<WriteCondition> condition = ConditionHeaders.ofDeletion(request.headers());
    Objects.Deleted deleted;
    try {
      deleted = objects.delete(new SwiftCaller(request), request.path(), condition);
    } catch (Failure failure) {
      throw VersionController.namingMarker(failure);
    }
    Response answer = ErrorResponses.of(204);
    deleted
        .marker()
        .filter(marker -> !marker.isNull())
        .ifPresent(marker -> answer.headers().set(VersionController.VERSION, marker.toString()));
    return answer;
  }

  static String name(ObjectPath path) {
    String object = path.object();
    return object == null ? "" : object;
  }
}
