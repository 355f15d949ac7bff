package org.martlet.storageservice.hold;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;

/// Writes and releases [Hold]s. Storage nodes release the earliest ones that no bucket needs.
///
/// - Errors: a [Failure].
/// - Threads: any; blocks.
public record Holds(Containers containers, SmallObjects objects) {
  /// Covers copies that are still on their way at the end.
  private static final Duration AFTER_END = Duration.ofDays(1);

  public void add(Hold hold) throws InterruptedException {
    objects.write(hold.name(), new byte[0], Optional.empty());
  }

  /// The earliest ones of a kind, also those that are no longer needed.
  public List<Hold> earliest(String prefix, int limit) throws InterruptedException {
    return objects.list(prefix, "", limit).stream().map(Hold::parse).toList();
  }

  /// Lets a hold end in a day, unless it is needed.
  public void release(Hold hold, Instant now) throws InterruptedException {
    if (!hold.isNeededBy(containers.known(hold.bucket()))) {
      if (!hold.kind().equals(Hold.STOPPED)) {
        objects.write(hold.name(Hold.ENDED), new byte[0], Optional.of(now.plus(AFTER_END)));
      }
      objects.delete(hold.name());
    }
  }
}
