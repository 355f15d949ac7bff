package org.martlet.common.ring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the previous rings beside the file of the current one, so that a restart does not forget
/// them while data moves: `object.ring.gz.previous`, then `object.ring.gz.previous-2` and so on.
///
/// - Shape: ring files, the newest first; one may be missing.
/// - Durability: an added ring is on stable storage on return. After a crash in the middle, at
///   least the earlier rings are there, except the oldest if there were [RingHolder#MAX_PREVIOUS].
/// - Threads: one of a process at a time. Processes of one machine may share the files: they add
///   the same rings.
final class PreviousRingFiles {
  private static final Logger LOG = LoggerFactory.getLogger(PreviousRingFiles.class);

  private final List<Path> files = new ArrayList<>();

  /// @param ring the file of the current ring
  PreviousRingFiles(Path ring) {
    for (int age = 1; age <= RingHolder.MAX_PREVIOUS; age++) {
      String suffix = age == 1 ? ".previous" : ".previous-" + age;
      files.add(ring.resolveSibling(ring.getFileName() + suffix));
    }
  }

  /// The stored rings, without those that have the same placement as the current one.
  ///
  /// @throws RingFileException if one cannot be read: without it, reads would miss the objects that
  ///     have not moved yet
  List<Ring> read(Ring current) throws RingFileException {
    List<Ring> rings = new ArrayList<>();
    for (Path file : files) {
      readIfPresent(file, "no data is moving")
          .filter(ring -> !ring.placesAs(current) && rings.stream().noneMatch(ring::placesAs))
          .ifPresent(rings::add);
    }
    return rings;
  }

  /// Reads a ring that a server has kept for itself. Returns empty only if the file is known to be
  /// missing.
  ///
  /// @param whenNeedless completes the advice "delete it if"
  static Optional<Ring> readIfPresent(Path file, String whenNeedless) throws RingFileException {
    try {
      return Optional.of(RingFile.read(file));
    } catch (RingFileException e) {
      if (e.getCause() instanceof NoSuchFileException) {
        return Optional.empty();
      }
      throw e.withAdvice("Copy it from another machine, or delete it if " + whenNeedless);
    }
  }

  /// Adds the ring that was current until now, unless it is stored already.
  void add(Ring previous) throws IOException {
    Path first = files.getFirst();
    if (Files.exists(first)) {
      if (isThere(previous)) {
        return;
      }
      for (int age = files.size() - 1; age > 0; age--) {
        if (Files.exists(files.get(age - 1))) {
          Files.move(files.get(age - 1), files.get(age), StandardCopyOption.ATOMIC_MOVE);
        }
      }
    }
    RingFile.write(first, previous);
  }

  private boolean isThere(Ring ring) {
    try {
      return RingFile.read(files.getFirst()).placesAs(ring);
    } catch (RingFileException e) {
      LOG.warn("dropped a previous ring: {}", e.getMessage());
      return false;
    }
  }

  void delete() throws IOException {
    for (Path file : files) {
      Files.deleteIfExists(file);
    }
  }
}
