package org.martlet.control.audit;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.martlet.common.audit.AuditEntry.Kind;

/// A directory with a file for each kind of entry: `changes.log`, and the older `changes.log.1`.
///
/// No file stays open. So another program may move it, its disk can be unmounted, and the processes
/// of a machine can share it, one at a time.
///
/// - Durability: lines are synced. Those of a write that fails are taken back.
public final class AuditFiles implements AuditSink {
  private final Path directory;
  private final long fileBytes;
  private final int kept;

  AuditFiles(Path directory, long fileBytes, int kept) {
    this.directory = directory;
    this.fileBytes = fileBytes;
    this.kept = kept;
  }

  @Override
  public void write(Kind kind, byte[] lines) throws IOException {
    if (!Files.isDirectory(directory)) {
      // Without its parents: they may be those of a disk that is not mounted.
      Files.createDirectory(directory, mode("rwx------"));
    }
    try (FileChannel turn = open(directory.resolve(".lock"))) {
      turn.lock();
      Path file = file(directory, kind, 0);
      if (Files.exists(file) && Files.size(file) >= fileBytes) {
        rotate(file);
      }
      try (FileChannel channel = open(file)) {
        append(channel, lines);
      }
    }
  }

  private void rotate(Path file) throws IOException {
    // Up to the first gap, so that repeating a rotation that has failed removes nothing more.
    int last = 1;
    while (last < kept && Files.exists(older(file, last))) {
      last++;
    }
    for (int age = last; age > 0; age--) {
      Files.move(older(file, age - 1), older(file, age), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /// @param age 0 for the file that is being written
  public static Path file(Path directory, Kind kind, int age) {
    return older(directory.resolve(kind.text() + "s.log"), age);
  }

  private static Path older(Path file, int age) {
    return age == 0 ? file : Path.of(file + "." + age);
  }

  private static void append(FileChannel file, byte[] lines) throws IOException {
    long size = file.size();
    ByteBuffer last = ByteBuffer.allocate(1);
    boolean isTorn = size > 0 && file.read(last, size - 1) == 1 && last.get(0) != '\n';
    try {
      OutputStream out = Channels.newOutputStream(file.position(size));
      if (isTorn) {
        out.write('\n');
      }
      out.write(lines);
      file.force(false);
    } catch (IOException e) {
      file.truncate(size);
      throw e;
    }
  }

  private static FileChannel open(Path file) throws IOException {
    return FileChannel.open(
        file,
        Set.of(
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            LinkOption.NOFOLLOW_LINKS),
        mode("rw-------"));
  }

  private static FileAttribute<?> mode(String permissions) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
  }
}
