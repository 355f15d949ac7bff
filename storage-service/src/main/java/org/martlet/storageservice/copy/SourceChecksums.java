package org.martlet.storageservice.copy;

import com.google.common.collect.Maps;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.remote.SourcePart;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;
import org.martlet.storageservice.checksum.ChecksumOfParts;
import org.martlet.storageservice.checksum.ChecksumType;

/// The checksums that a source names for an object or a part, as far as they are understood here.
///
/// - Errors: a `Failure` of the kind `WRONG_DIGEST` if the bytes contradict one.
///
/// @param values in Base64; a composite one usually ends with `-N`
record SourceChecksums(Map<ChecksumAlgorithm, String> values) {
  static SourceChecksums of(SourceVersion version) {
    return of(version.details() instanceof SourceVersion.S3 s3 ? s3.checksums() : Map.of());
  }

  private static SourceChecksums of(Map<String, String> named) {
    Map<ChecksumAlgorithm, String> values = new EnumMap<>(ChecksumAlgorithm.class);
    named.forEach(
        (name, value) ->
            ChecksumAlgorithm.named(name)
                .filter(algorithm -> algorithm.parse(digits(value)).isPresent())
                .ifPresent(algorithm -> values.put(algorithm, value)));
    return new SourceChecksums(values);
  }

  /// Those of one of its parts. Garage repeats the whole object's for each, which says nothing.
  SourceChecksums ofPart(SourcePart part) {
    return of(Maps.filterValues(part.checksums(), value -> !values.containsValue(value)));
  }

  Set<ChecksumAlgorithm> algorithms() {
    return values.keySet();
  }

  /// Whether [#mustMatch] proves more than the size.
  boolean coverOneBody() {
    return values.values().stream().anyMatch(value -> !isComposite(value));
  }

  void mustMatch(CheckedBody body) {
    body.mustBeWhole();
    values.forEach(
        (algorithm, value) -> {
          if (!isComposite(value) && !body.checksum(algorithm).value().equals(value)) {
            throw CheckedBody.wrong("checksum " + algorithm);
          }
        });
  }

  /// Whether a checksum of the whole follows from these parts. Not every source ends a composite
  /// one with `-N`, so both types are tried.
  ///
  /// @param areOriginal whether the parts have the sizes that they have at the source
  boolean prove(List<CheckedBody> parts, boolean areOriginal) {
    boolean isProved = false;
    for (var named : values.entrySet()) {
      ChecksumAlgorithm algorithm = named.getKey();
      String value = named.getValue();
      if (Stream.of(ChecksumType.values())
          .filter(algorithm::allows)
          .anyMatch(type -> combined(parts, algorithm, type).equals(digits(value)))) {
        isProved = true;
      } else if (isComposite(value)
          ? areOriginal && algorithm.allows(ChecksumType.COMPOSITE)
          : algorithm.allows(ChecksumType.FULL_OBJECT)) {
        throw CheckedBody.wrong("checksum " + algorithm);
      }
    }
    return isProved;
  }

  private static String combined(
      List<CheckedBody> parts, ChecksumAlgorithm algorithm, ChecksumType type) {
    ChecksumOfParts whole = new ChecksumOfParts(algorithm, type);
    parts.forEach(part -> whole.add(part.checksum(algorithm), part.size()));
    return digits(whole.result().value());
  }

  private static boolean isComposite(String value) {
    return value.contains("-");
  }

  private static String digits(String value) {
    return value.split("-", 2)[0];
  }
}
