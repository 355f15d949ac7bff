package org.martlet.common.runtime;

import com.google.common.collect.Comparators;
import java.time.Duration;

/// How long a proxy waits for a device, and what follows from that for the queues on the way. They
/// refuse work when they are full, or when nobody waits for it any more: a stall is no overload.
///
/// - Source: `docs/adr/0078-one-deadline.md`.
public record RequestDeadline(Duration ofDevice) {
  /// With the default of `node_timeout`.
  public static final RequestDeadline USUAL = new RequestDeadline(Duration.ofSeconds(10));

  /// A refusal then still arrives in time to say why.
  private static final Duration FOR_REFUSAL = Duration.ofSeconds(1);

  /// For the devices beside a proxy. It is never shorter than usual, since other proxies use them.
  public static RequestDeadline of(Duration nodeTimeout) {
    return new RequestDeadline(Comparators.max(nodeTimeout, USUAL.ofDevice));
  }

  /// The deadline that leaves a queue this much time.
  public static RequestDeadline afterQueue(Duration wait) {
    return new RequestDeadline(wait.plus(FOR_REFUSAL));
  }

  public Duration inQueue() {
    return ofDevice.minus(FOR_REFUSAL);
  }
}
