package org.martlet.storageservice.container;

import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.protocol.ListingAttributes;

/// A bucket's default encryption, and the types of encryption that it blocks.
///
/// - Shape: two attributes, see `docs/internals/disk-format.md`. Earlier releases know only the
///   first, and show each of its words to clients, so it can hold nothing new.
///
/// @param mode for new objects whose request names none
/// @param kmsKeyId only with [Mode#KMS]; empty for the account's own key
/// @param hasBucketKey Amazon's `BucketKeyEnabled`, which is only shown again
/// @param blockedTypes Amazon's words, as they were set: `NONE` or `SSE-C`
public record BucketEncryption(
    Mode mode, Optional<String> kmsKeyId, boolean hasBucketKey, List<String> blockedTypes) {
  /// Amazon's word for SSE-S3, and for the algorithm of SSE-C.
  public static final String AES256 = "AES256";

  /// Amazon's word for SSE-KMS.
  public static final String AWS_KMS = "aws:kms";

  public static final String SSE_C = "SSE-C";

  /// That of a bucket without the setting.
  public static final BucketEncryption UNSET =
      new BucketEncryption(Mode.NONE, Optional.empty(), false, List.of());

  /// What a bucket asks for.
  public enum Mode {
    /// Nothing: the operator's setting decides.
    NONE("none"),
    /// AES256, set where encrypted disks stood for it. Writes must not fail for lack of a key.
    DISKS(""),
    /// SSE-S3.
    SERVER_KEY(AES256),
    /// SSE-KMS.
    KMS(AWS_KMS);

    private final String stored;

    Mode(String stored) {
      this.stored = stored;
    }

    private static Mode of(String stored) {
      for (Mode mode : values()) {
        if (mode.stored.equals(stored)) {
          return mode;
        }
      }
      throw unreadable();
    }
  }

  public BucketEncryption {
    blockedTypes = List.copyOf(blockedTypes);
  }

  /// @throws Failure `INVALID` for a setting of a later release: a guess could store plaintext
  public static BucketEncryption of(ContainerInfo bucket) {
    String options = bucket.header(ListingAttributes.ENCRYPTION);
    if (options == null) {
      return UNSET;
    }
    List<String> words = List.of(options.split(" ", -1));
    String stored = bucket.header(ListingAttributes.DEFAULT_ENCRYPTION);
    String[] byDefault = (stored == null ? "" : stored).split(" ", -1);
    Mode mode = Mode.of(byDefault[0]);
    String keyId = byDefault.length == 2 ? PercentCoding.decode(byDefault[1]) : null;
    if (byDefault.length > 1 && (mode != Mode.KMS || keyId == null)) {
      throw unreadable();
    }
    return new BucketEncryption(
        mode,
        Optional.ofNullable(keyId),
        Boolean.parseBoolean(words.getFirst()),
        words.subList(1, words.size()));
  }

  private static Failure unreadable() {
    return new Failure(
        Failure.Kind.INVALID,
        "This proxy cannot read the bucket's default encryption. Set it again, or delete it.");
  }

  /// Whether new objects are encrypted, whatever the operator has set.
  public boolean alwaysEncrypts() {
    return mode == Mode.SERVER_KEY || mode == Mode.KMS;
  }

  /// Whether new objects cannot have SSE-C.
  public boolean blocksCustomerKeys() {
    return blockedTypes.contains(SSE_C);
  }

  /// The change of a container that stores this setting; for [#UNSET], one that removes it.
  public Headers stored() {
    boolean isUnset = equals(UNSET);
    String options = (hasBucketKey + " " + String.join(" ", blockedTypes)).strip();
    String byDefault = mode.stored + kmsKeyId.map(id -> " " + PercentCoding.encode(id)).orElse("");
    return Headers.of(ListingAttributes.ENCRYPTION, isUnset ? "" : options)
        .set(ListingAttributes.DEFAULT_ENCRYPTION, isUnset ? "" : byDefault);
  }
}
