package org.martlet.common.http.client;

import static org.martlet.common.http.client.HttpClientConfig.DEFAULT;

import java.time.Duration;

/// The default limits of a client, with some of them changed.
public final class ClientConfigs {
  private ClientConfigs() {}

  public static HttpClientConfig withConnections(
      int perEndpoint, int idlePerEndpoint, int waiting) {
    return new HttpClientConfig(
        perEndpoint,
        idlePerEndpoint,
        DEFAULT.maxTotal(),
        waiting,
        DEFAULT.idle(),
        DEFAULT.limits(),
        DEFAULT.chunkSize());
  }

  public static HttpClientConfig withIdle(Duration idle) {
    return new HttpClientConfig(
        DEFAULT.maxPerEndpoint(),
        DEFAULT.maxIdlePerEndpoint(),
        DEFAULT.maxTotal(),
        DEFAULT.maxWaiting(),
        idle,
        DEFAULT.limits(),
        DEFAULT.chunkSize());
  }
}
