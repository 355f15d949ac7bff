package org.martlet.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Endpoint;
import org.martlet.control.recon.NodeReport.Usage;

class UploadRoomTest {
  private static final Endpoint SERVER = new Endpoint("m1", 6200);
  private static final Usage UNMOUNTED = new Usage("d3", false, "", "", "");

  private static Usage disk(String name, long freeGib) {
    return new Usage(name, true, 20L << 30, (20 - freeGib) << 30, freeGib << 30);
  }

  private static long room(Usage... usages) throws IOException {
    return UploadRoom.of(
        Map.of(SERVER, List.of("d1", "d2", "d3")), Map.of(SERVER, Optional.of(usages)));
  }

  @Test
  void theFullestDiskOfThePolicyDecides() throws IOException {
    assertThat(room(disk("d1", 11), disk("d2", 20), UNMOUNTED, disk("other", 0)))
        .isEqualTo(2L << 30);
  }

  @Test
  void aNearlyFullDiskIsNamed() {
    assertThatThrownBy(() -> room(disk("d1", 11), disk("d2", 1)))
        .hasMessageContaining("disk d2 of m1:6200: it has too little free space");
  }

  @Test
  void unknownSpaceIsNoRoom() {
    assertThatThrownBy(() -> room(UNMOUNTED)).hasMessageContaining("no server tells");
  }
}
