package org.martlet.objectserver.salvage;

import com.google.common.primitives.Ints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.erasure.ReedSolomon;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.erasure.Stripes;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.runtime.Failures;
import org.martlet.objectserver.volume.BlockReader;
import org.martlet.objectserver.volume.MalformedRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stored bytes, stripe by stripe, from whichever replicas or fragments are sound there. A unit of
/// a stripe is one checksummed block, so every source may be damaged in some other place.
final class SalvagedBody implements Body {
  private static final Logger LOG = LoggerFactory.getLogger(SalvagedBody.class);

  private final Stripes stripes;
  private final ReedSolomon code;
  private final List<Replica> sources;
  private final ByteRange range;
  private final Map<Replica, Optional<BlockReader>> readers = new HashMap<>();
  private long position;

  SalvagedBody(Stripes stripes, List<Replica> sources, ByteRange range) {
    this.stripes = stripes;
    this.code = Codecs.scalar().of(stripes.scheme());
    this.sources = sources.stream().sorted(Comparator.comparing(Replica::key)).toList();
    this.range = range;
    this.position = range.start();
  }

  @Override
  public long length() {
    return range.length();
  }

  @Override
  public CompletableFuture<Chunk> next() {
    if (position == range.end()) {
      close();
      return CompletableFuture.completedFuture(Chunk.END);
    }
    long stripe = stripes.stripeAt(position);
    int from = (int) (position - stripes.bodyOffset(stripe));
    int length = (int) Math.min(stripes.bodyLength(stripe) - from, range.end() - position);
    position += length;
    try {
      return CompletableFuture.completedFuture(Chunk.of(read(stripe), from, length));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(
          new HttpFault(HttpFault.Kind.CLOSED, Failures.reason(e), e));
    }
  }

  private byte[] read(long stripe) throws IOException {
    SortedMap<Integer, ByteBuffer> units = units(stripe);
    int length = stripes.unitLength(stripe);
    ByteBuffer whole = ByteBuffer.allocate(units.size() * length);
    units
        .headMap(units.size())
        .forEach((index, unit) -> whole.put(index * length, unit, 0, length));
    int[] missing =
        IntStream.range(0, units.size()).filter(index -> !units.containsKey(index)).toArray();
    if (missing.length > 0) {
      code.decoder(Ints.toArray(units.keySet()), missing)
          .decode(
              units.values().toArray(ByteBuffer[]::new),
              IntStream.of(missing)
                  .mapToObj(index -> whole.slice(index * length, length))
                  .toArray(ByteBuffer[]::new),
              length);
    }
    return whole.array();
  }

  /// As many as a stripe needs, by their indexes.
  private SortedMap<Integer, ByteBuffer> units(long stripe) throws IOException {
    Scheme scheme = stripes.scheme();
    SortedMap<Integer, ByteBuffer> units = new TreeMap<>();
    for (Replica source : sources) {
      int index = scheme.isCopies() ? 0 : source.key().variant();
      unit(source, stripe).ifPresent(unit -> units.put(index, unit));
      if (units.size() == scheme.data()) {
        return units;
      }
    }
    throw new Unreadable(
        scheme.isCopies()
            ? "no disk has a sound replica of its bytes at offset " + stripes.bodyOffset(stripe)
            : "it needs %s sound fragments at offset %s, and the disks have %s"
                .formatted(scheme.data(), stripes.bodyOffset(stripe), units.size()));
  }

  private Optional<ByteBuffer> unit(Replica source, long stripe) throws IOException {
    if (!readers.containsKey(source)) {
      readers.put(source, source.device().body(source.key(), source.entry()));
    }
    Optional<BlockReader> reader = readers.getOrDefault(source, Optional.empty());
    if (reader.isEmpty()) {
      return Optional.empty();
    }
    try {
      ByteBuffer unit = ByteBuffer.allocate(stripes.unitLength(stripe));
      reader.get().readBlocks(Math.toIntExact(stripe), unit);
      return Optional.of(unit.flip());
    } catch (MalformedRecord damaged) {
      return Optional.empty();
    }
  }

  @Override
  public Headers trailers() {
    return new Headers();
  }

  @Override
  public void close() {
    for (BlockReader reader : readers.values().stream().flatMap(Optional::stream).toList()) {
      try {
        reader.close();
      } catch (DiskFault e) {
        LOG.debug("closing a body failed", e);
      }
    }
    readers.clear();
  }
}
