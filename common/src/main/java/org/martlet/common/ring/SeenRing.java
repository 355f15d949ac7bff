package org.martlet.common.ring;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Finds the departures that rings do not name, as those of Swift's builder. It keeps a copy of the
/// last ring with them, so it also notices a ring file that was replaced while the server was down.
///
/// - Shape: `docs/internals/ring-file.md`.
/// - Threads: one at a time. Processes of one machine may share the file.
final class SeenRing {
  private static final Logger LOG = LoggerFactory.getLogger(SeenRing.class);

  private final Path file;
  private final InstantSource clock;
  private Ring seen;
  private boolean isStored;

  /// @param ring the file of the current ring
  /// @param oldest counts as seen if there is no copy
  /// @throws RingFileException if the copy cannot be read
  SeenRing(Path ring, Ring oldest, InstantSource clock) throws RingFileException {
    this.file = ring.resolveSibling(ring.getFileName() + ".seen");
    this.clock = clock;
    Optional<Ring> stored =
        PreviousRingFiles.readIfPresent(file, "no device that has left the ring still has data");
    this.seen = stored.orElseGet(() -> oldest.with(List.of()));
    this.isStored = stored.isPresent();
  }

  /// Takes note of a ring.
  ///
  /// @return the devices that have left lately, and that it does not name
  List<Departure> next(Ring ring) {
    List<Departure> unnamed =
        Departure.between(seen, ring, clock.instant()).stream()
            .filter(left -> ring.departures().stream().noneMatch(left::isPartOf))
            .toList();
    isStored &= seen.saysAs(ring) && seen.departures().equals(unnamed);
    seen = ring.with(unnamed);
    if (!isStored) {
      try {
        RingFile.write(file, seen);
        isStored = true;
      } catch (IOException e) {
        LOG.atLevel(unnamed.isEmpty() ? Level.INFO : Level.WARN)
            .log(
                "cannot write {}, so a restart forgets which devices have left the ring: {}",
                file,
                e.toString());
      }
    }
    return unnamed;
  }
}
