package org.martlet.common.disk;

import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The files of one device, as the engine needs them.
///
/// - Durability: content is on stable storage when [DiskFile#force] has returned, and the entry
///   that names a file when [#syncDirectory] has returned. A new file needs both.
/// - Errors: [DiskFault] says that the device failed, or is full ([DiskFull]), or that this process
///   has no file handle left ([DiskOutOfHandles]). If a file is missing or exists already, that is
///   no fault of the device, and causes the JDK's exception.
/// - Threads: any, several at once; every call may block for as long as the device does. Never
///   interrupt a thread during a call: an interrupt closes the file for everybody.
public interface Disk {

  /// Opens an existing file for reading only.
  DiskFile openForRead(Path file) throws DiskFault, NoSuchFileException;

  /// Opens an existing file for reading and writing.
  DiskFile openForWrite(Path file) throws DiskFault, NoSuchFileException;

  /// Creates an empty file that does not exist yet, and opens it for reading and writing.
  ///
  /// - Durability: the entry is volatile until [#syncDirectory] of the parent.
  /// - Errors: [NoSuchFileException] if the parent is missing.
  DiskFile create(Path file) throws DiskFault, FileAlreadyExistsException, NoSuchFileException;

  /// Makes a file take up so many bytes, whose content means nothing. Creates the file and its
  /// directory if they are missing.
  ///
  /// @return false if that is not possible on this disk, or not now
  default boolean allocate(Path file, long bytes) throws DiskFault, NoSuchFileException {
    return false;
  }

  /// Removes a file or an empty directory; open handles of the file stay valid.
  ///
  /// @return whether it existed
  boolean delete(Path path) throws DiskFault;

  /// Renames a file or a directory on the same device, atomically. Replaces a file with the new
  /// name.
  ///
  /// - Durability: volatile until [#syncDirectory] of the target's parent (and of the source's, if
  ///   it is another one). After a crash in between, it has either the old or the new name, never
  ///   both or none.
  void rename(Path from, Path to) throws DiskFault, NoSuchFileException;

  /// The names in a directory, sorted.
  List<String> list(Path directory) throws DiskFault, NoSuchFileException;

  /// Creates one directory, unless it exists already.
  ///
  /// - Durability: volatile until [#syncDirectory] of the parent.
  /// - Errors: [NoSuchFileException] if the parent is missing.
  void createDirectory(Path directory) throws DiskFault, NoSuchFileException;

  /// Returns when every entry that was created, renamed or deleted in this directory so far is on
  /// stable storage.
  void syncDirectory(Path directory) throws DiskFault, NoSuchFileException;

  /// Whether there is a file or directory with that name.
  boolean exists(Path path) throws DiskFault;

  /// Describes the file or directory with that name; does not follow links.
  DiskEntry entry(Path path) throws DiskFault, NoSuchFileException;

  /// The space on the file system of a directory: how many bytes this process may still write, and
  /// the total.
  DiskSpace space(Path directory) throws DiskFault, NoSuchFileException;

  /// Takes an exclusive lock on a file (made if it is missing), against other processes and against
  /// other holders in this one.
  ///
  /// @return empty if somebody else holds it
  Optional<DiskLock> tryLock(Path file) throws DiskFault, NoSuchFileException;

  /// Locks an existing file against [#tryLock]. On a real disk, that needs no right to write.
  default Optional<DiskLock> tryLockForReading(Path file) throws DiskFault, NoSuchFileException {
    return tryLock(file);
  }
}
