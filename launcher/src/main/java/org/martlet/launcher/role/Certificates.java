package org.martlet.launcher.role;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.martlet.common.http.client.ClientTls;
import org.martlet.common.http.server.ServerTls;
import org.martlet.common.tls.ServerTlsConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// All certificates of this process: those of its servers, and those of the authorities that its
/// client trusts. Checks once a minute whether their files have changed.
///
/// - Threads: any.
public final class Certificates implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);
  private static final int INTERVAL_SECONDS = 60;

  private final ClientTls client;
  private final InstantSource clock;
  private final List<ServerTls> servers = new CopyOnWriteArrayList<>();

  Certificates(ClientTls client, InstantSource clock, MeterRegistry meters) {
    this.client = client;
    this.clock = clock;
    Gauge.builder("martlet.tls.certificate.end.timestamp", this, Certificates::firstEnd)
        .description(
            "earliest expiry of the process's certificates, since 1970; NaN without certificates")
        .baseUnit("seconds")
        .register(meters);
    FunctionCounter.builder("martlet.tls.handshakes.failed", this, Certificates::failedHandshakes)
        .description("connections to the process's ports whose TLS handshake failed")
        .register(meters);
  }

  /// Starts to check the files.
  @SuppressWarnings("FutureReturnValueIgnored") // it reports its own failures
  void watch(ScheduledExecutorService scheduler) {
    scheduler.scheduleWithFixedDelay(
        () -> {
          try {
            check();
          } catch (RuntimeException e) {
            LOG.error("certificates could not be checked", e);
          }
        },
        INTERVAL_SECONDS,
        INTERVAL_SECONDS,
        TimeUnit.SECONDS);
  }

  /// Reads changed files again.
  public void check() {
    servers.forEach(ServerTls::check);
    client.check();
  }

  /// The certificates of a server's ports; empty if it does not use TLS.
  ///
  /// @throws IOException that explains the problem with its files
  public Optional<ServerTls> open(ServerTlsConfig config) throws IOException {
    if (config.files().isEmpty()) {
      return Optional.empty();
    }
    ServerTls opened = ServerTls.open(config, clock);
    servers.add(opened);
    return Optional.of(opened);
  }

  private double firstEnd() {
    return servers.stream()
        .mapToDouble(server -> server.end().getEpochSecond())
        .min()
        .orElse(Double.NaN);
  }

  private double failedHandshakes() {
    return servers.stream().mapToLong(ServerTls::failedHandshakes).sum();
  }

  @Override
  public void close() {
    servers.forEach(ServerTls::close);
  }
}
