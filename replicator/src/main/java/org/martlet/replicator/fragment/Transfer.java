package org.martlet.replicator.fragment;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.martlet.common.erasure.ReedSolomon;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.FragmentsHere.Described;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.HttpFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.replicator.run.Prepayment;

/// Writes one fragment to a device, as fast as the budget allows: a copy of its only source, or
/// computed from k others. The device keeps it only if it has the CRC in the description.
///
/// The budget counts the bytes written. A rebuild reads k times as many, but from k devices: none
/// of them works harder than the source of a copy.
///
/// - Bound: one unit and one chunk for each source, whatever the body's size.
/// - Threads: one calls it, and blocks; the request pulls units on the environment's executor.
final class Transfer implements AutoCloseable {
  private final Site site;
  private final Described described;
  private final int index;
  private final List<Source> sources = new CopyOnWriteArrayList<>();

  Transfer(Site site, Described described, int index) {
    this.site = site;
    this.described = described;
    this.index = index;
  }

  /// Takes over the bytes of a fragment; any thread may.
  void add(int sourceIndex, Body bytes) {
    sources.add(new Source(described.body(), sourceIndex, bytes));
  }

  /// Whether the source of an index was the reason why nothing was written.
  boolean hasFailed(int sourceIndex) {
    return sources.stream().anyMatch(source -> source.index() == sourceIndex && source.hasFailed());
  }

  /// @return false if a source has failed, or the device found the wrong CRC
  /// @throws ReplicaFault of the target
  boolean writeTo(DeviceFragments target) throws ReplicaFault {
    Units units = new Units();
    long length = described.body().fragmentLength();
    try {
      if (!target.write(
          described.owner(),
          described.body(),
          index,
          Bodies.pulling(length, units::next, () -> {}))) {
        return false;
      }
    } catch (ReplicaFault e) {
      if (sources.stream().anyMatch(Source::hasFailed)) {
        return false;
      }
      throw e;
    }
    site.progress().moved(1, length);
    if (units.decoder == null) {
      site.tally().copied();
    } else {
      site.tally().rebuilt();
    }
    return true;
  }

  private final class Units {
    private final ReedSolomon.@Nullable Decoder decoder;
    private final ByteBuffer[] buffers;
    private final Prepayment prepayment;
    private long left = described.body().fragmentLength();

    Units() {
      int[] present = sources.stream().mapToInt(Source::index).toArray();
      decoder =
          present[0] == index
              ? null
              : site.environment()
                  .codecs()
                  .of(described.body().scheme())
                  .decoder(present, new int[] {index});
      buffers = new ByteBuffer[decoder == null ? 0 : present.length];
      Arrays.setAll(buffers, any -> ByteBuffer.allocate(unit()));
      prepayment = new Prepayment(site.environment().budget(), left);
    }

    private int unit() {
      return (int) Math.min(left, Scheme.UNIT);
    }

    CompletableFuture<Chunk> next() {
      return left == 0
          ? CompletableFuture.completedFuture(Chunk.END)
          : CompletableFuture.supplyAsync(this::compute, site.environment().streams());
    }

    private Chunk compute() {
      byte[] unit = new byte[unit()];
      try {
        prepayment.use(unit.length);
        if (decoder == null) {
          sources.getFirst().read(ByteBuffer.wrap(unit));
        } else {
          for (int i = 0; i < buffers.length; i++) {
            sources.get(i).read(buffers[i].limit(unit.length));
          }
          decoder.decode(buffers, new ByteBuffer[] {ByteBuffer.wrap(unit)}, unit.length);
        }
      } catch (HttpFault | ReplicaFault e) {
        throw new CompletionException(e);
      }
      left -= unit.length;
      return Chunk.of(unit);
    }
  }

  @Override
  public void close() {
    sources.forEach(Source::close);
  }
}
