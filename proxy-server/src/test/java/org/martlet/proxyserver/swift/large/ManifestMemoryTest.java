package org.martlet.proxyserver.swift.large;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;

class ManifestMemoryTest {
  private static final int MAX = 8 << 20;
  private static final Payer USER = Payer.of("test:tester", "AUTH_test");

  private final ManifestMemory memory = new ManifestMemory(MAX, new SharedMemory(64 << 20));

  @Test
  void manifestsCountUntilTheyAreDoneWith() {
    List<ManifestMemory.Lease> leases = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      ManifestMemory.Lease lease = memory.lease(USER);
      assertThat(lease.read(Body.of(new byte[MAX]))).hasSize(MAX);
      leases.add(lease);
    }
    ManifestMemory.Lease another = memory.lease(USER);
    assertThatThrownBy(() -> another.read(Body.of(new byte[1])))
        .isInstanceOf(ApiException.class)
        .hasMessageStartingWith("503");
    ManifestMemory.Lease ofOthers = memory.lease(Payer.of("test2:tester2", "AUTH_test"));
    assertThat(ofOthers.read(Body.of(new byte[MAX]))).hasSize(MAX);
    ofOthers.close();
    leases.getFirst().close();
    assertThat(another.read(Body.of(new byte[1]))).hasSize(1);
  }

  @Test
  void whoAnnouncesALongOneAndSendsNothingTakesNoRoom() {
    for (int i = 0; i < 100; i++) {
      Body body = Bodies.pulling(MAX, () -> Body.of(Chunk.END).next(), () -> {});
      memory.lease(USER).read(body);
    }
    assertThat(memory.lease(USER).read(Body.of(new byte[MAX]))).hasSize(MAX);
  }

  @Test
  void whatIsTooLongIsRefused() {
    assertThatThrownBy(() -> memory.lease(USER).read(Body.of(new byte[MAX + 1])))
        .hasMessageStartingWith("413");
    Body unannounced = Bodies.pulling(-1, () -> Body.of(new byte[MAX / 2 + 1]).next(), () -> {});
    assertThatThrownBy(() -> memory.lease(USER).read(unannounced)).hasMessageStartingWith("413");
  }
}
