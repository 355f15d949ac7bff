package org.martlet.objectserver.server;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.random.RandomGenerator;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.wire.BufferPool;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.server.device.BufferedBodies;

/// The parts that an object server shares with others in its JVM.
///
/// @param client sends listing updates
/// @param bodies the memory for incoming bodies, one budget per JVM
/// @param buffers for outgoing bodies, and for collecting small incoming ones
/// @param ticker for waiting times
/// @param random for multipart boundaries; used from many threads
public record ObjectServerEnvironment(
    HttpClient client,
    BodyBudget bodies,
    BufferPool buffers,
    BufferedBodies.Memory longBodies,
    InstantSource clock,
    Ticker ticker,
    RandomGenerator random,
    MeterRegistry metrics) {

  /// With the system's ticker.
  public ObjectServerEnvironment(
      HttpClient client,
      BodyBudget bodies,
      BufferPool buffers,
      BufferedBodies.Memory longBodies,
      InstantSource clock,
      RandomGenerator random,
      MeterRegistry metrics) {
    this(client, bodies, buffers, longBodies, clock, Ticker.systemTicker(), random, metrics);
  }
}
