package org.martlet.common.ring;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/// Receives ring files from other machines into a directory that [RingWatcher]s watch. It verifies
/// each file first, and replaces the old one whole or not at all.
///
/// It accepts a ring only if its seal is for this cluster and this name, the file can be read, its
/// version is later than that of the ring in force (or it is the same ring in another format), and
/// it has at most twice as many partitions. To go back to an older placement, an operator gives it
/// a new version (`write_ring` after a rebalance), or replaces the file by hand.
///
/// - Durability: on return, the file and its name are on stable storage, and so is the previous
///   ring if that is still needed.
/// - Threads: any; a lock admits one at a time, among all processes that use the directory. Blocks
///   on file I/O, and up to 15 s while another process receives the same ring.
public final class RingInbox {
  /// The largest ring file that is accepted, in bytes.
  public static final int MAX_FILE_BYTES = 64 << 20;

  private static final String ARRIVING = ".arriving";

  private final Map<String, RingWatcher> rings;
  private final RingSeal seal;

  /// @param rings by name, without `.ring.gz`; the caller may add more later
  public RingInbox(Map<String, RingWatcher> rings, RingSeal seal) {
    this.rings = Collections.unmodifiableMap(rings);
    this.seal = seal;
  }

  /// The outcome of receiving a ring.
  public enum Result {
    /// The ring is now in force.
    TAKEN,
    /// The ring was in force already.
    SAME
  }

  /// The ring was not accepted; the message tells the sender why.
  public static final class Refused extends Exception {
    private static final long serialVersionUID = 1L;
    private final boolean stale;

    Refused(String message, boolean stale) {
      super(message);
      this.stale = stale;
    }

    /// Whether the ring in force is as new or newer. Otherwise the file itself is wrong.
    public boolean isStale() {
      return stale;
    }
  }

  /// The rings that this server knows, by name.
  public Map<String, RingWatcher> rings() {
    return rings;
  }

  /// Puts a ring in force if it is valid and newer.
  ///
  /// @param name without `.ring.gz`
  /// @param line its seal, see [RingSeal]
  /// @throws Refused if it is not accepted; nothing has changed
  /// @throws IOException if it cannot be written
  public Result take(String name, byte[] file, String line) throws Refused, IOException {
    return take(name, file, line, 1);
  }

  /// The same for a ring of the cluster layout, whose part power may have been raised several times
  /// while this machine was away.
  public Result takeFromLayout(String name, byte[] file, String line) throws Refused, IOException {
    return take(name, file, line, Ring.MAX_PART_POWER);
  }

  /// @param growth by how much the part power may be larger
  private synchronized Result take(String name, byte[] file, String line, int growth)
      throws Refused, IOException {
    RingWatcher watcher = rings.get(name);
    if (watcher == null) {
      throw new Refused("this server has no ring " + name + ", only " + rings.keySet(), false);
    }
    RingSeal.Sealed sealed = sealed(seal, line);
    if (!sealed.name().equals(name)) {
      throw new Refused("the seal is of the ring " + sealed.name() + ", not " + name, false);
    }
    if (!sealed.isOf(file)) {
      throw new Refused("the file is not the one that was sealed: damaged on its way?", false);
    }
    Path target = watcher.file().toAbsolutePath();
    // Other processes of this machine may receive rings into the same directory at the same time.
    try (DirectoryLock lock = DirectoryLock.of(target)) {
      watcher.check();
      return take(lock, file, sealed, watcher, growth);
    }
  }

  /// Stores a ring where there is no readable one: on a machine that has none yet, or in place of a
  /// broken file. Running servers never need this: they have their ring in memory, and notice the
  /// new file.
  ///
  /// @param target the ring's file, `NAME.ring.gz`
  /// @param line its seal, see [RingSeal]
  /// @throws Refused if it is not accepted; nothing has changed
  /// @throws IOException if it cannot be written
  public static void takeFirst(Path target, byte[] file, String line, RingSeal seal)
      throws Refused, IOException {
    RingSeal.Sealed sealed = sealed(seal, line);
    String name = String.valueOf(target.getFileName()).replace(".ring.gz", "");
    if (!sealed.name().equals(name)) {
      throw new Refused("the seal is of the ring " + sealed.name() + ", not " + name, false);
    }
    if (!sealed.isOf(file)) {
      throw new Refused("the file is not the one that was sealed: damaged on its way?", false);
    }
    try (DirectoryLock lock = DirectoryLock.of(target.toAbsolutePath())) {
      sweep(lock.file());
      Path arriving = arriving(lock.file());
      try {
        write(arriving, file);
        RingFile.Loaded arrived = loaded(arriving, name);
        if (arrived.ring().version() != sealed.version()) {
          throw new Refused("its seal is for another version", false);
        }
        replace(arriving, lock.file());
      } finally {
        Files.deleteIfExists(arriving);
      }
    }
  }

  private static Path arriving(Path target) throws IOException {
    return Files.createTempFile(directoryOf(target), "." + target.getFileName() + ".", ARRIVING);
  }

  private static void replace(Path arriving, Path target) throws IOException {
    Files.move(
        arriving, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    sync(target);
  }

  /// The lock is held from the comparison with the ring in force to the rename.
  private static Result take(
      DirectoryLock lock, byte[] file, RingSeal.Sealed sealed, RingWatcher watcher, int growth)
      throws Refused, IOException {
    Path target = lock.file();
    sweep(target);
    Path arriving = arriving(target);
    RingFile.Loaded arrived;
    try {
      write(arriving, file);
      arrived = loaded(arriving, sealed.name());
      if (isInForce(arrived, sealed, watcher.loaded(), growth)) {
        return Result.SAME;
      }
      Optional<String> fault = watcher.rule().fault(arrived.ring());
      if (fault.isPresent()) {
        throw new Refused(fault.get(), false);
      }
      watcher.keepBefore(arrived.ring());
      replace(arriving, target);
    } finally {
      Files.deleteIfExists(arriving);
    }
    watcher.check();
    if (!watcher.loaded().md5().equals(arrived.md5())) {
      throw new Refused(
          "another file replaced it: version " + watcher.loaded().ring().version(), true);
    }
    return Result.TAKEN;
  }

  /// Removes files that a crash left behind. The caller has the lock, so no other file is arriving.
  private static void sweep(Path target) throws IOException {
    try (DirectoryStream<Path> left =
        Files.newDirectoryStream(
            directoryOf(target), "." + target.getFileName() + ".*" + ARRIVING)) {
      for (Path file : left) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static RingSeal.Sealed sealed(RingSeal seal, String line) throws Refused {
    try {
      return seal.read(line);
    } catch (IllegalArgumentException e) {
      throw new Refused(String.valueOf(e.getMessage()), false);
    }
  }

  private static RingFile.Loaded loaded(Path arriving, String name) throws Refused {
    try {
      return RingFile.load(arriving);
    } catch (RingFileException e) {
      throw new Refused(
          String.valueOf(e.getMessage()).replace(arriving.toString(), name + ".ring.gz"), false);
    }
  }

  /// @return whether exactly this ring is in force already
  private static boolean isInForce(
      RingFile.Loaded arrived, RingSeal.Sealed sealed, RingFile.Loaded inForce, int growth)
      throws Refused {
    Ring ring = arrived.ring();
    Ring current = inForce.ring();
    if (ring.version() != sealed.version()) {
      throw new Refused(
          "the file has version " + ring.version() + ", but its seal is for " + sealed.version(),
          false);
    }
    if (ring.version() < current.version()) {
      throw new Refused(
          "version "
              + current.version()
              + " is in force, but this ring has version "
              + ring.version(),
          true);
    }
    if (ring.version() == current.version()) {
      if (arrived.md5().equals(inForce.md5())) {
        return true;
      }
      boolean rewritten = ring.placesAs(current) && ring.devices().equals(current.devices());
      if (!rewritten) {
        throw new Refused("another ring of version " + current.version() + " is in force", true);
      }
    }
    int more = ring.partPower() - current.partPower();
    if (more < 0 || more > growth) {
      throw new Refused(
          "its part power is %d, but the ring in force has %d: it can only grow one step at a time"
              .formatted(ring.partPower(), current.partPower()),
          false);
    }
    return false;
  }

  private static void write(Path arriving, byte[] file) throws IOException {
    Files.write(arriving, file);
    Files.setPosixFilePermissions(arriving, PosixFilePermissions.fromString("rw-r--r--"));
    try (FileChannel channel = FileChannel.open(arriving, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  static Path directoryOf(Path target) throws IOException {
    Path directory = target.getParent();
    if (directory == null) {
      throw new IOException(target + ": not a file name");
    }
    return directory;
  }

  private static void sync(Path target) throws IOException {
    try (FileChannel channel = FileChannel.open(directoryOf(target), StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
