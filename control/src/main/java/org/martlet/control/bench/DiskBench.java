package org.martlet.control.bench;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.martlet.common.runtime.CLibrary;

/// Measures a disk with a file that loses its name at once, so that even a kill leaves nothing.
///
/// - Bound: [SpareSpace] on the disk, and a MiB of memory.
/// - Threads: a platform thread; blocks on the disk.
final class DiskBench {
  private static final int PIECE = 1 << 20;
  private static final int APPEND = 4096;
  private static final Set<String> ALWAYS_CACHED = Set.of("zfs", "tmpfs");

  /// So that the page cache never holds minutes of a slow disk's work.
  private static final int SYNC_BYTES = 64 << 20;

  private final Path directory;
  private final Duration each;

  /// @param each for writes, for reads, and for syncs
  DiskBench(Path directory, Duration each) {
    this.directory = directory;
    this.each = each;
  }

  DiskSpeed run() throws IOException {
    FileStore store = Files.getFileStore(directory);
    long spare = SpareSpace.of(store.getUsableSpace(), store.getTotalSpace());
    Path name = directory.resolve(".bench-" + UUID.randomUUID());
    try (Arena arena = Arena.ofConfined();
        FileChannel file = FileChannel.open(name, CREATE_NEW, READ, WRITE)) {
      int descriptor = CLibrary.openForRead(name);
      try {
        Files.delete(name);
        byte[] noise = new byte[PIECE];
        new SplittableRandom().nextBytes(noise);
        ByteBuffer piece = arena.allocate(PIECE).asByteBuffer().put(noise);
        long syncs = syncs(file, piece, spare);
        long writes = writes(file.truncate(0), descriptor, piece, spare);
        boolean isCold =
            CLibrary.dropCached(descriptor, 0, file.size()) == 0
                && !ALWAYS_CACHED.contains(store.type());
        return new DiskSpeed(
            writes, isCold ? Optional.of(reads(file, piece)) : Optional.empty(), syncs);
      } finally {
        CLibrary.close(descriptor);
      }
    }
  }

  private long syncs(FileChannel file, ByteBuffer piece, long most) throws IOException {
    Stint stint = Stint.begin(each);
    long count = 0;
    do {
      file.write(piece.clear().limit(APPEND));
      file.force(false);
    } while (++count < most / APPEND && stint.lasts());
    return stint.perSecond(count);
  }

  private long writes(FileChannel file, int descriptor, ByteBuffer piece, long most)
      throws IOException {
    Stint stint = Stint.begin(each);
    long bytes = 0;
    do {
      bytes += file.write(piece.clear());
      CLibrary.beginWriteback(descriptor, bytes - PIECE, PIECE);
      if (bytes % SYNC_BYTES == 0) {
        file.force(false);
      }
    } while (bytes + PIECE <= most && stint.lasts());
    file.force(false);
    return stint.perSecond(bytes);
  }

  private long reads(FileChannel file, ByteBuffer piece) throws IOException {
    long size = file.size();
    Stint stint = Stint.begin(each);
    long bytes = 0;
    do {
      bytes += file.read(piece.clear(), bytes);
    } while (bytes < size && stint.lasts());
    return stint.perSecond(bytes);
  }
}
