package org.martlet.proxyserver.s3.multipart;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.http.Headers;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.body.UploadBody;
import org.martlet.proxyserver.s3.encryption.EncryptionHeaders;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.lifecycle.LifecycleHeaders;
import org.martlet.proxyserver.s3.version.CopiedObject;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.OpenUpload;
import org.martlet.storageservice.UploadedPart;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectCopy;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.seal.Encryption;

/// Begins and aborts multipart uploads, and stores their parts.
///
/// - Errors: an [S3Exception] for errors of uploads; a [Failure] for all others, as with single
///   objects; the caller's own exception if a right is missing.
/// - Threads: any; blocks.
public final class MultipartUploads {
  private static final Pattern RANGE = Pattern.compile("bytes=([0-9]{1,18})-([0-9]{1,18})");
  private static final Pattern FOUND = Pattern.compile("bytes ([0-9]+)-([0-9]+)/[0-9]+");

  private final Uploads uploads;
  private final Objects objects;
  private final LifecycleHeaders lifecycle;

  /// @param objects with all layers; sources of copied parts are read from them
  public MultipartUploads(Uploads uploads, Objects objects, LifecycleHeaders lifecycle) {
    this.uploads = uploads;
    this.objects = objects;
    this.lifecycle = lifecycle;
  }

  /// CreateMultipartUpload: `POST /bucket/key?uploads`.
  ///
  /// @param headers of the request
  /// @param attributes the attributes that PutObject would store for these headers
  public Response create(
      Caller caller, ObjectPath path, Headers headers, Headers attributes, Encryption encryption)
      throws InterruptedException {
    UploadChecksum checksum = UploadChecksum.asked(headers);
    OpenUpload upload = uploads.begin(caller, path, checksum.addTo(attributes.copy()), encryption);
    XmlWriter document = XmlWriter.answer("InitiateMultipartUploadResult");
    Response answer =
        UploadAnswers.names(document, path).element("UploadId", upload.token().text()).response();
    checksum.answer(headers, answer.headers());
    EncryptionHeaders.showChosen(upload.encryption(), answer.headers());
    lifecycle.ofUpload(upload, answer.headers());
    return answer;
  }

  /// UploadPart: `PUT /bucket/key?partNumber=1&uploadId=...`.
  ///
  /// @param content opens the request's body; computes a checksum by the given algorithm
  public Response uploadPart(
      Caller caller,
      ObjectPath path,
      NamedUpload named,
      int number,
      Function<ChecksumAlgorithm, UploadBody> content)
      throws InterruptedException {
    OpenUpload upload = named.forPart(uploads, caller, path);
    UploadChecksum checksum = UploadChecksum.of(upload.attributes());
    UploadBody body = content.apply(checksum.algorithm());
    UploadedPart part;
    try {
      part =
          uploads.put(
              caller,
              upload,
              number,
              body,
              body.leaveMd5(),
              () -> checksum.ofPart(body.checksums()));
    } catch (Failure failure) {
      throw body.problem().<RuntimeException>map(problem -> problem).orElse(failure);
    } finally {
      body.free();
    }
    Headers answer = Headers.of("ETag", UploadAnswers.quoted(part.etag()));
    body.checksums().stream()
        .findFirst()
        .ifPresent(first -> answer.set(first.algorithm().header(), first.value()));
    EncryptionHeaders.show(upload.encryption(), answer);
    return Response.empty(200, answer);
  }

  /// UploadPartCopy: the same with `x-amz-copy-source`.
  ///
  /// @param conditions on the source, such as `If-Match`
  /// @param range the value of `x-amz-copy-source-range`
  public Response copyPart(
      Caller caller,
      ObjectPath path,
      NamedUpload named,
      int number,
      CopiedObject source,
      Headers conditions,
      Optional<String> range)
      throws InterruptedException {
    Optional<RangeRequest> wanted = range.map(text -> new RangeRequest(checked(text)));
    OpenUpload begun = named.forPart(uploads, caller, path);
    UploadChecksum checksum = UploadChecksum.of(begun.attributes());
    try (ObjectCopy copy = source.open(objects, caller, conditions, wanted);
        UploadBody body = checksum.over(copy.body())) {
      range.ifPresent(text -> mustBeAll(copy.source(), text));
      // Encrypted bytes get at least SSE-S3, even in an upload without encryption.
      boolean isExposed = begun.encryption() instanceof Encryption.None && copy.needsEncryption();
      OpenUpload upload = isExposed ? begun.with(Encryption.SERVER_KEY) : begun;
      UploadedPart part =
          copy.transfer(
              () ->
                  uploads.put(
                      caller,
                      upload,
                      number,
                      body,
                      Optional.empty(),
                      () -> checksum.ofPart(body.checksums())));
      XmlWriter document =
          XmlWriter.answer("CopyPartResult")
              .element("LastModified", UploadAnswers.time(part.modified()))
              .element("ETag", UploadAnswers.quoted(part.etag()));
      Response answer = UploadAnswers.checksum(document, Checksum.of(part.facts())).response();
      EncryptionHeaders.show(upload.encryption(), answer.headers());
      source.show(copy.source().attributes(), answer.headers());
      return answer;
    }
  }

  private static String checked(String range) {
    Matcher match = RANGE.matcher(range);
    if (!match.matches() || Long.parseLong(match.group(1)) > Long.parseLong(match.group(2))) {
      throw S3Errors.invalidArgument(
          "x-amz-copy-source-range",
          range,
          "The x-amz-copy-source-range value must be of the form bytes=first-last where first"
              + " and last are the zero-based offsets of the first and last bytes to copy");
    }
    return range;
  }

  /// Refuses a range that reaches beyond the end. A download would cut it.
  private static void mustBeAll(Found found, String range) {
    Matcher given = FOUND.matcher(found.attributes().getOr("Content-Range", ""));
    Matcher wanted = RANGE.matcher(range);
    boolean isAll =
        found.result() == Found.Result.PART
            && given.matches()
            && wanted.matches()
            && Long.parseLong(given.group(2)) == Long.parseLong(wanted.group(2));
    if (!isAll) {
      throw S3Errors.invalidArgument(
          "x-amz-copy-source-range", range, "The range reaches beyond the end of the source.");
    }
  }

  /// AbortMultipartUpload: `DELETE /bucket/key?uploadId=...`.
  public Response abort(Caller caller, ObjectPath path, String uploadId)
      throws InterruptedException {
    if (!uploads.abort(caller, path, uploadId)) {
      throw UploadQuery.noUpload();
    }
    return Response.empty(204);
  }
}
