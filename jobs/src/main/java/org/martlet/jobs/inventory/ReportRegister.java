package org.martlet.jobs.inventory;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;

/// The state of an inventory's last report, as the cluster keeps it. Whoever changes it must know
/// the present state. So if two machines write the same report, one of them fails.
final class ReportRegister {
  /// States of inventories that no longer exist go by themselves.
  private static final Duration KEPT = Duration.ofDays(60);

  private final SmallObjects objects;
  private final String name;
  private final InstantSource clock;
  private Optional<byte[]> known = Optional.empty();

  ReportRegister(SmallObjects objects, ObjectPath bucket, String id, InstantSource clock) {
    this.objects = objects;
    this.name = bucket.account() + "/" + bucket.container() + "/" + id;
    this.clock = clock;
  }

  /// The present state; empty if there was no report yet.
  Optional<ReportState> read() throws InterruptedException {
    known = objects.read(name);
    return known.map(ReportState::parse);
  }

  /// Replaces the state that was read or saved last.
  ///
  /// @return the same state
  /// @throws Failure `RIVAL` if somebody else has changed it
  ReportState save(ReportState changed) throws InterruptedException {
    byte[] document = changed.document();
    if (document.length > SmallObjects.MAX_BYTES) {
      throw new Failure(Failure.Kind.TOO_LARGE, "the bucket has too many objects for one report");
    }
    if (!objects.replace(name, known, document, Optional.of(clock.instant().plus(KEPT)))) {
      throw new Failure(Failure.Kind.RIVAL, "another machine writes the same report");
    }
    known = Optional.of(document);
    return changed;
  }
}
