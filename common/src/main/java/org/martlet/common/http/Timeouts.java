package org.martlet.common.http;

import java.time.Duration;

/// How long a client waits.
///
/// @param connect for making a connection
/// @param response from the last sent byte (or the head, if the client waits for 100) to the head
///     of the answer; also for a TLS handshake, and for a connection to become free
/// @param idle between two pieces of a body, in either direction
public record Timeouts(Duration connect, Duration response, Duration idle) {
  public Timeouts {
    if (!connect.isPositive() || !response.isPositive() || !idle.isPositive()) {
      throw new IllegalArgumentException("a timeout is not positive");
    }
  }
}
