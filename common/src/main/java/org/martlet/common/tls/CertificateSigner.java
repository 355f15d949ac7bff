package org.martlet.common.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.martlet.common.model.Sha256;

/// Makes certificates with Bouncy Castle, because the JDK has no public way to make one. The JDK's
/// providers compute the signatures.
///
/// The JVM caches no class of a signed jar, and is slow to open one. So code that runs at every
/// start must not call this class, and linking it must not load Bouncy Castle. That is why it
/// passes bytes and strings instead of `ASN1Encodable`, and catches no exception of the library by name.
///
/// - Shape: X.509 version 3 (RFC 5280), signed with ECDSA and SHA-256. It has the key identifiers
///   that strict clients demand, such as Python's since 3.13.
record CertificateSigner(X500Principal issuer, KeyPair keys) {
  private static final int SERIAL_BITS = 127;
  private static final int KEY_ID_BYTES = 20;

  /// Returns a distinguished name that consists of this common name.
  static X500Principal name(String common) {
    try {
      return new X500Principal(
          new X500NameBuilder().addRDN(BCStyle.CN, common).build().getEncoded());
    } catch (IOException e) {
      throw new IllegalStateException("a name could not be encoded", e);
    }
  }

  /// @param hosts the names and addresses of a server; empty for an authority
  X509Certificate sign(
      X500Principal subject, PublicKey key, NewCertificate.Validity valid, List<String> hosts) {
    BigInteger serial = new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(SERIAL_BITS);
    var builder =
        new JcaX509v3CertificateBuilder(
            issuer, serial, Date.from(valid.from()), Date.from(valid.until()), subject, key);
    try {
      var constraints = new BasicConstraints(hosts.isEmpty());
      builder.addExtension(Extension.basicConstraints, true, constraints.getEncoded());
      if (hosts.isEmpty()) {
        var usage = new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign);
        builder.addExtension(Extension.keyUsage, true, usage.getEncoded());
      } else {
        var usage = new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth);
        builder.addExtension(Extension.extendedKeyUsage, false, usage.getEncoded());
        var names =
            new GeneralNames(
                hosts.stream().map(CertificateSigner::host).toArray(GeneralName[]::new));
        builder.addExtension(Extension.subjectAlternativeName, false, names.getEncoded());
      }
      var ownId = new SubjectKeyIdentifier(id(key));
      builder.addExtension(Extension.subjectKeyIdentifier, false, ownId.getEncoded());
      var issuerId = new AuthorityKeyIdentifier(id(keys.getPublic()));
      builder.addExtension(Extension.authorityKeyIdentifier, false, issuerId.getEncoded());
      var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
      return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    } catch (Exception e) {
      throw new IllegalStateException("a certificate could not be made", e);
    }
  }

  /// Stored authorities have identifiers of this form, and clients find the issuer by them.
  private static byte[] id(PublicKey key) {
    return Arrays.copyOf(Sha256.digest().digest(key.getEncoded()), KEY_ID_BYTES);
  }

  private static GeneralName host(String host) {
    try {
      // A certificate has no place for the zone of an IPv6 address.
      String address = InetAddress.ofLiteral(host).getHostAddress().replaceFirst("%.*", "");
      return new GeneralName(GeneralName.iPAddress, address);
    } catch (IllegalArgumentException e) {
      return new GeneralName(GeneralName.dNSName, host);
    }
  }
}
