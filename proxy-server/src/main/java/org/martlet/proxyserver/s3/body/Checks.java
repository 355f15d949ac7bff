package org.martlet.proxyserver.s3.body;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;
import org.martlet.storageservice.checksum.Hasher;

/// Computes each checksum of the content once, and compares it with the client's.
final class Checks {
  private final Announced announced;
  private final String sha256;
  private final Set<ChecksumAlgorithm> kept = new LinkedHashSet<>();
  private final Map<ChecksumAlgorithm, Hasher> hashers = new EnumMap<>(ChecksumAlgorithm.class);
  private Optional<byte[]> md5;

  /// @param sha256 the signed hash of the content, in hexadecimal; empty if there is none
  /// @param wanted an algorithm to compute in any case, for storing
  /// @throws S3Exception if an algorithm is not available
  Checks(Announced announced, String sha256, Optional<ChecksumAlgorithm> wanted) {
    this.announced = announced;
    this.sha256 = sha256;
    this.md5 = announced.md5();
    wanted.ifPresent(kept::add);
    announced.algorithm().ifPresent(kept::add);
    if (kept.isEmpty()) {
      kept.add(ChecksumAlgorithm.CRC64NVME);
    }
    kept.forEach(this::compute);
    if (!sha256.isEmpty()) {
      compute(ChecksumAlgorithm.SHA256);
    }
    if (md5.isPresent()) {
      compute(ChecksumAlgorithm.MD5);
    }
  }

  private void compute(ChecksumAlgorithm algorithm) {
    hashers.computeIfAbsent(algorithm, Hasher::of);
  }

  /// Whether the client sends any checksum besides its signature.
  boolean areAsked() {
    return announced.md5().isPresent() || announced.algorithm().isPresent();
  }

  /// Leaves the comparison of `Content-MD5` to the caller.
  ///
  /// @return its value, in hexadecimal
  Optional<String> leaveMd5() {
    Optional<String> left = md5.map(HexFormat.of()::formatHex);
    md5 = Optional.empty();
    if (!kept.contains(ChecksumAlgorithm.MD5)) {
      hashers.remove(ChecksumAlgorithm.MD5);
    }
    return left;
  }

  void update(ByteBuffer content) {
    hashers.values().forEach(hasher -> hasher.update(content.duplicate()));
  }

  /// Ends the content and compares the checksums.
  ///
  /// @param trailers by name in lower case
  /// @return the checksums to store
  /// @throws S3Exception if the content does not match a checksum of the client's
  List<Checksum> end(Map<String, String> trailers) {
    Map<ChecksumAlgorithm, byte[]> values = new EnumMap<>(ChecksumAlgorithm.class);
    hashers.forEach((algorithm, hasher) -> values.put(algorithm, hasher.value()));
    if (!sha256.isEmpty() && !sha256.equalsIgnoreCase(hex(values))) {
      throw new S3Exception(ErrorCode.XAMZ_CONTENT_SHA256_MISMATCH)
          .with("ClientComputedContentSHA256", sha256)
          .with("S3ComputedContentSHA256", hex(values));
    }
    if (md5.isPresent()
        && !MessageDigest.isEqual(md5.get(), bytes(values, ChecksumAlgorithm.MD5))) {
      // Only documents come this far: objects and parts have left their MD5 to the service.
      throw S3Errors.badMd5(
          Base64.getEncoder().encodeToString(md5.get()), bytes(values, ChecksumAlgorithm.MD5));
    }
    Optional<byte[]> said = announced.value();
    if (announced.isInTrailer()) {
      said = announced.algorithm().map(algorithm -> trailer(algorithm, trailers));
    }
    if (trailers.size() > (announced.isInTrailer() ? 1 : 0)) {
      throw new S3Exception(
          ErrorCode.MALFORMED_TRAILER, "The trailer has a field that x-amz-trailer does not name.");
    }
    if (said.isPresent()) {
      ChecksumAlgorithm algorithm = announced.algorithm().orElseThrow();
      compare(algorithm, said.get(), bytes(values, algorithm));
    }
    return kept.stream()
        .map(algorithm -> Checksum.of(algorithm, bytes(values, algorithm)))
        .toList();
  }

  private static byte[] trailer(ChecksumAlgorithm algorithm, Map<String, String> trailers) {
    @Nullable String text = trailers.get(algorithm.header());
    if (text == null) {
      throw new S3Exception(
          ErrorCode.MALFORMED_TRAILER,
          "The trailer " + algorithm.header() + " was announced and did not come.");
    }
    return AskedChecksums.decode(algorithm, text);
  }

  private static void compare(ChecksumAlgorithm algorithm, byte[] said, byte[] computed) {
    if (!MessageDigest.isEqual(said, computed)) {
      throw S3Errors.badChecksum(algorithm.header());
    }
  }

  private static String hex(Map<ChecksumAlgorithm, byte[]> values) {
    return HexFormat.of().formatHex(bytes(values, ChecksumAlgorithm.SHA256));
  }

  private static byte[] bytes(Map<ChecksumAlgorithm, byte[]> values, ChecksumAlgorithm algorithm) {
    byte[] value = values.get(algorithm);
    if (value == null) {
      throw new IllegalStateException(algorithm + " was not computed");
    }
    return value;
  }
}
