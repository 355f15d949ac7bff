package org.martlet.common.runtime;

import java.time.Duration;

/// How long a proxy waits for a device, and what follows from that for the device's queues. They
/// refuse work when they are full, or when nobody waits for it any more: a stall is no overload.
///
/// - Source: `docs/adr/0078-one-deadline.md`.
public final class RequestDeadline {
  /// The default of `node_timeout`.
  public static final Duration OF_DEVICE = Duration.ofSeconds(10);

  /// A refusal then still arrives in time to say why.
  public static final Duration IN_QUEUE = OF_DEVICE.minusSeconds(1);

  private RequestDeadline() {}
}
