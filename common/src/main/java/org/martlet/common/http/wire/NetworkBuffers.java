package org.martlet.common.http.wire;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.util.internal.PlatformDependent;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.martlet.common.runtime.DirectMemory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The direct buffers of all connections, from pools that have a limit.
///
/// When the limit is reached, a request for a buffer fails at once with [NoBuffer]. The caller then
/// waits, or refuses its own request. The log reports this.
///
/// - Bound: `io.netty.maxDirectMemory`, or else the JVM's limit of direct memory.
/// - Threads: any.
public final class NetworkBuffers extends AbstractByteBufAllocator {
  private static final Logger LOG = LoggerFactory.getLogger(NetworkBuffers.class);

  private static final int PAGE_BYTES = 8192;

  /// Pools grow by pages shifted by this: 4 MiB.
  private static final int POOL_ORDER = 9;

  /// A pool must be able to grow to this many pieces while all pools together use no more than half
  /// of the limit. Netty uses the same measure for its own pools.
  private static final int PIECES = 3;

  private final ByteBufAllocator pools;

  /// @param pools provides the buffers
  NetworkBuffers(ByteBufAllocator pools) {
    super(true);
    this.pools = pools;
  }

  /// Pools for this many event loops, within the limit of this process.
  public static NetworkBuffers pooled(int loops) {
    int pools = poolsFor(loops, PlatformDependent.maxDirectMemory());
    return new NetworkBuffers(
        new PooledByteBufAllocator(true, 0, pools, PAGE_BYTES, POOL_ORDER, 256, 64, false));
  }

  /// One for each loop, but no more than fit into the limit: then loops share them.
  static int poolsFor(int loops, long limitBytes) {
    long piece = (long) PAGE_BYTES << POOL_ORDER;
    return Math.clamp(limitBytes / piece / 2 / PIECES, 1, loops);
  }

  /// The most direct memory of this process, in bytes.
  public static long limit() {
    return PlatformDependent.maxDirectMemory();
  }

  /// Whether the pools have taken less than a third of the process's limit.
  static boolean arePlenty() {
    return PlatformDependent.usedDirectMemory() < PlatformDependent.maxDirectMemory() / 3;
  }

  /// A buffer of that size; null if there is none now.
  static @Nullable ByteBuf tryBuffer(ByteBufAllocator buffers, int size) {
    try {
      return buffers.directBuffer(size, size);
    } catch (NoBuffer e) {
      return null;
    }
  }

  /// A buffer for a head. Heads are small, and must be sent before anything can end. So if the
  /// pools have no buffer, this uses one that the garbage collector frees.
  static ByteBuf forHead(ByteBufAllocator buffers, int size) {
    try {
      return buffers.directBuffer(size);
    } catch (NoBuffer e) {
      return Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(size)).clear();
    }
  }

  /// How many bytes the pools have allocated.
  long takenBytes() {
    return pools instanceof ByteBufAllocatorMetricProvider measured
        ? measured.metric().usedDirectMemory()
        : 0;
  }

  @Override
  protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
    try {
      return pools.directBuffer(initialCapacity, maxCapacity);
    } catch (OutOfMemoryError e) {
      if (!DirectMemory.isUsedUp(e)) {
        throw e;
      }
      LOG.warn(
          "no direct memory is left for the network: requests wait, or are answered with 503"
              + " (MARTLET_JVM_OPTS=-XX:MaxDirectMemorySize=... gives it more): {}",
          e.getMessage());
      throw new NoBuffer();
    }
  }

  @Override
  protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
    return pools.heapBuffer(initialCapacity, maxCapacity);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return pools.isDirectBufferPooled();
  }
}
