package org.martlet.storageservice.wiring;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import org.martlet.clusterclient.fragment.StripeBuffers;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.runtime.TimestampSource;

/// The parts that a process lends to its storage service.
///
/// @param loops for connections to remotes
/// @param client for requests to storage servers
/// @param clock the present time
/// @param timestamps the only source of timestamps in this process
/// @param codecs for erasure coding
/// @param meters receives the service's metrics
public record ServiceEnvironment(
    EventLoops loops,
    HttpClient client,
    InstantSource clock,
    TimestampSource timestamps,
    Codecs codecs,
    StripeBuffers stripes,
    MeterRegistry meters) {
  /// For a service that codes few bodies.
  public ServiceEnvironment(
      EventLoops loops,
      HttpClient client,
      InstantSource clock,
      TimestampSource timestamps,
      Codecs codecs,
      MeterRegistry meters) {
    this(loops, client, clock, timestamps, codecs, StripeBuffers.HEAP, meters);
  }
}
