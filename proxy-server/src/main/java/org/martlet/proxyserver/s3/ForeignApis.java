package org.martlet.proxyserver.s3;

import java.util.Set;
import java.util.regex.Pattern;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.operation.Scope;

/// Recognizes requests that clients of S3 send to MinIO's own APIs at the same address. They get an
/// error that names the API, instead of one about a bucket or a signature.
final class ForeignApis {
  private static final Pattern MINIO =
      Pattern.compile("/minio/(admin/v[0-9]|kms/v[0-9]|health/|v2/metrics/|metrics/v3)");

  /// The errors that such a path gets if the caller has no bucket named `minio`.
  private static final Set<ErrorCode> WITHOUT_BUCKET =
      Set.of(
          ErrorCode.NO_SUCH_BUCKET,
          ErrorCode.ACCESS_DENIED,
          ErrorCode.INVALID_ARGUMENT,
          ErrorCode.METHOD_NOT_ALLOWED,
          ErrorCode.NOT_IMPLEMENTED);

  private ForeignApis() {}

  /// @throws S3Exception `NotImplemented` for MinIO's stream of events, which looks like a listing
  static void refuseListening(Request request, Address address) {
    if (address.scope() != Scope.OBJECT
        && request.method().equals("GET")
        && QueryString.parse(request.rawQuery()).getOr("events", "").startsWith("s3:")) {
      throw new S3Exception(
          ErrorCode.NOT_IMPLEMENTED,
          "Listening for events (mc watch) is MinIO's own API, which this server does not have. A"
              + " bucket can send events to a receiver: PutBucketNotificationConfiguration.");
    }
  }

  /// The error to show for a request that has failed. MinIO's paths are keys of a bucket `minio`,
  /// too, so only a failure tells them apart.
  static S3Exception explained(Request request, S3Exception problem) {
    if (!WITHOUT_BUCKET.contains(problem.code()) || !MINIO.matcher(request.rawPath()).lookingAt()) {
      return problem;
    }
    return new S3Exception(
        ErrorCode.NOT_IMPLEMENTED,
        "This path belongs to MinIO's own API. Of that, this server has the health checks, and the"
            + " requests of mc admin, which must be signed with SigV4 and an empty region. For metrics, see docs/run/minio.md.");
  }
}
