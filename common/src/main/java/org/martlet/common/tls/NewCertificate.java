package org.martlet.common.tls;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.martlet.common.model.Sha256;

/// Makes a certificate with its key (EC, P-256). The JDK has no public way to make one.
///
/// - Shape: X.509 version 3 (RFC 5280), signed with ECDSA and SHA-256. It has the key identifiers
///   that strict clients demand, such as Python's since 3.13.
public final class NewCertificate {
  private static final byte[] ECDSA_SHA256 = Der.sequence(Der.object(1, 2, 840, 10045, 4, 3, 2));
  private static final byte[] TRUE = {(byte) 0xff};
  private static final int SERIAL_BITS = 127;
  private static final int KEY_ID_BYTES = 20;
  private static final Instant SHORT_YEARS_END = Instant.parse("2050-01-01T00:00:00Z");

  private final X509Certificate certificate;
  private final PrivateKey key;

  private NewCertificate(X509Certificate certificate, PrivateKey key) {
    this.certificate = certificate;
    this.key = key;
  }

  /// When a certificate is valid, to the second.
  public record Validity(Instant from, Instant until) {}

  /// Makes a certificate that can sign others.
  public static NewCertificate authority(String name, Validity valid) {
    KeyPair keys = keys();
    return make(name(name), keys, name(name), keys, valid, List.of());
  }

  /// Reads an authority that was made and saved earlier: the first certificate that has the key.
  public static NewCertificate read(TlsFiles files) throws TlsProblem {
    List<X509Certificate> all = Certificates.read(files.certificate());
    PrivateKey key = PrivateKeys.read(files.key(), all.getFirst().getPublicKey());
    for (X509Certificate certificate : all) {
      if (key.getAlgorithm().equals("EC") && PrivateKeys.match(key, certificate.getPublicKey())) {
        return new NewCertificate(certificate, key);
      }
    }
    throw new TlsProblem(
        files.key(), "it is not the EC key of a certificate in " + files.certificate());
  }

  /// Signs another authority, so that whoever trusts this one accepts what the other signs.
  ///
  /// @return the cross-certificate, as PEM
  public String vouchFor(NewCertificate other, Validity valid) {
    byte[] subject = other.certificate.getSubjectX500Principal().getEncoded();
    byte[] issuer = certificate.getSubjectX500Principal().getEncoded();
    return make(subject, other.pair(), issuer, pair(), valid, List.of()).certificatePem();
  }

  public boolean isFirstIn(Path file) throws TlsProblem {
    return Certificates.read(file).getFirst().equals(certificate);
  }

  /// The certificates in a file by which other authorities vouch for this one, as PEM.
  public String vouchersIn(Path file) throws TlsProblem {
    return Certificates.read(file).stream()
        .filter(one -> one.getPublicKey().equals(certificate.getPublicKey()))
        .filter(one -> !one.getIssuerX500Principal().equals(one.getSubjectX500Principal()))
        .map(one -> new NewCertificate(one, key).certificatePem())
        .collect(Collectors.joining());
  }

  private KeyPair pair() {
    return new KeyPair(certificate.getPublicKey(), key);
  }

  /// Makes a certificate that signs itself. Clients must be told to trust it.
  ///
  /// @param hosts names and addresses of the server
  public static NewCertificate selfSigned(String name, List<String> hosts, Validity valid) {
    KeyPair keys = keys();
    return make(name(name), keys, name(name), keys, valid, hosts);
  }

  /// Makes a certificate that this authority signs.
  public NewCertificate issue(String name, List<String> hosts, Validity valid) {
    byte[] issuer = certificate.getSubjectX500Principal().getEncoded();
    return make(name(name), keys(), issuer, pair(), valid, hosts);
  }

  /// Whether a certificate that was made here is for exactly these names and addresses.
  public static boolean isFor(X509Certificate certificate, List<String> hosts) {
    return Arrays.equals(certificate.getExtensionValue("2.5.29.17"), Der.octets(names(hosts)));
  }

  public X509Certificate certificate() {
    return certificate;
  }

  public String certificatePem() {
    try {
      return pem("CERTIFICATE", certificate.getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("a certificate that was read cannot be written", e);
    }
  }

  /// The key as PKCS#8.
  public String keyPem() {
    return pem("PRIVATE KEY", key.getEncoded());
  }

  private static String pem(String label, byte[] content) {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN %s-----%n%s%n-----END %s-----%n"
        .formatted(label, lines, label)
        .replace("\r", "");
  }

  private static KeyPair keys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has EC keys", e);
    }
  }

  /// @param hosts empty for an authority
  private static NewCertificate make(
      byte[] subject,
      KeyPair keys,
      byte[] issuer,
      KeyPair signer,
      Validity valid,
      List<String> hosts) {
    byte[] extensions =
        Der.sequence(hosts.isEmpty() ? ofAuthority() : ofServer(hosts), keyIds(keys, signer));
    byte[] content =
        Der.sequence(
            Der.of(0xa0, Der.integer(BigInteger.TWO)),
            Der.integer(new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(SERIAL_BITS)),
            ECDSA_SHA256,
            issuer,
            Der.sequence(time(valid.from()), time(valid.until())),
            subject,
            keys.getPublic().getEncoded(),
            Der.of(0xa3, extensions));
    try {
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(signer.getPrivate());
      signature.update(content);
      byte[] whole = Der.sequence(content, ECDSA_SHA256, Der.bits(signature.sign()));
      X509Certificate made =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(whole));
      return new NewCertificate(made, keys.getPrivate());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("a certificate could not be made", e);
    }
  }

  /// May sign certificates (`basicConstraints`, `keyUsage`).
  private static byte[] ofAuthority() {
    return Der.joined(
        extension(Der.object(2, 5, 29, 19), true, Der.sequence(Der.of(0x01, TRUE))),
        extension(Der.object(2, 5, 29, 15), true, Der.of(0x03, new byte[] {1, 6})));
  }

  /// Is a server with these names (`subjectAltName`, `extendedKeyUsage`).
  private static byte[] ofServer(List<String> hosts) {
    return Der.joined(
        extension(Der.object(2, 5, 29, 19), true, Der.sequence()),
        extension(
            Der.object(2, 5, 29, 37), false, Der.sequence(Der.object(1, 3, 6, 1, 5, 5, 7, 3, 1))),
        extension(Der.object(2, 5, 29, 17), false, names(hosts)));
  }

  private static byte[] names(List<String> hosts) {
    return Der.sequence(hosts.stream().map(NewCertificate::host).toArray(byte[][]::new));
  }

  /// Says which key it has, and which key has signed it (`subjectKeyIdentifier`,
  /// `authorityKeyIdentifier`).
  private static byte[] keyIds(KeyPair own, KeyPair signer) {
    return Der.joined(
        extension(Der.object(2, 5, 29, 14), false, Der.octets(keyId(own))),
        extension(Der.object(2, 5, 29, 35), false, Der.sequence(Der.of(0x80, keyId(signer)))));
  }

  private static byte[] keyId(KeyPair keys) {
    return Arrays.copyOf(Sha256.digest().digest(keys.getPublic().getEncoded()), KEY_ID_BYTES);
  }

  private static byte[] extension(byte[] id, boolean critical, byte[] value) {
    return critical
        ? Der.sequence(id, Der.of(0x01, TRUE), Der.octets(value))
        : Der.sequence(id, Der.octets(value));
  }

  private static byte[] host(String host) {
    try {
      return Der.of(0x87, InetAddress.ofLiteral(host).getAddress());
    } catch (IllegalArgumentException e) {
      return Der.of(0x82, host.getBytes(StandardCharsets.US_ASCII));
    }
  }

  private static byte[] name(String common) {
    byte[] text = Der.of(0x0c, common.getBytes(StandardCharsets.UTF_8));
    return Der.sequence(Der.of(0x31, Der.sequence(Der.object(2, 5, 4, 3), text)));
  }

  private static byte[] time(Instant time) {
    boolean isShort = time.isBefore(SHORT_YEARS_END);
    String text =
        DateTimeFormatter.ofPattern(isShort ? "yyMMddHHmmss'Z'" : "yyyyMMddHHmmss'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC)
            .format(time);
    return Der.of(isShort ? 0x17 : 0x18, text.getBytes(StandardCharsets.US_ASCII));
  }
}
