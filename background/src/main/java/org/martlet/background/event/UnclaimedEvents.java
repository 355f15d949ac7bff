package org.martlet.background.event;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.martlet.background.DeviceService;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.DeviceQueue;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.runtime.WitnessedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Drops events for receivers that this node does not know, after a week or if there are too many.
/// The receiver may have been removed, or may not be in this node's file yet.
public final class UnclaimedEvents extends DeviceService<EventSource> {
  private static final Logger LOG = LoggerFactory.getLogger(UnclaimedEvents.class);
  private static final Duration INTERVAL = Duration.ofMinutes(10);
  private static final Duration KEPT = Duration.ofDays(7);
  private static final int PAGE = 500;

  /// All events of a device share its space, so these must leave most of it to others.
  private static final int MOST = 100_000;

  private final Set<String> receivers;

  /// @param receivers the names of the known ones
  UnclaimedEvents(
      Set<String> receivers, Iterable<LocalDevice<EventSource>> devices, InstantSource clock) {
    super("unclaimed events", INTERVAL, devices, clock);
    this.receivers = Set.copyOf(receivers);
  }

  @Override
  protected void pass(LocalDevice<EventSource> device) throws ReplicaFault {
    Instant oldest = WitnessedClock.proven(clock()).minus(KEPT);
    long after = 0;
    int kept = 0;
    DeviceQueue.Page<QueuedEvent> page;
    do {
      page = device.source().waiting(after, PAGE);
      List<String> old = new ArrayList<>();
      for (QueuedEvent event : page.entries()) {
        if (receivers.contains(event.receiver())) {
          continue;
        }
        if (event.at().toInstant().isBefore(oldest) || kept >= MOST) {
          old.add(event.id());
        } else {
          kept++;
          progress().left();
        }
      }
      if (!old.isEmpty()) {
        LOG.warn(
            "dropping {} events on {}: their receiver is not configured",
            old.size(),
            device.name());
        device.source().take(old);
        progress().done(old.size());
      }
      after = page.last();
    } while (!page.isLast());
  }
}
