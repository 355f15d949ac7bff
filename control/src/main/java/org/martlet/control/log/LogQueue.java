package org.martlet.control.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.martlet.common.runtime.LogFields;

/// Makes lines on the threads that log, and writes them on a thread of its own.
///
/// - Bound: at most [#MAX_BYTES] of lines wait. Further ones are lost, and a line reports their
///   number. Nothing that an event refers to (a request, its headers) outlives the call.
/// - Threads: any; never waits for the log's disk. The lines about requests of
///   [#GATHER_MILLIS] are written together: waking the writer for each would cost a busy server
///   more than making the lines. Any other line is written at once.
final class LogQueue extends UnsynchronizedAppenderBase<ILoggingEvent> {
  static final int MAX_BYTES = 8 << 20;
  private static final int LINE_OVERHEAD = 64; // of an array and its place in the queue
  private static final long LAST_LINES_MILLIS = 1000;
  private static final long GATHER_MILLIS = 50;
  private static final int MAX_WRITE_BYTES = 64 << 10;

  private final Encoder<ILoggingEvent> encoder;
  private final OutputStreamAppender<byte[]> to;
  private final Thread writer =
      Thread.ofPlatform().daemon().name("log-writer").unstarted(this::run);
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition change = lock.newCondition();
  private final Condition hurry = lock.newCondition();
  private final Condition idle = lock.newCondition();
  private final Deque<byte[]> waiting = new ArrayDeque<>();

  /// Belongs to the writer, which uses it again and again: a quiet server writes only a few lines
  /// at a time.
  private final ByteArrayOutputStream together = new ByteArrayOutputStream();

  private long bytes;
  private long lost;
  private boolean ending;
  private boolean urgent;
  private boolean writing;

  /// @param encoder is used by many threads at once
  /// @param to started here, and stopped by the writer; writes complete lines ([Lines])
  LogQueue(Encoder<ILoggingEvent> encoder, OutputStreamAppender<byte[]> to) {
    this.encoder = encoder;
    this.to = to;
  }

  /// Writes lines that are already bytes.
  static final class Lines extends EncoderBase<byte[]> {
    private static final byte[] NOTHING = {};

    @Override
    public byte[] headerBytes() {
      return NOTHING;
    }

    @Override
    public byte[] encode(byte[] line) {
      return line;
    }

    @Override
    public byte[] footerBytes() {
      return NOTHING;
    }
  }

  @Override
  public void start() {
    super.start();
    writer.start();
  }

  @Override
  protected void append(ILoggingEvent event) {
    byte[] line = encoder.encode(event);
    lock.lock();
    try {
      if (ending || bytes + line.length + LINE_OVERHEAD > MAX_BYTES) {
        lost++;
        return;
      }
      if (waiting.isEmpty()) {
        change.signal();
      }
      waiting.add(line);
      bytes += line.length + LINE_OVERHEAD;
      urgent |= !isOfRequest(event);
      if (bytes >= MAX_WRITE_BYTES || urgent) {
        hurry.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  private static boolean isOfRequest(ILoggingEvent event) {
    Object[] arguments = event.getArgumentArray();
    return arguments != null && arguments.length == 1 && arguments[0] instanceof LogFields;
  }

  /// The waiting lines, in bytes of heap, approximately.
  long waitingBytes() {
    lock.lock();
    try {
      return bytes;
    } finally {
      lock.unlock();
    }
  }

  /// Waits a moment until all lines are written, but not for a disk that hangs.
  void flush() {
    lock.lock();
    try {
      long left = TimeUnit.MILLISECONDS.toNanos(LAST_LINES_MILLIS);
      while (left > 0 && (writing || !waiting.isEmpty())) {
        left = idle.awaitNanos(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }

  private void run() {
    for (byte[] lines = next(); lines != null; lines = next()) {
      to.doAppend(lines);
    }
    to.stop();
  }

  /// @return null at the end
  private byte @Nullable [] next() {
    lock.lock();
    try {
      while (waiting.isEmpty() && lost == 0 && !ending) {
        writing = false;
        idle.signalAll();
        change.awaitUninterruptibly();
      }
      writing = true;
      gather();
      if (!waiting.isEmpty()) {
        return together();
      }
      if (lost == 0) {
        return null;
      }
      byte[] line = encoder.encode(told(lost));
      lost = 0;
      return line;
    } finally {
      lock.unlock();
    }
  }

  private void gather() {
    try {
      long left = TimeUnit.MILLISECONDS.toNanos(GATHER_MILLIS);
      while (left > 0 && bytes < MAX_WRITE_BYTES && !ending && !urgent) {
        left = hurry.awaitNanos(left);
      }
    } catch (InterruptedException e) {
      // Nobody interrupts the writer; this would only make it write sooner.
      Thread.currentThread().interrupt();
    }
  }

  private byte[] together() {
    together.reset();
    while (!waiting.isEmpty() && together.size() < MAX_WRITE_BYTES) {
      byte[] line = waiting.remove();
      together.writeBytes(line);
      bytes -= line.length + LINE_OVERHEAD;
    }
    urgent &= !waiting.isEmpty();
    return together.toByteArray();
  }

  private ILoggingEvent told(long number) {
    Logger logger = ((LoggerContext) getContext()).getLogger(LogQueue.class);
    Object[] values = {number};
    return new LoggingEvent(
        "", logger, Level.WARN, "lost {} lines: the log's disk did not keep up", null, values);
  }

  /// Waits a moment for the remaining lines to be written, but not for a disk that hangs.
  @Override
  public void stop() {
    if (!isStarted()) {
      return;
    }
    super.stop();
    lock.lock();
    try {
      ending = true;
      change.signal();
      hurry.signal();
    } finally {
      lock.unlock();
    }
    try {
      writer.join(LAST_LINES_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
