package org.martlet.proxyserver.s3;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.encryption.EncryptionErrors;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.ConditionFailure;
import org.martlet.storageservice.container.CustomerKeyFailure;
import org.martlet.storageservice.container.DeletedContainerFailure;
import org.martlet.storageservice.container.DigestFailure;
import org.martlet.storageservice.container.EndedUploadFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ImportFailure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.container.MemoryFailure;
import org.martlet.storageservice.container.SegmentFailure;
import org.martlet.storageservice.container.SizeFailure;
import org.martlet.storageservice.container.StorageClassFailure;

/// Turns every failure into an error that clients of S3 expect.
final class ErrorAnswers {
  private ErrorAnswers() {}

  /// @param request its path and id go into the answer
  /// @param domains see [S3Config]
  static Response of(S3Exception problem, RequestContext request, List<String> domains) {
    AuditedErrors.note(problem, request);
    Headers headers = Headers.of("Content-Type", "application/xml");
    problem.headers().forEach(headers::set);
    if (request.method().equals("HEAD")) {
      return new Response(problem.code().status(), headers, Body.empty());
    }
    XmlWriter document =
        XmlWriter.error()
            .element("Code", problem.code().text())
            .element("Message", problem.text())
            .element("Resource", request.rawPath())
            .element("RequestId", request.transactionId())
            .element("HostId", request.transactionId());
    RequestElements.addTo(problem, request, domains);
    problem.details().forEach(document::element);
    return new Response(problem.code().status(), headers, Body.of(document.bytes()));
  }

  /// Translates a failure of the service.
  ///
  /// @param bucketExists whether the requested bucket exists
  static S3Exception of(Failure failure, Optional<ObjectPath> about, boolean bucketExists) {
    return switch (failure) {
      case ConditionFailure unmet -> S3Errors.preconditionFailed(unmet.header());
      case DigestFailure wrong ->
          S3Errors.badMd5(wrong.announced(), HexFormat.of().parseHex(wrong.computed()));
      case SizeFailure large ->
          S3Errors.entityTooLarge(
              ErrorCode.ENTITY_TOO_LARGE.message(), large.size(), large.limit());
      case SegmentFailure segment ->
          new S3Exception(
              ErrorCode.INVALID_REQUEST,
              "A segment of this large object is gone, has changed, or you may not read it.");
      case LostFailure lost -> byKind(lost.asServerError(), about, bucketExists);
      case StorageClassFailure unknown ->
          new S3Exception(ErrorCode.INVALID_STORAGE_CLASS, String.valueOf(unknown.text()))
              .with("StorageClassRequested", unknown.requested());
      case EndedUploadFailure ended -> new S3Exception(ErrorCode.NO_SUCH_UPLOAD);
      case MemoryFailure memory ->
          new S3Exception(ErrorCode.SLOW_DOWN, String.valueOf(memory.text()));
      case ImportFailure early ->
          early.isDelay()
              ? new S3Exception(ErrorCode.SLOW_DOWN, String.valueOf(early.text()))
              : byKind(failure, about, bucketExists);
      case KeyFailure key -> EncryptionErrors.of(key);
      case CustomerKeyFailure key -> EncryptionErrors.of(key);
      case DeletedContainerFailure deleted -> byKind(failure, about, false);
      default -> byKind(failure, about, bucketExists);
    };
  }

  private static S3Exception byKind(
      Failure failure, Optional<ObjectPath> about, boolean bucketExists) {
    String text = failure.text();
    ErrorCode code = code(failure, about, bucketExists);
    S3Exception problem =
        text == null ? new S3Exception(code, failure) : new S3Exception(code, text);
    about.ifPresent(
        path -> {
          String key = path.object();
          if (key != null && code == ErrorCode.NO_SUCH_KEY) {
            problem.with("Key", key);
          } else if (code == ErrorCode.NO_SUCH_BUCKET) {
            problem.with("BucketName", String.valueOf(path.container()));
          }
        });
    return problem;
  }

  private static ErrorCode code(Failure failure, Optional<ObjectPath> about, boolean bucketExists) {
    boolean ofObject = about.filter(path -> path.object() != null).isPresent();
    return switch (failure.kind()) {
      case INVALID -> ErrorCode.INVALID_REQUEST;
      case MISSING -> ofObject && bucketExists ? ErrorCode.NO_SUCH_KEY : ErrorCode.NO_SUCH_BUCKET;
      case GONE -> ErrorCode.NO_SUCH_BUCKET;
      case DENIED -> ErrorCode.ACCESS_DENIED;
      case CONFLICT -> ofObject ? ErrorCode.INVALID_REQUEST : ErrorCode.BUCKET_NOT_EMPTY;
      case CONDITION -> ErrorCode.PRECONDITION_FAILED;
      case RIVAL -> ErrorCode.CONDITIONAL_REQUEST_CONFLICT;
      case TOO_LARGE -> ErrorCode.ENTITY_TOO_LARGE;
      case OVER_QUOTA -> ErrorCode.QUOTA_EXCEEDED;
      case WRONG_DIGEST -> ErrorCode.BAD_DIGEST;
      case CLIENT_TOO_SLOW -> ErrorCode.REQUEST_TIMEOUT;
      case CLIENT_GONE -> ErrorCode.INCOMPLETE_BODY;
      case UNAVAILABLE -> ErrorCode.SERVICE_UNAVAILABLE;
      case FULL -> ErrorCode.INSUFFICIENT_STORAGE;
    };
  }

  /// Translates the reason why the client's body broke off.
  static S3Exception of(HttpFault.Kind fault) {
    return new S3Exception(
        switch (fault) {
          case TIMEOUT -> ErrorCode.REQUEST_TIMEOUT;
          case TOO_LARGE -> ErrorCode.ENTITY_TOO_LARGE;
          case PROTOCOL, CLOSED, CONNECT, ABORTED -> ErrorCode.INCOMPLETE_BODY;
          case EXHAUSTED -> ErrorCode.SLOW_DOWN;
        },
        new HttpFault(fault, "the client's body cannot be read: " + fault));
  }
}
