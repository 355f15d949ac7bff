package org.martlet.proxyserver.s3;

import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.http.RangeSelection;
import org.martlet.common.http.Response;
import org.martlet.common.mirror.ReplicationStatus;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Selection;
import org.martlet.common.protocol.Versioning;
import org.martlet.proxyserver.s3.answer.AttributesDocument;
import org.martlet.proxyserver.s3.answer.PartsPage;
import org.martlet.proxyserver.s3.encryption.EncryptionErrors;
import org.martlet.proxyserver.s3.encryption.EncryptionHeaders;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.FailedCondition;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.lifecycle.LifecycleHeaders;
import org.martlet.proxyserver.s3.lock.LockFields;
import org.martlet.proxyserver.s3.multipart.PartReads;
import org.martlet.proxyserver.s3.version.VersionIds;
import org.martlet.storageservice.MarkedEtags;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.container.BucketMirrors;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.large.ContentStorage;
import org.martlet.storageservice.large.StaticLargeObjects;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.object.ObjectVersions;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.policy.Action;

/// GetObject, HeadObject and GetObjectAttributes.
final class ObjectReads {

  private final Objects objects;
  private final Function<ObjectPath, Versioning> versioning;
  private final PartReads parts;
  private final PartList list;
  private final LifecycleHeaders lifecycle;
  private final Function<ObjectPath, BucketMirrors> mirrors;

  /// Lists the parts of an object, see [StaticLargeObjects#parts].
  @FunctionalInterface
  interface PartList {
    List<StaticLargeObjects.Part> of(Caller caller, Found whole, int after, int limit)
        throws InterruptedException;
  }

  /// @param versioning whether an object's bucket keeps versions
  ObjectReads(
      Objects objects,
      PartList list,
      Function<ObjectPath, Versioning> versioning,
      LifecycleHeaders lifecycle,
      Function<ObjectPath, BucketMirrors> mirrors) {
    this.objects = objects;
    this.list = list;
    this.versioning = versioning;
    this.lifecycle = lifecycle;
    this.mirrors = mirrors;
    this.parts = new PartReads(objects);
  }

  Response read(S3Request request) throws InterruptedException {
    boolean isHead = request.context().method().equals("HEAD");
    Headers overrides = request.arguments().overrides().headers().get();
    Reading how =
        (isHead ? Reading.head() : Reading.content())
            .with(selection(request))
            .withCustomerKey(request.customerKey());
    OptionalInt part = request.arguments().partNumber();
    Found found =
        part.isPresent()
            ? parts.read(request.caller(), request.object(), how, part.getAsInt())
            : objects.read(request.caller(), request.object(), how);
    if (isHead && part.isEmpty() && found.result() == Found.Result.WHOLE) {
      found = ofRange(request, how, found);
    }
    if (!found.isContent()) {
      return withoutContent(request, found);
    }
    EncryptionErrors.refuseNeedlessKey(how.customerKey(), found);
    Headers headers = ObjectFields.shown(found.attributes());
    EncryptionHeaders.show(ContentStorage.encryptionOf(found), headers);
    VersionIds.show(found.attributes(), versioning.apply(request.object()), headers);
    showRegisters(request, found, headers);
    ReplicationStatus.of(
            mirrors.apply(found.path()).all(), String.valueOf(found.path().object()), found.head())
        .ifPresent(status -> headers.set("x-amz-replication-status", status.name()));
    if (request.versionId().isEmpty()) {
      lifecycle.ofRead(request.object(), found.head(), headers);
    } else {
      LifecycleHeaders.ofVersion(found.attributes(), headers);
    }
    if (found.result() == Found.Result.WHOLE || part.isPresent()) {
      showChecksum(request, found.attributes(), headers);
    }
    String count = found.attributes().get(PartReads.COUNT);
    if (count != null) {
      headers.set("x-amz-mp-parts-count", count);
    }
    overrides.forEach(headers::set);
    int status = found.result() == Found.Result.PART ? 206 : 200;
    if (!isHead) {
      return new Response(status, headers, found.body());
    }
    found.discard();
    String length = found.attributes().get("Content-Length");
    if (length == null) {
      return new Response(status, headers, Body.ofUnknownLength());
    }
    return new Response(status, headers.set("Content-Length", length), Body.empty());
  }

  /// What HeadObject tells about a range: the same as GetObject, without content. The service, like
  /// Swift, ignores ranges without content.
  private static Found ofRange(S3Request request, Reading how, Found whole) {
    Headers attributes = whole.attributes();
    String length = attributes.get("Content-Length");
    boolean isAllowed =
        how.conditions()
            .allowPart(
                MarkedEtags.of(attributes),
                whole.head().lastModified(),
                request.caller().at().getEpochSecond());
    if (length == null || !isAllowed) {
      return whole;
    }
    long size = Long.parseLong(length);
    Found.Result result =
        switch (RangeRequest.select(how.range(), size)) {
          case RangeSelection.Whole all -> Found.Result.WHOLE;
          case RangeSelection.Unsatisfiable none -> {
            attributes.set("Content-Range", "bytes */" + size);
            yield Found.Result.BAD_RANGE;
          }
          case RangeSelection.Parts parts -> {
            ByteRange one = parts.ranges().getFirst();
            attributes.set("Content-Range", one.contentRange(size));
            attributes.set("Content-Length", one.length());
            yield Found.Result.PART;
          }
        };
    return whole.showing(result, attributes, whole.body());
  }

  /// Shows the checksum of what the answer has, whole objects or parts of uploads, and not for
  /// ranges: clients compare it with the content that they get.
  private static void showChecksum(S3Request request, Headers attributes, Headers answer) {
    if (request.headers().getOr("x-amz-checksum-mode", "").equalsIgnoreCase("ENABLED")) {
      Checksum.of(attributes)
          .ifPresent(
              checksum ->
                  answer
                      .set(checksum.algorithm().header(), checksum.value())
                      .set("x-amz-checksum-type", checksum.type().name()));
    }
  }

  /// GetObjectAttributes. It needs two rights: its own, and that to read the object.
  Response attributes(S3Request request) throws InterruptedException {
    Set<String> wanted = AttributesDocument.wanted(request.headers());
    PartsPage page = PartsPage.in(request.headers());

    Reading how =
        Reading.head()
            .withVersion(request.versionId().map(ObjectVersions::id))
            .withCustomerKey(request.customerKey());
    // As at Amazon, it takes both rights.
    objects
        .read(request.caller(), request.object(), how.withPurpose(Action.GET_OBJECT_ATTRIBUTES))
        .discard();
    Found found = objects.read(request.caller(), request.object(), how);
    EncryptionErrors.refuseNeedlessKey(how.customerKey(), found);
    found.discard();
    Headers headers = Headers.of("Content-Type", "application/xml");
    headers.set("Last-Modified", found.attributes().getOr("Last-Modified", ""));
    VersionIds.show(found.attributes(), versioning.apply(request.object()), headers);
    List<StaticLargeObjects.Part> parts =
        AttributesDocument.hasParts(wanted) && page.limit() > 0
            ? list.of(request.caller(), found, page.after(), page.limit() + 1)
            : List.of();
    return new Response(
        200, headers, Body.of(AttributesDocument.of(wanted, found.attributes(), page, parts)));
  }

  /// Adds the headers that do the work of other operations, if the caller may ask for those too.
  private static void showRegisters(S3Request request, Found found, Headers answer) {
    Predicate<Action> maySee =
        action -> request.caller().maySee(action, found, request.versionId());
    LockFields.show(found.attributes(), maySee, answer);
    int tags = ObjectTags.in(found.attributes()).values().size();
    if (tags > 0 && maySee.test(Action.GET_OBJECT_TAGGING)) {
      answer.set("x-amz-tagging-count", tags);
    }
  }

  private static Response withoutContent(S3Request request, Found found) {
    found.discard();
    return switch (found.result()) {
      case UNCHANGED -> {
        // RFC 9110 §13.2.2 compares If-Match first; Swift compares it last.
        String etag = MarkedEtags.of(found.attributes());
        if (Conditions.names(request.headers(), "If-Match", etag) == Conditions.Match.NO) {
          throw S3Errors.preconditionFailed("If-Match");
        }
        yield Response.empty(304, ObjectFields.shown(found.attributes()));
      }
      case CONDITION_FAILED ->
          throw S3Errors.preconditionFailed(FailedCondition.ofChanged(request.headers()));
      case BAD_RANGE -> throw badRange(request, found.attributes());
      case WHOLE, PART -> throw new IllegalStateException("there is content");
    };
  }

  /// Clients that resume a download learn from this error whether they have everything already.
  private static S3Exception badRange(S3Request request, Headers attributes) {
    S3Exception problem =
        new S3Exception(ErrorCode.INVALID_RANGE)
            .with("RangeRequested", request.headers().getOr("Range", ""));
    String all = attributes.getOr("Content-Range", "");
    if (all.startsWith("bytes */")) {
      problem.headers().set("Content-Range", all);
      problem.with("ActualObjectSize", all.substring("bytes */".length()));
    }
    return problem;
  }

  /// Like Amazon, this API sends the whole object if there are several ranges: programs pass on the
  /// content as it comes, and would not expect several parts with headers between them.
  private static Selection selection(S3Request request) {
    return Selection.of(
        request.versionId().map(ObjectVersions::id),
        RangeRequest.in(request.headers()).filter(RangeRequest::isSingle),
        Conditions.in(request.headers()).at(request.context().start()));
  }
}
