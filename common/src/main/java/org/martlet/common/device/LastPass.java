package org.martlet.common.device;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;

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

  private static final int MAX_BYTES = 100;

  private final Disk disk;
  private final Path root;
  private final String name;

  /// What this instance has stored last, and the latest moment that it was told.
  private @Nullable Instant stored;

  private volatile @Nullable Instant latest;

  /// @param root the device's directory
  /// @param service the service that the file belongs to: `object`, `container`, `account`
  public LastPass(Disk disk, Path root, String service) {
    this(disk, service + SUFFIX, root);
  }

  private LastPass(Disk disk, String name, Path root) {
    this.disk = disk;
    this.root = root;
    this.name = name;
  }

  /// The file `<service>.clock`, which has the same shape: the time up to which a server has run.
  public static LastPass ofClock(Disk disk, Path root, String service) {
    return new LastPass(disk, service + ".clock", root);
  }

  /// Reads that file; empty if it is missing or damaged.
  public static Optional<Instant> lastRun(Disk disk, Path root, String service) {
    try {
      return ofClock(disk, root, service).read();
    } catch (IOException e) {
      return Optional.empty();
    }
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
    ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES);
    try (DiskFile file = disk.openForRead(root.resolve(name))) {
      file.read(bytes, 0);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    String text = StandardCharsets.UTF_8.decode(bytes.flip()).toString().strip();
    try {
      return Optional.of(Instant.parse(text));
    } catch (DateTimeException e) {
      throw new DeviceRefused(
          root.resolve(name) + " says no moment; " + RejoinRule.howToRejoin(root));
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
    Path fresh = root.resolve(name + ".new");
    disk.delete(fresh);
    try (DiskFile file = disk.create(fresh)) {
      file.write(ByteBuffer.wrap((moment + "\n").getBytes(StandardCharsets.UTF_8)), 0);
      file.force(true);
    } catch (FileAlreadyExistsException e) {
      throw new DeviceRefused(fresh + " is being written by another process");
    }
    disk.rename(fresh, root.resolve(name));
    disk.syncDirectory(root);
    stored = moment;
    latest = moment;
  }
}
