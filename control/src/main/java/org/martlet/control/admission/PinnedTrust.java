package org.martlet.control.admission;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/// Whom a machine trusts before it has the cluster's files.
final class PinnedTrust implements X509TrustManager {
  private final Optional<X509Certificate> authority;

  private PinnedTrust(Optional<X509Certificate> authority) {
    this.authority = authority;
  }

  /// For a request that carries nothing, and whose response is checked by other means.
  static SSLContext anybody() {
    return new PinnedTrust(Optional.empty()).context();
  }

  /// Servers whose certificate this authority has signed.
  static SSLContext signedBy(X509Certificate authority) {
    return new PinnedTrust(Optional.of(authority)).context();
  }

  private SSLContext context() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {this}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java platform has no TLS", e);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    if (authority.isEmpty()) {
      return;
    }
    X509Certificate shown = chain[0];
    try {
      shown.verify(authority.get().getPublicKey());
    } catch (GeneralSecurityException e) {
      throw new CertificateException("the cluster's authority has not signed its certificate", e);
    }
    try {
      shown.checkValidity();
    } catch (CertificateException e) {
      throw new CertificateException(
          "its certificate is valid from %s to %s: are the clocks of both machines right?"
              .formatted(shown.getNotBefore().toInstant(), shown.getNotAfter().toInstant()),
          e);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("this is only for connections to servers");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
