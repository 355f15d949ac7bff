package org.martlet.common.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.rocksdb.Env;
import org.rocksdb.Priority;
import org.rocksdb.RocksDB;

/// Opens RocksDB databases that share a block cache, and budgets for write buffers.
///
/// - Make one per JVM, and close it last: it closes the databases that are still open.
/// - A device that hangs must not stop the others. So there are threads for the jobs of every
///   database. The budget for write buffers makes a database flush, but never blocks it: writers
///   are held back only by their own database's number of buffers.
/// - Native library: see [#loadLibrary].
/// - Threads: any platform thread.
public final class KeyValueEngine implements KeyValueOpener, AutoCloseable {
  private final KeyValueConfig config;
  private final SharedMemory memory;
  private final Set<RocksStore> open = ConcurrentHashMap.newKeySet();

  public KeyValueEngine(KeyValueConfig config) {
    loadLibrary();
    this.config = config;
    this.memory = new SharedMemory(config);
  }

  /// Loads the native library, once per JVM. It uses `librocksdbjni-linux64.so` (or the name for
  /// the platform) from `java.library.path`, where a distribution installs it. Otherwise it unpacks
  /// the library from RocksDB's jar into a temporary file, which takes longer. Call this early,
  /// beside other work, if the start must be fast.
  public static void loadLibrary() {
    RocksDB.loadLibrary();
  }

  @Override
  public KeyValueStore open(Path directory, List<KeyValueFamily> families, LogUse log)
      throws KeyValueFault {
    RocksStore store =
        sharing((part, onClose) -> opening(directory, part).open(families, log, onClose));
    makeThreads();
    return store;
  }

  /// The directory for temporary files may lie on the full disk, so shared memory is tried, too.
  @Override
  public KeyValueStore openScratchCopy(Path directory, List<KeyValueFamily> families, LogUse log)
      throws KeyValueFault {
    KeyValueFault fault =
        new KeyValueFault(
            KeyValueFault.Kind.NO_SPACE, "no space to open " + directory + ", or a copy of it");
    for (String parent : List.of(System.getProperty("java.io.tmpdir", "/tmp"), "/dev/shm")) {
      try {
        return open(ScratchCopy.of(directory, Path.of(parent)), families, log);
      } catch (IOException e) {
        fault.addSuppressed(e);
      }
    }
    throw fault;
  }

  private RocksStore open(ScratchCopy copy, List<KeyValueFamily> families, LogUse log)
      throws KeyValueFault {
    try {
      return sharing(
          (part, onClose) ->
              opening(copy.directory(), part)
                  .openWithoutCompactions(families, log, onClose.andThen(closed -> copy.close())));
    } catch (KeyValueFault | RuntimeException e) {
      copy.close();
      throw e;
    }
  }

  /// Opens a database only for reading, even if another process has it open. This changes nothing
  /// in its directory, and reads show the present state. Every write fails.
  ///
  /// @throws KeyValueFault if there is none, or it is damaged
  public KeyValueStore openReadOnly(Path directory, List<KeyValueFamily> families)
      throws KeyValueFault {
    return sharing((part, onClose) -> opening(directory, part).openReadOnly(families, onClose));
  }

  private RocksOpening opening(Path directory, SharedMemory.Part part) {
    return new RocksOpening(directory, config, memory.cache(), part.writeBuffers());
  }

  private interface Opening {
    RocksStore with(SharedMemory.Part part, Consumer<RocksStore> onClose) throws KeyValueFault;
  }

  private RocksStore sharing(Opening opening) throws KeyValueFault {
    SharedMemory.Part part = memory.join();
    boolean done = false;
    try {
      RocksStore store =
          opening.with(
              part,
              closed -> {
                open.remove(closed);
                memory.leave(part);
              });
      open.add(store);
      done = true;
      return store;
    } finally {
      if (!done) {
        memory.leave(part);
      }
    }
  }

  /// RocksDB's thread pools belong to the process. They need a thread for every job that the
  /// databases may run at once, because jobs of a device that hangs never return theirs. RocksDB
  /// itself decides how to divide the threads.
  private void makeThreads() {
    int flushes = Math.max(1, config.jobsPerDatabase() / 4);
    int compactions = config.jobsPerDatabase() - flushes;
    Env.getDefault()
        .incBackgroundThreadsIfNeeded(open.size() * flushes, Priority.HIGH)
        .incBackgroundThreadsIfNeeded(open.size() * compactions, Priority.LOW);
  }

  /// The used bytes of the cache, including write buffers.
  public long cacheBytes() {
    return memory.usedBytes();
  }

  @Override
  public void close() {
    open.forEach(RocksStore::close);
    memory.close();
  }
}
