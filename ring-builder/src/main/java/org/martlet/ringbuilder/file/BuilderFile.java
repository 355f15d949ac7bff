package org.martlet.ringbuilder.file;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.ring.AtomicFile;
import org.martlet.common.ring.Departure;
import org.martlet.common.ring.DirectoryLock;
import org.martlet.common.ring.DirectoryOwner;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingFileException;
import org.martlet.common.ring.RingFormat;
import org.martlet.ringbuilder.builder.BuilderFormat;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;
import org.martlet.ringbuilder.builder.RingRelation;

/// A builder file with its ring file, and the lock for both: only one command at a time has it.
///
/// Not thread-safe.
public final class BuilderFile implements AutoCloseable {
  private static final String BUILDER_SUFFIX = ".builder";
  private static final String RING_SUFFIX = ".ring.gz";
  private static final String BACKUPS = "backups";

  private final Path builderPath;
  private final Path ringPath;
  private final DirectoryLock lock;

  private BuilderFile(Path builderPath, Path ringPath, DirectoryLock lock) {
    this.builderPath = builderPath;
    this.ringPath = ringPath;
    this.lock = lock;
  }

  /// Waits up to 15 s for the lock.
  ///
  /// @param named the builder file, or its ring file `X.ring.gz` for `X.builder`
  /// @throws RingBuilderException if another command keeps the lock
  /// @throws IOException if the directory is not writable
  public static BuilderFile open(Path named) throws RingBuilderException, IOException {
    Path builder = builderPath(named);
    try {
      DirectoryLock lock =
          DirectoryLock.await(builder)
              .orElseThrow(() -> new RingBuilderException("another command is using " + builder));
      return new BuilderFile(builder, ringPath(builder), lock);
    } catch (NoSuchFileException e) {
      throw new RingBuilderException("there is no directory for " + builder, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RingBuilderException("interrupted while waiting for the lock of " + builder, e);
    }
  }

  /// The builder file that an argument means: the file itself, or `X.builder` for `X.ring.gz`.
  public static Path builderPath(Path named) {
    String name = name(named);
    return name.endsWith(RING_SUFFIX)
        ? named.resolveSibling(cut(name, RING_SUFFIX) + BUILDER_SUFFIX)
        : named;
  }

  /// The ring file of a builder file: `X.ring.gz` for `X.builder` and for `X`.
  public static Path ringPath(Path builder) {
    String name = name(builder);
    String base = name.endsWith(BUILDER_SUFFIX) ? cut(name, BUILDER_SUFFIX) : name;
    return builder.resolveSibling(base + RING_SUFFIX);
  }

  public Path builderPath() {
    return builderPath;
  }

  public Path ringPath() {
    return ringPath;
  }

  public boolean exists() {
    return !Files.notExists(builderPath);
  }

  /// @throws RingBuilderException if the file is missing or not a builder
  public RingBuilder load() throws RingBuilderException, IOException {
    return read(builderPath);
  }

  /// Reads a builder without its lock. Files are replaced completely, so this reads one version or
  /// another.
  ///
  /// @throws RingBuilderException if the file is missing or not a builder
  public static RingBuilder read(Path builder) throws RingBuilderException, IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(builder))) {
      return BuilderFormat.read(in);
    } catch (NoSuchFileException e) {
      throw new RingBuilderException("there is no builder file " + builder, e);
    } catch (EOFException e) {
      boolean empty = Files.size(builder) == 0;
      throw new RingBuilderException(
          "%s %s, perhaps because the disk was full: use the newest copy from %s, or move it away and make a builder from the ring: martlet ring-builder %s write_builder"
              .formatted(
                  builder,
                  empty ? "is empty" : "is cut short",
                  builder.resolveSibling(BACKUPS),
                  builder),
          e);
    } catch (RingBuilderException e) {
      throw new RingBuilderException(builder + ": " + e.getMessage(), e);
    }
  }

  /// Replaces the builder file; durable on return.
  public void save(RingBuilder builder) throws IOException {
    AtomicFile.write(builderPath, out -> BuilderFormat.write(builder, out));
  }

  /// Replaces builder and ring file; durable on return. The ring file keeps its format, and the
  /// sections of other programs.
  ///
  /// @throws RingBuilderException if nothing is assigned yet
  public void saveWithRing(RingBuilder builder) throws RingBuilderException, IOException {
    saveWithRing(builder, format(null, null));
  }

  /// Replaces builder and ring file; durable on return.
  ///
  /// @throws RingBuilderException if nothing is assigned yet
  public void saveWithRing(RingBuilder builder, RingFormat format)
      throws RingBuilderException, IOException {
    Ring next = builder.toWrittenRing();
    Ring ring =
        writtenRing()
            .map(old -> next.with(Departure.between(old, next, Instant.now())))
            .orElse(next);
    // The builder comes first: a ring that no builder remembers could not be rebalanced. If the
    // ring cannot be written, the next rebalance writes it.
    save(builder);
    RingFile.write(ringPath, ring, format);
  }

  /// Prevents replacing a ring that is not from this builder, unless the operator wants this. In
  /// that case, the builder gets a later version than that ring, because servers accept no other.
  ///
  /// @param before the builder as it was loaded
  /// @param after the builder as it will be written; the same if nothing has changed
  /// @throws RingBuilderException if the ring is newer, or belongs to another builder
  public void checkRing(RingBuilder before, RingBuilder after, boolean replaceAny)
      throws RingBuilderException {
    Ring found = writtenRing().orElse(null);
    if (found == null
        || after.relationOf(found) == RingRelation.CURRENT
        || !before.relationOf(found).isFromElsewhere()) {
      return;
    }
    if (!replaceAny) {
      throw new RingBuilderException(
          RingOrigin.describe(ringPath, found, before)
              + ". Nothing was written: "
              + RingOrigin.remedy(builderPath)
              + ". To overwrite the ring, run rebalance or write_ring with --replace-ring");
    }
    after.outrank(found);
  }

  /// The format for the ring file; does not write it.
  ///
  /// @param version null for that of the file, 1 if there is none
  /// @param deviceIdBytes null for those of the file, 2 if there is none
  /// @throws RingBuilderException if there is no such format
  public RingFormat format(@Nullable Integer version, @Nullable Integer deviceIdBytes)
      throws RingBuilderException {
    RingFormat old = ringFormat();
    int wanted = version != null ? version : old.version();
    int bytes = deviceIdBytes != null ? deviceIdBytes : wanted == 2 ? old.deviceIdBytes() : 2;
    try {
      return new RingFormat(wanted, bytes, wanted == 2 ? old.otherSections() : Map.of());
    } catch (IllegalArgumentException e) {
      throw new RingBuilderException(String.valueOf(e.getMessage()), e);
    }
  }

  /// The last written ring; empty if it is missing or damaged.
  public Optional<Ring> writtenRing() {
    try {
      return Optional.of(RingFile.read(ringPath));
    } catch (RingFileException e) {
      return Optional.empty();
    }
  }

  /// Whether the ring file has the state of a builder. If not, it was not written, or there was a
  /// fault in between.
  ///
  /// @throws RingBuilderException if nothing is assigned yet
  public boolean hasRingOf(RingBuilder builder) throws RingBuilderException {
    Ring ring = builder.toRing();
    return writtenRing().filter(ring::saysAs).isPresent();
  }

  /// A damaged ring file has no format to keep.
  private RingFormat ringFormat() {
    try {
      return RingFile.format(ringPath);
    } catch (RingFileException e) {
      return RingFormat.V1;
    }
  }

  /// Copies the existing builder and ring to `backups/SECONDS.NAME`.
  public void backUp(InstantSource clock) throws IOException {
    Path directory = builderPath.resolveSibling(BACKUPS);
    Files.createDirectories(directory);
    DirectoryOwner.own(directory);
    long second = clock.instant().getEpochSecond();
    for (Path file : new Path[] {builderPath, ringPath}) {
      if (Files.exists(file)) {
        Path copy = directory.resolve(second + "." + file.getFileName());
        AtomicFile.write(copy, out -> Files.copy(file, out));
      }
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static String cut(String name, String suffix) {
    return name.substring(0, name.length() - suffix.length());
  }
}
