package org.martlet.objectserver.store.engine;

import com.google.common.base.Ticker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskEntry;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskLock;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.DiskSpace;
import org.martlet.objectserver.store.DeviceTimes;
import org.martlet.objectserver.store.FaultCounts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A disk that counts all faults and measures the time of all calls, whoever makes them and however
/// they end. It also knows the open files, so that a device can let go of all of them ([#revoke]).
final class CountedDisk implements Disk {
  private static final Logger LOG = LoggerFactory.getLogger(CountedDisk.class);

  private final Disk disk;
  private final FaultCounts faults;
  private final DeviceTimes times;
  private final Ticker ticker;
  private final Set<CountedFile> open = ConcurrentHashMap.newKeySet();
  private volatile boolean revoked;

  CountedDisk(Disk disk, FaultCounts faults, DeviceTimes times, Ticker ticker) {
    this.disk = disk;
    this.faults = faults;
    this.times = times;
    this.ticker = ticker;
  }

  /// Closes the files that slow uploads and downloads still have open, and refuses all later calls.
  /// So the disk can be unmounted, and nothing reaches another disk that takes its path.
  void revoke() {
    revoked = true;
    for (CountedFile file : open) {
      try {
        file.close();
      } catch (DiskFault e) {
        LOG.debug("closing {} failed", file.path(), e);
      }
    }
  }

  /// The disk, for a call with this path.
  private Disk disk(DiskOperation operation, Path path) throws DiskFault {
    if (revoked) {
      throw new DiskFault(operation, path, new IOException("the device is closed"));
    }
    return disk;
  }

  private DiskFile known(DiskFile file) throws DiskFault {
    CountedFile counted = new CountedFile(file);
    open.add(counted);
    if (revoked) {
      counted.close();
    }
    return counted;
  }

  private void took(FaultCounts.Operation operation, long began) {
    times.called(operation, ticker.read() - began);
  }

  private DiskFault counted(DiskFault fault) {
    if (!revoked) {
      faults.disk(fault);
    }
    return fault;
  }

  @Override
  public DiskFile openForRead(Path file) throws DiskFault, NoSuchFileException {
    long began = ticker.read();
    try {
      return known(disk(DiskOperation.OPEN, file).openForRead(file));
    } catch (DiskFault e) {
      throw counted(e);
    } finally {
      took(FaultCounts.Operation.OPEN, began);
    }
  }

  @Override
  public DiskFile openForWrite(Path file) throws DiskFault, NoSuchFileException {
    long began = ticker.read();
    try {
      return known(disk(DiskOperation.OPEN, file).openForWrite(file));
    } catch (DiskFault e) {
      throw counted(e);
    } finally {
      took(FaultCounts.Operation.OPEN, began);
    }
  }

  @Override
  public DiskFile create(Path file)
      throws DiskFault, FileAlreadyExistsException, NoSuchFileException {
    long began = ticker.read();
    try {
      return known(disk(DiskOperation.CREATE, file).create(file));
    } catch (DiskFault e) {
      throw counted(e);
    } finally {
      took(FaultCounts.Operation.WRITE, began);
    }
  }

  @Override
  public boolean delete(Path path) throws DiskFault {
    long began = ticker.read();
    try {
      return disk(DiskOperation.DELETE, path).delete(path);
    } catch (DiskFault e) {
      throw counted(e);
    } finally {
      took(FaultCounts.Operation.REMOVE, began);
    }
  }

  @Override
  public void rename(Path from, Path to) throws DiskFault, NoSuchFileException {
    long began = ticker.read();
    try {
      disk(DiskOperation.RENAME, from).rename(from, to);
    } catch (DiskFault e) {
      throw counted(e);
    } finally {
      took(FaultCounts.Operation.WRITE, began);
    }
  }

  @Override
  public List<String> list(Path directory) throws DiskFault, NoSuchFileException {
    long began = ticker.read();
    try {
      return disk(DiskOperation.LIST, directory).list(directory);
    } catch (DiskFault e) {
      throw counted(e);
    } finally {
      took(FaultCounts.Operation.READ, began);
    }
  }

  @Override
  public void createDirectory(Path directory) throws DiskFault, NoSuchFileException {
    long began = ticker.read();
    try {
      disk(DiskOperation.CREATE_DIRECTORY, directory).createDirectory(directory);
    } catch (DiskFault e) {
      throw counted(e);
    } finally {
      took(FaultCounts.Operation.WRITE, began);
    }
  }

  @Override
  public void syncDirectory(Path directory) throws DiskFault, NoSuchFileException {
    long began = ticker.read();
    try {
      disk(DiskOperation.SYNC_DIRECTORY, directory).syncDirectory(directory);
    } catch (DiskFault e) {
      throw counted(e);
    } finally {
      took(FaultCounts.Operation.SYNC, began);
    }
  }

  @Override
  public boolean exists(Path path) throws DiskFault {
    try {
      return disk(DiskOperation.EXISTS, path).exists(path);
    } catch (DiskFault e) {
      throw counted(e);
    }
  }

  @Override
  public DiskEntry entry(Path path) throws DiskFault, NoSuchFileException {
    try {
      return disk(DiskOperation.EXISTS, path).entry(path);
    } catch (DiskFault e) {
      throw counted(e);
    }
  }

  @Override
  public DiskSpace space(Path directory) throws DiskFault, NoSuchFileException {
    try {
      return disk(DiskOperation.SPACE, directory).space(directory);
    } catch (DiskFault e) {
      throw counted(e);
    }
  }

  @Override
  public Optional<DiskLock> tryLock(Path file) throws DiskFault, NoSuchFileException {
    try {
      return disk(DiskOperation.LOCK, file).tryLock(file);
    } catch (DiskFault e) {
      throw counted(e);
    }
  }

  private final class CountedFile implements DiskFile {
    private final DiskFile file;

    CountedFile(DiskFile file) {
      this.file = file;
    }

    @Override
    public Path path() {
      return file.path();
    }

    @Override
    public int read(ByteBuffer into, long position) throws DiskFault {
      long began = ticker.read();
      try {
        return file.read(into, position);
      } catch (DiskFault e) {
        throw counted(e);
      } finally {
        took(FaultCounts.Operation.READ, began);
      }
    }

    @Override
    public void write(ByteBuffer[] from, long position) throws DiskFault {
      long began = ticker.read();
      try {
        file.write(from, position);
      } catch (DiskFault e) {
        throw counted(e);
      } finally {
        took(FaultCounts.Operation.WRITE, began);
      }
    }

    @Override
    public void beginWriteback(long position, long length) {
      long began = ticker.read();
      file.beginWriteback(position, length);
      took(FaultCounts.Operation.WRITE, began);
    }

    @Override
    public void prefetch(long position, long length) {
      file.prefetch(position, length);
    }

    @Override
    public void dropCached(long position, long length) {
      file.dropCached(position, length);
    }

    @Override
    public void force(boolean metadata) throws DiskFault {
      long began = ticker.read();
      try {
        file.force(metadata);
      } catch (DiskFault e) {
        throw counted(e);
      } finally {
        took(FaultCounts.Operation.SYNC, began);
      }
    }

    @Override
    public void truncate(long size) throws DiskFault {
      long began = ticker.read();
      try {
        file.truncate(size);
      } catch (DiskFault e) {
        throw counted(e);
      } finally {
        took(FaultCounts.Operation.WRITE, began);
      }
    }

    @Override
    public long size() throws DiskFault {
      try {
        return file.size();
      } catch (DiskFault e) {
        throw counted(e);
      }
    }

    @Override
    public void close() throws DiskFault {
      open.remove(this);
      try {
        file.close();
      } catch (DiskFault e) {
        throw counted(e);
      }
    }
  }
}
