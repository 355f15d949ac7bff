package org.martlet.keymanager;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.StringJoiner;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.martlet.common.http.Endpoint;
import org.martlet.common.runtime.Failures;
import org.martlet.common.tls.ServerIdentity;
import org.martlet.common.tls.Trust;
import org.martlet.keymanager.FetchingManager.Purpose;
import org.martlet.keymanager.KeyManagerException.Kind;

/// Fetches keys from the first KMIP server that responds. Each call reads the certificates and
/// connects anew: calls are rare, and renewed files count at once.
final class KmipKeys implements FetchingManager.Source {
  private final KmipConfig config;
  private final InstantSource clock;
  private volatile int preferred;

  KmipKeys(KmipConfig config, InstantSource clock) {
    this.config = config;
    this.clock = clock;
  }

  @Override
  public byte[] fetch(String key, Purpose purpose)
      throws KeyManagerException, InterruptedException {
    SSLContext tls;
    try {
      tls =
          tls(
              ServerIdentity.read(config.client(), clock.instant()),
              Trust.in(config.authorities(), config.serverName()));
    } catch (IOException | GeneralSecurityException e) {
      throw new KeyManagerException(Kind.UNAVAILABLE, Failures.inWords(e));
    }
    List<Endpoint> servers = config.servers();
    StringJoiner problems = new StringJoiner("; ");
    int first = preferred;
    for (int i = first; i < first + servers.size(); i++) {
      Endpoint server = servers.get(i % servers.size());
      try {
        return fetch(server, tls, key, purpose);
      } catch (IOException e) {
        preferred = (i + 1) % servers.size();
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        problems.add(server + ": " + inWords(e));
      }
    }
    throw new KeyManagerException(Kind.UNAVAILABLE, problems.toString());
  }

  private byte[] fetch(Endpoint server, SSLContext tls, String key, Purpose purpose)
      throws IOException, KeyManagerException {
    // A silent server must leave time for the others.
    int patienceMillis = Math.ceilDiv((int) config.timeout().toMillis(), config.servers().size());
    // The interrupt at a call's deadline closes a channel; it would not close a plain socket.
    try (SocketChannel channel = SocketChannel.open()) {
      Socket plain = channel.socket();
      plain.connect(new InetSocketAddress(server.host(), server.port()), patienceMillis);
      plain.setSoTimeout(patienceMillis);
      plain.setTcpNoDelay(true);
      SSLSocket socket =
          (SSLSocket)
              tls.getSocketFactory().createSocket(plain, server.host(), server.port(), true);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      byte[] material =
          new KmipDialogue(socket.getInputStream(), socket.getOutputStream(), config.user())
              .fetch(key, purpose);
      // Says goodbye. Unlike close(), it does not wait for the server.
      socket.shutdownOutput();
      return material;
    }
  }

  /// A server that refuses a client's certificate often just closes the connection.
  private static String inWords(IOException failure) {
    if (failure instanceof UnknownHostException) {
      return "its name is unknown";
    }
    boolean hasOtherCause =
        failure instanceof ConnectException
            || failure instanceof NoRouteToHostException
            || failure instanceof SocketTimeoutException
            || failure instanceof ProtocolException
            || failure.getCause() instanceof CertificateException;
    return Failures.reason(failure)
        + (hasOtherCause ? "" : " (does the server trust client_certificate?)");
  }

  static SSLContext tls(ServerIdentity own, TrustManager peers)
      throws IOException, GeneralSecurityException {
    char[] noPassword = {};
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("own", own.key(), noPassword, own.chain().toArray(X509Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, noPassword);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), new TrustManager[] {peers}, null);
    return tls;
  }
}
