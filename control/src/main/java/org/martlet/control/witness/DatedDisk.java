package org.martlet.control.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.ClockFile;
import org.martlet.common.disk.Disk;
import org.martlet.common.runtime.WitnessedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Notes the reckoned time on an open disk, and tells the clock of it at the next start. A disk
/// that was refused gets another try once the other machines are heard, or the clock is set.
final class DatedDisk implements Continuity {
  private static final Logger LOG = LoggerFactory.getLogger(DatedDisk.class);
  private static final Duration JUST_NOW = Duration.ofMinutes(1);

  /// Listings are opened in the background, so their refusal can show some looks later.
  private static final int GRACE = 10;

  private final Continuity stamps;
  private final String service;
  private final Disk disk;
  private final WitnessedClock clock;
  private @Nullable ClockFile file;
  private Instant noted = Instant.EPOCH;
  private Duration notedLeap = Duration.ZERO;

  /// Above 0 if the last opening may have failed because the clock was in doubt.
  private int looksOfGrace;

  DatedDisk(Continuity stamps, String service, Disk disk, WitnessedClock clock) {
    this.stamps = stamps;
    this.service = service;
    this.disk = disk;
    this.clock = clock;
  }

  @Override
  public void recall(Path directory) {
    new ClockFile(disk, directory, service).read().ifPresent(clock::recall);
    stamps.recall(directory);
  }

  @Override
  public void admit(Path directory) throws IOException {
    file = new ClockFile(disk, directory, service);
    noted = Instant.EPOCH;
    looksOfGrace = WitnessedClock.doubt(clock).isPresent() ? GRACE : 0;
    stamps.admit(directory);
  }

  @Override
  public void stamp() {
    if (!noted.equals(Instant.EPOCH)) {
      // The first stamp comes with the opening. With this one, the disk is closed on purpose.
      looksOfGrace = 0;
    }
    stamps.stamp();
    noteAfter(JUST_NOW);
  }

  @Override
  public Optional<String> keep(long changes) {
    if (looksOfGrace > 0 && !isUndecided()) {
      looksOfGrace--;
    }
    noteAfter(WitnessedClock.FAR);
    return stamps.keep(changes);
  }

  private void noteAfter(Duration lag) {
    WitnessedClock.Note now = clock.note();
    boolean isDue =
        Duration.between(noted, now.reckoned()).abs().compareTo(lag) >= 0
            || !now.leap().equals(notedLeap);
    if (file != null && isDue) {
      noted = now.reckoned();
      notedLeap = now.leap();
      try {
        file.write(now);
      } catch (IOException e) {
        LOG.debug("the time cannot be noted, so the next start may doubt the clock", e);
      }
    }
  }

  @Override
  public boolean deservesAnotherTry() {
    boolean hasNews = looksOfGrace > 0 && !isUndecided();
    if (hasNews) {
      looksOfGrace = 0;
    }
    return stamps.deservesAnotherTry() || hasNews;
  }

  private boolean isUndecided() {
    return WitnessedClock.doubt(clock).isPresent() && WitnessedClock.unseen(clock).isZero();
  }
}
