package org.martlet.control.layout;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.martlet.common.ring.AtomicFile;
import org.martlet.common.ring.DirectoryOwner;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingFileException;

/// A machine's copy of the record, beside its rings.
public final class LayoutFile {
  private final Path directory;

  /// @param directory of the ring files
  public LayoutFile(Path directory) {
    this.directory = directory;
  }

  public Path path() {
    return directory.resolve("layout.json");
  }

  /// Empty if there is no copy: the cluster was made by hand, and has not been adopted.
  ///
  /// @throws IOException also if the file is damaged, or of a later version
  public Optional<Layout> read() throws IOException {
    try (InputStream in = Files.newInputStream(path())) {
      return Optional.of(LayoutFormat.read(in.readNBytes(LayoutFormat.MAX_BYTES)));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      throw new IOException(path() + " is not a cluster layout: " + e.getMessage(), e);
    }
  }

  /// Changes whenever the file does.
  public record Stamp(FileTime time, long size, @Nullable Object inode) {}

  /// Empty if there is no copy.
  public Optional<Stamp> stamp() throws IOException {
    try {
      BasicFileAttributes found = Files.readAttributes(path(), BasicFileAttributes.class);
      return Optional.of(new Stamp(found.lastModifiedTime(), found.size(), found.fileKey()));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /// Replaces the copy; durable on return.
  public void write(Layout layout) throws IOException {
    byte[] content = LayoutFormat.write(layout);
    AtomicFile.write(path(), out -> out.write(content));
    DirectoryOwner.own(path());
  }

  /// Writes the copy, and those of its rings that are missing or older here: for a new machine. It
  /// can be repeated.
  public void install(Layout layout) throws IOException {
    Files.createDirectories(directory);
    write(layout);
    for (LayoutRing ring : layout.rings()) {
      Path file = directory.resolve(ring.name() + ".ring.gz");
      if (version(file) < ring.ring().version()) {
        RingFile.write(file, ring.ring());
        DirectoryOwner.own(file);
      }
    }
  }

  /// Changes the record of a cluster of one machine, whose server need not run: to give it another
  /// address, or other ports. The server stores the copy in the cluster, since it is newer.
  ///
  /// @throws IllegalArgumentException if the change is not possible, or if it is a change and the
  ///     cluster has other machines
  public Layout changeAlone(UnaryOperator<Layout> change) throws IOException {
    Layout before = read().orElseThrow(() -> new NoSuchFileException(path().toString()));
    Layout after = change.apply(before);
    if (!LayoutFormat.same(before, after)) {
      if (before.members().size() > 1) {
        throw new IllegalArgumentException(
            "the cluster has other machines, so one machine cannot change its record alone");
      }
      after = after.withRevision(before.revision() + 1);
    }
    install(after);
    return after;
  }

  private static long version(Path ring) {
    try {
      return RingFile.read(ring).version();
    } catch (RingFileException e) {
      return -1;
    }
  }
}
