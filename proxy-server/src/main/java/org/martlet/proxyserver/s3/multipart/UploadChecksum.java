package org.martlet.proxyserver.s3.multipart;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.body.AskedChecksums;
import org.martlet.proxyserver.s3.body.UploadBody;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.UploadedPart;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;
import org.martlet.storageservice.checksum.ChecksumOfParts;
import org.martlet.storageservice.checksum.ChecksumType;

/// The checksum of an upload, chosen when it begins: each part has one by that algorithm, and the
/// checksum of the whole is made of theirs.
///
/// @param isDefault whether the client named no algorithm
record UploadChecksum(ChecksumAlgorithm algorithm, ChecksumType type, boolean isDefault) {
  private static final String ALGORITHM = AskedChecksums.ALGORITHM;
  private static final String TYPE = "x-amz-checksum-type";

  /// Stands for a missing value.
  private static final String NONE = "-";

  /// The same, if the client named no algorithm.
  private static final String DEFAULT = "default";

  /// If the client named no algorithm, Amazon accepts these at the completion without a check.
  private static final Set<ChecksumAlgorithm> UNCHECKED =
      Set.of(
          ChecksumAlgorithm.CRC32,
          ChecksumAlgorithm.CRC32C,
          ChecksumAlgorithm.SHA1,
          ChecksumAlgorithm.SHA256);

  /// The checksum that the client asks for when it begins an upload; otherwise Amazon's default.
  static UploadChecksum asked(Headers headers) {
    ChecksumAlgorithm algorithm =
        AskedChecksums.algorithm(headers).orElse(ChecksumAlgorithm.CRC64NVME);
    ChecksumType type = type(headers).orElse(algorithm.usualType());
    if (!algorithm.allows(type)) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "The " + type + " checksum type cannot be used with the " + algorithm + " algorithm.");
    }
    return new UploadChecksum(algorithm, type, !headers.contains(ALGORITHM));
  }

  private static Optional<ChecksumType> type(Headers headers) {
    return Optional.ofNullable(headers.get(TYPE))
        .map(
            text ->
                Arrays.stream(ChecksumType.values())
                    .filter(known -> known.name().equals(text.strip().toUpperCase(Locale.ROOT)))
                    .findAny()
                    .orElseThrow(() -> wrong(TYPE, text)));
  }

  private static S3Exception wrong(String name, String value) {
    return new S3Exception(ErrorCode.INVALID_REQUEST, "Value for " + name + " header is invalid.")
        .with("ArgumentName", name)
        .with("ArgumentValue", value);
  }

  /// Reads the attributes that [#addTo] stored with an upload.
  static UploadChecksum of(Headers attributes) {
    return Checksum.of(attributes)
        .map(
            kept -> new UploadChecksum(kept.algorithm(), kept.type(), kept.value().equals(DEFAULT)))
        .orElse(new UploadChecksum(ChecksumAlgorithm.CRC64NVME, ChecksumType.FULL_OBJECT, true));
  }

  Headers addTo(Headers attributes) {
    return new Checksum(algorithm, type, isDefault ? DEFAULT : NONE).addTo(attributes);
  }

  /// Tells a client that asked for a checksum which one the upload has.
  void answer(Headers asked, Headers answer) {
    if (asked.contains(ALGORITHM)) {
      answer.set(ALGORITHM, algorithm.name()).set(TYPE, type.name());
    }
  }

  /// The attributes to store with a part.
  Headers ofPart(List<Checksum> computed) {
    Headers facts = new Headers();
    computed.stream()
        .filter(checksum -> checksum.algorithm() == algorithm)
        .findFirst()
        .ifPresent(checksum -> checksum.addTo(facts));
    return facts;
  }

  /// The checksum of all parts together; empty if one of them has none.
  Optional<Checksum> ofWhole(List<UploadedPart> parts) {
    ChecksumOfParts whole = new ChecksumOfParts(algorithm, type);
    for (UploadedPart part : parts) {
      Optional<Checksum> checksum =
          Checksum.of(part.facts()).filter(known -> known.algorithm() == algorithm);
      if (checksum.isEmpty()) {
        return Optional.empty();
      }
      whole.add(checksum.get(), part.size());
    }
    return Optional.of(whole.result());
  }

  /// Wraps content that does not come from the client, to compute this checksum.
  UploadBody over(Body body) {
    return UploadBody.ofCopy(body, algorithm);
  }

  /// Whether a completion with these headers and parts has checksums compared.
  boolean isCompared(Headers asked, PartList parts) {
    return !asked.getOr(algorithm.header(), "").isBlank() || parts.hasChecksums(this);
  }

  /// Compares the checksum of the whole with the one that the client expects.
  void check(Optional<Checksum> whole, Headers asked) {
    if (type(asked).filter(wanted -> wanted != type).isPresent()) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "The upload was created using the "
              + type
              + " checksum type. The complete request must"
              + " use the same checksum type.");
    }
    for (ChecksumAlgorithm known : ChecksumAlgorithm.values()) {
      String expected = asked.getOr(known.header(), "").strip();
      if (expected.isEmpty()) {
        continue;
      }
      // Refuses what is no checksum. A composite one may end with the number of its parts.
      AskedChecksums.decode(known, expected.split("-", 2)[0]);
      if (isDefault && UNCHECKED.contains(known)) {
        continue;
      }
      if (known != algorithm || whole.isEmpty()) {
        throw new S3Exception(
            ErrorCode.INVALID_REQUEST,
            "The upload has a checksum of " + algorithm + ", and none of " + known + ".");
      }
      String value = whole.get().value();
      if (!expected.equals(value) && !expected.equals(value.split("-", 2)[0])) {
        throw S3Errors.badChecksum(known.header());
      }
    }
  }
}
