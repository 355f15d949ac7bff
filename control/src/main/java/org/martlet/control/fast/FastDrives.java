package org.martlet.control.fast;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.Database;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskSpace;
import org.martlet.control.witness.Continuity;

/// Decides on which fast drive one kind of database lies, for all devices of a service. A database
/// stays where it is if it may, and else takes the drive that has the fewest.
///
/// - Threads: any; blocks on the fast drives.
public final class FastDrives {
  /// A drive keeps a tenth free for what lies there already.
  private static final int KEPT_FREE = 10;

  /// Tells drives apart: directories with equal results fail together.
  interface Identity {
    Object of(Path directory) throws IOException;
  }

  private final Database database;
  private final List<Path> directories;
  private final SharedListings rings;
  private final Disk disk;
  private final Identity identity;

  /// By the device's name, in the order of arrival.
  private final Map<String, Object> drives = new LinkedHashMap<>();

  /// The bytes that are being copied to each device's drive.
  private final Map<String, Long> arriving = new HashMap<>();

  private final AtomicReference<@Nullable String> turn = new AtomicReference<>();

  /// @param directories on the fast drives; one that is missing is not made
  public FastDrives(Database database, List<Path> directories, SharedListings rings, Disk disk) {
    this(database, directories, rings, disk, path -> Files.getAttribute(path, "unix:dev"));
  }

  FastDrives(
      Database database,
      List<Path> directories,
      SharedListings rings,
      Disk disk,
      Identity identity) {
    this.database = database;
    this.directories = List.copyOf(directories);
    this.rings = rings;
    this.disk = disk;
    this.identity = identity;
  }

  /// Makes a device's database take its place before the device is admitted.
  ///
  /// @param cluster its id
  public Continuity before(Continuity stamps, String name, String cluster) {
    return new PlacedDisk(name, cluster, this, disk, stamps);
  }

  Database database() {
    return database;
  }

  List<Path> directories() {
    return directories;
  }

  /// Notes where a database lies.
  ///
  /// @param directory empty for its device
  synchronized void lies(String name, Optional<Path> directory) throws IOException {
    arriving.remove(name);
    if (directory.isPresent()) {
      drives.put(name, identity.of(directory.get()));
    } else {
      drives.remove(name);
    }
  }

  /// Where a database should lie; empty for its device. [#lies] must have been told the present.
  ///
  /// @param bytes its size; 0 if it is new
  synchronized Optional<Path> choose(String name, Optional<Path> present, long bytes)
      throws IOException {
    if (directories.isEmpty()) {
      return Optional.empty();
    }
    Sharing sharing = rings.now();
    if (present.filter(directories::contains).isPresent()
        && mayUse(name, identity.of(present.get()), sharing)) {
      return present;
    }
    // Rings may lack a device only because the name of its machine is not known yet.
    if (database == Database.LISTINGS && bytes > 0 && !sharing.hasListings(name)) {
      return Optional.empty();
    }
    record Candidate(Path directory, int databases) {}
    List<Candidate> candidates = new ArrayList<>();
    for (Path directory : directories) {
      if (disk.exists(directory)) {
        Object drive = identity.of(directory);
        if (mayUse(name, drive, sharing) && hasRoom(directory, drive, bytes)) {
          candidates.add(new Candidate(directory, Collections.frequency(drives.values(), drive)));
        }
      }
    }
    return candidates.stream()
        .min(Comparator.comparingInt(Candidate::databases))
        .map(Candidate::directory);
  }

  /// The same, and keeps the place for a move that follows.
  synchronized Optional<Path> reserve(String name, Optional<Path> present, long bytes)
      throws IOException {
    Optional<Path> chosen = choose(name, present, bytes);
    if (chosen.isPresent() && !chosen.equals(present)) {
      drives.remove(name);
      lies(name, chosen);
      arriving.put(name, bytes);
    }
    return chosen;
  }

  /// Of two replicas on a drive, the one that came later must go.
  private boolean mayUse(String name, Object drive, Sharing sharing) {
    for (Map.Entry<String, Object> there : drives.entrySet()) {
      if (there.getValue().equals(drive)) {
        if (there.getKey().equals(name)) {
          break;
        }
        if (sharing.share(name, there.getKey())) {
          return false;
        }
      }
    }
    return !sharing.sole().contains(name);
  }

  private boolean hasRoom(Path directory, Object drive, long bytes) throws IOException {
    long coming =
        arriving.entrySet().stream()
            .filter(move -> drive.equals(drives.get(move.getKey())))
            .mapToLong(Map.Entry::getValue)
            .sum();
    DiskSpace space = disk.space(directory);
    return space.usable() - coming - bytes >= space.total() / KEPT_FREE;
  }

  /// Only one device at a time is closed for a move, so that its listings keep their majority.
  boolean takeTurn(String name) {
    return turn.compareAndSet(null, name);
  }

  void endTurn(String name) {
    turn.updateAndGet(holder -> name.equals(holder) ? null : holder);
  }
}
