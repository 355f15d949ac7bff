package org.martlet.common.recon;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The listing updates that an object server has not delivered yet.
///
/// @param queued in memory
public record OutboxReport(long queued, List<Device> devices) {
  public static final String PATH = "/recon/martlet/outbox";

  /// @param due delayed updates, as of the last pass over them
  public record Device(String device, long due, double oldestSeconds, @Nullable Instant lastPass) {}
}
