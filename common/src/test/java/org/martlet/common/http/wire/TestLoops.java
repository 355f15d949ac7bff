package org.martlet.common.http.wire;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.epoll.Epoll;

/// Event loops for tests that start many, one after the other.
///
/// They all take their buffers from the same pools. Netty frees a pool only when the garbage
/// collector finds it unused, so pools of their own could fill the limit of direct memory first.
public final class TestLoops {
  private static final ByteBufAllocator POOLS = NetworkBuffers.pooled(2);

  private TestLoops() {}

  public static EventLoops start(int threads) {
    HeadBudget heads = HeadBudget.ofHeap(Runtime.getRuntime().maxMemory());
    return EventLoops.start(threads, Epoll.isAvailable(), POOLS, heads);
  }
}
