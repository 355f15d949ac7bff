package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.background.segments.SegmentScan;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.Waiting;
import org.martlet.remote.sync.Realm;

/// Earlier releases stored a key of container sync, and nothing used it.
@Tag("sites")
class SyncKeySegmentsIT extends CopyCase {
  @Test
  void aKeyKeepsSegmentsOnlyOnceThereIsARealm() throws Exception {
    send("PUT", "/AUTH_test/segments", "", "X-Container-Sync-Key", "old");
    send("PUT", "/AUTH_test/segments/1", "x");
    Waiting.await(
        "the account's listing", () -> send("GET", "/AUTH_test", "").body().contains("segments"));
    assertThat(unreferenced()).hasSize(1);

    service
        .realms()
        .add(
            "R",
            new Realm(
                "key",
                Optional.empty(),
                Map.of("EAST", "https://east.test/v1"),
                Optional.empty(),
                Optional.empty(),
                false,
                List.of(),
                Optional.empty()),
            false);
    assertThatThrownBy(this::unreferenced).hasMessageContaining("or container sync");
  }

  private List<Object> unreferenced() throws Exception {
    List<Object> found = new ArrayList<>();
    SegmentScan.of(devices, ObjectPath.container("AUTH_test", "segments"), 1, runtime.clock())
        .orElseThrow()
        .find(Instant.MAX, found::add);
    return found;
  }
}
