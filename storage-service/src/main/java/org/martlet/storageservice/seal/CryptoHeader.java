package org.martlet.storageservice.seal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Optional;
import org.martlet.storageservice.scope.ScopeKeyId;

/// The value of [Attributes#CRYPTO]. The object's key is derived from its text, so nothing opens if
/// that was changed.
///
/// @param salt 32 hexadecimal digits, new for each body
/// @param encryption never by default, and never none
/// @param needsCustomerKey whether the key of the frames depends on the customer's
record CryptoHeader(
    ScopeKeyId scope, String salt, Encryption encryption, boolean needsCustomerKey) {
  static final String VERSION = "1";
  private static final String ABSENT = "-";

  String text() {
    String mode =
        switch (encryption) {
          case Encryption.ServerKey server -> "s3";
          case Encryption.Kms kms ->
              (kms.bucketKey() ? "kms-bucket " : "kms ")
                  + word(kms.keyId())
                  + " "
                  + word(kms.context());
          case Encryption.Customer customer ->
              (needsCustomerKey ? "c " : "c-check ") + customer.check().text();
          case Encryption.ByDefault open -> throw new IllegalStateException("no mode was chosen");
          case Encryption.None none -> throw new IllegalStateException("it is not encrypted");
        };
    return VERSION + " " + scope + " " + salt + " " + mode;
  }

  /// Whether a new body would be encrypted in this way. Each has its own check of a customer's key.
  boolean hasMode(Encryption wanted) {
    return (encryption instanceof Encryption.Customer own
            && wanted instanceof Encryption.Customer other)
        ? needsCustomerKey && other.key().filter(own.check()::fits).isPresent()
        : encryption.equals(wanted);
  }

  /// @throws IllegalArgumentException if [#text] does not give this text
  static CryptoHeader parse(String text) {
    String[] words = text.split(" ", 7);
    String mode = words.length < 4 ? "" : words[3];
    Encryption encryption =
        switch (words.length) {
          case 4 -> Encryption.SERVER_KEY;
          case 5 -> new Encryption.Customer(new KeyCheck(words[4]), Optional.empty());
          case 6 -> new Encryption.Kms(value(words[4]), value(words[5]), mode.equals("kms-bucket"));
          default -> throw new IllegalArgumentException("an unknown number of fields");
        };
    CryptoHeader header =
        new CryptoHeader(new ScopeKeyId(words[1]), words[2], encryption, mode.equals("c"));
    if (!header.text().equals(text)) {
      throw new IllegalArgumentException("an unknown version or mode");
    }
    return header;
  }

  private static String word(Optional<String> value) {
    return value
        .filter(text -> !text.isEmpty())
        .map(text -> Base64.getEncoder().encodeToString(text.getBytes(UTF_8)))
        .orElse(ABSENT);
  }

  private static Optional<String> value(String word) {
    return word.equals(ABSENT)
        ? Optional.empty()
        : Optional.of(new String(Base64.getDecoder().decode(word), UTF_8));
  }
}
