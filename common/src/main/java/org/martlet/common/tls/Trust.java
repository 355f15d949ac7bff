package org.martlet.common.tls;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides which certificates of the cluster's servers are good: those that an authority in a file
/// has signed, for the name or address in the request.
///
/// - Errors: the exception says what is wrong with the server's certificate.
/// - Threads: any; [#check], which reads the file again if it has changed, blocks on the disk.
public final class Trust extends X509ExtendedTrustManager {
  private static final Logger LOG = LoggerFactory.getLogger(Trust.class);

  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  private final Path file;
  private final Optional<String> serverName;
  private volatile X509ExtendedTrustManager authorities;
  private volatile FileStamp stamp;

  private Trust(Path file, Optional<String> serverName) throws TlsProblem {
    this.file = file;
    this.serverName = serverName;
    this.stamp = FileStamp.of(file);
    this.authorities = authorities(file);
  }

  /// @param file certificates of authorities, or of single servers
  /// @param serverName the name that certificates must have; if empty, that of the request
  public static Trust in(Path file, Optional<String> serverName) throws TlsProblem {
    return new Trust(file, serverName);
  }

  /// Trusts the server that has this certificate file, at whichever address it is reached.
  public static Trust ofServer(Path certificate) throws TlsProblem {
    return new Trust(
        certificate, names(Certificates.read(certificate).getFirst()).stream().findFirst());
  }

  private static X509ExtendedTrustManager authorities(Path file) throws TlsProblem {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      int number = 0;
      for (X509Certificate certificate : Certificates.read(file)) {
        store.setCertificateEntry("ca" + ++number, certificate);
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      return extended(factory);
    } catch (TlsProblem e) {
      throw e;
    } catch (GeneralSecurityException | IOException e) {
      throw new TlsProblem(file, "the certificates cannot be used: " + e.getMessage(), e);
    }
  }

  private static X509ExtendedTrustManager extended(TrustManagerFactory factory) {
    for (TrustManager made : factory.getTrustManagers()) {
      if (made instanceof X509ExtendedTrustManager found) {
        return found;
      }
    }
    throw new IllegalStateException("this Java platform checks no certificates");
  }

  /// Reads the file again if it has changed. If the new content is unusable, nothing changes.
  public synchronized void check() {
    FileStamp now = FileStamp.of(file);
    if (now.equals(stamp)) {
      return;
    }
    stamp = now;
    try {
      authorities = authorities(file);
      LOG.info("{} was read again: its authorities are trusted from now on", file);
    } catch (TlsProblem e) {
      LOG.error("the authorities trusted stay as they were: {}", e.getMessage());
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain, () -> authorities.checkServerTrusted(chain, type, engine), type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain, () -> authorities.checkServerTrusted(chain, type, socket), type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, () -> authorities.checkServerTrusted(chain, type), type);
  }

  private interface Check {
    void run() throws CertificateException;
  }

  /// @param byHost also checks the name in the request
  private void check(X509Certificate[] chain, Check byHost, String type)
      throws CertificateException {
    try {
      if (serverName.isPresent()) {
        authorities.checkServerTrusted(chain, type);
      } else {
        byHost.run();
      }
    } catch (CertificateException e) {
      throw new CertificateException(inWords(chain[0], e), e);
    }
    if (serverName.isPresent() && !names(chain[0]).contains(serverName.get())) {
      throw new CertificateException(
          "its certificate is for %s, not for server_name, which is %s"
              .formatted(listed(chain[0]), serverName.get()));
    }
  }

  private String inWords(X509Certificate shown, CertificateException problem) {
    for (@Nullable Throwable e = problem; e != null; e = e.getCause()) {
      if (e instanceof CertificateExpiredException) {
        return "its certificate, or one that vouches for it, has expired: it ends at "
            + shown.getNotAfter().toInstant();
      }
    }
    // The JDK has a separate class for every problem except names that do not match.
    return problem.getClass() == CertificateException.class
        ? "its certificate is for %s, not for the name or address that was asked for"
            .formatted(listed(shown))
        : "its certificate is not signed by any CA in %s (%s)"
            .formatted(file, problem.getMessage());
  }

  private static String listed(X509Certificate shown) {
    List<String> names = names(shown);
    return names.isEmpty() ? "nobody" : String.join(", ", names);
  }

  private static List<String> names(X509Certificate shown) {
    List<String> names = new ArrayList<>();
    try {
      @Nullable Collection<List<?>> all = shown.getSubjectAlternativeNames();
      for (List<?> name : all == null ? List.<List<?>>of() : all) {
        if (name.get(0) instanceof Integer kind && (kind == DNS_NAME || kind == IP_ADDRESS)) {
          names.add(String.valueOf(name.get(1)));
        }
      }
    } catch (CertificateException e) {
      LOG.debug("the names in a certificate cannot be read", e);
    }
    return names;
  }

  /// For clients that also connect to servers outside the cluster, such as a web server with rings:
  /// there, certificates that the Java platform trusts are good, too.
  public SSLContext withPublicAuthorities() {
    try {
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init((KeyStore) null);
      SSLContext context = SSLContext.getInstance("TLS");
      TrustManager both = new Either(this, extended(factory));
      context.init(null, new TrustManager[] {both}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java platform has no TLS", e);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("clients are told by their signatures, not by certificates");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.getAcceptedIssuers();
  }
}
