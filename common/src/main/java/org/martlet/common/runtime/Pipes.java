package org.martlet.common.runtime;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Optional;

/// Pipes that carry pages of files to sockets without a copy. A device's thread fills one, which
/// may wait for the disk; an event loop empties it, which never does.
///
/// - Bounds: so many pipes of [#BYTES], made on demand. Without a pipe, read the bytes as usual.
/// - Threads: any; a [Pipe] belongs to one at a time.
public final class Pipes implements AutoCloseable {
  public static final int BYTES = 512 << 10;

  private final ArrayDeque<Pipe> idle = new ArrayDeque<>();
  private int left;
  private boolean closed;

  public Pipes(int most) {
    this.left = most;
  }

  /// A pipe with that part of a file; empty if there is no pipe, or any problem with the file.
  /// Blocks on the device.
  public Optional<Pipe> filled(Path file, long position, int length) {
    Optional<Pipe> pipe = take();
    if (pipe.isPresent() && !pipe.get().fill(file, position, length)) {
      pipe.get().release();
      return Optional.empty();
    }
    return pipe;
  }

  private synchronized Optional<Pipe> take() {
    if (!idle.isEmpty() || left == 0 || closed) {
      return Optional.ofNullable(idle.pollLast());
    }
    int[] ends = new int[2];
    if (CLibrary.pipe(ends) < 0) {
      return Optional.empty();
    }
    left--;
    Pipe made = new Pipe(ends[0], ends[1]);
    if (CLibrary.resizePipe(ends[1], BYTES) < BYTES) {
      // The user's limit for pipes is reached, so this one's place is not used again.
      made.closeEnds();
      return Optional.empty();
    }
    return Optional.of(made);
  }

  private synchronized void giveBack(Pipe pipe) {
    if (pipe.held == 0 && !closed) {
      idle.add(pipe);
    } else {
      pipe.closeEnds();
      left++;
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    idle.forEach(Pipe::closeEnds);
    idle.clear();
  }

  /// A pipe with bytes; release it once.
  public final class Pipe {
    private final int out;
    private final int in;
    private int held;

    private Pipe(int out, int in) {
      this.out = out;
      this.in = in;
    }

    private boolean fill(Path path, long position, int length) {
      int file = CLibrary.openForRead(path);
      if (file < 0) {
        return false;
      }
      long moved = 1;
      while (held < length && moved > 0) {
        moved = CLibrary.splice(file, position + held, in, length - held);
        held += (int) Math.max(0, moved);
      }
      CLibrary.close(file);
      return held == length;
    }

    /// The bytes that are still in it.
    public int held() {
      return held;
    }

    /// Sends what the socket takes now, and returns how many bytes.
    public int sendTo(int socket) throws IOException {
      int moved = (int) CLibrary.splice(out, socket, held);
      if (moved < 0) {
        throw new IOException("Broken pipe");
      }
      held -= moved;
      return moved;
    }

    public void release() {
      giveBack(this);
    }

    private void closeEnds() {
      CLibrary.close(out);
      CLibrary.close(in);
    }
  }
}
