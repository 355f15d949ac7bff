package org.martlet.common.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/// Reads private keys in the usual forms: PKCS#8, and the older ones of RSA (PKCS#1) and EC (SEC
/// 1), which the JDK does not read.
final class PrivateKeys {
  private static final List<String> KINDS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");

  private static final byte[] TEXT = {1, 2, 3};

  private PrivateKeys() {}

  /// Reads the key that belongs to a certificate.
  static PrivateKey read(Path path, PublicKey certified) throws TlsProblem {
    PemFile file = PemFile.read(path);
    for (PemFile.Block block : file.blocks()) {
      switch (block.label()) {
        case "PRIVATE KEY" -> {
          return key(file, file.content(block));
        }
        case "RSA PRIVATE KEY" -> {
          checkUnlocked(file, block.isLocked());
          return key(file, Pkcs8.ofRsa(file.content(block)));
        }
        case "EC PRIVATE KEY" -> {
          checkUnlocked(file, block.isLocked());
          if (!certified.getAlgorithm().equals("EC")) {
            throw file.problem(mismatch("EC", certified));
          }
          // The key need not name its curve. It must be that of the certificate, otherwise the two
          // do not match.
          return key(file, Pkcs8.ofEc(file.content(block), certified));
        }
        case "ENCRYPTED PRIVATE KEY" -> checkUnlocked(file, true);
        case "OPENSSH PRIVATE KEY" ->
            throw file.problem("it is a key for SSH, not one of a certificate");
        default -> {
          // There may be certificates and parameters beside the key.
        }
      }
    }
    throw file.problem(
        "there is no private key in it"
            + (file.blocks().isEmpty()
                ? ": it is no PEM file"
                : ", but " + file.blocks().getFirst() + ": are key and certificate exchanged?"));
  }

  private static void checkUnlocked(PemFile file, boolean locked) throws TlsProblem {
    if (locked) {
      throw file.problem(
          "the key is locked with a passphrase, which nobody enters when a server starts: openssl"
              + " pkey -in "
              + file.path()
              + " -out NEW-FILE, and keep that from others");
    }
  }

  private static PrivateKey key(PemFile file, byte[] pkcs8) throws TlsProblem {
    for (String kind : KINDS) {
      try {
        return KeyFactory.getInstance(kind).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      } catch (InvalidKeySpecException | NoSuchAlgorithmException e) {
        // The key has another kind. Drops the exception, because its message may contain a part of
        // the key.
      }
    }
    throw file.problem("the key is damaged, or neither RSA nor EC");
  }

  static String mismatch(String kind, PublicKey certified) {
    return kind.equals(certified.getAlgorithm())
        ? "the key is not that of the certificate"
        : "the key is not that of the certificate: one is %s, the other %s"
            .formatted(kind, certified.getAlgorithm());
  }

  /// Whether the two keys are a pair: whether the public key verifies a signature of the private
  /// one.
  static boolean match(PrivateKey key, PublicKey certified) {
    if (!key.getAlgorithm().equals(certified.getAlgorithm())) {
      return false;
    }
    try {
      byte[] signed = sign(key);
      Signature signature = signatureFor(key);
      signature.initVerify(certified);
      signature.update(TEXT);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /// Whether the JDK can sign with it. It reads keys on more curves than that.
  static boolean signs(PrivateKey key) {
    try {
      return sign(key).length > 0;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static byte[] sign(PrivateKey key) throws GeneralSecurityException {
    Signature signature = signatureFor(key);
    signature.initSign(key);
    signature.update(TEXT);
    return signature.sign();
  }

  private static Signature signatureFor(PrivateKey key) throws NoSuchAlgorithmException {
    return Signature.getInstance(
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> key.getAlgorithm();
        });
  }

  /// Wraps keys of the older forms as PKCS#8. This is a class of its own, so that only such keys
  /// make the JVM load Bouncy Castle.
  private static final class Pkcs8 {
    static byte[] ofRsa(byte[] key) {
      return of(
          new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE), key);
    }

    static byte[] ofEc(byte[] key, PublicKey certified) {
      return of(SubjectPublicKeyInfo.getInstance(certified.getEncoded()).getAlgorithm(), key);
    }

    private static byte[] of(AlgorithmIdentifier algorithm, byte[] key) {
      try {
        return new PrivateKeyInfo(algorithm, key).getEncoded();
      } catch (IOException e) {
        throw new IllegalStateException("a key could not be encoded", e);
      }
    }
  }
}
