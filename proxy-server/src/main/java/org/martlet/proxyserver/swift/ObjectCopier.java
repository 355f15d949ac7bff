package org.martlet.proxyserver.swift;

import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.RequestFlags;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.object.Audience;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectCopy;
import org.martlet.storageservice.object.ObjectCopy.Carried;
import org.martlet.storageservice.object.ObjectEffects;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Symlink;
import org.martlet.storageservice.seal.Encryption;

/// Copies objects within the cluster: COPY, and PUT with X-Copy-From.
///
/// The newest copy of the source is read; version, part, range and conditions in the request
/// apply to it. The copy keeps all of the source's attributes, except those that the request
/// replaces. With X-Fresh-Metadata it keeps only the content type and system metadata.
final class ObjectCopier {
  private static final String NOT_MORE_PUBLIC = "X-If-Not-More-Public";

  private final Objects objects;
  private final ObjectAccess access;
  private final Constraints constraints;
  private final ManifestCopies manifests;
  private final SwiftEncryption encryption;

  /// @param manifests copies the manifests of static large objects
  ObjectCopier(
      Objects objects, ObjectAccess access, Constraints constraints, ManifestCopies manifests) {
    this.objects = objects;
    this.access = access;
    this.constraints = constraints;
    this.manifests = manifests;
    this.encryption = new SwiftEncryption(access);
  }

  /// COPY: the path is the source, the headers name the destination.
  Response copy(RequestContext request) throws InterruptedException {
    ObjectPath to = destination(request.path(), request.headers());
    constraints.checkNames(to);
    return copy(request, request.path(), to);
  }

  static ObjectPath destination(ObjectPath from, Headers headers) {
    String destination = headers.getOr("Destination", "");
    if (destination.isEmpty()) {
      throw new ApiException(412, "Destination header required");
    }
    return objectPath(account(from, headers, "Destination-Account"), destination, "Destination");
  }

  /// PUT: the path is the destination, the headers name the source.
  Response putFrom(RequestContext request) throws InterruptedException {
    return copy(request, source(request.path(), request.headers()), request.path());
  }

  static ObjectPath source(ObjectPath to, Headers headers) {
    return objectPath(
        account(to, headers, "X-Copy-From-Account"),
        headers.getOr("X-Copy-From", ""),
        "X-Copy-From");
  }

  private Response copy(RequestContext request, ObjectPath from, ObjectPath to)
      throws InterruptedException {
    ObjectController.refuseBody(request, "Copy requests require a zero byte body");
    constraints.checkMetadata(Constraints.Target.OBJECT, request.headers());
    Reading how = ObjectController.reading(request);
    try (ObjectCopy copy = ObjectCopy.of(objects, new SwiftCaller(request), from, how)) {
      return copy.source().isContent()
          ? write(request, from, to, copy)
          : ObjectController.refused(copy.source(), from);
    }
  }

  private Response write(RequestContext request, ObjectPath from, ObjectPath to, ObjectCopy copy)
      throws InterruptedException {
    Found source = copy.source();
    long length = source.body().length();
    if (copy.isManifest() && source.result() == Found.Result.PART) {
      throw ApiException.badRequest("A manifest is copied whole or not at all.");
    }
    Set<Carried> carried = isFresh(request) ? Set.of() : Set.of(Carried.METADATA);
    Objects.NewObject wanted =
        encryption.ofCopy(copy, to, copy.newObject(carried, given(request, to)));
    long expiry = ContainerInfo.number(wanted.attributes(), "X-Delete-At");
    if (expiry > 0 && expiry <= request.start().getEpochSecond()) {
      throw ApiException.badRequest(
          "The source has expired: give the copy an X-Delete-After, or X-Fresh-Metadata.");
    }
    link(request, to, wanted.attributes(), length);
    StoredHeaders.addClass(request.headers(), wanted.attributes());
    constraints.checkMetadata(Constraints.Target.OBJECT, wanted.attributes());
    if (RequestFlags.isTrue(request.headers(), NOT_MORE_PUBLIC)) {
      mustNotPublish(request, source, to, wanted.attributes());
    }
    // The console copies a larger object in parts, and relies on the check above.
    if (length < 0 || length > constraints.maxFileSize().bytes()) {
      throw new ApiException(413);
    }
    mustAllowEncryption(request, to, wanted);
    if (!from.account().equals(to.account())
        || !String.valueOf(from.container()).equals(to.container())) {
      ObjectCopy.mustNotStayClear(source, access.writable(new SwiftCaller(request), to));
    }
    Headers told = answerHeaders(from, source.attributes(), wanted.attributes());
    if (!copy.isManifest()) {
      return ObjectUpload.created(copy.store(to, wanted), told);
    }
    Response response = manifests.copy(request, to, wanted, source, told);
    if (response.status() == 201) {
      copy.noteCopy();
    }
    return response;
  }

  /// No header tells a policy about the encryption that a copy keeps.
  private void mustAllowEncryption(RequestContext request, ObjectPath to, Objects.NewObject copy) {
    if (!(copy.encryption() instanceof Encryption.ByDefault)) {
      SwiftCaller caller = new SwiftCaller(request);
      ContainerInfo container = access.writable(caller, to);
      ObjectEffects.keeping(access.ofWrite(to, copy.attributes(), container), copy.encryption())
          .forEach(effect -> caller.must(effect, container));
    }
  }

  private void mustNotPublish(RequestContext request, Found source, ObjectPath to, Headers kept) {
    Audience now =
        Audience.of(access.containerOf(source.path()), source.path(), source.attributes());
    if (Audience.of(access.writable(new SwiftCaller(request), to), to, kept).exceeds(now)) {
      throw new ApiException(412, "The copy would be more public than its source.");
    }
  }

  /// Makes the copy a link if the source is one, or if the request's headers ask for one. Each of
  /// them replaces only the same fact of the source: target, account or ETag.
  private static void link(RequestContext request, ObjectPath to, Headers kept, long length) {
    Headers described = new Headers();
    if (!isFresh(request) || !request.headers().contains(SymlinkHeaders.TARGET)) {
      Symlink.of(kept).ifPresent(link -> link.showIn(described));
    }
    request.headers().forEach(described::set);
    Optional<Symlink> link = SymlinkHeaders.asked(described, to);
    if (link.isPresent() && length > 0) {
      throw ApiException.badRequest(SymlinkHeaders.NO_BODY);
    }
    link.ifPresent(asked -> asked.addTo(kept));
  }

  private static boolean isFresh(RequestContext request) {
    return RequestFlags.isTrue(request.headers(), "X-Fresh-Metadata");
  }

  /// The attributes that the request sets. The content type is guessed only if it asks for that.
  private static Headers given(RequestContext request, ObjectPath to) {
    return RequestFlags.isTrue(request.headers(), "X-Detect-Content-Type")
            || !request.headers().getOr("Content-Type", "").isEmpty()
        ? StoredHeaders.ofPut(request.headers(), ObjectController.name(to), request.start())
        : StoredHeaders.ofPost(request.headers(), request.start());
  }

  private static Headers answerHeaders(ObjectPath from, Headers source, Headers kept) {
    Headers headers =
        Headers.of(
            "X-Copied-From-Account", PercentCoding.encodePath(from.account()),
            "X-Copied-From",
                PercentCoding.encodePath(from.container() + "/" + ObjectController.name(from)));
    String modified = source.get("Last-Modified");
    if (modified != null) {
      headers.set("X-Copied-From-Last-Modified", modified);
    }
    kept.forEach(
        (name, value) -> {
          String lower = FieldName.lower(name);
          if (lower.startsWith("x-object-meta-") || lower.equals("x-delete-at")) {
            headers.set(name, value);
          }
        });
    return headers;
  }

  private static String account(ObjectPath requested, Headers headers, String header) {
    String encoded = headers.getOr(header, "");
    if (encoded.isEmpty()) {
      return requested.account();
    }
    String account = PercentCoding.decodeName(encoded).orElse("");
    if (account.isEmpty() || account.indexOf('/') >= 0) {
      throw new ApiException(412, "Account name cannot contain slashes");
    }
    return account;
  }

  static ObjectPath objectPath(String account, String encoded, String header) {
    String name = PercentCoding.decodeName(encoded).orElse("");
    String path = name.startsWith("/") ? name.substring(1) : name;
    int slash = path.indexOf('/');
    if (slash <= 0 || slash + 1 == path.length()) {
      throw new ApiException(
          412, header + " header must be of the form <container name>/<object name>");
    }
    return ObjectPath.object(account, path.substring(0, slash), path.substring(slash + 1));
  }
}
