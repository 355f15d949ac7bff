package org.martlet.proxyserver.s3.body;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.sign.BodyForm;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;

/// The checksums of the content that a request's headers announce, besides its signature.
///
/// @param md5 the value of `Content-MD5`
/// @param algorithm of `x-amz-checksum-…`, wherever its value stands
/// @param value the value, if the headers have it; otherwise it follows in the trailer
record Announced(
    Optional<byte[]> md5, Optional<ChecksumAlgorithm> algorithm, Optional<byte[]> value) {
  private static final String PREFIX = "x-amz-checksum-";
  private static final String USED = "x-amz-sdk-checksum-algorithm";
  private static final String TRAILER = "x-amz-trailer";

  /// Fields with the same prefix that hold no checksum.
  private static final List<String> OTHERS =
      List.of(PREFIX + "algorithm", PREFIX + "type", PREFIX + "mode");

  /// @throws S3Exception if they are not valid, or contradict each other
  static Announced of(Headers headers, BodyForm form) {
    @Nullable String md5 = headers.get("Content-MD5");
    Optional<byte[]> digest =
        md5 == null
            ? Optional.empty()
            : Optional.of(
                ChecksumAlgorithm.MD5.parse(md5).orElseThrow(() -> S3Errors.invalidDigest(md5)));
    List<String> inHead = new ArrayList<>();
    headers.forEach(
        (name, value) -> {
          String lower = FieldName.lower(name);
          if (lower.startsWith(PREFIX) && !OTHERS.contains(lower)) {
            inHead.add(lower);
          }
        });
    List<String> inTrailer = trailer(headers);
    if (inHead.size() + inTrailer.size() > 1) {
      throw invalid("Send one x-amz-checksum header or trailer, not several.");
    }
    if (!inTrailer.isEmpty() && !form.mayHaveTrailer()) {
      throw invalid(TRAILER + " needs a body with a trailer: see x-amz-content-sha256.");
    }
    Optional<ChecksumAlgorithm> algorithm =
        (inHead.isEmpty() ? inTrailer : inHead).stream().map(Announced::algorithm).findFirst();
    checkUsed(headers, algorithm);
    return new Announced(
        digest, algorithm, inHead.stream().findFirst().map(name -> value(headers, name)));
  }

  boolean isInTrailer() {
    return algorithm.isPresent() && value.isEmpty();
  }

  private static byte[] value(Headers headers, String name) {
    return AskedChecksums.decode(algorithm(name), headers.getOr(name, ""));
  }

  /// The names of the trailers that the client announces. The signature is left out: it need not be
  /// announced.
  private static List<String> trailer(Headers headers) {
    return headers.all(TRAILER).stream()
        .flatMap(names -> Arrays.stream(names.split(",")))
        .map(name -> FieldName.lower(name.strip()))
        .filter(name -> !name.isEmpty() && !name.equals(AwsChunkedDecoder.TRAILER_SIGNATURE))
        .toList();
  }

  private static ChecksumAlgorithm algorithm(String header) {
    return Optional.of(header)
        .filter(name -> name.startsWith(PREFIX))
        .flatMap(name -> ChecksumAlgorithm.named(name.substring(PREFIX.length())))
        .orElseThrow(() -> invalid(header + " is no checksum that is known here."));
  }

  /// Checks that the SDK sent the algorithm that it says it used.
  private static void checkUsed(Headers headers, Optional<ChecksumAlgorithm> sent) {
    @Nullable String text = headers.get(USED);
    if (text == null) {
      return;
    }
    Optional<ChecksumAlgorithm> used = ChecksumAlgorithm.named(text);
    if (used.isEmpty()) {
      throw invalid(USED + " names no algorithm that is known here.");
    }
    if (sent.isEmpty()) {
      throw invalid(USED + " needs an x-amz-checksum header, or one named in x-amz-trailer.");
    }
    if (!used.equals(sent)) {
      throw new S3Exception(
          ErrorCode.BAD_DIGEST,
          "%s says %s, but the checksum is a %s.".formatted(USED, used.get(), sent.get()));
    }
  }

  private static S3Exception invalid(String text) {
    return new S3Exception(ErrorCode.INVALID_REQUEST, text);
  }
}
