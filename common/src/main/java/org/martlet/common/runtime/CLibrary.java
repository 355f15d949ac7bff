package org.martlet.common.runtime;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import com.google.common.base.Throwables;
import com.google.common.math.LongMath;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.util.Optional;

/// Linux's system calls for files and pipes that the JDK lacks. Each returns what the C function
/// does: -1 if it fails, also on a system without it.
///
/// - Threads: any platform thread; calls on files block.
public final class CLibrary {
  private static final StructLayout CALL_STATE = Linker.Option.captureStateLayout();
  private static final long ERRNO = CALL_STATE.byteOffset(PathElement.groupElement("errno"));
  private static final int EAGAIN = 11;
  private static final int O_RDONLY = 0;
  private static final int O_WRONLY = 1;
  private static final int O_NONBLOCK = 0x800;
  private static final int O_CLOEXEC = 0x80000;
  private static final int F_SETPIPE_SZ = 1031;
  private static final int SPLICE_F_NONBLOCK = 2;
  private static final int SYNC_FILE_RANGE_WRITE = 2;
  private static final int POSIX_FADV_WILLNEED = 3;
  private static final int POSIX_FADV_DONTNEED = 4;

  private static final boolean IS_LINUX = System.getProperty("os.name", "").equals("Linux");

  /// More than `struct statvfs` has. It begins with eight numbers of 64 bits.
  private static final int STATVFS_LONGS = 32;

  private static final MethodHandle STATVFS =
      function("statvfs", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));
  private static final MethodHandle GETEUID = function("geteuid", FunctionDescriptor.of(JAVA_INT));
  private static final MethodHandle FALLOCATE =
      function("posix_fallocate", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG));
  private static final MethodHandle OPEN =
      function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
  private static final MethodHandle CLOSE =
      function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
  private static final MethodHandle DUP2 =
      function("dup2", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));

  /// The calls that steer the page cache. A start does not need them, and linking takes time.
  private static final class CacheCalls {
    static final MethodHandle SYNC_FILE_RANGE =
        function(
            "sync_file_range",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));
    static final MethodHandle FADVISE =
        function(
            "posix_fadvise",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT));
  }

  /// The calls on pipes, which are linked at their first use for the same reason.
  private static final class PipeCalls {
    static final MethodHandle PIPE2 =
        function("pipe2", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
    static final MethodHandle FCNTL =
        function(
            "fcntl",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
            Linker.Option.firstVariadicArg(2));
    static final MethodHandle SPLICE =
        function(
            "splice",
            FunctionDescriptor.of(
                JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT),
            Linker.Option.captureCallState("errno"));
  }

  private CLibrary() {}

  /// The figures of a file system.
  ///
  /// @param free bytes, with those that only root may use
  /// @param available bytes, without those
  /// @param inodes 0 if it does not count them
  public record FileSystem(long bytes, long free, long available, long inodes, long freeInodes) {}

  /// Empty if the call fails, and on other systems, whose structure has another shape.
  public static Optional<FileSystem> fileSystem(Path path) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment result = arena.allocate(JAVA_LONG, STATVFS_LONGS);
      if (!IS_LINUX || (int) STATVFS.invokeExact(arena.allocateFrom(path.toString()), result) < 0) {
        return Optional.empty();
      }
      long[] fields = result.toArray(JAVA_LONG);
      long block = fields[1];
      // Some file systems without a count tell the highest unsigned number.
      boolean countsInodes = fields[5] > 0 && fields[7] >= 0;
      return Optional.of(
          new FileSystem(
              bytes(fields[2], block),
              bytes(fields[3], block),
              bytes(fields[4], block),
              countsInodes ? fields[5] : 0,
              countsInodes ? fields[7] : 0));
    } catch (Throwable e) {
      throw unexpected(e);
    }
  }

  private static long bytes(long blocks, long block) {
    return blocks < 0 ? Long.MAX_VALUE : LongMath.saturatedMultiply(blocks, block);
  }

  public static boolean isRoot() {
    try {
      return (int) GETEUID.invokeExact() == 0;
    } catch (Throwable e) {
      throw unexpected(e);
    }
  }

  /// Allocates the first bytes of an existing file, and returns whether that has succeeded.
  public static boolean allocate(Path file, long bytes) {
    try (Arena arena = Arena.ofConfined()) {
      int descriptor = (int) OPEN.invokeExact(arena.allocateFrom(file.toString()), O_WRONLY);
      if (descriptor < 0) {
        return false;
      }
      int error = (int) FALLOCATE.invokeExact(descriptor, 0L, bytes);
      return close(descriptor) == 0 && error == 0;
    } catch (Throwable e) {
      throw unexpected(e);
    }
  }

  /// Returns the descriptor. The JDK does not tell that of a channel.
  public static int openForRead(Path file) {
    try (Arena arena = Arena.ofConfined()) {
      return (int) OPEN.invokeExact(arena.allocateFrom(file.toString()), O_RDONLY);
    } catch (Throwable e) {
      throw unexpected(e);
    }
  }

  public static int close(int descriptor) {
    try {
      return (int) CLOSE.invokeExact(descriptor);
    } catch (Throwable e) {
      throw unexpected(e);
    }
  }

  /// Makes the second descriptor stand for the file of the first.
  static int duplicate(int from, int to) {
    try {
      return (int) DUP2.invokeExact(from, to);
    } catch (Throwable e) {
      throw unexpected(e);
    }
  }

  /// Begins to write a part of a file to its device.
  public static int beginWriteback(int file, long position, long length) {
    try {
      return (int)
          CacheCalls.SYNC_FILE_RANGE.invokeExact(file, position, length, SYNC_FILE_RANGE_WRITE);
    } catch (Throwable e) {
      throw unexpected(e);
    }
  }

  /// Drops the clean pages of a part of a file from the page cache. Returns 0, or an error's
  /// number.
  public static int dropCached(int file, long position, long length) {
    return advise(file, position, length, POSIX_FADV_DONTNEED);
  }

  /// Begins to read a part of a file into the page cache. Returns 0, or an error's number.
  public static int prefetch(int file, long position, long length) {
    return advise(file, position, length, POSIX_FADV_WILLNEED);
  }

  private static int advise(int file, long position, long length, int advice) {
    try {
      return (int) CacheCalls.FADVISE.invokeExact(file, position, length, advice);
    } catch (Throwable e) {
      throw unexpected(e);
    }
  }

  /// Makes a pipe that never blocks.
  ///
  /// @param ends gets the descriptors for reading and writing
  static int pipe(int[] ends) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment made = arena.allocate(JAVA_INT, 2);
      int result = (int) PipeCalls.PIPE2.invokeExact(made, O_NONBLOCK | O_CLOEXEC);
      MemorySegment.copy(made, JAVA_INT, 0, ends, 0, 2);
      return result;
    } catch (Throwable e) {
      throw unexpected(e);
    }
  }

  static int resizePipe(int pipe, int bytes) {
    try {
      return (int) PipeCalls.FCNTL.invokeExact(pipe, F_SETPIPE_SZ, bytes);
    } catch (Throwable e) {
      throw unexpected(e);
    }
  }

  /// Moves pages from a file into a pipe, and returns their bytes.
  static long splice(int file, long position, int pipe, long length) {
    try (Arena arena = Arena.ofConfined()) {
      return splice(arena, file, arena.allocateFrom(JAVA_LONG, position), pipe, length);
    }
  }

  /// Moves pages from a pipe to a socket, and returns their bytes: 0 if the socket is full.
  static long splice(int pipe, int socket, long length) {
    try (Arena arena = Arena.ofConfined()) {
      return splice(arena, pipe, MemorySegment.NULL, socket, length);
    }
  }

  private static long splice(Arena arena, int from, MemorySegment position, int to, long length) {
    try {
      MemorySegment state = arena.allocate(CALL_STATE);
      long moved =
          (long)
              PipeCalls.SPLICE.invokeExact(
                  state, from, position, to, MemorySegment.NULL, length, SPLICE_F_NONBLOCK);
      return moved < 0 && state.get(JAVA_INT, ERRNO) == EAGAIN ? 0 : moved;
    } catch (Throwable e) {
      throw unexpected(e);
    }
  }

  private static IllegalStateException unexpected(Throwable thrown) {
    Throwables.throwIfUnchecked(thrown);
    return new IllegalStateException("functions of C throw nothing", thrown);
  }

  @SuppressWarnings("restricted") // the servers have native access, for RocksDB and Netty
  private static MethodHandle function(
      String name, FunctionDescriptor shape, Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    return linker
        .defaultLookup()
        .find(name)
        .map(address -> linker.downcallHandle(address, shape, options))
        .orElseGet(
            () ->
                MethodHandles.dropArguments(
                    MethodHandles.constant(shape.toMethodType().returnType(), -1),
                    0,
                    shape.toMethodType().parameterList()));
  }
}
