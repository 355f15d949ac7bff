package org.martlet.clusterclient.fragment;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.FragmentDevices;
import org.martlet.clusterclient.backend.Listening;
import org.martlet.clusterclient.backend.UnwantedBody;
import org.martlet.common.erasure.Stripes.Span;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BlockSums;

/// A range of one fragment on its way from one device. Offsets are those in the fragment.
///
/// - Bound: a unit and two chunks.
/// - Threads: the events of its read.
final class FragmentSource {
  private final BodyRead read;
  private final BackendNode node;
  private final Span span;
  private final Executor events;
  private final HttpClient.Call call;
  private final Deque<Chunk> chunks = new ArrayDeque<>(4);
  private @Nullable Body body;
  private int[] sums = {};

  /// Where the first chunk begins, and where the last one ends.
  private long kept;

  private long received;
  private boolean isPulling;
  private boolean isClosed;
  private boolean isLate;

  /// Whether it has outlasted a stripe, and so may have waited for the client.
  private boolean hasWaited;

  private boolean deservesRetry;

  FragmentSource(BodyRead read, int slot, Whereabouts.Place place, Span span, Executor events) {
    this.read = read;
    this.node = place.node();
    this.span = span;
    this.events = events;
    this.kept = span.from();
    this.received = span.from();
    this.isLate = place.isDoubtful();
    FragmentName name = read.name().fragment(read.body().scheme().isCopies() ? 0 : slot);
    read.suspects().asked(node, read.now());
    this.call = read.devices().get(node, name, new ByteRange(span.from(), span.to()));
    Listening.to(call.response(), (response, problem) -> events.execute(() -> answered(response)));
  }

  private void answered(@Nullable Response response) {
    if (response != null && !isClosed && isAsAsked(response)) {
      body = response.body();
      body.allowLongChunks();
      sums = FragmentDevices.blockSums(response);
      return;
    }
    if (response != null) {
      UnwantedBody.discard(response.body());
    }
    if (!isClosed && (response == null || response.status() != 404)) {
      read.suspects().add(node, read.now());
    }
    isClosed = true;
  }

  private boolean isAsAsked(Response response) {
    String range = new ByteRange(span.from(), span.to()).contentRange(read.body().fragmentLength());
    return response.status() == 206
        && range.equals(response.headers().get("Content-Range"))
        && response.body().length() == span.length();
  }

  BackendNode node() {
    return node;
  }

  boolean hasAnswered() {
    return body != null;
  }

  /// Whether it has failed, or was closed.
  boolean isClosed() {
    return isClosed;
  }

  /// Whether its failure may only mean that the device has lost patience with a slow client.
  boolean deservesRetry() {
    return deservesRetry;
  }

  boolean isLate() {
    return isLate;
  }

  void setLate(boolean late) {
    isLate = late;
  }

  boolean covers(Span window) {
    return span.from() <= window.from() && window.to() <= span.to();
  }

  boolean has(Span window) {
    return covers(window) && received >= window.to();
  }

  /// Whether the read still waits for its response, or for its bytes of this window.
  boolean owes(Span window) {
    return !hasAnswered() || (covers(window) && !has(window));
  }

  /// Takes chunks until it has the window. One that comes later is an event.
  void pull(Span window) {
    while (body != null && !isClosed && !isPulling && owes(window)) {
      CompletableFuture<Chunk> next = body.next();
      if (next.isDone()) {
        took(next);
      } else {
        isPulling = true;
        Listening.to(next, (chunk, problem) -> events.execute(() -> took(next)));
      }
    }
  }

  private void took(CompletableFuture<Chunk> next) {
    isPulling = false;
    if (next.isCompletedExceptionally()) {
      brokeOff(HttpFault.of(next.exceptionNow()));
      return;
    }
    Chunk chunk = next.join();
    if (isClosed || chunk.size() == 0 || chunk.size() > span.to() - received) {
      chunk.release();
      brokeOff(new HttpFault(HttpFault.Kind.PROTOCOL, "a fragment does not have its length"));
      return;
    }
    chunks.add(chunk);
    received += chunk.size();
    if (received == span.to()) {
      read.suspects().clear(node);
    }
  }

  private void brokeOff(HttpFault fault) {
    if (isClosed) {
      return;
    }
    deservesRetry = hasWaited && !isLate && fault.kind() != HttpFault.Kind.PROTOCOL;
    if (!deservesRetry) {
      read.devices().failed(node, fault);
      read.suspects().add(node, read.now());
    }
    close();
  }

  /// The bytes from an offset to the end of their chunk.
  ByteBuffer bytesAt(long offset) {
    long start = kept;
    for (Chunk chunk : chunks) {
      if (offset < start + chunk.size()) {
        ByteBuffer bytes = chunk.bytes();
        return bytes.position(bytes.position() + (int) (offset - start));
      }
      start += chunk.size();
    }
    throw new IllegalStateException("byte " + offset + " of a fragment has not arrived");
  }

  /// Passes on bytes that have arrived, without a copy.
  void slice(long offset, int length, Consumer<ReadChunk> taker) {
    long start = kept;
    for (Chunk chunk : chunks) {
      long from = Math.max(offset, start);
      long to = Math.min(offset + length, start + chunk.size());
      if (from < to) {
        Chunk part = chunk.slice((int) (from - start), (int) (to - from));
        taker.accept(new ReadChunk(part, sumOf(from - span.from(), part.size())));
      }
      start += chunk.size();
    }
  }

  /// @param at in the response
  private OptionalInt sumOf(long at, int length) {
    return sums.length > 0 && length == BlockSums.BLOCK_BYTES && at % length == 0
        ? OptionalInt.of(sums[(int) (at / length)])
        : OptionalInt.empty();
  }

  /// Frees the chunks up to the end of a window.
  ///
  /// @return whether it has more to send
  boolean pass(Span window) {
    hasWaited = true;
    while (!chunks.isEmpty() && kept + chunks.getFirst().size() <= window.to()) {
      kept += chunks.getFirst().size();
      chunks.removeFirst().release();
    }
    return window.to() < span.to();
  }

  void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    chunks.forEach(Chunk::release);
    chunks.clear();
    if (body == null) {
      call.abort();
    } else {
      body.close();
    }
  }
}
