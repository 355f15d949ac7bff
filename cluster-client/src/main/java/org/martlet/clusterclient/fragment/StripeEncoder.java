package org.martlet.clusterclient.fragment;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.erasure.Stripes;
import org.martlet.common.http.Chunk;
import org.martlet.common.protocol.CodedBody;

/// Cuts a body into stripes, and computes their parity and all checksums. It copies each byte once,
/// so it keeps no buffer of a slow client's connection.
///
/// - Bound: one stripe with its parity.
/// - Threads: one.
final class StripeEncoder implements AutoCloseable {
  private final Scheme scheme;
  private final FragmentTools tools;
  private final CRC32C whole = new CRC32C();
  private final List<CRC32C> sums;
  private StripeBuffers.@Nullable Buffer stripe;
  private int filled;
  private long size;

  StripeEncoder(Scheme scheme, FragmentTools tools) {
    this.scheme = scheme;
    this.tools = tools;
    this.sums =
        Stream.generate(() -> scheme.isCopies() ? whole : new CRC32C())
            .limit(scheme.fragments())
            .toList();
  }

  /// The bytes of a stripe with its parity.
  static int bufferSize(Scheme scheme) {
    return (scheme.isCopies() ? 1 : scheme.fragments()) * Scheme.UNIT;
  }

  /// Takes bytes until they end, or the stripe is full.
  ///
  /// @return whether the stripe is full
  boolean fill(ByteBuffer bytes) {
    if (stripe == null) {
      stripe = tools.buffers().forUpload(bufferSize(scheme));
    }
    int count = Math.min(bytes.remaining(), scheme.stripeSize() - filled);
    stripe.bytes().put(filled, bytes, bytes.position(), count);
    bytes.position(bytes.position() + count);
    filled += count;
    return filled == scheme.stripeSize();
  }

  /// Ends the stripe, if one was begun. Only the last may be short.
  ///
  /// @param taker may get the unit of any slot, and then owns it
  void flush(Consumer<IntFunction<Chunk>> taker) {
    if (stripe == null) {
      return;
    }
    int unit = Stripes.unitFor(scheme, filled);
    whole.update(stripe.bytes().slice(0, filled));
    if (!scheme.isCopies()) {
      encode(stripe.bytes(), unit);
    }
    Chunk units = stripe.chunk();
    taker.accept(slot -> units.slice(scheme.isCopies() ? 0 : slot * unit, unit));
    size += filled;
    filled = 0;
    close();
  }

  private void encode(ByteBuffer bytes, int unit) {
    int k = scheme.data();
    bytes.put(filled, new byte[k * unit - filled]);
    ByteBuffer[] units = new ByteBuffer[scheme.fragments()];
    Arrays.setAll(units, index -> bytes.slice(index * unit, unit));
    tools
        .codecs()
        .of(scheme)
        .encode(Arrays.copyOf(units, k), Arrays.copyOfRange(units, k, units.length), unit);
    for (int index = 0; index < units.length; index++) {
      sums.get(index).update(units[index]);
    }
  }

  /// The bytes that were flushed.
  long size() {
    return size;
  }

  /// Describes all that was flushed.
  CodedBody describe(BodyId id, FragmentWriter.NewBody body, Instant commitBy) {
    List<Integer> crcs = sums.stream().map(sum -> (int) sum.getValue()).toList();
    return new CodedBody(
        id,
        body.policy().index(),
        body.recordPolicy(),
        scheme,
        size,
        (int) whole.getValue(),
        crcs,
        commitBy,
        body.isEncrypted());
  }

  @Override
  public void close() {
    if (stripe != null) {
      stripe.chunk().release();
      stripe = null;
    }
  }
}
