package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.runtime.Waiting;
import org.martlet.objectserver.store.DeviceStatus;
import org.martlet.objectserver.store.MutationOutcome;

/// The devices of one process share its direct memory with all connections. Where nothing of it is
/// left, a device is slow or busy, and comes back by itself.
@Tag("engine")
class NoDirectMemoryIT {
  private static final byte[] BODY = Samples.body(1, 2_000);
  private static final byte[] LARGE = Samples.body(2, 700_000);

  @TempDir private Path root;

  private LogDeviceStore open(KeyValueEngine databases) throws IOException {
    RealDisk disk = new RealDisk();
    if (!DeviceIdentity.isPresent(disk, root)) {
      DeviceIdentity.create(disk, root, "c1", UUID.randomUUID());
    }
    return LogDeviceStore.open(Machine.smallConfig(root), Machine.realEnvironment(databases));
  }

  private static void fill(LogDeviceStore store, int ticks) throws IOException {
    for (int n = 0; n < 3; n++) {
      assertThat(store.submit(Samples.put(n, ticks, BODY)).join())
          .isInstanceOf(MutationOutcome.Stored.class);
    }
    assertThat(Samples.putBlob(store, 3, ticks, LARGE)).isInstanceOf(MutationOutcome.Stored.class);
  }

  @Test
  void aDeviceWorksOnOrIsTriedAgain() throws IOException {
    try (KeyValueEngine databases = new KeyValueEngine(KeyValueConfig.DEFAULT);
        LogDeviceStore store = open(databases)) {
      fill(store, 10);
      List<ByteBuffer> all = takeAll();
      store.submit(Samples.put(1, 20, BODY)).join();
      store.compact();
      store.audit();
      assertThat(store.status()).isInstanceOf(DeviceStatus.Online.class);

      Reference.reachabilityFence(all);
      all.clear();
      awaitMemory();
      fill(store, 30);
      store.audit();
      assertThat(store.status()).isInstanceOf(DeviceStatus.Online.class);
      assertThat(store.auditReport().unreadable()).isZero();
      assertThat(Everything.of(store)).hasSize(4);
    }
  }

  /// The collector gives back in its own time what nobody holds any more.
  private static void awaitMemory() {
    BufferPoolMXBean direct =
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter(pool -> pool.getName().equals("direct"))
            .findFirst()
            .orElseThrow();
    Waiting.await(
        "the memory is given back",
        () -> {
          System.gc();
          return direct.getMemoryUsed() <= 64 << 20;
        });
  }

  /// What is left afterwards is less than any buffer needs.
  private static List<ByteBuffer> takeAll() {
    List<ByteBuffer> taken = new ArrayList<>();
    for (int size = 64 << 20; size >= 4 << 10; size /= 8) {
      try {
        while (true) {
          taken.add(ByteBuffer.allocateDirect(size));
        }
      } catch (OutOfMemoryError e) {
        assertThat(e).hasMessageContaining("direct");
      }
    }
    return taken;
  }
}
