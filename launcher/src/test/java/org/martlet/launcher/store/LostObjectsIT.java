package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.control.status.ClusterStatus;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Census;
import org.martlet.launcher.store.world.Trap;
import org.martlet.launcher.store.world.World;

/// What clients, `status` and the services do with an object that has no sound replica.
@Tag("store")
@Tag("short")
@Isolated
class LostObjectsIT {
  /// The text that a flipped bit hits.
  enum Hit {
    BODY("serial 2"),
    BLOB("serial 2"),
    RECORD("the second note");

    final String text;

    Hit(String text) {
      this.text = text;
    }

    Call put(String path) {
      return Call.s3("PUT", path)
          .with("x-amz-meta-note", RECORD.text)
          .document(BODY.text + " ".repeat(this == BLOB ? 300_000 : 0));
    }
  }

  private static final String PLAIN = "/files/state";
  private static final String VERSIONED = "/history/state";

  private final World world = new World();
  private OpenSite site;

  LostObjectsIT() throws IOException {}

  @AfterEach
  void close() throws IOException {
    Optional<String> defect = world.log.defect();
    world.close();
    assertThat(defect).isEmpty();
  }

  private void open(String shape) throws IOException {
    site = new OpenSite(world, shape);
    site.must(Call.s3("PUT", "/files"));
    site.createVersioned("/history");
    site.must(Call.s3("PUT", PLAIN).document("serial 1"));
    site.must(Call.s3("PUT", VERSIONED).document("serial 1"));
  }

  private String version(Call write) {
    return write.target() + "?versionId=" + site.must(write).versionId().orElseThrow();
  }

  private void damage(List<Path> disks, String text) throws IOException {
    world.awaitQuiet();
    for (Path disk : disks) {
      assertThat(OpenSite.damage(disk, text)).isPositive();
    }
  }

  private Answer get(String target) {
    return site.send(Call.s3("GET", target));
  }

  private void assertLost(String... paths) {
    for (String path : paths) {
      assertThat(get(path).isFailure()).as(world.log::last).isTrue();
      assertThat(get(path).text()).as(world.log::last).contains("has no sound replica");
      for (Call call :
          List.of(
              Call.s3("GET", path).with("Range", "bytes=0-1"),
              Call.s3("HEAD", path),
              Call.swift("GET", path),
              Call.swift("HEAD", path),
              Call.s3("PUT", "/files/copy").with("x-amz-copy-source", path))) {
        assertThat(site.send(call).status()).as("%s", call).isEqualTo(503);
      }
      assertThat(complaints()).contains("OBJECTS_LOST", "/AUTH_main" + path);
    }
  }

  private String complaints() {
    return site.site.first().status().warnings().stream()
        .filter(
            one ->
                one.level() != ClusterStatus.Level.NOTE && one.kind().name().startsWith("OBJECTS_"))
        .map(one -> one.kind() + " " + one.problem())
        .collect(Collectors.joining("; "));
  }

  private void restartWithoutIndexes() throws IOException {
    site.stop();
    for (Path disk : site.disks()) {
      MoreFiles.deleteRecursively(disk.resolve("index"), RecursiveDeleteOption.ALLOW_INSECURE);
    }
    site.start();
  }

  @ParameterizedTest
  @CsvSource({"1x1, BODY", "1x1, BLOB", "1x1, RECORD", "1x3, BODY", "1x3, RECORD"})
  void aLostVersionIsAnErrorUntilItIsOverwrittenOrDeleted(String disks, Hit hit)
      throws IOException {
    open("disks=" + disks);
    site.must(hit.put(PLAIN));
    site.must(hit.put("/files/deleted"));
    String lost = version(hit.put(VERSIONED));
    String listing = get("/history?versions").text();
    damage(site.disks(), hit.text);

    assertLost(PLAIN, VERSIONED, "/files/deleted");
    assertThat(site.send(Call.s3("PUT", PLAIN).with("If-None-Match", "*")).status()).isIn(412, 503);
    site.live(Duration.ofDays(40));
    assertThat(site.disks().getFirst().resolve("quarantine").toFile().list())
        .hasSize(hit == Hit.BLOB ? 6 : 3);
    if (hit == Hit.RECORD) {
      // A rebuild would correct the bit.
      site.stop();
      site.start();
    } else {
      restartWithoutIndexes();
    }
    assertThat(complaints()).contains(PLAIN, VERSIONED);
    assertLost(PLAIN, VERSIONED);
    assertThat(get("/history?versions").text()).isEqualTo(listing);

    site.must(Call.s3("PUT", PLAIN).document("serial 3"));
    site.must(Call.s3("DELETE", "/files/deleted"));
    site.must(Call.s3("DELETE", lost));
    site.runServices();
    assertThat(get(PLAIN).text()).isEqualTo("serial 3");
    assertThat(get(VERSIONED).text()).isEqualTo("serial 1");
    assertThat(get("/files/deleted").status()).isEqualTo(404);
    assertThat(complaints()).isEmpty();
  }

  /// A damaged fragment leaves no loss record.
  @Test
  void earlierDamageOnTheDiskKeepsNoWarningAlive() throws IOException {
    open("disks=1x3 erasure=2+1");
    site.must(
        Call.s3("PUT", "/files/coded")
            .with("x-amz-storage-class", "STANDARD_IA")
            .document("in a fragment" + " ".repeat(300_000)));
    world.awaitQuiet();
    int fragments = 0;
    for (Path disk : site.disks()) {
      fragments += OpenSite.damage(disk, "in a fragment");
    }
    assertThat(fragments).isEqualTo(1);
    site.must(Hit.BODY.put(PLAIN));
    damage(site.disks(), Hit.BODY.text);
    site.live(Duration.ofDays(14));
    assertLost(PLAIN);

    site.must(Call.s3("DELETE", PLAIN));
    site.runServices();

    assertThat(complaints()).isEmpty();
    assertThat(site.site.first().status().repairs())
        .allSatisfy(repairs -> assertThat(repairs.lost()).isPositive());
  }

  @Test
  void statusNamesWhatScrubbingFindsForAsLongAsItIsLost() throws IOException {
    open("");
    site.must(Hit.BODY.put(PLAIN));
    damage(site.disks(), Hit.BODY.text);

    site.live(Duration.ofDays(14));
    assertThat(complaints()).contains(PLAIN).doesNotContain(";");
    site.stop();
    site.start();
    assertThat(complaints()).contains(PLAIN);
    assertThat(site.site.first().status().healthy()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1x2, BODY", "1x3, BODY", "1x3, BLOB", "1x3, RECORD"})
  void oneSoundReplicaServesAndRepairsTheOthers(String disks, Hit hit) throws IOException {
    open("disks=" + disks);
    site.must(hit.put(VERSIONED));
    damage(site.disks().subList(1, site.disks().size()), hit.text);

    for (int read = 0; read < 20; read++) {
      assertThat(get(VERSIONED).text()).as(world.log::last).startsWith("serial 2");
    }
    site.live(Duration.ofDays(14));
    assertThat(complaints()).isEmpty();
    damage(site.disks().subList(0, 1), hit.text);
    site.live(Duration.ofDays(14));
    assertThat(get(VERSIONED).header("x-amz-meta-note")).contains(Hit.RECORD.text);
  }

  @Test
  void aReplicaThatHasMissedTheLostWriteIsNeverServed() throws IOException {
    open("disks=3x1");
    site.play("cut machine=3");
    site.must(Hit.BODY.put(PLAIN));
    site.must(Hit.BODY.put(VERSIONED));
    damage(site.disks().subList(0, 2), Hit.BODY.text);
    site.play("heal");

    assertThat(get(PLAIN).status()).isEqualTo(503);
    assertThat(get(VERSIONED).status()).isEqualTo(503);
    site.live(Duration.ofDays(14));
    site.play("wipe machine=2");
    site.live(Duration.ofDays(1));
    assertLost(PLAIN, VERSIONED);
  }

  @ParameterizedTest
  @EnumSource(names = {"BODY", "RECORD"})
  void theLossOfAFailedWriteHidesNothing(Hit hit) throws IOException {
    open("disks=1x3");
    for (String path : List.of(PLAIN, VERSIONED)) {
      world.awaitQuiet();
      world.network.set(
          new Trap(
              Trap.Kind.FAIL,
              Trap.Sender.CLIENT,
              List.of(site.site.first().host),
              Trap.Start.CHANGE,
              1));
      assertThat(site.send(hit.put(path)).status()).isEqualTo(503);
      world.awaitQuiet();
      world.network.removeTrap();
    }
    int replicas = 0;
    for (Path disk : site.disks()) {
      replicas += OpenSite.damage(disk, hit.text);
    }
    assertThat(replicas).isEqualTo(2);

    site.live(Duration.ofDays(14));

    assertThat(get(PLAIN).text()).isEqualTo("serial 1");
    assertThat(get(VERSIONED).text()).isEqualTo("serial 1");
    assertThat(complaints()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1x2, BODY", "1x3, RECORD"})
  void aLossOutlivesTheDisksThatHadIt(String disks, Hit hit) throws IOException {
    open("disks=" + disks);
    site.must(hit.put(VERSIONED));
    damage(site.disks(), hit.text);
    site.live(Duration.ofDays(14));

    for (Path disk : site.disks()) {
      site.stop();
      site.site.first().replace(disk);
      site.start();
      site.live(Duration.ofDays(1));
    }

    assertLost(VERSIONED);
  }

  @Test
  void aLossMovesWithItsPartition() throws IOException {
    open("");
    site.must(Hit.BODY.put(VERSIONED));
    damage(site.disks(), Hit.BODY.text);
    assertLost(VERSIONED);

    for (int step = 0; step < 12 && site.site.machines.size() < 4; step++) {
      site.play("change-ring join=yes");
      site.runServices();
    }

    assertThat(site.site.machines).hasSize(4);
    assertLost(VERSIONED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aVolumeThatIsMissingOrCutShortBringsNothingBack(boolean isCut) throws IOException {
    open("");
    site.must(Call.s3("PUT", "/files/deleted").document("old"));
    String chosen =
        site.must(Call.s3("PUT", "/history/chosen").document("chosen")).versionId().orElseThrow();
    site.must(Call.s3("PUT", "/history/chosen").document("later"));
    site.must(Call.s3("PUT", "/history/hidden").document("hidden"));
    site.must(Hit.BLOB.put("/files/changed"));
    site.stop();
    site.start();
    site.must(Hit.BODY.put(PLAIN));
    site.must(Hit.BODY.put(VERSIONED));
    site.must(Call.s3("DELETE", "/files/deleted"));
    site.must(Call.s3("DELETE", "/history/hidden"));
    site.must(Call.swift("POST", "/files/changed"));
    site.must(Call.swift("PUT", "/history/chosen?version-id=" + chosen));
    site.stop();
    Path volume = Collections.max(MoreFiles.listFiles(site.disks().getFirst().resolve("volumes")));
    byte[] whole = Files.readAllBytes(volume);
    Files.delete(volume);
    if (isCut) {
      Files.write(volume, Arrays.copyOf(whole, 1100));
    }

    site.start();
    assertThat(complaints()).contains("whose name has the hash");
    assertLost(PLAIN, "/history/hidden");
    assertThat(get("/files/deleted").status()).isEqualTo(404);
    assertThat(get("/history/chosen").text()).isEqualTo("chosen");
    assertLost("/files/changed");

    site.stop();
    Files.write(volume, whole);
    restartWithoutIndexes();
    assertThat(get("/files/changed").text()).startsWith("serial 2");
    assertThat(get(VERSIONED).text()).isEqualTo("serial 2");
    assertThat(get(PLAIN).text()).isEqualTo("serial 2");
  }

  @Test
  void aLostBodyKeepsItsLockAndItsExpiry() throws IOException {
    open("");
    site.must(Call.s3("PUT", "/locked").with("x-amz-bucket-object-lock-enabled", true));
    String held = version(Hit.BODY.put("/locked/held").with("x-amz-object-lock-legal-hold", "ON"));
    String bare =
        version(Call.s3("PUT", "/locked/bare").with("x-amz-meta-note", Hit.BODY.text).checked());
    site.must(Call.swift("PUT", PLAIN).with("X-Delete-After", 3600).document(Hit.BODY.text));
    site.upload("/files/parts", Map.of(), Map.of(), Hit.BODY.put("").body());
    site.must(Call.swift("PUT", "/legacy").with("X-History-Location", "files"));
    site.must(Hit.BODY.put("/legacy/state"));
    damage(site.disks(), Hit.BODY.text);
    assertLost("/locked/held", "/locked/bare", PLAIN, "/legacy/state");
    assertThat(get("/files/parts").status()).isEqualTo(503);

    assertThat(site.send(Call.s3("DELETE", held)).status()).isEqualTo(403);
    site.must(
        Call.s3("PUT", held + "&legal-hold")
            .document("<LegalHold><Status>OFF</Status></LegalHold>"));
    List.of(held, bare, "/files/parts", "/legacy/state")
        .forEach(target -> site.must(Call.s3("DELETE", target)));
    site.live(Duration.ofDays(1));

    assertThat(complaints()).isEmpty();
  }

  @Test
  void noCollectorTakesThePartsOrFragmentsOfALostRecord() throws Exception {
    open("disks=1x3 erasure=2+1");
    site.must(Hit.BLOB.put(PLAIN).with("x-amz-storage-class", "STANDARD_IA"));
    site.upload("/files/parts", Map.of("x-amz-meta-note", Hit.RECORD.text), Map.of(), new byte[9]);
    site.live(Duration.ofDays(14));
    List<String> before = partsAndFragments();
    damage(site.disks(), Hit.RECORD.text);
    assertLost(PLAIN, "/files/parts");

    site.live(Duration.ofDays(80));
    assertThat(partsAndFragments()).hasSizeGreaterThan(3).containsAll(before);

    site.must(Call.s3("DELETE", PLAIN));
    site.must(Call.s3("DELETE", "/files/parts"));
    site.live(Duration.ofDays(80));
    assertThat(partsAndFragments()).isEmpty();
  }

  @Test
  void noCollectorTakesTheFragmentsOfAPartWhoseRecordIsLost() throws Exception {
    open("disks=1x3 erasure=2+1");
    site.upload(
        "/files/parts", Map.of("x-amz-storage-class", "STANDARD_IA"), Map.of(), new byte[2 << 20]);
    site.live(Duration.ofDays(14));
    List<String> before = partsAndFragments();
    assertThat(before).anyMatch(line -> line.contains("fragment"));
    site.stop();
    damage(site.disks(), "X-Object-Sysmeta-Coded");
    site.start();
    assertThat(get("/files/parts").status()).isEqualTo(503);

    // Compaction would drop a record that is merely gone.
    for (int round = 0; round < 20; round++) {
      site.must(Call.s3("PUT", PLAIN).body(new byte[30_000]));
    }
    site.live(Duration.ofDays(20));
    site.stop();
    site.start();
    site.live(Duration.ofDays(70));
    assertThat(partsAndFragments()).containsAll(before);
    assertThat(complaints()).contains("OBJECTS_LOST");

    site.must(Call.s3("DELETE", "/files/parts"));
    site.live(Duration.ofDays(80));
    assertThat(partsAndFragments()).isEmpty();
    assertThat(complaints()).isEmpty();
  }

  private List<String> partsAndFragments() throws Exception {
    return new Census(site.site.first())
        .all().stream()
            .filter(line -> line.contains("/bytes/") || line.contains("fragment"))
            .toList();
  }

  @ParameterizedTest
  @EnumSource(names = {"BODY", "RECORD"})
  void aMirrorPassesNoLossOnAndGoesOn(Hit hit) throws IOException {
    open("second-site=yes removals=yes");
    site.play("mirror");
    site.must(Call.s3("PUT", "/sent/state").document("serial 1"));
    site.must(hit.put("/sent/state"));
    awaitThere("/sent/state", "serial 2");
    site.must(hit.put("/sent/unsent"));
    damage(site.disks(), hit.text);
    assertLost("/sent/state", "/sent/unsent");

    site.live(Duration.ofDays(20));
    site.must(Call.s3("PUT", "/sent/zebra").document("later"));

    awaitThere("/sent/zebra", "later");
    assertThat(there("/sent/state").text()).isEqualTo("serial 2");
    assertThat(there("/sent/unsent").status()).isEqualTo(404);
  }

  @ParameterizedTest
  @EnumSource(names = {"BODY", "RECORD"})
  void aResyncReplacesWhatTheDestinationHasLost(Hit hit) throws IOException {
    open("second-site=yes");
    site.play("mirror");
    site.must(hit.put("/sent/state"));
    awaitThere("/sent/state", "serial 2");
    damage(site.other().first().disks, hit.text);
    assertThat(there("/sent/state").status()).isEqualTo(503);

    String mirrors = "/mirrors/AUTH_main/sent";
    String id = site.must(Call.admin("GET", mirrors)).json().at("/sending/0/id").asString();
    site.must(Call.admin("POST", mirrors + "/to/" + id + "/resync"));

    awaitThere("/sent/state", "serial 2");
  }

  private Answer there(String path) {
    return site.other().client().send(site.other().first(), Call.s3("GET", path));
  }

  private void awaitThere(String path, String text) {
    for (long begun = System.nanoTime(); !there(path).text().equals(text); site.runServices()) {
      World.checkPatience("the mirror", begun);
    }
  }
}
