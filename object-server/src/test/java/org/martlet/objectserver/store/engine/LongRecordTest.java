package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.StoreFault;

/// Bodies in volumes that are too long to be kept in memory while they are read.
class LongRecordTest {
  private static final byte[] BODY = Samples.body(1, (1 << 20) + 1);

  private final Machine machine = Machine.fresh();

  @Test
  void itIsReadInPiecesAlsoAfterAPostAndARebuildOfTheIndex() throws IOException {
    try (DeviceStore store = machine.open()) {
      store.submit(Samples.put(1, 100, BODY)).join();
      store.submit(Samples.post(1, 200, true)).join();
    }
    try (DeviceStore store = machine.withoutIndex().open();
        OpenObject object = store.open(Samples.key(1)).orElseThrow()) {
      assertThat(object.isInMemory()).isFalse();
      assertThat(object.object()).isEqualTo(store.read(Samples.key(1)).orElseThrow());
      assertThat(object.crc32c()).isEqualTo(Samples.inline(BODY).crc32c());
      for (int piece : new int[] {1000, 100_000, BODY.length}) {
        assertThat(Samples.bodyOf(object, piece)).isEqualTo(BODY);
      }
    }
  }

  @Test
  void aReaderOutlastsTheCompactionOfItsVolume() throws IOException {
    try (DeviceStore store = machine.open()) {
      store.submit(Samples.put(1, 100, BODY)).join();
    }
    Path volume = machine.volumes().getFirst();
    try (LogDeviceStore store = machine.open();
        OpenObject object = store.open(Samples.key(1)).orElseThrow()) {
      store.submit(Samples.delete(1, 200)).join();
      store.compact();

      assertThat(machine.volumes()).doesNotContain(volume);
      assertThat(Samples.bodyOf(object, 100_000)).isEqualTo(BODY);
    }
  }

  @Test
  void damageInTheBodyOrBehindItIsFoundAndQuarantined() throws IOException {
    // A block, the last block's checksum or the record's, and the record's last byte.
    for (int fromEnd : new int[] {500_000, 12, 1}) {
      Machine damaged = Machine.fresh();
      try (DeviceStore store = damaged.open()) {
        store.submit(Samples.put(1, 100, BODY)).join();
        damaged.flip(damaged.volumes().getFirst(), 1024 + store.volumes().liveBytes() - fromEnd);
        try (OpenObject object = store.open(Samples.key(1)).orElseThrow()) {
          ByteBuffer into = ByteBuffer.allocate(BODY.length);
          assertThatThrownBy(() -> object.read(0, into)).isInstanceOf(StoreFault.Damaged.class);
          assertThat(into.position()).isZero();
        }
        assertThat(Checks.isLost(store, 1)).isTrue();
      }
    }
  }
}
