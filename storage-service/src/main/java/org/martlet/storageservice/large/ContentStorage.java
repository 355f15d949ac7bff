package org.martlet.storageservice.large;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.seal.Encryption;

/// What holds for all the content of an object. For a large object, that is not how its manifest is
/// stored: other requests have stored its segments, in other places.
///
/// @param encryption SSE-S3 also stands for a mix of modes and keys
/// @param storageClass `STANDARD` also stands for a mix
public record ContentStorage(Encryption encryption, String storageClass) {
  /// Claims nothing.
  static final ContentStorage UNKNOWN = new ContentStorage(Encryption.NONE, StoragePolicy.STANDARD);

  /// The [Attributes#SLO_ENCRYPTION] of a multipart object of which only some parts are encrypted.
  public static final String PARTLY_CLEAR = "none";

  private static final String SERVER_KEY = "s3";
  private static final String KMS = "kms:";

  public ContentStorage {
    encryption = modeAndKey(encryption);
  }

  static ContentStorage of(Found found) {
    return new ContentStorage(encryptionOf(found), Attributes.storageClass(found.attributes()));
  }

  /// The encryption to show to clients.
  public static Encryption encryptionOf(Found found) {
    Headers attributes = found.attributes();
    if (!found.isEncrypted() || !isManifest(attributes)) {
      return found.encryption();
    }
    String noted = attributes.get(Attributes.SLO_ENCRYPTION);
    if (noted == null) {
      return Attributes.isMadeOfParts(attributes) ? found.encryption() : Encryption.NONE;
    }
    Encryption ofSegments = parse(noted);
    return ofSegments.equals(modeAndKey(found.encryption())) ? found.encryption() : ofSegments;
  }

  static boolean isManifest(Headers attributes) {
    return attributes.contains(Attributes.SLO_FLAG)
        || !attributes.getOr(Attributes.DLO_MANIFEST, "").isEmpty();
  }

  /// What holds for both.
  ContentStorage and(ContentStorage other) {
    boolean isClear =
        encryption instanceof Encryption.None || other.encryption instanceof Encryption.None;
    Encryption mixed = isClear ? Encryption.NONE : Encryption.SERVER_KEY;
    return new ContentStorage(
        encryption.equals(other.encryption) ? encryption : mixed,
        storageClass.equals(other.storageClass) ? storageClass : StoragePolicy.STANDARD);
  }

  /// Notes it in the attributes of a manifest.
  public Headers addTo(Headers manifest) {
    manifest.remove(Attributes.SLO_ENCRYPTION).remove(Attributes.SLO_CLASS);
    text(encryption).ifPresent(text -> manifest.set(Attributes.SLO_ENCRYPTION, text));
    return storageClass.equals(StoragePolicy.STANDARD)
        ? manifest
        : manifest.set(Attributes.SLO_CLASS, storageClass);
  }

  /// The value of [Attributes#SLO_ENCRYPTION].
  static Optional<String> text(Encryption encryption) {
    return switch (modeAndKey(encryption)) {
      case Encryption.Kms kms -> Optional.of(KMS + PercentCoding.encode(kms.keyId().orElse("")));
      case Encryption.ServerKey server -> Optional.of(SERVER_KEY);
      default -> Optional.empty();
    };
  }

  private static Encryption parse(String text) {
    if (!text.startsWith(KMS)) {
      return text.equals(SERVER_KEY) ? Encryption.SERVER_KEY : Encryption.NONE;
    }
    Optional<String> id = PercentCoding.decodeName(text.substring(KMS.length()));
    return new Encryption.Kms(id.filter(name -> !name.isEmpty()), Optional.empty(), false);
  }

  /// Without what differs from one request to the next.
  private static Encryption modeAndKey(Encryption encryption) {
    return switch (encryption) {
      case Encryption.Kms kms -> new Encryption.Kms(kms.keyId(), Optional.empty(), false);
      case Encryption.Customer customer -> Encryption.SERVER_KEY;
      default -> encryption;
    };
  }
}
