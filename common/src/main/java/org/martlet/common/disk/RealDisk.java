package org.martlet.common.disk;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.runtime.CLibrary;

/// The files of the machine; one instance can serve any number of devices.
///
/// `locking` guards `held`, the locks in use. There must be only one instance per process.
/// Otherwise, a second attempt at a lock could lose the first one to other processes.
public final class RealDisk implements Disk {
  private final ReentrantLock locking = new ReentrantLock();
  private final Set<Object> held = new HashSet<>();

  @Override
  public DiskFile openForRead(Path file) throws DiskFault, NoSuchFileException {
    return open(DiskOperation.OPEN, file, StandardOpenOption.READ);
  }

  @Override
  public DiskFile openForWrite(Path file) throws DiskFault, NoSuchFileException {
    return open(DiskOperation.OPEN, file, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  @Override
  public DiskFile create(Path file)
      throws DiskFault, FileAlreadyExistsException, NoSuchFileException {
    try {
      return new RealDiskFile(
          file,
          FileChannel.open(
              file,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.CREATE_NEW));
    } catch (FileAlreadyExistsException | NoSuchFileException e) {
      throw e;
    } catch (IOException e) {
      throw DiskFault.of(DiskOperation.CREATE, file, e);
    }
  }

  private static DiskFile open(DiskOperation operation, Path file, OpenOption... options)
      throws DiskFault, NoSuchFileException {
    try {
      return new RealDiskFile(file, FileChannel.open(file, options));
    } catch (NoSuchFileException e) {
      throw e;
    } catch (IOException e) {
      throw DiskFault.of(operation, file, e);
    }
  }

  @Override
  public boolean allocate(Path file, long bytes) throws DiskFault, NoSuchFileException {
    createDirectory(Objects.requireNonNull(file.getParent()));
    try {
      create(file).close();
    } catch (FileAlreadyExistsException e) {
      // A crash may have left it without its bytes.
    }
    return CLibrary.allocate(file, bytes);
  }

  @Override
  public boolean delete(Path path) throws DiskFault {
    try {
      return Files.deleteIfExists(path);
    } catch (IOException e) {
      throw DiskFault.of(DiskOperation.DELETE, path, e);
    }
  }

  @Override
  public void rename(Path from, Path to) throws DiskFault, NoSuchFileException {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    } catch (NoSuchFileException e) {
      throw e;
    } catch (AtomicMoveNotSupportedException e) {
      throw new IllegalArgumentException(from + " and " + to + " are not on one file system", e);
    } catch (IOException e) {
      throw DiskFault.of(DiskOperation.RENAME, from, e);
    }
  }

  @Override
  public List<String> list(Path directory) throws DiskFault, NoSuchFileException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
    } catch (NoSuchFileException e) {
      throw e;
    } catch (UncheckedIOException e) {
      throw DiskFault.of(DiskOperation.LIST, directory, Objects.requireNonNull(e.getCause()));
    } catch (IOException e) {
      throw DiskFault.of(DiskOperation.LIST, directory, e);
    }
  }

  @Override
  public void createDirectory(Path directory) throws DiskFault, NoSuchFileException {
    try {
      Files.createDirectory(directory);
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(directory)) {
        throw DiskFault.of(DiskOperation.CREATE_DIRECTORY, directory, e);
      }
    } catch (NoSuchFileException e) {
      throw e;
    } catch (IOException e) {
      throw DiskFault.of(DiskOperation.CREATE_DIRECTORY, directory, e);
    }
  }

  @Override
  public void syncDirectory(Path directory) throws DiskFault, NoSuchFileException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    } catch (NoSuchFileException e) {
      throw e;
    } catch (IOException e) {
      throw DiskFault.of(DiskOperation.SYNC_DIRECTORY, directory, e);
    }
  }

  @Override
  public boolean exists(Path path) throws DiskFault {
    try {
      Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      return true;
    } catch (NoSuchFileException e) {
      return false;
    } catch (IOException e) {
      throw DiskFault.of(DiskOperation.EXISTS, path, e);
    }
  }

  @Override
  public DiskEntry entry(Path path) throws DiskFault, NoSuchFileException {
    try {
      BasicFileAttributes found =
          Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      Object changed = Files.getAttribute(path, "unix:ctime", LinkOption.NOFOLLOW_LINKS);
      return new DiskEntry(found.isDirectory(), found.size(), ((FileTime) changed).toInstant());
    } catch (NoSuchFileException e) {
      throw e;
    } catch (IOException e) {
      throw DiskFault.of(DiskOperation.EXISTS, path, e);
    }
  }

  @Override
  public DiskSpace space(Path directory) throws DiskFault, NoSuchFileException {
    CLibrary.FileSystem told = CLibrary.fileSystem(directory).orElse(null);
    if (told != null && told.bytes() > 0) {
      // ext4 keeps 2 % of its blocks, but at most 16 MiB, even from root, and counts them as free.
      long hidden = Math.min(told.bytes() / 40, 16 << 20);
      long privileged =
          CLibrary.isRoot() ? Math.max(0, told.free() - told.available() - hidden) : 0;
      return new DiskSpace(
          told.available(), told.bytes(), privileged, told.freeInodes(), told.inodes());
    }
    // Looking up a file store in the table of mounts costs far more than the answer. This way is
    // shorter, but does not report errors: it returns 0.
    File path = directory.toFile();
    long total = path.getTotalSpace();
    if (total > 0) {
      return new DiskSpace(path.getUsableSpace(), total);
    }
    try {
      FileStore store = Files.getFileStore(directory);
      return new DiskSpace(store.getUsableSpace(), store.getTotalSpace());
    } catch (NoSuchFileException e) {
      throw e;
    } catch (IOException e) {
      throw DiskFault.of(DiskOperation.SPACE, directory, e);
    }
  }

  @Override
  public Optional<DiskLock> tryLock(Path file) throws DiskFault, NoSuchFileException {
    return lockUnlessHeld(file, false);
  }

  @Override
  public Optional<DiskLock> tryLockForReading(Path file) throws DiskFault, NoSuchFileException {
    return lockUnlessHeld(file, true);
  }

  private Optional<DiskLock> lockUnlessHeld(Path file, boolean shared)
      throws DiskFault, NoSuchFileException {
    locking.lock();
    try {
      return isHeldHere(file) ? Optional.empty() : lock(file, shared);
    } catch (NoSuchFileException e) {
      throw e;
    } catch (IOException e) {
      throw DiskFault.of(DiskOperation.LOCK, file, e);
    } finally {
      locking.unlock();
    }
  }

  /// Call this before the file is opened: closing any handle of a file releases all locks that this
  /// process has on it.
  private boolean isHeldHere(Path file) throws IOException {
    try {
      return held.contains(key(file));
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /// Equal for all names of a file.
  private static Object key(Path file) throws IOException {
    Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    return key == null ? file.toRealPath() : key;
  }

  private Optional<DiskLock> lock(Path file, boolean shared) throws IOException {
    FileChannel channel =
        shared
            ? FileChannel.open(file, StandardOpenOption.READ)
            : FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
    boolean taken = false;
    try {
      taken = tryLock(channel, shared) != null;
      if (!taken) {
        return Optional.empty();
      }
      Object key = key(file);
      held.add(key);
      return Optional.of(() -> release(file, key, channel));
    } finally {
      if (!taken) {
        channel.close();
      }
    }
  }

  private static @Nullable FileLock tryLock(FileChannel channel, boolean shared)
      throws IOException {
    try {
      return channel.tryLock(0, Long.MAX_VALUE, shared);
    } catch (OverlappingFileLockException e) {
      return null; // held by this process: the same answer as for any other holder
    }
  }

  private void release(Path file, Object key, FileChannel channel) throws DiskFault {
    locking.lock();
    try {
      if (channel.isOpen()) {
        channel.close();
        held.remove(key);
      }
    } catch (IOException e) {
      throw DiskFault.of(DiskOperation.CLOSE, file, e);
    } finally {
      locking.unlock();
    }
  }
}
