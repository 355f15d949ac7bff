package org.martlet.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.audit.AuditSearch;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import org.martlet.control.change.Overview;
import org.martlet.control.change.Plan;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.log.LogPage;

/// The console and the commands get the bytes that they got from earlier releases.
class ReportsGoldenTest {
  private static Layout layout(int version) throws IOException {
    Path file = Path.of("src/test/resources/golden/layout-" + version + ".json");
    return LayoutFormat.read(Files.readAllBytes(file));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void ofALayout(int version) throws IOException {
    assertThat(Json.indented(new Overview(layout(version)).report()))
        .isEqualTo(Golden.text("cluster-show-" + version));
  }

  @Test
  void aCommandReadsWhatAProxySends() throws IOException {
    LayoutReport coded = new Overview(layout(2)).report();
    var byHand =
        new LayoutReport.Erasure(
            "fragment-1",
            coded.figures().erasure().getFirst().offer(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    assertThat(Json.read(Json.bytes(coded), LayoutReport.class)).isEqualTo(coded);
    assertThat(Json.read(Json.bytes(byHand), LayoutReport.Erasure.class)).isEqualTo(byHand);
  }

  @Test
  void ofAPlan() throws IOException {
    Instant now = Instant.parse("2030-01-01T00:00:00Z");
    PlanReport plan = Plan.of(layout(2), Map.of("object", 1_000_000_000_000L), now).report();

    assertThat(Json.indented(plan)).isEqualTo(Golden.text("cluster-apply-2"));
    assertThat(Json.text(new ClusterChanges.Proposed(plan, 7, List.of("x"), Optional.empty())))
        .isEqualTo(Json.text(plan).replaceFirst("}$", ",\"revision\":7,\"obstacles\":[\"x\"]}"));
  }

  @Test
  void ofASearchInTheAuditLog() {
    assertThat(Golden.roundTrip("audit-page", AuditSearch.Page.class).next()).isPresent();
  }

  @Test
  void ofRingsDisksAndLogLevels() {
    assertThat(Golden.roundTrip("ring-plan", RingPlan.class).devices()).hasSize(3);
    assertThat(Golden.roundTrip("machine-disks", ClusterChanges.Disks.class).disks()).hasSize(3);
    assertThat(Golden.roundTrip("log-levels", LogPage.Levels.class).byLogger()).containsKey("ROOT");
  }
}
