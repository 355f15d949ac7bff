package org.martlet.common.http.wire;

import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.MessageLimits;

/// Finds the bytes of one body in the received data.
///
/// - Threads: the connection's event loop.
public final class BodyDecoder {
  private static final int MAX_SIZE_LINE = 1024;
  private static final int MAX_OVERHEAD = 16 * 1024;

  /// Small pieces are joined up to this many bytes.
  static final int GATHERED = 4096;

  private final MessageLimits limits;
  private final LineBuffer line = new LineBuffer();
  private State state;
  private long remaining;
  private long received;
  private long overhead;
  private Headers trailers = new Headers();
  private @Nullable FieldParser trailerFields;

  private enum State {
    FIXED,
    UNTIL_CLOSE,
    CHUNK_SIZE,
    CHUNK_DATA,
    CHUNK_END,
    TRAILERS,
    DONE
  }

  public BodyDecoder(long framing, MessageLimits limits) {
    this.limits = limits;
    if (framing == Framing.CHUNKED) {
      state = State.CHUNK_SIZE;
    } else if (framing == Framing.UNTIL_CLOSE) {
      state = State.UNTIL_CLOSE;
      remaining = Long.MAX_VALUE;
    } else {
      state = framing == 0 ? State.DONE : State.FIXED;
      remaining = framing;
    }
  }

  public boolean isDone() {
    return state == State.DONE;
  }

  /// How many bytes will certainly follow: those of the body, or of the present chunk.
  public long remaining() {
    return state == State.UNTIL_CLOSE ? 0 : remaining;
  }

  /// How many bytes of the body have arrived.
  public long received() {
    return received;
  }

  Headers trailers() {
    return trailers;
  }

  /// The memory that trailers use so far.
  public long heldBytes() {
    return trailerFields == null ? 0 : trailerFields.heldBytes();
  }

  /// The next bytes, at most `max`; null if none have arrived yet or the body has ended. Small
  /// pieces that arrived together are returned together.
  @Nullable Chunk take(Input input, int max) throws BadMessage {
    advance(input);
    Chunk chunk = hasData() ? input.take(Math.min(max, remaining)) : null;
    if (chunk == null) {
      return null;
    }
    consumed(chunk.size());
    try {
      advance(input);
    } catch (BadMessage e) {
      chunk.release();
      throw e;
    }
    int room = Math.min(max, GATHERED) - chunk.size();
    return room > 0 && hasData() && input.readable() > 0 ? gather(chunk, room, input) : chunk;
  }

  private Chunk gather(Chunk first, int room, Input input) throws BadMessage {
    byte[] bytes = new byte[first.size() + room];
    int length = first.size();
    first.bytes().get(bytes, 0, length);
    first.release();
    while (length < bytes.length && hasData() && input.readable() > 0) {
      int count = input.read(bytes, length, (int) Math.min(bytes.length - length, remaining));
      length += count;
      consumed(count);
      advance(input);
    }
    return Chunk.of(bytes, 0, length);
  }

  /// Reads the framing between the data, and returns whether the body ends here.
  boolean reachedEnd(Input input) throws BadMessage {
    advance(input);
    return isDone();
  }

  /// Discards the received data, and returns how many bytes of it belong to the body.
  public long skip(Input input) throws BadMessage {
    long skipped = 0;
    advance(input);
    while (hasData() && input.readable() > 0) {
      int count = input.skip(remaining);
      skipped += count;
      consumed(count);
      advance(input);
    }
    return skipped;
  }

  /// Reads the framing between the data, so that the end of a body is noticed as early as possible.
  private void advance(Input input) throws BadMessage {
    while (true) {
      switch (state) {
        case FIXED, CHUNK_DATA, DONE -> {
          return;
        }
        case UNTIL_CLOSE -> {
          if (input.hasEnded() && input.readable() == 0) {
            state = State.DONE;
          }
          return;
        }
        case CHUNK_SIZE -> {
          if (!takeLine(input)) {
            return;
          }
          takeSize();
        }
        case CHUNK_END -> {
          if (!takeLine(input)) {
            return;
          }
          if (line.length() > 0) {
            throw new BadMessage("A chunk is longer than its size.");
          }
          line.clear();
          state = State.CHUNK_SIZE;
        }
        case TRAILERS -> {
          if (!takeTrailers(input)) {
            return;
          }
        }
      }
    }
  }

  private boolean hasData() {
    return state == State.FIXED || state == State.CHUNK_DATA || state == State.UNTIL_CLOSE;
  }

  private void consumed(int count) {
    received += count;
    if (state == State.UNTIL_CLOSE) {
      return;
    }
    remaining -= count;
    if (remaining == 0) {
      state = state == State.FIXED ? State.DONE : State.CHUNK_END;
    }
  }

  private boolean takeLine(Input input) throws BadMessage {
    return switch (input.takeLine(line, MAX_SIZE_LINE)) {
      case PARTIAL -> false;
      case TOO_LONG -> throw new BadMessage("A chunk size is not followed by CRLF.");
      case WHOLE -> {
        line.checkEnd();
        yield true;
      }
    };
  }

  private boolean takeTrailers(Input input) throws BadMessage {
    if (trailerFields == null) {
      trailerFields = new FieldParser(limits, line);
    }
    if (!trailerFields.advance(input)) {
      return false;
    }
    trailers = trailerFields.finish();
    state = State.DONE;
    return true;
  }

  private void takeSize() throws BadMessage {
    int end = 0;
    long size = 0;
    while (end < line.length() && Character.digit(line.at(end), 16) >= 0) {
      if (size >> 55 != 0) {
        throw new BadMessage("A chunk size is too large.");
      }
      size = (size << 4) | Character.digit(line.at(end), 16);
      end++;
    }
    int rest = end;
    while (rest < line.length() && (line.at(rest) == ' ' || line.at(rest) == '\t')) {
      rest++;
    }
    if (end == 0 || (rest < line.length() && line.at(rest) != ';')) {
      throw new BadMessage("A chunk size is not a hexadecimal number.");
    }
    // A client that sends far more framing than data only wastes our time.
    overhead = Math.max(0, overhead + line.length() - 16 - 2 * Math.min(size, MAX_OVERHEAD));
    if (overhead > MAX_OVERHEAD) {
      throw new BadMessage("There is too much around the chunks.");
    }
    line.clear();
    remaining = size;
    state = size == 0 ? State.TRAILERS : State.CHUNK_DATA;
  }
}
