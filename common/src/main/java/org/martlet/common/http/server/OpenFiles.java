package org.martlet.common.http.server;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/// The most files that a process may have open. Each connection is one.
///
/// @param limit [Long#MAX_VALUE] if it is unknown
public record OpenFiles(long limit) {
  private static final String REMEDY =
      "Raise the limit: LimitNOFILE of systemd, --ulimit nofile of Docker, or ulimit -n";

  public static OpenFiles ofThisProcess() {
    long limit =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
            ? system.getMaxFileDescriptorCount()
            : 0;
    return new OpenFiles(limit > 0 ? limit : Long.MAX_VALUE);
  }

  /// A warning if the files end before a server's connections do. A request needs at least one
  /// more, for a storage server or an object.
  Optional<String> tooFewFor(int port, int maxConnections) {
    return limit >= 2L * maxConnections
        ? Optional.empty()
        : Optional.of(
            "this process may open %d files, too few for the %d connections of port %d (max_connections) and their requests. %s"
                .formatted(limit, maxConnections, port, REMEDY));
  }

  /// Explains why a connection could not be accepted.
  String explain(Throwable failure) {
    String reason = String.valueOf(failure.getMessage());
    return reason.contains("Too many open files") && !reason.contains("in system")
        ? "this process has all the %d files open that it may. %s".formatted(limit, REMEDY)
        : reason;
  }
}
