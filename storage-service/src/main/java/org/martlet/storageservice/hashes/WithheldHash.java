package org.martlet.storageservice.hashes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;
import org.martlet.common.model.Md5;
import org.martlet.common.protocol.SealedHash;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.KeyFailure.Reason;

/// What a listing shows for a hash that cannot be opened, such as
/// `withheld.unavailable.5f0c3a1e9b7d2c44-N`.
///
/// It does not look like an MD5, and differs for each object: a tool that removes duplicates must
/// not take two objects for the same.
public final class WithheldHash {
  private static final String START = "withheld.";
  private static final int DIGITS = 16;

  private WithheldHash() {}

  static String withoutKey(String sealed, Reason reason) {
    return start(reason) + end(sealed);
  }

  static String damaged(String sealed) {
    return START + "damaged." + end(sealed);
  }

  private static String start(Reason reason) {
    return START + reason.name().toLowerCase(Locale.ROOT) + ".";
  }

  private static String end(String sealed) {
    return Md5.hex(sealed.getBytes(UTF_8)).substring(0, DIGITS) + "-N";
  }

  /// Whether a hash from a listing is not the true one.
  public static boolean isWithheld(String hash) {
    return hash.startsWith(START) || SealedHash.isSealed(hash);
  }

  /// Whether a later listing may have the true one.
  public static boolean isTemporary(String hash) {
    return hash.startsWith(start(Reason.UNAVAILABLE));
  }

  /// For work that cannot do without the true hash.
  ///
  /// @throws Failure that tells why it is withheld
  public static String mustBeTrue(String hash) {
    if (!isWithheld(hash)) {
      return hash;
    }
    for (Reason reason : Reason.values()) {
      if (hash.startsWith(start(reason))) {
        throw new KeyFailure(reason);
      }
    }
    throw ListedHashes.damaged();
  }
}
