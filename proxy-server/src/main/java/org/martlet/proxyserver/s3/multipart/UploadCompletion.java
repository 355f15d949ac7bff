package org.martlet.proxyserver.s3.multipart;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.proxyserver.s3.answer.SlowAnswers;
import org.martlet.proxyserver.s3.encryption.EncryptionHeaders;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.lifecycle.LifecycleHeaders;
import org.martlet.proxyserver.s3.version.VersionIds;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.OpenUpload;
import org.martlet.storageservice.UploadedPart;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.Uploads.Completion;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.seal.Encryption;

/// CompleteMultipartUpload: makes an object of parts. A repeated request gets the same answer, as
/// long as the object exists.
///
/// - Errors, threads: as [MultipartUploads].
public final class UploadCompletion {
  private final Uploads uploads;
  private final SlowAnswers answers;
  private final long leastPart;
  private final LifecycleHeaders lifecycle;

  /// @param leastPart the least size of every part but the last, in bytes
  public UploadCompletion(
      Uploads uploads, SlowAnswers answers, long leastPart, LifecycleHeaders lifecycle) {
    this.uploads = uploads;
    this.answers = answers;
    this.leastPart = leastPart;
    this.lifecycle = lifecycle;
  }

  /// `POST /bucket/key?uploadId=...`
  ///
  /// @param headers of the request
  /// @param document reads the XML with the parts, once the caller's rights are checked
  /// @param location the object's URL, for the answer
  public Response complete(
      Caller caller,
      ObjectPath path,
      NamedUpload named,
      Headers headers,
      Wishes wishes,
      Supplier<byte[]> document,
      String location)
      throws InterruptedException {
    Optional<OpenUpload> upload = named.find(uploads, caller, Action.PUT_OBJECT, path);
    PartList parts = PartList.parse(document.get());
    if (upload.isEmpty()) {
      return answer(again(caller, path, named, parts), path, location);
    }
    OpenUpload wanted = wishes.expiry.map(upload.get()::expiringAt).orElse(upload.get());
    return answers.answer(
        caller,
        () ->
            answer(
                complete(caller, named, wanted, parts, headers, wishes.condition), path, location));
  }

  private static Response answer(Made made, ObjectPath path, String location) {
    XmlWriter document =
        XmlWriter.answer("CompleteMultipartUploadResult").element("Location", location);
    UploadAnswers.names(document, path).element("ETag", UploadAnswers.quoted(made.etag));
    UploadAnswers.checksum(document, made.checksum);
    made.checksum.ifPresent(known -> document.element("ChecksumType", known.type().name()));
    Response answer = document.response();
    made.headers.forEach(answer.headers()::set);
    return answer;
  }

  /// What a completion asks for besides its parts.
  ///
  /// @param condition on the current object
  /// @param expiry replaces the one with which the upload began
  public record Wishes(Optional<WriteCondition> condition, Optional<String> expiry) {}

  /// The result of a completion.
  ///
  /// @param headers for the answer
  private record Made(String etag, Optional<Checksum> checksum, Headers headers) {}

  /// Answers a repeated request: the upload may be complete already, and the first answer lost.
  private Made again(Caller caller, ObjectPath path, NamedUpload named, PartList parts)
      throws InterruptedException {
    Uploads.Finished finished =
        uploads
            .finished(caller, path, named.id())
            .filter(found -> parts.makes(found.etag()))
            .orElseThrow(UploadQuery::noUpload);
    Headers shown = new Headers();
    lifecycle.ofRead(path, ObjectHead.of(finished.attributes()), shown);
    Encryption encryption = named.matched(finished.encryption());
    EncryptionHeaders.show(encryption, shown);
    return new Made(finished.etag(), named.shownChecksum(finished.attributes(), encryption), shown);
  }

  private Made complete(
      Caller caller,
      NamedUpload named,
      OpenUpload upload,
      PartList parts,
      Headers headers,
      Optional<WriteCondition> condition)
      throws InterruptedException {
    UploadChecksum wanted = UploadChecksum.of(upload.attributes());
    if (upload.isLocked() && wanted.isCompared(headers, parts)) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "The upload has SSE-C. To complete it with checksums, send its key, too.");
    }
    AtomicReference<Optional<Checksum>> checksum = new AtomicReference<>(Optional.empty());
    Completion completion =
        uploads.complete(
            caller,
            upload,
            parts.etags(),
            leastPart,
            UploadCondition.of(upload.attributes(), condition),
            stored -> {
              checkSize(stored, headers);
              parts.check(stored, wanted);
              Optional<Checksum> whole = wanted.ofWhole(stored);
              wanted.check(whole, headers);
              checksum.set(upload.isLocked() ? Optional.empty() : whole);
              // Replaces the attribute with which the upload began: the whole has no checksum.
              return whole
                  .map(known -> known.addTo(new Headers()))
                  .orElse(Headers.of(Attributes.CHECKSUM, "none"));
            });
    return switch (completion) {
      case Completion.Done done -> {
        Headers shown = new Headers();
        VersionIds.show(done.stored(), shown);
        EncryptionHeaders.show(done.encryption(), shown);
        lifecycle.ofWritten(
            upload.path(), upload.attributes(), done.size(), done.stored().at(), shown);
        yield new Made(done.etag(), checksum.get(), shown);
      }
      case Completion.Earlier earlier -> again(caller, upload.path(), named, parts);
      case Completion.Missing missing ->
          throw S3Errors.invalidPart(missing.number(), missing.etag());
      case Completion.TooSmall small ->
          throw S3Errors.entityTooSmall(
                  "Only the last part may be smaller than " + leastPart + " bytes.",
                  small.part().size(),
                  leastPart)
              .with("PartNumber", small.part().number())
              .with("ETag", small.part().etag());
    };
  }

  private static void checkSize(List<UploadedPart> parts, Headers headers) {
    long size = parts.stream().mapToLong(UploadedPart::size).sum();
    String expected = headers.getOr("x-amz-mp-object-size", Long.toString(size)).strip();
    if (!expected.equals(Long.toString(size))) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "The parts have " + size + " bytes, but x-amz-mp-object-size says " + expected + ".");
    }
  }
}
