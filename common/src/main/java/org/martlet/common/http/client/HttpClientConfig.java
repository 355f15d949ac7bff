package org.martlet.common.http.client;

import java.time.Duration;
import org.martlet.common.http.MessageLimits;

/// The settings for a client's connections.
///
/// @param maxPerEndpoint connections to one server, including busy ones
/// @param maxIdlePerEndpoint idle connections to one server
/// @param maxTotal connections to all servers
/// @param maxWaiting requests to one server that wait for a connection
/// @param idle how long to keep an unused connection; less than the servers do
/// @param limits for the heads of answers
/// @param chunkSize the most bytes of a body in one piece
public record HttpClientConfig(
    int maxPerEndpoint,
    int maxIdlePerEndpoint,
    int maxTotal,
    int maxWaiting,
    Duration idle,
    MessageLimits limits,
    int chunkSize) {
  public static final HttpClientConfig DEFAULT =
      new HttpClientConfig(
          1024, 64, 4096, 1024, Duration.ofSeconds(30), MessageLimits.BETWEEN_SERVERS, 65_536);

  public HttpClientConfig {
    if (maxPerEndpoint < 1 || maxIdlePerEndpoint < 0 || maxTotal < 1 || maxWaiting < 0) {
      throw new IllegalArgumentException("a limit of connections is too small");
    }
    if (!idle.isPositive()) {
      throw new IllegalArgumentException("the time that idle connections are kept is not positive");
    }
    if (chunkSize < 512 || chunkSize > 1 << 20) {
      throw new IllegalArgumentException("a chunk size is not in 512..1048576: " + chunkSize);
    }
  }
}
