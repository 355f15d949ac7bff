package org.martlet.common.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import org.martlet.common.runtime.CLibrary;
import org.martlet.common.runtime.DirectMemory;

/// A [FileChannel]. Positional reads run in parallel; `writing` serialises gathering writes,
/// because the JDK offers them only at the channel's own position.
final class RealDiskFile implements DiskFile {
  /// Linux silently cuts a longer hint to what the device reads ahead, by default this.
  private static final int PREFETCH_STEP = 128 << 10;

  private final Path path;
  private final FileChannel channel;
  private final ReentrantLock writing = new ReentrantLock();

  RealDiskFile(Path path, FileChannel channel) {
    this.path = path;
    this.channel = channel;
  }

  @Override
  public Path path() {
    return path;
  }

  @Override
  public int read(ByteBuffer into, long position) throws DiskFault {
    int start = into.position();
    try {
      while (into.hasRemaining()) {
        int n = channel.read(into, position + into.position() - start);
        if (n < 0) {
          break;
        }
      }
      return into.position() - start;
    } catch (IOException e) {
      throw fault(DiskOperation.READ, e);
    } catch (OutOfMemoryError e) {
      throw withoutBuffer(DiskOperation.READ, e);
    }
  }

  @Override
  public void write(ByteBuffer[] from, long position) throws DiskFault {
    writing.lock();
    try {
      if (channel.position() != position) {
        channel.position(position);
      }
      for (int first = firstWithRemaining(from, 0);
          first < from.length;
          first = firstWithRemaining(from, first)) {
        channel.write(from, first, from.length - first);
      }
    } catch (NonWritableChannelException e) {
      throw new IllegalStateException(path + " was opened for reading only", e);
    } catch (IOException e) {
      throw fault(DiskOperation.WRITE, e);
    } catch (OutOfMemoryError e) {
      throw withoutBuffer(DiskOperation.WRITE, e);
    } finally {
      writing.unlock();
    }
  }

  private static int firstWithRemaining(ByteBuffer[] buffers, int from) {
    int i = from;
    while (i < buffers.length && !buffers[i].hasRemaining()) {
      i++;
    }
    return i;
  }

  @Override
  public void beginWriteback(long position, long length) {
    Writeback.begin(path, position, length);
  }

  @Override
  public void prefetch(long position, long length) {
    hint(
        descriptor -> {
          for (long done = 0; done < length; done += PREFETCH_STEP) {
            CLibrary.prefetch(descriptor, position + done, Math.min(PREFETCH_STEP, length - done));
          }
        });
  }

  @Override
  public void dropCached(long position, long length) {
    hint(descriptor -> CLibrary.dropCached(descriptor, position, length));
  }

  /// The JDK does not tell the descriptor of a channel.
  private void hint(IntConsumer call) {
    int descriptor = CLibrary.openForRead(path);
    if (descriptor >= 0) {
      call.accept(descriptor);
      CLibrary.close(descriptor);
    }
  }

  @Override
  public void force(boolean metadata) throws DiskFault {
    try {
      channel.force(metadata);
    } catch (IOException e) {
      throw fault(DiskOperation.FORCE, e);
    }
  }

  @Override
  public void truncate(long size) throws DiskFault {
    try {
      if (size > channel.size()) {
        throw new IllegalArgumentException(path + " is shorter than " + size + " bytes");
      }
      channel.truncate(size);
    } catch (NonWritableChannelException e) {
      throw new IllegalStateException(path + " was opened for reading only", e);
    } catch (IOException e) {
      throw fault(DiskOperation.TRUNCATE, e);
    }
  }

  @Override
  public long size() throws DiskFault {
    try {
      return channel.size();
    } catch (IOException e) {
      throw fault(DiskOperation.SIZE, e);
    }
  }

  @Override
  public void close() throws DiskFault {
    try {
      channel.close();
    } catch (IOException e) {
      throw DiskFault.of(DiskOperation.CLOSE, path, e);
    }
  }

  /// The JDK copies bytes from the heap through a direct buffer, and there was no memory for it.
  private DiskFault withoutBuffer(DiskOperation operation, OutOfMemoryError e) {
    if (!DirectMemory.isUsedUp(e)) {
      throw e;
    }
    return new DiskOutOfHandles(operation, path, new IOException(e.getMessage(), e));
  }

  /// A closed channel is a mistake of this process (a use after close, or an interrupt), not a
  /// failure of the device.
  private DiskFault fault(DiskOperation operation, IOException e) {
    if (e instanceof ClosedChannelException) {
      throw new IllegalStateException(operation.verb() + " " + path + ": it was closed", e);
    }
    return DiskFault.of(operation, path, e);
  }
}
