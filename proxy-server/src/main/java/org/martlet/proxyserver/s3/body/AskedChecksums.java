package org.martlet.proxyserver.s3.body;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;

/// Reads what requests say about checksums.
///
/// - Errors: an [S3Exception], `InvalidRequest`.
public final class AskedChecksums {
  /// The header that asks for a checksum of what the cluster itself puts together or copies.
  public static final String ALGORITHM = "x-amz-checksum-algorithm";

  private AskedChecksums() {}

  /// Decodes the value in a header or trailer.
  public static byte[] decode(ChecksumAlgorithm algorithm, String text) {
    return algorithm
        .parse(text)
        .orElseThrow(
            () ->
                new S3Exception(
                    ErrorCode.INVALID_REQUEST,
                    "The value of %s is not base64 of %d bytes."
                        .formatted(algorithm.header(), algorithm.bytes())));
  }

  /// The algorithm that a request asks for.
  public static Optional<ChecksumAlgorithm> algorithm(Headers request) {
    return Optional.ofNullable(request.get(ALGORITHM)).map(AskedChecksums::known);
  }

  private static ChecksumAlgorithm known(String text) {
    return ChecksumAlgorithm.named(text)
        .orElseThrow(
            () ->
                new S3Exception(
                        ErrorCode.INVALID_REQUEST, "Value for " + ALGORITHM + " header is invalid.")
                    .with("ArgumentName", ALGORITHM)
                    .with("ArgumentValue", text));
  }
}
