package org.martlet.control.ring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.ring.DirectoryLock;
import org.martlet.common.ring.Ring;
import org.martlet.common.runtime.Failures;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;
import org.martlet.ringbuilder.file.BuilderFile;

/// The builder files of the cluster's rings, if this process may change them.
final class Builders {
  private static final String NONE = "this proxy has no builder files";

  private final Optional<Path> directory;

  /// @param directory with `NAME.builder` for each ring; empty if this process has none
  Builders(Optional<Path> directory) {
    this.directory = directory.map(Path::toAbsolutePath).map(Path::normalize);
  }

  /// @param builder that of the file, or one made from the ring if there is an obstacle
  /// @param obstacle why this process cannot change the ring; null if it can
  record Found(RingBuilder builder, @Nullable String obstacle) {}

  /// @throws RingBuilderException if the ring is too large for a builder
  Found find(String name, Ring inForce) throws RingBuilderException {
    String obstacle;
    try {
      RingBuilder builder = BuilderFile.read(file(name));
      obstacle = obstacle(name, builder, inForce);
      if (obstacle == null) {
        return new Found(builder, null);
      }
    } catch (RingBuilderException e) {
      obstacle = String.valueOf(e.getMessage());
    } catch (IOException e) {
      obstacle = Failures.inWords(e);
    }
    return new Found(RingBuilder.fromRing(inForce, 0), obstacle);
  }

  /// Why a ring cannot be changed with its builder; null if it can.
  ///
  /// What an operator confirms is the way from the ring in force to the next one. So the builder
  /// must be in the state from which the ring in force was written.
  @Nullable String obstacle(String name, RingBuilder builder, Ring inForce)
      throws RingBuilderException {
    Path file = file(name);
    Path parent = file.getParent();
    if (parent == null || !Files.isWritable(parent)) {
      return "this proxy cannot write to " + parent;
    }
    Path lock = DirectoryLock.pathFor(file);
    if (Files.exists(lock) && !Files.isWritable(lock)) {
      return "this proxy cannot write to " + lock;
    }
    String waiting = file + " has changes that are not in force yet: rebalance and push it first";
    return switch (builder.relationOf(inForce)) {
      // Another number of replicas is a change, but not a new version.
      case CURRENT -> builder.rebalanceDue() ? waiting : null;
      case OBSOLETE -> waiting;
      case NEWER -> file + " is an old copy: the ring in force is newer";
      case FOREIGN -> file + " is not the builder of the ring in force";
    };
  }

  /// Opens the builder file of a ring, and takes its lock.
  ///
  /// @throws RingBuilderException if there is none here, or another command keeps the lock
  BuilderFile open(String name) throws RingBuilderException, IOException {
    return BuilderFile.open(file(name));
  }

  private Path file(String name) throws RingBuilderException {
    return directory.orElseThrow(() -> new RingBuilderException(NONE)).resolve(name + ".builder");
  }
}
