package org.martlet.proxyserver.s3;

import java.util.Optional;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.answer.SlowAnswers;
import org.martlet.proxyserver.s3.encryption.EncryptionOffer;
import org.martlet.proxyserver.s3.lifecycle.LifecycleHeaders;
import org.martlet.proxyserver.s3.multipart.MultipartUploads;
import org.martlet.proxyserver.s3.multipart.NamedUpload;
import org.martlet.proxyserver.s3.multipart.PartsQuery;
import org.martlet.proxyserver.s3.multipart.UploadCompletion;
import org.martlet.proxyserver.s3.multipart.UploadCondition;
import org.martlet.proxyserver.s3.multipart.UploadLists;
import org.martlet.proxyserver.s3.multipart.UploadsQuery;
import org.martlet.proxyserver.s3.operation.S3Limits;
import org.martlet.proxyserver.s3.tags.TagRules;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.seal.Encryption;

/// Handles the requests of multipart uploads.
final class MultipartRequests {
  /// The most parts. One with its ETag and a SHA-512 takes 210 bytes, without white space.
  private static final int MAX_PART_LIST = S3Limits.PARTS * 768;

  private final MultipartUploads uploads;
  private final UploadCompletion completion;
  private final UploadLists lists;
  private final ObjectWrites writes;
  private final EncryptionOffer offer;
  private final AclRequests acls;
  private final SlowAnswers answers;

  MultipartRequests(
      S3Api.Services services,
      ObjectWrites writes,
      EncryptionOffer offer,
      AclRequests acls,
      SlowAnswers answers,
      LifecycleHeaders lifecycle) {
    this.uploads = new MultipartUploads(services.uploads(), services.layers().objects(), lifecycle);
    this.completion =
        new UploadCompletion(services.uploads(), answers, S3Limits.LEAST_PART, lifecycle);
    this.lists = new UploadLists(services.uploads(), lifecycle);
    this.writes = writes;
    this.offer = offer;
    this.acls = acls;
    this.answers = answers;
  }

  Response create(S3Request request) throws InterruptedException {
    ObjectPath path = writes.target(request);
    Encryption encryption = writes.encryption(request);
    Headers attributes = ObjectFields.stored(request.headers());
    ObjectTags.add(TagRules.ofNewObject(request.headers()), attributes);
    acls.add(request, path, attributes);
    ObjectWrites.addClass(request, attributes);
    ObjectWrites.addExpiry(request, attributes);
    writes.addLock(request, path, attributes);
    ConditionalWrites.in(request.headers())
        .ifPresent(condition -> UploadCondition.addTo(attributes, condition));
    return uploads.create(request.caller(), path, request.headers(), attributes, encryption);
  }

  Response part(S3Request request) throws InterruptedException {
    ObjectWrites.mustTellLength(request);
    return uploads.uploadPart(
        request.caller(), request.object(), ofPart(request), partNumber(request), request::body);
  }

  Response copyPart(S3Request request) throws InterruptedException {
    return answers.answer(request.caller(), () -> copied(request));
  }

  private Response copied(S3Request request) throws InterruptedException {
    return uploads.copyPart(
        request.caller(),
        request.object(),
        ofPart(request),
        partNumber(request),
        CopyObject.source(request),
        CopyObject.conditions(request),
        Optional.ofNullable(request.headers().get(CopyObject.SOURCE + "-range")));
  }

  Response complete(S3Request request) throws InterruptedException {
    String host = request.headers().getOr("Host", "");
    String location =
        request.context().scheme() + "://" + host + PercentCoding.encodePath(path(request));
    return completion.complete(
        request.caller(),
        request.object(),
        named(request),
        request.headers(),
        new UploadCompletion.Wishes(
            ConditionalWrites.in(request.headers()), ObjectWrites.expiry(request)),
        () -> document(request),
        location);
  }

  /// The checksums in the request's headers are the object's, not the document's.
  private static byte[] document(S3Request request) {
    Headers ofDocument = new Headers();
    request
        .headers()
        .forEach(
            (name, value) -> {
              if (!FieldName.lower(name).startsWith("x-amz-checksum-")) {
                ofDocument.add(name, value);
              }
            });
    return request.body(ofDocument).readAll(MAX_PART_LIST);
  }

  private static NamedUpload named(S3Request request) {
    return new NamedUpload(uploadId(request), request.customerKey(), Encryption.BY_DEFAULT);
  }

  private NamedUpload ofPart(S3Request request) {
    return new NamedUpload(
        uploadId(request), request.customerKey(), offer.forPart(request.headers()));
  }

  private static String uploadId(S3Request request) {
    return request.arguments().uploadId().orElseThrow();
  }

  private static int partNumber(S3Request request) {
    return request.arguments().partNumber().orElseThrow();
  }

  private static String path(S3Request request) {
    String key = "/" + request.address().key().orElseThrow();
    return request.address().isInHost()
        ? key
        : "/" + request.address().bucket().orElseThrow() + key;
  }

  Response abort(S3Request request) throws InterruptedException {
    return uploads.abort(request.caller(), request.object(), uploadId(request));
  }

  Response parts(S3Request request) throws InterruptedException {
    return lists.parts(
        request.caller(), request.object(), named(request), request.query(PartsQuery.class));
  }

  Response open(S3Request request) throws InterruptedException {
    return lists.uploads(request.caller(), request.bucket(), request.query(UploadsQuery.class));
  }
}
