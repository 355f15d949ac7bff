package org.martlet.control.log;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.budget.Priority;
import org.martlet.common.http.Headers;
import org.martlet.common.http.LoggedTarget;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.server.RequestLog;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.runtime.LogFields;
import org.martlet.common.runtime.SecondText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes one line for each request to a storage server, with Swift's fields in Swift's order, and
/// the size of the request's body at the end.
///
/// The proxy logs every request of a client already. So only those that fail or are slow have the
/// level info, unless all are wanted. Requests of replication and operators always have the level
/// debug, so that an idle cluster's log is quiet.
public final class StorageAccessLog implements RequestLog {
  private static final SecondText TIME =
      SecondText.of(
          DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss Z", Locale.ROOT)
              .withZone(ZoneOffset.UTC));

  private static final int SERVER_ERROR = 500;
  private static final int DEFERRED = 503;
  private static final Duration SLOW = Duration.ofSeconds(1);

  private final Logger log;
  private final BooleanSupplier wantsAll;
  private final InstantSource clock;
  private final long process;

  /// @param logger its name, see [ProcessLog#STORAGE_ACCESS]
  public StorageAccessLog(String logger, BooleanSupplier wantsAll, InstantSource clock) {
    this(LoggerFactory.getLogger(logger), wantsAll, clock, ProcessHandle.current().pid());
  }

  StorageAccessLog(Logger log, BooleanSupplier wantsAll, InstantSource clock, long process) {
    this.wantsAll = wantsAll;
    this.log = log;
    this.clock = clock;
    this.process = process;
  }

  @Override
  public void ended(Ended request) {
    if (isWanted(request) && isOfClients(request.request().rawPath())) {
      if (log.isInfoEnabled()) {
        log.info("{}", new Line(request, clock.instant(), process));
      }
    } else if (log.isDebugEnabled()) {
      log.debug("{}", new Line(request, clock.instant(), process));
    }
  }

  private boolean isWanted(Ended request) {
    if (request.status() >= SERVER_ERROR || request.took().compareTo(SLOW) >= 0) {
      return !isHeldBack(request);
    }
    // If a device has only confirmed a state, the one that served the read has its line.
    return wantsAll.getAsBoolean()
        && !request.request().headers().contains(BackendHeaders.STATE_ONLY);
  }

  /// A disk's budget delays and defers repair on purpose.
  private static boolean isHeldBack(Ended request) {
    return (request.status() < SERVER_ERROR || request.status() == DEFERRED)
        && Priority.of(request.request()) == Priority.REPAIR;
  }

  /// Whether a path belongs to an object, a container or an account, or to rows for one.
  private static boolean isOfClients(String path) {
    if (path.startsWith("/cluster.layout")) {
      return false;
    }
    int second = path.indexOf('/', 1);
    if (second < 0) {
      return !path.equals("/healthcheck")
          && !path.equals("/ready")
          && !path.equals("/metrics")
          && !path.equals("/rings");
    }
    return !path.startsWith("/replication/", second)
        && !path.startsWith("/recon/")
        && !path.startsWith("/rings/")
        && !path.startsWith("/log/")
        && !(path.startsWith("/bench/") && path.lastIndexOf('/') == second)
        && !path.startsWith("/replication/");
  }

  private record Line(Ended ended, Instant end, long process) implements LogFields {
    @Override
    public @Nullable String failure() {
      Request request = ended.request();
      return !Response.isServerError(ended.status())
          ? null
          : "answered %s %s with %d"
              .formatted(request.method(), LoggedTarget.of(request.target()), ended.status());
    }

    private double seconds() {
      return ended.took().toNanos() / 1e9;
    }

    private String remote() {
      InetSocketAddress client = ended.client();
      InetAddress address = client == null ? null : client.getAddress();
      return address == null ? "-" : address.getHostAddress();
    }

    @Override
    public void forEach(BiConsumer<String, Object> field) {
      Request request = ended.request();
      Headers headers = request.headers();
      field.accept("remote", remote());
      field.accept("method", request.method());
      field.accept("target", LoggedTarget.of(request.target()));
      field.accept("status", ended.status());
      field.accept("whole", ended.whole());
      field.accept("received", ended.received());
      field.accept("sent", ended.sent());
      field.accept("seconds", seconds());
      field.accept("txn", headers.getOr(BackendHeaders.TRANSACTION, ""));
      if (ended.policy() >= 0) {
        field.accept("policy", ended.policy());
      }
    }

    @Override
    public String toString() {
      Request request = ended.request();
      Headers headers = request.headers();
      StringBuilder line = new StringBuilder(256);
      line.append(remote()).append(" - - [").append(TIME.at(end));
      line.append("] \"").append(quoted(request.method())).append(' ');
      line.append(LoggedTarget.of(request.target())).append("\" ");
      line.append(ended.status()).append(' ').append(ended.sent()).append(" \"");
      line.append(quoted(headers.get("Referer"))).append("\" \"");
      line.append(quoted(headers.get(BackendHeaders.TRANSACTION))).append("\" \"");
      line.append(quoted(headers.get("User-Agent"))).append("\" ");
      // In tenths of a millisecond.
      long tenths = ended.took().toNanos() / 100_000;
      line.append(tenths / 10_000).append('.');
      line.append(Long.toString(10_000 + tenths % 10_000), 1, 5);
      line.append(ended.whole() ? " \"-\" " : " \"cut\" ").append(process).append(' ');
      line.append(ended.policy() < 0 ? "-" : Integer.toString(ended.policy()));
      return line.append(' ').append(ended.received()).toString();
    }

    private static String quoted(@Nullable String value) {
      return value == null || value.isEmpty()
          ? "-"
          : PercentCoding.encodeLatin1(value, " !#$&'()*+,/:;<=>?@[]^`{|}");
    }
  }
}
