package org.martlet.common.http.client;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.wire.TlsLibrary;
import org.martlet.common.tls.ClientTlsConfig;
import org.martlet.common.tls.TlsProblem;
import org.martlet.common.tls.Trust;

/// Whether and how to use TLS with a cluster's servers. This can change.
///
/// If a server does not use TLS, or its certificate is not trusted, there is no connection: nothing
/// ever falls back to plain HTTP.
///
/// - Threads: any; [#change] and [#check] block on the disk.
public final class ClientTls {
  private static final long GOODBYE_MILLIS = 500;

  /// Guards the context: it must not be released while another thread uses it for a connection.
  private final ReentrantLock lock = new ReentrantLock();

  private ClientTlsConfig config = ClientTlsConfig.NONE;
  private @Nullable SslContext context;
  private volatile @Nullable Trust trust;

  private ClientTls() {}

  /// @throws TlsProblem that explains what is wrong with the file of authorities
  public static ClientTls of(ClientTlsConfig config) throws TlsProblem {
    ClientTls made = new ClientTls();
    made.change(config);
    return made;
  }

  /// For servers outside the cluster. Never [#change] it.
  ///
  /// @param authorities none for those of Java
  public static ClientTls trusting(List<X509Certificate> authorities) throws SSLException {
    SslContextBuilder builder =
        TlsLibrary.prepare(SslContextBuilder.forClient(), "1.2")
            .endpointIdentificationAlgorithm("HTTPS");
    ClientTls made = new ClientTls();
    made.context = (authorities.isEmpty() ? builder : builder.trustManager(authorities)).build();
    return made;
  }

  /// Uses plain HTTP with all servers.
  public static ClientTls none() {
    return new ClientTls();
  }

  /// Changes the settings for new connections; open ones continue.
  ///
  /// @throws TlsProblem if the settings are unusable; nothing has changed then
  public void change(ClientTlsConfig next) throws TlsProblem {
    lock.lock();
    try {
      if (next.equals(config)) {
        return;
      }
      @Nullable Trust trusted =
          next.authorities().isEmpty()
              ? null
              : Trust.in(next.authorities().get(), next.serverName());
      @Nullable SslContext made =
          next.betweenServers() && trusted != null ? context(next, trusted) : null;
      if (context != null) {
        ReferenceCountUtil.release(context);
      }
      context = made;
      trust = trusted;
      config = next;
    } finally {
      lock.unlock();
    }
  }

  private static SslContext context(ClientTlsConfig config, Trust trust) throws TlsProblem {
    try {
      return TlsLibrary.prepare(SslContextBuilder.forClient(), "1.2")
          .trustManager(trust)
          .endpointIdentificationAlgorithm("HTTPS")
          .build();
    } catch (SSLException | IllegalArgumentException e) {
      throw new TlsProblem(
          config.authorities().orElseThrow(), "TLS cannot be used: " + e.getMessage(), e);
    }
  }

  /// Reads the authorities again if their file has changed.
  public void check() {
    Trust now = trust;
    if (now != null) {
      now.check();
    }
  }

  /// The trusted authorities, if the configuration has any.
  public Optional<Trust> trust() {
    return Optional.ofNullable(trust);
  }

  /// The handler for one connection; empty for plain HTTP.
  ///
  /// @param patience the longest time for the handshake
  Optional<SslHandler> handler(ByteBufAllocator buffers, Endpoint to, Duration patience) {
    lock.lock();
    try {
      if (context == null || to.plain()) {
        return Optional.empty();
      }
      SslHandler handler = context.newHandler(buffers, to.host(), to.port());
      handler.setHandshakeTimeout(Math.max(1, patience.toMillis()), TimeUnit.MILLISECONDS);
      handler.setCloseNotifyFlushTimeoutMillis(GOODBYE_MILLIS);
      return Optional.of(handler);
    } finally {
      lock.unlock();
    }
  }
}
