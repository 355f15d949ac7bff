package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.World;
import tools.jackson.databind.JsonNode;

/// A manifest or a symlink is `COMPLETED` only if the second site can serve its content.
@Tag("store")
@Isolated
class ReplicatedSegmentsIT {
  private static final String MIRROR = "/mirrors/AUTH_main/sent";
  private static final String SEGMENTS = "sent_segments";
  private static final String CONTENT = "a film";
  private static final List<String> NAMES = List.of("static", "dynamic", "link", "nested");

  private final World world = new World();
  private OpenSite site;

  ReplicatedSegmentsIT() throws IOException {}

  @BeforeEach
  void open() throws IOException {
    site = new OpenSite(world, "second-site=yes");
    site.play("mirror");
    site.must(Call.swift("PUT", "/" + SEGMENTS).with("X-Versions-Enabled", true));
    there(Call.swift("PUT", "/" + SEGMENTS).with("X-Versions-Enabled", true));
  }

  @AfterEach
  void close() throws IOException {
    Optional<String> defect = world.log.defect();
    world.close();
    assertThat(defect).isEmpty();
  }

  @Test
  void versionsFailWhileTheSecondSiteLacksTheirSegments() {
    site.must(Call.swift("PUT", "/sent/early").with("X-Object-Manifest", SEGMENTS + "/later/"));
    store();

    awaitStatus("FAILED");
    await(() -> !status("early").equals("PENDING") && state().equals("incomplete"));
    assertThat(status("early")).isEqualTo("FAILED");
    assertThat(mirror().toString()).contains(SEGMENTS);
    assertThat(verify()).containsAll(NAMES);

    replicateSegments();
    site.must(Call.admin("POST", target() + "/retry"));
    await(() -> state().equals("in_sync"));
    awaitStatus("COMPLETED");
    assertReadableThere();
    assertThat(verify()).isEmpty();

    there(Call.s3("DELETE", "/" + SEGMENTS + "/film/1"));
    assertThat(verify()).containsAll(NAMES);
    awaitStatus("FAILED");
  }

  @Test
  void aManifestThatOvertakesItsSegmentsDoesNotFail() {
    replicateSegments();
    store();

    awaitStatus("COMPLETED");
    await(() -> state().matches("in_sync|incomplete"));
    assertThat(state()).isEqualTo("in_sync");
    assertReadableThere();
  }

  private void store() {
    String segment = SEGMENTS + "/film/1";
    site.must(Call.swift("PUT", "/" + segment).document(CONTENT));
    manifest("/sent/static", "/" + segment);
    manifest("/sent/nested", "/sent/static");
    site.must(Call.swift("PUT", "/sent/dynamic").with("X-Object-Manifest", SEGMENTS + "/film/"));
    site.must(Call.swift("PUT", "/sent/link").with("X-Symlink-Target", segment));
  }

  private void manifest(String path, String segment) {
    site.must(
        Call.swift("PUT", path + "?multipart-manifest=put").document("[{'path': '%s'}]", segment));
  }

  private void replicateSegments() {
    site.must(
        Call.s3("PUT", "/" + SEGMENTS + "?replication")
            .document(
                """
                <ReplicationConfiguration><Role/><Rule><Status>Enabled</Status><Priority>1</Priority>
                <Filter/><DeleteMarkerReplication><Status>Enabled</Status></DeleteMarkerReplication>
                <ExistingObjectReplication><Status>Enabled</Status></ExistingObjectReplication>
                <Destination><Bucket>arn:martlet:replication::other:%s</Bucket></Destination>
                </Rule></ReplicationConfiguration>""",
                SEGMENTS));
  }

  private Answer there(Call call) {
    Answer answer = site.other().client().send(site.other().first(), call);
    assertThat(answer.isSuccess()).as("%s: %s", call, answer).isTrue();
    return answer;
  }

  private void assertReadableThere() {
    for (String name : NAMES) {
      assertThat(there(Call.swift("GET", "/sent/" + name)).text()).as(name).isEqualTo(CONTENT);
    }
  }

  /// S3 follows a symlink, and so shows the status of its target. `verify` names the link itself.
  private void awaitStatus(String wanted) {
    List<String> manifests = List.of("static", "dynamic", "nested");
    await(() -> manifests.stream().map(this::status).noneMatch("PENDING"::equals));
    assertThat(manifests).map(this::status).containsOnly(wanted);
  }

  private String status(String name) {
    return site.must(Call.s3("HEAD", "/sent/" + name))
        .header("x-amz-replication-status")
        .orElseThrow();
  }

  private JsonNode mirror() {
    return site.must(Call.admin("GET", MIRROR)).json().at("/sending/0");
  }

  private String state() {
    return mirror().path("state").asString();
  }

  private String target() {
    return MIRROR + "/to/" + mirror().path("id").asString();
  }

  private List<String> verify() {
    Call result = Call.admin("GET", target() + "/verification");
    site.must(Call.admin("POST", target() + "/verification"));
    await(() -> site.must(result).json().path("done").asBoolean());
    return site.must(result).json().path("findings").findValuesAsString("name");
  }

  private void await(BooleanSupplier condition) {
    for (long begun = System.nanoTime(); !condition.getAsBoolean(); site.runServices()) {
      World.checkPatience("the mirror", begun);
    }
  }
}
