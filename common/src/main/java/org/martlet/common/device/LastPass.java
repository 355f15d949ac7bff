package org.martlet.common.device;

import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.Disk;

/// The file `<service>.last-pass` of a device: when the service's data there was last compared with
/// all other replicas.
///
/// - Shape: the moment in ISO-8601, UTC, and a line feed. If the file is missing, there was no
///   comparison yet.
/// - Threads: any; blocks on the device.
public final class LastPass {
  /// The end of these files' names.
  public static final String SUFFIX = ".last-pass";

  /// Before a policy's index, the service of the files that note scans for garbage instead.
  public static final String SCAN_PREFIX = "sweep-";

  private final LineFile file;

  /// What this instance has stored last, and the latest moment that it was told.
  private @Nullable Instant stored;

  private volatile @Nullable Instant latest;

  /// @param root the device's directory
  /// @param service the service that the file belongs to: `object`, `container`, `account`
  public LastPass(Disk disk, Path root, String service) {
    this.file = new LineFile(disk, root, service + SUFFIX);
  }

  /// Removes, durably, a service's notes that the device has had all that the others have.
  public static void forgetWhole(Disk disk, Path root, String service) throws IOException {
    for (String name : disk.list(root)) {
      if (name.startsWith(service + "-") && name.endsWith(SUFFIX)) {
        disk.delete(root.resolve(name));
      }
    }
    disk.syncDirectory(root);
  }

  /// The time of the last comparison; empty if there was none.
  ///
  /// @throws DeviceRefused if the content is not a valid time
  /// @throws IOException if the disk fails
  public Optional<Instant> read() throws IOException {
    try {
      return file.read().map(Instant::parse);
    } catch (DateTimeException e) {
      throw new DeviceRefused(
          file.path() + " says no moment; " + RejoinRule.howToRejoin(file.root()));
    }
  }

  /// The same, including a moment that [#renew] has not stored.
  public Optional<Instant> latest() throws IOException {
    Instant known = latest;
    return known == null ? read() : Optional.of(known);
  }

  /// Notes a pass, but lets a disk at rest sleep: after its first write, this instance replaces the
  /// file only when that is behind by the lag. An earlier time in the file can only make the
  /// [RejoinRule] refuse a device sooner.
  public synchronized void renew(Instant moment, Duration lag) throws IOException {
    if (stored == null || moment.isBefore(stored) || !moment.isBefore(stored.plus(lag))) {
      write(moment);
    }
    latest = moment;
  }

  /// Replaces the time.
  ///
  /// - Durability: on stable storage on return; after an earlier crash, the old or the new time is
  ///   there.
  public synchronized void write(Instant moment) throws IOException {
    file.write(moment.toString());
    stored = moment;
    latest = moment;
  }
}
