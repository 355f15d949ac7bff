package org.martlet.proxyserver.s3.operation;

import java.util.List;
import java.util.function.Predicate;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;

/// What MinIO's SDKs can put into ordinary requests. Those without which a request would seem to
/// succeed are refused. The others are harmless, and `docs/run/minio.md` names them.
///
/// - Source: minio-go 7.0, minio-py 7.2, minio-java 8.5 and minio-js 8.0.
final class MinioExtensions {
  private static final String REPLICATION =
      "MinIO cannot replicate to this server: use martlet import, or mc mirror.";

  /// A header that is `true`.
  private record Extension(String header, Predicate<S3Operation> counts, String instead) {}

  private static final List<Extension> REFUSED =
      List.of(
          new Extension(
              "x-amz-meta-snowball-auto-extract",
              operation -> operation == S3Operation.PUT_OBJECT,
              "Upload the files one by one, or use extract-archive of the Swift API."),
          new Extension(
              "x-minio-force-delete",
              operation -> operation.deletes() && operation.scope() == Scope.OBJECT,
              "List the keys or versions, and delete each: mc rm --recursive --versions."),
          new Extension(
              "x-minio-extract", S3Operation::isRead, "Download the archive, and unpack it."),
          new Extension("x-minio-source-deletemarker", one -> !one.isRead(), REPLICATION),
          new Extension("x-minio-source-replication-request", one -> !one.isRead(), REPLICATION));

  private MinioExtensions() {}

  /// @throws S3Exception `NotImplemented`
  static void check(S3Operation operation, Headers headers) {
    for (Extension one : REFUSED) {
      if (headers.getOr(one.header, "").equalsIgnoreCase("true") && one.counts.test(operation)) {
        throw new S3Exception(
                ErrorCode.NOT_IMPLEMENTED,
                "MinIO's " + one.header + " is not possible here. " + one.instead)
            .with("Header", one.header);
      }
    }
  }

  /// A function may be there to hide parts of the object.
  static void check(QueryString query) {
    if (!query.getOr("lambdaArn", "").isEmpty()) {
      throw new S3Exception(
          ErrorCode.NOT_IMPLEMENTED, "No function changes objects here: leave out lambdaArn.");
    }
  }
}
