package org.martlet.common.http.server;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.martlet.common.tls.FileStamp;
import org.martlet.common.tls.ServerTlsConfig;
import org.martlet.common.tls.TlsFiles;
import org.martlet.common.tls.TlsProblem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A server's certificate, from its files. When they change, new connections use the new
/// certificate, and open ones continue.
///
/// - Errors: if a new file is unusable, the log says so, and the old certificate stays.
/// - Threads: any; [#check] blocks on the disk.
public final class ServerTls implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);
  private static final Duration REMINDER = Duration.ofDays(1);

  private final ServerTlsConfig config;
  private final TlsFiles files;
  private final InstantSource clock;
  private final AtomicLong failed = new AtomicLong();

  /// Guards the context: it must not be released while another thread uses it for a connection.
  private final ReentrantLock lock = new ReentrantLock();

  private volatile ServedCertificate served;
  private volatile Optional<Inner> inner = Optional.empty();
  private FileStamp stamp;
  private Instant reminded = Instant.MIN;

  private record Inner(String host, ServerTls tls) {}

  private ServerTls(ServerTlsConfig config, TlsFiles files, InstantSource clock) throws TlsProblem {
    this.config = config;
    this.files = files;
    this.clock = clock;
    this.stamp = FileStamp.of(files.certificate(), files.key());
    this.served = ServedCertificate.first(config, clock.instant());
    served.warning().ifPresent(warning -> LOG.warn("{}", warning));
    remind();
  }

  /// Reads the files.
  ///
  /// @param config must have files
  /// @throws TlsProblem that explains the problem and the remedy
  public static ServerTls open(ServerTlsConfig config, InstantSource clock) throws TlsProblem {
    return new ServerTls(config, config.files().orElseThrow(), clock);
  }

  /// Does what [#open] does with the files, and keeps nothing.
  ///
  /// @return a warning, if a server would start but some clients could not connect
  /// @throws TlsProblem if it would not start
  public static Optional<String> tryOut(ServerTlsConfig config, Instant now) throws TlsProblem {
    ServedCertificate tried = ServedCertificate.first(config, now);
    tried.release();
    return tried.warning();
  }

  /// Reads the files again if they have changed. Logs a reminder if the certificate expires soon.
  public void check() {
    lock.lock();
    try {
      FileStamp now = FileStamp.of(files.certificate(), files.key());
      if (!now.equals(stamp)) {
        stamp = now;
        replace();
      }
      remind();
    } finally {
      lock.unlock();
    }
  }

  private void replace() {
    try {
      ServedCertificate next = ServedCertificate.next(config, clock.instant());
      served.release();
      served = next;
      reminded = Instant.MIN;
      LOG.info(
          "read {} again: new connections get the certificate for {}, which expires at {}",
          files.certificate(),
          next.identity(),
          end());
      next.warning().ifPresent(warning -> LOG.warn("{}", warning));
    } catch (TlsProblem e) {
      LOG.error(
          "cannot use the new certificate; the old one stays until {}. The server tries again when"
              + " a file changes. {}",
          end(),
          e.getMessage());
    }
  }

  private void remind() {
    Instant now = clock.instant();
    if (now.isBefore(served.identity().renewal()) || now.isBefore(reminded.plus(REMINDER))) {
      return;
    }
    reminded = now;
    LOG.warn(
        "the certificate in {} expires at {}: renew it; the server reads a new file by itself",
        files.certificate(),
        end());
  }

  /// When the present certificate expires.
  public Instant end() {
    return served.identity().end();
  }

  /// How many connections failed before the TLS handshake was complete.
  public long failedHandshakes() {
    return failed.get();
  }

  void handshakeFailed() {
    failed.incrementAndGet();
  }

  boolean takesPlain() {
    return config.acceptPlain();
  }

  /// From now on, shows another certificate to clients that ask for this host, or for no name as
  /// they do at an IP address.
  public void showAt(String host, ServerTls other) {
    inner = Optional.of(new Inner(host, other));
  }

  /// Whether the certificate depends on the name that a client asks for.
  boolean hasSeveral() {
    return inner.isPresent();
  }

  /// @param name empty if the client asks for none
  ServerTls forName(String name) {
    return inner
        .filter(other -> name.isEmpty() || name.equalsIgnoreCase(other.host()))
        .map(Inner::tls)
        .orElse(this);
  }

  /// The handler for one connection.
  SslHandler handler(ByteBufAllocator buffers) {
    lock.lock();
    try {
      return served.context().newHandler(buffers);
    } finally {
      lock.unlock();
    }
  }

  /// Call this after closing the servers that use it.
  @Override
  public void close() {
    lock.lock();
    try {
      served.release();
    } finally {
      lock.unlock();
    }
  }
}
