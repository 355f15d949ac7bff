package org.martlet.common.tls;

import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;

/// The kind of a certificate's key, for messages.
///
/// @param name such as `Ed25519` or `RSA with 512 bits`
public record KeyKind(String name) {
  private static final String REMEDY =
      ": get a certificate with an RSA key of 2048 bits or more, or an EC key on P-256 or P-384";

  static KeyKind of(PublicKey key) {
    return new KeyKind(
        switch (key) {
          case EdECPublicKey edwards -> edwards.getParams().getName();
          case RSAPublicKey rsa ->
              rsa.getAlgorithm() + " with " + rsa.getModulus().bitLength() + " bits";
          // The JDK names a curve only in this text, as its first word.
          case ECPublicKey ec -> "EC on " + ec.getParams().toString().split(" ", 2)[0];
          default -> key.getAlgorithm();
        });
  }

  /// Whether it is Ed25519 or Ed448.
  public boolean isEdwards() {
    return name.startsWith("Ed");
  }

  /// Says that TLS is not served with it.
  public String unusable() {
    return "few clients or none can connect with a key of the kind " + name + REMEDY;
  }

  /// Says that some clients do not know it.
  public String notForAll() {
    return "Chrome and Martlet's own servers cannot connect with a key of the kind "
        + name
        + REMEDY;
  }
}
