package org.martlet.objectserver.server.device;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.budget.DiskBudget;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.model.ByteSize;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.objectserver.server.ObjectNode;
import org.martlet.objectserver.store.NewBody;

class BlobSinkIT {
  private final AtomicInteger held = new AtomicInteger();
  private final CRC32C sent = new CRC32C();
  private final CRC32C observed = new CRC32C();
  private final BodyBudget budget = new BodyBudget(ByteSize.ofMiB(1), 1, Duration.ofHours(1));
  private ObjectNode node;
  private Device device;

  /// A chunk that counts as held until it is released.
  private final class Held implements Chunk {
    private final byte[] bytes;

    Held(int number) {
      bytes = new byte[] {(byte) number, 1, 2};
      sent.update(bytes);
      held.incrementAndGet();
    }

    @Override
    public int size() {
      return bytes.length;
    }

    @Override
    public ByteBuffer bytes() {
      return ByteBuffer.wrap(bytes);
    }

    @Override
    public Chunk retain() {
      held.incrementAndGet();
      return this;
    }

    @Override
    public void release() {
      held.decrementAndGet();
    }
  }

  @BeforeEach
  void start(@TempDir Path root) throws IOException {
    node = new ObjectNode(root);
    DeviceLane lane =
        new DeviceLane(
            "sda", new DeviceLane.Limits(1, 1, Duration.ofHours(1)), () -> 0, IOException::new);
    // Then it does the work on the caller's thread.
    lane.close(Duration.ofMinutes(1));
    device =
        new Device(
            "sda",
            node.store(),
            new Lanes(lane, lane, lane, DiskBudget.unshared()),
            new BufferedBodies(node.longBodies),
            new RepairQueue(0),
            new QuarantineCounts(),
            new Gaps(),
            new MergedChanges(Ticker.systemTicker()),
            new Device.Fragments(Ticker.systemTicker(), ErasureTimes.DEFAULT));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private BlobSink sink(int chunks) {
    BlobSink sink = new BlobSink(device, budget, SpaceUse.DATA, observed::update);
    sink.begin(List.of()).join();
    for (int number = 0; number < chunks; number++) {
      sink.accept(new Held(number)).join();
    }
    return sink;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 4, 5, 8, 11})
  void writesSeveralChunksAtOnceAndTheRestAtTheEnd(int chunks) {
    BlobSink sink = sink(chunks);
    assertThat(held).hasValue(chunks % BlobSink.CHUNKS_A_WRITE);

    NewBody body = sink.finish(writer -> CompletableFuture.completedFuture(writer.finish())).join();
    sink.close();

    assertThat(body.crc32c()).isEqualTo((int) sent.getValue());
    assertThat(observed.getValue()).isEqualTo(sent.getValue());
    assertThat(held).hasValue(0);
    assertThat(budget.takeSpare(BodyBudget.SPARE)).isTrue();
  }

  @Test
  void aLongChunkWaitsForNoOthers() {
    BlobSink sink = sink(1);
    sink.accept(Chunk.of(new byte[Body.LONG_CHUNK])).join();

    assertThat(held).hasValue(0);
    sink.close();
  }

  @Test
  void keepsNoChunkWithoutMemoryToSpare() {
    budget.takeSpare(BodyBudget.SPARE);
    BlobSink sink = sink(1);

    assertThat(held).hasValue(0);
    sink.close();
    assertThat(budget.takeSpare(1)).isFalse();
  }

  @Test
  void freesEverythingIfTheBodyBreaksOff() {
    sink(BlobSink.CHUNKS_A_WRITE + 1).close();

    assertThat(held).hasValue(0);
    assertThat(budget.takeSpare(BodyBudget.SPARE)).isTrue();
  }
}
