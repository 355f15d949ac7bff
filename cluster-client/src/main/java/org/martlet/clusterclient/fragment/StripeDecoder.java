package org.martlet.clusterclient.fragment;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.martlet.common.erasure.ReedSolomon;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.erasure.Stripes.Piece;
import org.martlet.common.erasure.Stripes.Span;
import org.martlet.common.http.Chunk;

/// Makes the bytes of a body from the units of a stripe. It decodes only those that are missing,
/// and copies nothing.
///
/// - Threads: the events of its read.
final class StripeDecoder {
  private final Scheme scheme;
  private final FragmentTools tools;
  private int[] present = {};
  private int[] missing = {};
  private ReedSolomon.@Nullable Decoder decoder;

  StripeDecoder(Scheme scheme, FragmentTools tools) {
    this.scheme = scheme;
    this.tools = tools;
  }

  boolean hasDecoded() {
    return decoder != null;
  }

  /// @param units the sources that have the window, by slot: those of all pieces, or at least k
  /// @return false if there is no memory now; then the taker has got nothing
  boolean assemble(
      List<Piece> pieces,
      Span window,
      NavigableMap<Integer, FragmentSource> units,
      Consumer<ReadChunk> taker) {
    IntFunction<@Nullable FragmentSource> holder =
        index -> units.get(scheme.isCopies() ? units.firstKey() : Integer.valueOf(index));
    int[] wanted = new int[pieces.size()];
    int count = 0;
    for (Piece piece : pieces) {
      if (holder.apply(piece.index()) == null) {
        wanted[count++] = piece.index();
      }
    }
    Chunk decoded = count == 0 ? Chunk.END : decode(Arrays.copyOf(wanted, count), window, units);
    if (decoded == null) {
      return false;
    }
    long start = 0;
    for (Piece piece : pieces) {
      FragmentSource source = holder.apply(piece.index());
      if (source != null) {
        source.slice(piece.fragmentOffset(), piece.length(), taker);
      } else {
        int offset = (int) (start + piece.fragmentOffset() - window.from());
        taker.accept(new ReadChunk(decoded.slice(offset, piece.length())));
        start += window.length();
      }
    }
    decoded.release();
    return true;
  }

  /// The wanted units, one after the other.
  private @Nullable Chunk decode(
      int[] wanted, Span window, NavigableMap<Integer, FragmentSource> units) {
    int[] slots = units.keySet().stream().limit(scheme.data()).mapToInt(slot -> slot).toArray();
    if (decoder == null || !Arrays.equals(slots, present) || !Arrays.equals(wanted, missing)) {
      present = slots;
      missing = wanted;
      decoder = tools.codecs().of(scheme).decoder(present, missing);
    }
    int unit = (int) window.length();
    StripeBuffers.Buffer buffer = tools.buffers().forRead(wanted.length * unit);
    if (buffer == null) {
      return null;
    }
    List<FragmentSource> sources = List.copyOf(units.values());
    ByteBuffer[] in = new ByteBuffer[slots.length];
    ByteBuffer[] out = new ByteBuffer[wanted.length];
    for (int done = 0; done < unit; ) {
      int run = unit - done;
      for (int i = 0; i < in.length; i++) {
        in[i] = sources.get(i).bytesAt(window.from() + done);
        run = Math.min(run, in[i].remaining());
      }
      for (int i = 0; i < out.length; i++) {
        out[i] = buffer.bytes().slice(i * unit + done, run);
      }
      decoder.decode(in, out, run);
      done += run;
    }
    return buffer.chunk();
  }
}
