package org.martlet.control.audit;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongFunction;

/// The lines of one kind that wait for one sink. They stay until the sink has them.
///
/// - Bound: new lines that do not fit are lost. A note with their number follows the others.
/// - Threads: any add; one takes.
final class AuditQueue {
  static final int BATCH_BYTES = 256 << 10;

  /// @param noted the losses that it reports; 0 for an entry
  @SuppressWarnings("ArrayRecordComponent") // never changed, nor compared
  private record Line(byte[] text, long noted) {}

  private final long maxBytes;
  private final LongFunction<byte[]> note;
  private final Deque<Line> lines = new ArrayDeque<>();
  private long bytes;
  private int offered;
  private long lost;
  private long unnoted;

  /// @param note makes the line about a number of lost entries
  AuditQueue(long maxBytes, LongFunction<byte[]> note) {
    this.maxBytes = maxBytes;
    this.note = note;
  }

  synchronized void add(byte[] line) {
    if (bytes >= maxBytes) {
      lost++;
      unnoted++;
    } else {
      append(new Line(line, 0));
    }
  }

  private void append(Line line) {
    lines.add(line);
    bytes += line.text.length;
  }

  /// The oldest lines; empty if none wait.
  synchronized byte[] offer() {
    ByteArrayOutputStream batch = new ByteArrayOutputStream();
    offered = 0;
    for (Line line : lines) {
      if (batch.size() >= BATCH_BYTES) {
        break;
      }
      batch.writeBytes(line.text);
      offered++;
    }
    return batch.toByteArray();
  }

  /// Removes the lines of the last offer.
  ///
  /// @param isTaken false if they are lost
  synchronized void remove(boolean isTaken) {
    for (; offered > 0; offered--) {
      Line line = lines.remove();
      bytes -= line.text.length;
      if (!isTaken) {
        lost += line.noted == 0 ? 1 : 0;
        unnoted += Math.max(1, line.noted);
      }
    }
    if (unnoted > 0) {
      append(new Line(note.apply(unnoted), unnoted));
      unnoted = 0;
    }
  }

  synchronized boolean hasFullBatch() {
    return bytes >= BATCH_BYTES;
  }

  synchronized int waiting() {
    return lines.size();
  }

  synchronized long lost() {
    return lost;
  }
}
