package org.martlet.proxyserver.s3;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.VersionId;
import org.martlet.proxyserver.front.ExpiryHeaders;
import org.martlet.proxyserver.s3.body.UploadBody;
import org.martlet.proxyserver.s3.encryption.EncryptionHeaders;
import org.martlet.proxyserver.s3.encryption.EncryptionOffer;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.lifecycle.LifecycleHeaders;
import org.martlet.proxyserver.s3.lock.LockFields;
import org.martlet.proxyserver.s3.tags.TagRules;
import org.martlet.proxyserver.s3.version.VersionIds;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.container.DeletedContainerFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.object.ObjectVersions;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.seal.Encryption;

/// PutObject and DeleteObject.
final class ObjectWrites {
  private static final String ENCODING = "Content-Encoding";
  static final String STORAGE_CLASS = "x-amz-storage-class";

  private final Objects objects;
  private final ObjectAccess access;
  private final ObjectVersions versions;
  private final AclRequests acls;
  private final EncryptionOffer offer;
  private final LifecycleHeaders lifecycle;
  private final int maxKeyBytes;

  /// @param maxKeyBytes the longest key, in bytes of UTF-8
  ObjectWrites(
      Objects objects,
      ObjectAccess access,
      ObjectVersions versions,
      AclRequests acls,
      EncryptionOffer offer,
      LifecycleHeaders lifecycle,
      int maxKeyBytes) {
    this.objects = objects;
    this.access = access;
    this.versions = versions;
    this.acls = acls;
    this.offer = offer;
    this.lifecycle = lifecycle;
    this.maxKeyBytes = maxKeyBytes;
  }

  Response put(S3Request request) throws InterruptedException {
    ObjectPath path = target(request);
    Encryption wanted = encryption(request);
    mustTellLength(request);
    Headers attributes = ObjectFields.stored(request.headers());
    if (request.signed().form().isFramed()) {
      removeFrames(attributes);
    }
    ObjectTags.add(TagRules.ofNewObject(request.headers()), attributes);
    acls.add(request, path, attributes);
    addClass(request, attributes);
    addExpiry(request, attributes);
    UploadBody body = request.body();
    addLock(request, path, attributes);
    if (LockFields.areIn(request.headers()) && !body.hasChecksum()) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "Content-MD5 OR x-amz-checksum- HTTP header is required for Put Object requests with"
              + " Object Lock parameters");
    }
    Objects.Stored stored = store(request, path, attributes, wanted, body);
    Headers answer = Headers.of("ETag", ObjectFields.quoted(stored.etag()));
    VersionIds.show(stored, answer);
    EncryptionHeaders.showChosen(stored.encryption(), answer);
    lifecycle.ofWritten(path, attributes, body.size(), stored.at(), answer);
    Checksum checksum = body.checksums().getFirst();
    answer
        .set(checksum.algorithm().header(), checksum.value())
        .set("x-amz-checksum-type", checksum.type().name());
    return Response.empty(200, answer);
  }

  /// Refuses an upload with neither a length nor chunks. HTTP gives it an empty body, which would
  /// replace the object.
  static void mustTellLength(S3Request request) {
    if (request.context().body().length() == 0 && !request.headers().contains("Content-Length")) {
      throw new S3Exception(
          ErrorCode.MISSING_CONTENT_LENGTH, "Tell the length of the content in Content-Length.");
    }
  }

  private static void removeFrames(Headers attributes) {
    String rest = UploadBody.withoutFrames(attributes.getOr(ENCODING, ""));
    attributes.remove(ENCODING);
    if (!rest.isEmpty()) {
      attributes.set(ENCODING, rest);
    }
  }

  private Objects.Stored store(
      S3Request request, ObjectPath path, Headers attributes, Encryption how, UploadBody body)
      throws InterruptedException {
    try {
      Objects.NewObject wanted =
          new Objects.NewObject(attributes, body.leaveMd5(), body::attributes)
              .encrypted(how)
              .onlyIf(ConditionalWrites.in(request.headers()));
      return objects.write(request.caller(), path, wanted, body);
    } catch (Failure failure) {
      // The problem with the body says more than that it broke off.
      throw body.problem().<RuntimeException>map(problem -> problem).orElse(failure);
    } finally {
      body.free();
    }
  }

  /// Lets a new object ask for the request's storage class.
  static void addClass(S3Request request, Headers attributes) {
    Optional.ofNullable(request.headers().get(STORAGE_CLASS))
        .ifPresent(name -> attributes.set(Attributes.ASKED_CLASS, name));
  }

  /// Gives a new object the expiry in Swift's headers, as Swift's own S3 API does.
  static void addExpiry(S3Request request, Headers attributes) {
    expiry(request).ifPresent(end -> attributes.set(Attributes.DELETE_AT, end));
  }

  static Optional<String> expiry(S3Request request) {
    Headers headers = request.headers();
    return ExpiryHeaders.in(
        headers,
        request.caller().at(),
        (name, text) -> S3Errors.invalidArgument(name, headers.getOr(name, ""), text));
  }

  /// Lets a new object begin with the lock that the request asks for.
  void addLock(S3Request request, ObjectPath path, Headers attributes) {
    LockFields.add(
        request.headers(),
        ObjectLockConfiguration.of(access.containerOf(path)).isPresent(),
        request.caller().at(),
        attributes);
  }

  /// The path to write to. It is checked before the client is asked for the body.
  ObjectPath target(S3Request request) {
    ObjectPath path = request.object();
    checkKey(String.valueOf(path.object()));
    ConditionalWrites.in(request.headers());
    access.writable(request.caller(), path);
    return path;
  }

  private void checkKey(String key) {
    int size = key.getBytes(StandardCharsets.UTF_8).length;
    if (size > maxKeyBytes) {
      throw new S3Exception(ErrorCode.KEY_TOO_LONG)
          .with("Size", size)
          .with("MaxSizeAllowed", maxKeyBytes);
    }
  }

  /// The encryption that a request asks for its new object. Call [#target] first.
  Encryption encryption(S3Request request) {
    BucketEncryption bucket = BucketEncryption.of(access.containerOf(request.object()));
    return offer.forObject(request.headers(), request.customerKey(), bucket);
  }

  Response delete(S3Request request) throws InterruptedException {
    Headers answer = new Headers();
    Optional<WriteCondition> condition = ConditionalWrites.in(request.headers());
    Deleted deleted =
        delete(request, request.caller(), request.object(), request.versionId(), condition)
            .naming(request.arguments().versionId());
    deleted.version.ifPresent(version -> VersionIds.showRemoved(version, answer));
    deleted.marker.ifPresent(marker -> VersionIds.showMarker(marker, answer));
    return Response.empty(204, answer);
  }

  /// The result of a deletion.
  ///
  /// @param version that was removed for good
  /// @param marker the delete marker that was written, or removed
  record Deleted(Optional<String> version, Optional<String> marker) {
    static final Deleted NOTHING = new Deleted(Optional.empty(), Optional.empty());

    /// The same with the id by which the client named the version, if it named one.
    Deleted naming(Optional<String> id) {
      return id.isEmpty() ? this : new Deleted(id, marker.flatMap(own -> id));
    }
  }

  /// Deletes an object, or one version of it. A missing object is no failure, unless a condition
  /// requires it.
  Deleted delete(
      S3Request request,
      S3Caller caller,
      ObjectPath path,
      Optional<String> version,
      Optional<WriteCondition> condition)
      throws InterruptedException {
    // Before the deletion, in which a missing bucket would look like a missing object.
    version.ifPresentOrElse(
        name -> access.removable(caller, path, name), () -> access.deletable(caller, path));
    if (version.isPresent() && condition.isPresent()) {
      throw new S3Exception(
          ErrorCode.NOT_IMPLEMENTED, "Conditions are on the current version, not on a named one.");
    }
    try {
      if (version.isPresent()) {
        boolean bypass = LockFields.passesGovernance(request.headers());

        boolean wasMarker = versions.delete(caller, path, version.get(), bypass);
        return new Deleted(version, version.filter(name -> wasMarker));
      }
      Optional<VersionId> marker = objects.delete(caller, path, condition).marker();
      return new Deleted(Optional.empty(), marker.map(VersionId::toString));
    } catch (DeletedContainerFailure lost) {
      throw lost;
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING && condition.isEmpty()) {
        // A bucket with versions now has a delete marker, although there was nothing to delete.
        return new Deleted(version, version.isPresent() ? Optional.empty() : failure.marker());
      }
      throw failure;
    }
  }
}
