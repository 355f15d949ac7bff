package org.martlet.storageservice.checksum;

import java.util.Base64;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Attributes;

/// The checksum of an object or of a part, as requests and answers show it.
///
/// @param value in base64; `-N` follows if it is composite
public record Checksum(ChecksumAlgorithm algorithm, ChecksumType type, String value) {

  /// The checksum of whole content.
  public static Checksum of(ChecksumAlgorithm algorithm, byte[] value) {
    String text = Base64.getEncoder().encodeToString(value);
    return new Checksum(algorithm, ChecksumType.FULL_OBJECT, text);
  }

  /// Sets the attribute.
  ///
  /// @return `attributes`
  public Headers addTo(Headers attributes) {
    return attributes.set(Attributes.CHECKSUM, algorithm + " " + type + " " + value);
  }

  /// The checksum stored with an object. Empty if there is none, as for objects from the Swift API,
  /// or if this release does not know its kind.
  public static Optional<Checksum> of(Headers attributes) {
    return parse(attributes.getOr(Attributes.CHECKSUM, ""));
  }

  /// The same for the attribute's value alone.
  public static Optional<Checksum> parse(String stored) {
    String[] words = stored.split(" ");
    if (words.length != 3) {
      return Optional.empty();
    }
    return ChecksumAlgorithm.named(words[0])
        .flatMap(
            algorithm ->
                ChecksumType.named(words[1]).map(type -> new Checksum(algorithm, type, words[2])));
  }

  /// The value, without the number of parts.
  byte[] bytes() {
    int end = type == ChecksumType.COMPOSITE ? value.indexOf('-') : value.length();
    return Base64.getDecoder().decode(value.substring(0, end));
  }
}
