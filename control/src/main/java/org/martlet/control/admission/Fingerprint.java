package org.martlet.control.admission;

import java.security.cert.X509Certificate;
import java.util.HexFormat;
import org.martlet.common.model.Sha256;

/// Identifies an authority: the first 128 bits of the SHA-256 of its public key.
record Fingerprint(String hex) {
  static final int BYTES = 16;

  static Fingerprint of(X509Certificate authority) {
    return of(Sha256.digest().digest(authority.getPublicKey().getEncoded()));
  }

  static Fingerprint of(byte[] bytes) {
    return new Fingerprint(HexFormat.of().formatHex(bytes, 0, BYTES));
  }

  byte[] bytes() {
    return HexFormat.of().parseHex(hex);
  }
}
