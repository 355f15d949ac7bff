package org.martlet.objectserver.salvage;

import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.ReadOnlyFileSystemException;
import java.util.List;
import java.util.Optional;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskEntry;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskLock;
import org.martlet.common.disk.DiskOutOfHandles;
import org.martlet.common.disk.DiskSpace;

/// A disk that is only read, and may be failing. Bad sectors read as zeros, and a file that does
/// not open is missing. So checksums limit the damage to the records that lie there.
record RescueDisk(Disk disk) implements Disk {
  private static final int SECTOR = 4096;

  @Override
  public DiskFile openForRead(Path file) throws DiskFault, NoSuchFileException {
    try {
      return new Sectors(disk.openForRead(file));
    } catch (DiskFault e) {
      if (e instanceof DiskOutOfHandles || e.getCause() instanceof AccessDeniedException) {
        throw e;
      }
      NoSuchFileException missing = new NoSuchFileException(file.toString());
      missing.initCause(e);
      throw missing;
    }
  }

  @Override
  public List<String> list(Path path) throws DiskFault, NoSuchFileException {
    return disk.list(path);
  }

  @Override
  public boolean exists(Path path) throws DiskFault {
    return disk.exists(path);
  }

  @Override
  public DiskEntry entry(Path path) throws DiskFault, NoSuchFileException {
    return disk.entry(path);
  }

  @Override
  public DiskSpace space(Path path) throws DiskFault, NoSuchFileException {
    return disk.space(path);
  }

  @Override
  public DiskFile openForWrite(Path file) {
    throw new ReadOnlyFileSystemException();
  }

  @Override
  public DiskFile create(Path file) {
    throw new ReadOnlyFileSystemException();
  }

  @Override
  public boolean delete(Path path) {
    throw new ReadOnlyFileSystemException();
  }

  @Override
  public void rename(Path from, Path to) {
    throw new ReadOnlyFileSystemException();
  }

  @Override
  public void createDirectory(Path directory) {
    throw new ReadOnlyFileSystemException();
  }

  @Override
  public void syncDirectory(Path directory) {
    throw new ReadOnlyFileSystemException();
  }

  @Override
  public Optional<DiskLock> tryLock(Path file) {
    throw new ReadOnlyFileSystemException();
  }

  private record Sectors(DiskFile file) implements DiskFile {
    @Override
    public int read(ByteBuffer into, long position) throws DiskFault {
      int start = into.position();
      try {
        return file.read(into, position);
      } catch (DiskFault somewhere) {
        into.position(start);
        long end = Math.min(position + into.remaining(), size());
        for (long at = position; at < end; at = position + into.position() - start) {
          into.put(sector(at, (int) Math.min(SECTOR - at % SECTOR, end - at)));
        }
        return into.position() - start;
      }
    }

    private byte[] sector(long at, int length) {
      byte[] bytes = new byte[length];
      try {
        file.read(ByteBuffer.wrap(bytes), at);
        return bytes;
      } catch (DiskFault bad) {
        return new byte[length];
      }
    }

    @Override
    public Path path() {
      return file.path();
    }

    @Override
    public long size() throws DiskFault {
      return file.size();
    }

    @Override
    public void close() throws DiskFault {
      file.close();
    }

    @Override
    public void write(ByteBuffer[] from, long position) {
      throw new ReadOnlyFileSystemException();
    }

    @Override
    public void force(boolean metadata) {
      throw new ReadOnlyFileSystemException();
    }

    @Override
    public void truncate(long size) {
      throw new ReadOnlyFileSystemException();
    }
  }
}
