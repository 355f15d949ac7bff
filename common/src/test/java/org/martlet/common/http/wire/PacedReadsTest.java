package org.martlet.common.http.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.RecvByteBufAllocator;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation") // Netty asks for the older of its two kinds of handles
class PacedReadsTest {
  private final ScarceMemory memory = new ScarceMemory();
  private final AtomicBoolean full = new AtomicBoolean();
  private final AtomicBoolean plenty = new AtomicBoolean(true);
  private final RecvByteBufAllocator.Handle reads =
      new PacedReads(full::get, plenty::get).newHandle();

  @Test
  void readsAreLongOnlyWhileThereIsPlentyOfMemory() {
    assertThat(fill()).isLessThan(PacedReads.SHORT_READ);
    fill();
    assertThat(fill()).isEqualTo(PacedReads.LONG_READ);

    plenty.set(false);
    for (int read = 0; read < 10; read++) {
      assertThat(fill()).isEqualTo(PacedReads.SHORT_READ);
    }

    plenty.set(true);
    fill();
    assertThat(fill()).isEqualTo(PacedReads.LONG_READ);
  }

  /// Makes a read that fills its buffer, and returns its size.
  private int fill() {
    ByteBuf buffer = reads.allocate(memory);
    int size = buffer.writableBytes();
    buffer.release();
    reads.attemptedBytesRead(size);
    reads.lastBytesRead(size);
    return size;
  }

  @Test
  void aConnectionThatHoldsItsFillIsGivenNoBuffer() {

    ByteBuf buffer = reads.allocate(memory);
    assertThat(buffer.writableBytes()).isPositive();
    buffer.release();

    full.set(true);
    assertThatThrownBy(() -> reads.allocate(memory)).isInstanceOf(PacedReads.Enough.class);
    assertThat(memory.inUse()).isZero();
  }
}
