package org.martlet.common.ring;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A lock for replacing a ring or a builder in a directory: only one thread of one process on this
/// machine can have it.
///
/// It is an operating system lock on `.NAME.lock`, so it ends with its process. The empty file
/// stays.
public final class DirectoryLock implements AutoCloseable {
  private static final Duration WAIT = Duration.ofSeconds(15);
  private static final long POLL_MILLIS = 20;

  private final Path file;
  private final FileChannel channel;

  private DirectoryLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /// Waits for the lock.
  ///
  /// @param file the ring file that will be replaced
  /// @throws IOException if the directory is not writable, or somebody else keeps the lock
  static DirectoryLock of(Path file) throws IOException {
    try {
      return await(file)
          .orElseThrow(
              () -> new IOException(file + ": another process has been replacing it for " + WAIT));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for the lock of " + file, e);
    }
  }

  /// The same, but empty if somebody else keeps the lock for 15 s.
  public static Optional<DirectoryLock> await(Path file) throws IOException, InterruptedException {
    Path lock = pathFor(file);
    FileChannel channel =
        FileChannel.open(
            lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    try {
      DirectoryOwner.own(lock);
      long begun = System.nanoTime();
      while (tryLock(channel) == null) {
        if (System.nanoTime() - begun > WAIT.toNanos()) {
          channel.close();
          return Optional.empty();
        }
        Thread.sleep(POLL_MILLIS);
      }
      return Optional.of(new DirectoryLock(file, channel));
    } catch (IOException | InterruptedException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /// The lock of a file. Whoever changes the file must be able to write to it.
  public static Path pathFor(Path file) {
    return file.resolveSibling("." + file.getFileName() + ".lock");
  }

  private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException e) {
      return null; // another thread of this process holds it
    }
  }

  Path file() {
    return file;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
