package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.background.segments.PartScans;
import org.martlet.background.segments.SegmentRemover;
import org.martlet.background.segments.SegmentScan;
import org.martlet.background.segments.WaitingParts;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.storageservice.OpenUpload;
import org.martlet.storageservice.seal.Encryption;

/// What scans do to the parts of multipart uploads. The server's part remover never gets its turn.
@Tag("repair")
class PartScanIT extends ScanCase {
  private OpenUpload upload;
  private volatile PartHolds.State held;
  private SegmentRemover remover;

  @Override
  void adapt() throws Exception {
    super.adapt();
    Files.writeString(
        root.resolve("cluster.toml"), "[erasure]\ngrace = \"1 h\"\n", StandardOpenOption.APPEND);
  }

  @BeforeEach
  void begin() throws Exception {
    held = PartHolds.State.FREE;
    upload =
        service.uploads().begin(caller(), path("films/film"), new Headers(), Encryption.BY_DEFAULT);
    for (int number = 1; number <= 2; number++) {
      service
          .uploads()
          .put(
              caller(),
              upload,
              number,
              Body.of(BODY.getBytes(StandardCharsets.UTF_8)),
              Optional.empty(),
              Headers::new);
    }
    remover =
        remover(
            "d0",
            new PartScans() {
              @Override
              public boolean hasOlderData(ObjectPath parts) {
                return true;
              }

              @Override
              public boolean isHeld(String id) {
                return held == PartHolds.State.HELD;
              }
            },
            upload.parts());
  }

  /// With the first part only.
  private void complete() {
    try {
      service
          .uploads()
          .complete(caller(), upload, Map.of(1, MD5), 0, Optional.empty(), parts -> new Headers());
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void abort() throws Exception {
    assertThat(service.uploads().abort(caller(), upload.path(), upload.token().text())).isTrue();
  }

  /// Each part has its bytes and a record that describes them.
  private List<ObjectPath> there() throws Exception {
    var page = org.martlet.storageservice.container.ListingPart.first(10);
    return service
        .containers()
        .read(caller(), upload.parts(), Optional.of(page), false)
        .parsed()
        .stream()
        .map(
            row -> new ObjectPath(upload.parts().account(), upload.parts().container(), row.name()))
        .filter(this::isThere)
        .toList();
  }

  @Test
  void allStaysWhileTheUploadIsOpenOrHeld() throws Exception {
    passes(remover, 5);
    abort();
    held = PartHolds.State.HELD;
    passes(remover, 3);
    assertThat(there()).hasSize(4);
    held = PartHolds.State.FREE;
    passes(remover, 3);
    assertThat(there()).isEmpty();
  }

  @Test
  void anUploadThatIsCompletedDuringAPassKeepsWhatItNames() throws Exception {
    onceBefore("GET .*/" + account + "\\?.*", this::complete);
    passes(remover, 6);
    assertThat(there()).hasSize(1);
    assertThat(get(upload.path())).isEqualTo(BODY);
  }

  @Test
  void uploadsToAContainerThatIsGoneCountNoMore() throws Exception {
    send("DELETE", path("films"), "");
    passes(remover, 6);
    assertThat(there()).isEmpty();
  }

  /// Runs the operator's command.
  ///
  /// @return its results and faults
  private List<Object> freeNow() throws Exception {
    List<Object> results = new ArrayList<>();
    var holds =
        new WaitingParts.Holds() {
          @Override
          public void awaitGrace() {}

          @Override
          public PartHolds.State state(String id) {
            return held;
          }
        };
    var listener =
        new WaitingParts.Listener() {
          @Override
          public void found(SegmentScan.Segment part) {}

          @Override
          public void removed(SegmentScan.Removed removed) {
            results.add(removed);
          }

          @Override
          public void failed(String owner, ReplicaFault fault) {
            results.add(fault);
          }
        };
    new WaitingParts(scanned, holds, 1, clock, listener)
        .run(Set.of(upload.parts()), clock.instant(), true);
    return results;
  }

  @Test
  void theCommandKeepsWhatIsHeldOrMayBe() throws Exception {
    abort();
    for (var state : List.of(PartHolds.State.HELD, PartHolds.State.UNKNOWN)) {
      held = state;
      assertThat(freeNow()).containsExactly(new SegmentScan.Removed(0, 0, 4));
    }
    held = PartHolds.State.FREE;
    freeNow();
    assertThat(there()).isEmpty();
  }
}
