package org.martlet.common.tls;

import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/// A certificate that Martlet makes, with its key (EC, P-256).
public final class NewCertificate {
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
    return selfSigned(name, List.of(), valid);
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
    X509Certificate own = other.certificate;
    return pem(signer().sign(own.getSubjectX500Principal(), own.getPublicKey(), valid, List.of()));
  }

  public boolean isFirstIn(Path file) throws TlsProblem {
    return Certificates.read(file).getFirst().equals(certificate);
  }

  /// The certificates in a file by which other authorities vouch for this one, as PEM.
  public String vouchersIn(Path file) throws TlsProblem {
    return Certificates.read(file).stream()
        .filter(one -> one.getPublicKey().equals(certificate.getPublicKey()))
        .filter(one -> !one.getIssuerX500Principal().equals(one.getSubjectX500Principal()))
        .map(NewCertificate::pem)
        .collect(Collectors.joining());
  }

  private CertificateSigner signer() {
    return new CertificateSigner(
        certificate.getSubjectX500Principal(), new KeyPair(certificate.getPublicKey(), key));
  }

  /// Makes a certificate that signs itself. Clients must be told to trust it.
  ///
  /// @param hosts names and addresses of the server
  public static NewCertificate selfSigned(String name, List<String> hosts, Validity valid) {
    KeyPair keys = keys();
    X500Principal own = CertificateSigner.name(name);
    return new NewCertificate(
        new CertificateSigner(own, keys).sign(own, keys.getPublic(), valid, hosts),
        keys.getPrivate());
  }

  /// Makes a certificate that this authority signs.
  public NewCertificate issue(String name, List<String> hosts, Validity valid) {
    KeyPair keys = keys();
    return new NewCertificate(
        signer().sign(CertificateSigner.name(name), keys.getPublic(), valid, hosts),
        keys.getPrivate());
  }

  /// Whether a certificate that was made here is for exactly these names and addresses.
  public static boolean isFor(X509Certificate certificate, List<String> hosts) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names != null
          && names.stream()
              .map(name -> addressOrName(name.get(1).toString()))
              .toList()
              .equals(hosts.stream().map(NewCertificate::addressOrName).toList());
    } catch (CertificateParsingException e) {
      return false;
    }
  }

  /// Returns a value that is equal for all notations of one address.
  private static Object addressOrName(String host) {
    try {
      return InetAddress.ofLiteral(host);
    } catch (IllegalArgumentException e) {
      return host;
    }
  }

  public X509Certificate certificate() {
    return certificate;
  }

  public String certificatePem() {
    return pem(certificate);
  }

  private static String pem(X509Certificate certificate) {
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
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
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
}
