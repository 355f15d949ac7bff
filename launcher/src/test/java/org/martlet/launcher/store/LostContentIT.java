package org.martlet.launcher.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
import org.martlet.launcher.store.world.World;
import tools.jackson.databind.JsonNode;

/// An object is lost if any of its bytes are: in a part, a segment or fragments.
@Tag("store")
@Isolated
class LostContentIT {
  private static final String ROT = "rotten";

  /// Every fragment of these bytes has the text that a flipped bit hits.
  private static final byte[] BYTES = (ROT + " ".repeat(65_530)).repeat(34).getBytes(UTF_8);

  private static final Map<String, String> CODED = Map.of("x-amz-storage-class", "STANDARD_IA");
  private static final String MIRROR = "/mirrors/AUTH_main/sent";

  private static final String RULES =
      """
      <ReplicationConfiguration><Role/><Rule><Status>Enabled</Status><Priority>1</Priority>
      <Filter/><DeleteMarkerReplication><Status>Enabled</Status></DeleteMarkerReplication>
      <ExistingObjectReplication><Status>Enabled</Status></ExistingObjectReplication>
      <Destination><Bucket>arn:aws:s3:::copy</Bucket><StorageClass>%s</StorageClass></Destination>
      </Rule></ReplicationConfiguration>""";

  enum Form {
    BLOB,
    CODED,
    PARTS,
    CODED_PARTS,
    STATIC,
    DYNAMIC
  }

  private final World world = new World();
  private OpenSite site;

  LostContentIT() throws IOException {}

  @AfterEach
  void close() throws IOException {
    Optional<String> defect = world.log.defect();
    world.close();
    assertThat(defect).isEmpty();
  }

  private void open(String shape) throws IOException {
    site = new OpenSite(world, shape);
    site.must(Call.s3("PUT", "/files"));
  }

  /// The name of a segment sorts after that of its manifest.
  private void store(Form form, String path, Map<String, String> headers) {
    String segment = path + "-segments/1";
    Call put = Call.s3("PUT", path).with(headers).body(BYTES).checked();
    switch (form) {
      case BLOB -> site.must(put);
      case CODED -> site.must(put.with(CODED));
      case PARTS, CODED_PARTS -> {
        String upload = begin(path, form == Form.PARTS ? headers : CODED);
        site.must(completion(upload, putPart(upload, 1, BYTES)));
      }
      case STATIC -> {
        store(Form.BLOB, segment, headers);
        site.must(manifest(path, segment));
      }
      case DYNAMIC -> {
        store(Form.BLOB, segment, headers);
        site.must(Call.swift("PUT", path).with("X-Object-Manifest", path.substring(1) + "-seg"));
      }
    }
  }

  private static Call manifest(String path, String segment) {
    return Call.swift("PUT", path + "?multipart-manifest=put")
        .document("[{'path': '%s'}]", segment);
  }

  private void damage(List<Path> disks, String text) throws IOException {
    world.awaitQuiet();
    int hits = 0;
    for (Path disk : disks) {
      hits += OpenSite.damage(disk, text);
    }
    assertThat(hits).isPositive();
  }

  /// Damages all replicas and fragments, and lets scrubbing find that.
  private void lose() throws IOException {
    damage(site.disks(), ROT);
    site.live(Duration.ofDays(14));
  }

  private String begin(String path, Map<String, String> headers) {
    Answer begun = site.must(Call.s3("POST", path + "?uploads").with(headers));
    return path + "?uploadId=" + Answer.element(begun.text(), "UploadId");
  }

  private String putPart(String upload, int number, byte[] bytes) {
    Answer part = site.must(Call.s3("PUT", upload + "&partNumber=" + number).body(bytes).checked());
    return "<Part><PartNumber>%s</PartNumber><ETag>%s</ETag></Part>"
        .formatted(number, part.header("etag").orElseThrow());
  }

  private static Call completion(String upload, String parts) {
    return Call.s3("POST", upload)
        .document("<CompleteMultipartUpload>%s</CompleteMultipartUpload>", parts);
  }

  private List<String> listParts(String upload) {
    return Answer.elements(site.must(Call.s3("GET", upload)).text(), "PartNumber");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUploadCompletesOnlyAfterItsLostPartIsSentAgain(boolean isCoded) throws IOException {
    open(isCoded ? "disks=1x3 erasure=2+1" : "disks=1x1");
    site.must(Call.s3("PUT", "/files/a").document("earlier"));
    String upload = begin("/files/a", isCoded ? CODED : Map.of());
    Call completion = completion(upload, putPart(upload, 1, BYTES));
    putPart(upload, 2, new byte[9]);
    lose();

    assertThat(site.send(completion).text()).contains("InvalidPart");
    assertThat(site.must(Call.s3("GET", "/files/a")).text()).isEqualTo("earlier");
    assertThat(listParts(upload)).hasSize(1).allMatch(part -> part.contains("2"));
    assertThat(site.complaints().toString()).contains("part 1 of an upload to /AUTH_main/files/a");

    putPart(upload, 1, BYTES);
    assertThat(listParts(upload)).hasSize(2);
    site.must(completion);
    assertThat(site.must(Call.s3("GET", "/files/a")).body()).isEqualTo(BYTES);
    assertThat(site.complaints()).noneMatch(line -> line.contains("files"));
  }

  @Test
  void aPartWhoseDescriptionIsLostCanBeSentAgain() throws IOException {
    open("disks=1x1");
    String upload = begin("/files/a", Map.of());
    putPart(upload, 1, new byte[9]);
    site.stop();
    damage(site.disks(), "Upload-Try");
    site.start();

    assertThat(listParts(upload)).isEmpty();
    putPart(upload, 1, new byte[9]);
    assertThat(listParts(upload)).hasSize(1);
  }

  @Test
  void listPartsAsksForTheBytesOfManyPartsAtOnce() throws IOException {
    open("disks=1x1");
    String upload = begin("/files/a", Map.of());
    int count = 120;
    for (int number = 1; number <= count; number++) {
      putPart(upload, number, new byte[1]);
    }
    world.awaitQuiet();
    long before = world.network.requests();

    assertThat(listParts(upload)).hasSize(count);

    assertThat(world.network.requests() - before).isLessThan(count + count / 4);
  }

  private JsonNode where(String path) {
    return site.must(Call.admin("GET", "/cluster/where?path=/AUTH_main" + path)).json();
  }

  @Test
  void whereFsckStatusAndNewManifestsKnowEveryFormOfLoss() throws IOException {
    open("disks=1x3 erasure=2+1");
    for (Form form : Form.values()) {
      store(form, "/files/" + form, Map.of());
      site.runServices();
      JsonNode sound = where("/files/" + form);
      assertThat(sound.path("healthy").asBoolean()).as("%s", sound).isTrue();
    }
    damage(site.disks(), ROT);

    for (Form form : Form.values()) {
      JsonNode lost = where("/files/" + form);
      assertThat(lost.path("healthy").asBoolean()).as("%s", lost).isFalse();
      assertThat(lost.path("verdict").toString()).doesNotContain("nothing to do");
      if (lost.hasNonNull("content")) {
        assertThat(lost.at("/content/size").asLong()).as("%s", form).isEqualTo(BYTES.length);
        assertThat(lost.at("/verdict/0").asString()).contains("CANNOT be read");
      }
    }
    site.live(Duration.ofDays(14));

    assertThat(site.complaints().toString())
        .contains("/AUTH_main/files/CODED,", "/AUTH_main/files/CODED_PARTS");
    assertThat(site.fsck("files", "--json").findings())
        .contains(
            "lost files/BLOB",
            "fragments_lost files/CODED",
            "part_lost files/PARTS",
            "part_lost files/CODED_PARTS",
            "segment_lost files/STATIC",
            "segment_lost files/DYNAMIC");
    assertThat(site.complaints().toString())
        .contains("/AUTH_main/files/PARTS")
        .doesNotContain(".uploads");
    assertThat(site.site.first().status().copies().now()).doesNotContain("Every object");
    for (Form form : Form.values()) {
      Answer refused = site.send(manifest("/files/joined", "/files/" + form));
      assertThat(refused.status()).as("%s", form).isEqualTo(400);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"CODED", "CODED_PARTS"})
  void statusRemembersAnObjectWithoutAnyFragment(Form form) throws IOException {
    open("disks=1x3 erasure=2+1");
    store(form, "/files/a", Map.of());
    loseAllFragments("/files/a");

    site.stop();
    site.start();

    assertThat(site.complaints()).anyMatch(line -> line.matches("OBJECTS_LOST.*/files/a"));
    site.must(Call.s3("DELETE", "/files/a"));
    site.live(Duration.ofDays(1));
    assertThat(site.complaints()).isEmpty();
  }

  /// A read meets the damage of only some fragments, so the rest is left to scrubbing.
  private void loseAllFragments(String path) throws IOException {
    site.stop();
    Set<Path> fragments = blobs();
    assertThat(fragments).isNotEmpty();
    flipBits(fragments);
    site.start();
    site.live(Duration.ofDays(14));
    assertThat(blobs()).isEmpty();
    assertThat(site.complaints().toString()).contains(path);
  }

  private static void flipBits(Set<Path> blobs) throws IOException {
    for (Path blob : blobs) {
      byte[] stored = Files.readAllBytes(blob);
      stored[stored.length / 2] ^= 1;
      Files.write(blob, stored);
    }
  }

  @Test
  void deletedObjectsDoNotHideOneThatIsStillLost() throws IOException {
    open("disks=1x3 erasure=2+1");
    List<String> paths = IntStream.range(10, 32).mapToObj(number -> "/files/" + number).toList();
    paths.forEach(path -> site.must(Call.s3("PUT", path).with(CODED).body(new byte[700_000])));
    loseAllFragments("/files/");
    String named = site.complaints().toString();

    paths.stream().filter(named::contains).forEach(path -> site.must(Call.s3("DELETE", path)));

    assertThat(site.complaints()).isNotEmpty();
    assertThat(site.fsck("--json").findings()).hasSize(2);
    paths.forEach(path -> site.must(Call.s3("DELETE", path)));
    assertThat(site.fsck("--json").findings()).isEmpty();
    world.await("a healthy status", () -> site.complaints().isEmpty());
    site.stop();
    site.start();
    assertThat(site.complaints()).isEmpty();
  }

  @Test
  void statusNamesTheLargeObjectsOfSegmentsWithUsualNames() throws IOException {
    open("disks=1x1");
    site.must(Call.swift("PUT", "/files_segments"));
    Map<String, String> segments =
        Map.of(
            "/files/in/static", "/files_segments/in/static/slo/1700000000.5/9/9/00000000",
            "/files/hidden", "/files/.file-segments/hidden/1700000000.5/9/00000000",
            "/files/unusual", "/files_segments/any");
    segments.forEach(
        (path, segment) -> {
          store(Form.BLOB, segment, Map.of());
          site.must(manifest(path, segment));
        });
    store(Form.BLOB, "/files/dynamic/001", Map.of());
    site.must(Call.swift("PUT", "/files/dynamic").with("X-Object-Manifest", "files/dynamic/"));
    site.must(Call.s3("PUT", "/files_segments/in/sound").document("sound"));
    site.must(manifest("/files/in", "/files_segments/in/sound"));
    lose();

    ClusterStatus.Warning lost = site.site.first().status().warnings().getFirst();

    assertThat(lost.problem().replace("/AUTH_main", "").split(":? |, "))
        .contains("/files/in/static", "/files/hidden", "/files/dynamic", "/files_segments/any")
        .doesNotContain("/files/in");
    assertThat(lost.advice()).contains("martlet fsck lists", "large objects");
    assertThat(site.fsck("--json").findings()).contains("segment_lost files/unusual");
  }

  private void await(BooleanSupplier condition) {
    for (long begun = System.nanoTime(); !condition.getAsBoolean(); site.runServices()) {
      World.checkPatience("the mirror", begun);
    }
  }

  private JsonNode mirror() {
    return site.must(Call.admin("GET", MIRROR)).json().at("/sending/0");
  }

  private void awaitWalk() {
    await(() -> List.of("in_sync", "incomplete").contains(mirror().path("state").asString()));
  }

  private List<String> verify() {
    String target = MIRROR + "/to/" + mirror().path("id").asString() + "/verification";
    site.must(Call.admin("POST", target));
    await(() -> site.must(Call.admin("GET", target)).json().path("done").asBoolean());
    return site.must(Call.admin("GET", target)).json().path("findings").findValuesAsString("name");
  }

  private String replicationStatus(String path) {
    return site.must(Call.s3("HEAD", path)).header("x-amz-replication-status").orElseThrow();
  }

  private void resync() {
    site.must(Call.admin("POST", MIRROR + "/to/" + mirror().path("id").asString() + "/resync"));
    awaitWalk();
  }

  private Set<Path> blobs() throws IOException {
    world.awaitQuiet();
    Set<Path> blobs = new HashSet<>();
    for (Path disk : site.disks()) {
      try (Stream<Path> files = Files.walk(disk.resolve("blobs"))) {
        files.filter(Files::isRegularFile).forEach(blobs::add);
      }
    }
    return blobs;
  }

  /// The destination is another bucket of the same site, whose blobs are the new ones.
  ///
  /// @param isProtected whether objects are encrypted and locked, which rules out segments
  @ParameterizedTest
  @CsvSource({"STANDARD, false", "STANDARD, true", "STANDARD_IA, false", "STANDARD_IA, true"})
  void verifyNamesAndAResyncMendsEveryFormOfLoss(String storageClass, boolean isProtected)
      throws IOException {
    open(storageClass.equals("STANDARD") ? "disks=1x1" : "disks=1x3 erasure=2+1");
    for (String bucket : List.of("/sent", "/copy")) {
      if (isProtected) {
        site.must(Call.s3("PUT", bucket).with("x-amz-bucket-object-lock-enabled", true));
      } else {
        site.createVersioned(bucket);
      }
    }
    Map<String, String> headers = new HashMap<>(Map.of("x-amz-meta-note", "kept"));
    List<Form> forms = new ArrayList<>(List.of(Form.BLOB, Form.PARTS));
    if (isProtected) {
      headers.put("x-amz-object-lock-legal-hold", "ON");
      headers.put("x-amz-server-side-encryption", "AES256");
    } else {
      forms.addAll(List.of(Form.STATIC, Form.DYNAMIC));
    }
    forms.forEach(form -> store(form, "/sent/" + form, headers));
    Set<Path> ofSource = blobs();
    site.must(Call.s3("PUT", "/sent?replication").document(RULES, storageClass));
    await(
        () ->
            forms.stream()
                .allMatch(one -> site.send(Call.swift("HEAD", "/copy/" + one)).isSuccess()));
    awaitWalk();
    String versions = site.must(Call.s3("GET", "/copy?versions")).text();
    Set<Path> ofDestination = Sets.difference(blobs(), ofSource);
    assertThat(ofDestination).hasSizeGreaterThanOrEqualTo(forms.size());
    flipBits(ofDestination);
    site.live(Duration.ofDays(14));

    assertThat(verify()).containsAll(forms.stream().map(Form::name).toList());
    forms.forEach(form -> assertThat(replicationStatus("/sent/" + form)).isEqualTo("FAILED"));

    resync();

    for (Form form : forms) {
      assertThat(site.must(Call.swift("GET", "/copy/" + form)).body()).isEqualTo(BYTES);
      assertThat(replicationStatus("/sent/" + form)).as("%s", form).isEqualTo("COMPLETED");
    }
    for (String path : List.of("/copy/BLOB", "/copy/PARTS")) {
      assertThat(site.must(Call.s3("HEAD", path)).headers()).containsAllEntriesOf(headers);
    }
    assertThat(site.must(Call.s3("GET", "/copy?versions")).text()).isEqualTo(versions);
    assertThat(mirror().path("state").asString()).isEqualTo("in_sync");
    assertThat(verify()).isEmpty();
  }

  /// The third machine may have the missing fragment, so the destination cannot tell.
  @Test
  void verifyNamesWhatCannotBeCheckedWhileAMachineIsAway() throws IOException {
    open("disks=3x1 erasure=2+1");
    site.createVersioned("/sent");
    site.createVersioned("/copy");
    List<Form> forms = List.of(Form.BLOB, Form.PARTS, Form.STATIC, Form.DYNAMIC);
    forms.forEach(form -> store(form, "/sent/" + form, Map.of()));
    Set<Path> before = blobs();
    site.must(Call.s3("PUT", "/sent?replication").document(RULES, "STANDARD_IA"));
    awaitWalk();
    Set<Path> fragments = Sets.difference(blobs(), before);
    site.site.machines.getLast().stop();
    assertThat(verify()).as("two fragments of three are enough").isEmpty();
    flipBits(Sets.filter(fragments, blob -> blob.startsWith(site.disks().getFirst())));
    forms.forEach(form -> site.send(Call.swift("GET", "/copy/" + form)));

    assertThat(verify()).containsAll(forms.stream().map(Form::name).toList());
  }

  /// The source's disk goes back to the tombstone of an earlier version `null`.
  @Test
  void aLostVersionNullStaysCurrentAtTheDestination() throws IOException {
    open("second-site=yes");
    site.play("mirror");
    String versioning = "<VersioningConfiguration><Status>%s</Status></VersioningConfiguration>";
    site.must(Call.s3("PUT", "/sent/a").document("earlier"));
    String rules = RULES.replace("aws:s3:::copy", "martlet:replication::other:sent");
    site.must(Call.s3("DELETE", "/sent?replication"));
    site.must(Call.s3("PUT", "/sent?versioning").document(versioning, "Suspended"));
    site.must(Call.s3("PUT", "/sent/a").document("removed"));
    site.must(Call.s3("DELETE", "/sent/a?versionId=null"));
    Supplier<String> there =
        () -> site.other().client().send(site.other().first(), Call.s3("GET", "/sent/a")).text();
    site.forget(
        "(volumes|index|summaries)/.*",
        () -> {
          site.must(Call.s3("PUT", "/sent/a").document("latest"));
          site.must(Call.s3("PUT", "/sent?versioning").document(versioning, "Enabled"));
          site.must(Call.s3("PUT", "/sent?replication").document(rules, "STANDARD"));
          await(() -> there.get().equals("latest"));
        });

    resync();

    assertThat(there.get()).isEqualTo("latest");
    assertThat(verify()).contains("a");
  }

  @Test
  void aLaterChangeDoesNotHideALossAtTheDestination() throws IOException {
    open("second-site=yes");
    site.play("mirror");
    store(Form.BLOB, "/sent/a", Map.of());
    await(() -> replicationStatus("/sent/a").equals("COMPLETED"));
    damage(site.other().first().disks, ROT);
    site.other().client().send(site.other().first(), Call.s3("GET", "/sent/a"));
    assertThat(verify()).contains("a");

    site.must(Call.swift("POST", "/sent/a").with("X-Object-Meta-Note", "later"));
    await(() -> !replicationStatus("/sent/a").equals("PENDING"));

    assertThat(replicationStatus("/sent/a")).isEqualTo("FAILED");
    resync();
    assertThat(site.other().client().send(site.other().first(), Call.s3("GET", "/sent/a")).body())
        .isEqualTo(BYTES);
  }
}
