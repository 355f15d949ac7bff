package org.martlet.launcher.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.LogUse;
import org.martlet.common.kv.WriteMode;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.ObjectPath;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Checked;
import org.martlet.launcher.store.world.World;

/// What `martlet fsck` says of each kind of damage. `WholeStoreIT` shows that it invents none.
@Tag("store")
@Tag("short")
@Isolated
class FsckIT {
  private final World world = new World();
  private OpenSite site;

  FsckIT() throws IOException {}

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
    site.must(Call.s3("PUT", "/files/sound").document("sound"));
  }

  private void damage(List<Path> disks, String text) throws IOException {
    world.awaitQuiet();
    for (Path disk : disks) {
      assertThat(OpenSite.damage(disk, text)).isPositive();
    }
  }

  private List<String> findings(String... options) {
    return site.fsck(ObjectArrays.concat(options, "--json")).findings();
  }

  @Test
  void lostVersionsAndPartsHaveTheNamesThatUsersKnow() throws IOException {
    open("disks=1x1");
    String version =
        site.must(Call.s3("PUT", "/history/body").document("rotten" + " ".repeat(300_000)))
            .versionId()
            .orElseThrow();
    site.must(Call.s3("PUT", "/files/rotten-name").document("any"));
    site.upload(
        "/files/large", Map.of(), Map.of(), ("rotten" + " ".repeat(300_000)).getBytes(UTF_8));
    assertThat(site.fsck().output()).contains("No damage.");
    damage(site.disks(), "rotten");

    assertThat(findings()).as("only the heads are read").containsExactly("lost files/rotten-name");
    assertThat(site.complaints()).anyMatch(line -> line.matches("OBJECTS_LOST.*rotten-name.*"));
    assertThat(findings("history", "--bytes")).containsExactly("lost history/body");
    Checked all = site.fsck("--bytes", "--repair");
    assertThat(all.code()).isOne();
    assertThat(all.output())
        .contains(
            "lost: /main/history/body (version " + version + ")",
            "part_lost: /main/files/large",
            "Damage: 3.");
    site.stop();
    site.start();
    assertThat(site.fsck("--last").output()).isEqualTo(all.output());
    assertThat(site.complaints()).anyMatch(line -> line.startsWith("FSCK_DAMAGE"));

    Stream.of("/history/body?versionId=" + version, "/files/rotten-name", "/files/large")
        .forEach(target -> site.must(Call.s3("DELETE", target)));
    site.live(Duration.ofDays(1));
    assertThat(findings()).isEmpty();
    assertThat(site.complaints()).isEmpty();
  }

  @Test
  void aDamagedReplicaIsNoLoss() throws IOException {
    open("disks=1x3");
    site.must(Call.s3("PUT", "/files/a").document("rotten" + " ".repeat(300_000)));
    site.runServices();
    damage(site.disks().subList(0, 1), "rotten");
    Checked checked = site.fsck("--bytes", "--json");
    assertThat(checked.findings()).containsExactly("degraded files/a");
    assertThat(checked.code()).isZero();
    site.runServices();
    assertThat(findings("--bytes")).isEmpty();
  }

  @Test
  void fragmentsAreCounted() throws IOException {
    open("disks=1x3 erasure=2+1");
    String body = "%s" + " ".repeat(1018);
    for (String name : List.of("broken", "dented", "former")) {
      site.must(
          Call.s3("PUT", "/files/" + name)
              .with("x-amz-storage-class", "STANDARD_IA")
              .body(body.formatted(name.toUpperCase(Locale.ROOT)).repeat(2048).getBytes(UTF_8)));
    }
    assertThat(site.fsck("--json").results().path("fragments").asInt()).isEqualTo(9);
    site.must(Call.s3("DELETE", "/files/former"));
    world.leap(Duration.ofHours(2));
    int dents = 0;
    for (Path disk : site.disks()) {
      OpenSite.damage(disk, "BROKEN");
      dents += dents == 0 ? OpenSite.damage(disk, "DENTED") : 0;
    }
    assertThat(findings("--bytes"))
        .contains("fragments_lost files/broken", "degraded files/dented")
        .hasSize(5)
        .filteredOn(one -> one.startsWith("unreferenced_fragment"))
        .hasSize(3);
  }

  private void forget(String files, Call... requests) throws IOException {
    site.forget(files, () -> Stream.of(requests).forEach(site::must));
  }

  private static List<String> disksOf(Placement place) {
    return place.members().stream().map(node -> node.device().device()).toList();
  }

  /// A listing on the object's own disk would get the row without a request.
  @Test
  void aRowThatStaysDueIsNamed() throws IOException {
    open("disks=1x6");
    StorageCluster storage = site.site.first().storage();
    List<String> ofListing = disksOf(storage.place(ObjectPath.container("AUTH_main", "files")));
    String name =
        IntStream.range(0, 1000)
            .mapToObj(number -> "n".repeat(1000) + number)
            .filter(
                one ->
                    Collections.disjoint(
                        ofListing,
                        disksOf(storage.place(ObjectPath.object("AUTH_main", "files", one), 0))))
            .findFirst()
            .orElseThrow();
    world.network.refusing(
        request -> request.method().equals("UPDATE") && request.body().length() > name.length(),
        () -> {
          site.send(Call.s3("PUT", "/files/" + name).document("new"));
          assertThat(findings("files")).containsExactly("unlisted files/" + name);
        });

    assertThat(findings("files")).isEmpty();
  }

  @Test
  void repairAddsTheRowsThatListingsLack() throws IOException {
    open("disks=1x1");
    forget(
        "listings/.*|settings.log",
        Call.s3("PUT", "/files/new").document("new"),
        Call.s3("DELETE", "/files/sound"),
        Call.s3("PUT", "/later"),
        Call.s3("PUT", "/later/a").document("a"));

    assertThat(findings())
        .containsExactlyInAnyOrder(
            "unlisted files/new", "stale_row files/sound", "unlisted later/a");
    assertThat(findings("--repair"))
        .contains("repaired files/new", "repaired files/sound", "repaired later/a");
    assertThat(site.must(Call.swift("GET", "/files")).text()).isEqualTo("new\n");
    assertThat(findings("later")).containsExactly("bucket_closed later/");
    assertThat(findings("later", "--reopen")).isEmpty();
    assertThat(site.must(Call.s3("GET", "/later/a")).text()).isEqualTo("a");
  }

  /// A write that has lost against the deletion of its bucket leaves the same.
  @Test
  void whatADeletedBucketHasNotListedIsNamedAndKept() throws IOException {
    open("disks=1x1");
    site.must(Call.s3("PUT", "/gone"));
    forget("listings/.*|settings.log", Call.s3("PUT", "/gone/left").document("left"));
    site.must(Call.s3("DELETE", "/gone"));

    site.live(Duration.ofDays(1));

    assertThat(findings("--repair")).containsExactly("bucket_deleted gone/left");
    assertThat(findings()).containsExactly("bucket_deleted gone/left");
  }

  @Test
  void aRowWithoutItsRecordIsFoundByItselfWithinAMonth() throws IOException {
    open("disks=1x1");
    forget(
        "(volumes|index|summaries)/.*",
        Call.s3("PUT", "/files/new").document("new"),
        Call.s3("PUT", "/files/sound").document("newer"));
    site.live(Duration.ofDays(20));
    assertThat(site.fsck("--last").errors()).contains("no such check");
    site.live(Duration.ofDays(12));

    assertThat(findings("--last"))
        .containsExactlyInAnyOrder("missing files/new", "missing files/sound");
    assertThat(site.complaints()).anyMatch(line -> line.matches("FSCK_DAMAGE.*/main/files/new.*"));
    assertThat(site.fsck("--repair").code()).isOne();
    assertThat(site.must(Call.swift("GET", "/files")).text())
        .as("a repair hides no loss")
        .isEqualTo("new\nsound\n");
  }

  @Test
  void aDeletedVersionThatIsBackIsNamedAndKept() throws IOException {
    open("disks=1x1");
    String version =
        "/history/a?versionId="
            + site.must(Call.s3("PUT", "/history/a").document("a")).versionId().orElseThrow();
    site.must(Call.s3("PUT", "/files/posted").document("a"));
    forget(
        "(volumes|index|summaries)/.*",
        Call.swift("POST", "/files/posted").with("X-Object-Meta-A", "b"),
        Call.s3("DELETE", "/files/sound"),
        Call.s3("DELETE", version));

    assertThat(findings("--repair"))
        .containsExactlyInAnyOrder(
            "reappeared files/sound", "reappeared history/a", "reappeared files/posted");
    assertThat(site.fsck().code()).isOne();
    assertThat(site.must(Call.s3("GET", "/files/sound")).text()).isEqualTo("sound");

    site.must(Call.swift("POST", "/files/posted").with("X-Object-Meta-A", "b"));
    site.must(Call.s3("DELETE", "/files/sound"));
    site.must(Call.s3("DELETE", version));
    assertThat(findings()).isEmpty();
  }

  @Test
  void oldDataStaysInQuarantineUntilACheckMissesNothing() throws IOException {
    open("disks=1x1");
    forget("(volumes|index|summaries)/.*", Call.s3("PUT", "/files/new").document("new"));
    Path old = Files.createDirectory(site.disks().getFirst().resolve("quarantine/stale-1000"));

    assertThat(findings()).containsExactly("missing files/new");
    assertThat(old).exists();

    site.send(Call.s3("DELETE", "/files/new"));
    assertThat(findings()).isEmpty();
    world.await("the removal", () -> !Files.exists(old));
  }

  @Test
  void garbageAndMissingSegmentsAreNoDamage() throws IOException {
    open("disks=1x1");
    site.upload("/files/large", Map.of(), Map.of(), new byte[10]);
    site.must(
        Call.swift("PUT", "/files/joined?multipart-manifest=put")
            .document("[{'path': '/files/sound'}]"));
    site.must(Call.s3("DELETE", "/files/sound"));
    site.must(Call.s3("DELETE", "/files/large"));
    Checked checked = site.fsck("files", "--json");
    assertThat(checked.findings())
        .hasSize(2)
        .contains("segment_missing files/joined")
        .anyMatch(one -> one.startsWith("unreferenced_parts files/"));
    assertThat(checked.code()).isZero();
  }

  @Test
  void itAsksByThePageAlsoWithoutOneMachine() throws IOException {
    open("disks=3x1");
    int count = 1200;
    IntStream.range(1, count).forEach(number -> site.must(Call.s3("PUT", "/files/" + number)));
    site.runServices();
    site.site.machines.getLast().stop();
    long before = world.network.requests();

    Checked checked = site.fsck("files", "--json");

    assertThat(checked.findings()).isEmpty();
    assertThat(checked.results().path("records").asInt()).isEqualTo(count);
    assertThat(checked.results().path("rows").asInt()).isEqualTo(count);
    assertThat(checked.results().path("silent")).isNotEmpty();
    assertThat(world.network.requests() - before).isLessThan(count / 3);
  }

  @Test
  void mistakesAreRefused() throws IOException {
    open("disks=1x1");
    Map.of(
            "nothing",
            "has no bucket nothing",
            "a/b/c",
            "ACCOUNT/BUCKET",
            "--reopen",
            "needs a BUCKET",
            "--last --bytes",
            "begins no check")
        .forEach(
            (options, message) -> {
              Checked refused = site.fsck(options.split(" "));
              assertThat(refused.code()).isEqualTo(2);
              assertThat(refused.errors()).contains(message);
            });
  }

  /// Renames the only disk's row of a bucket in its account, as no request can.
  private void renameRow(String from, String to) throws Exception {
    site.stop();
    try (KeyValueEngine engine =
            new KeyValueEngine(new KeyValueConfig(ByteSize.ofMiB(16), ByteSize.ofMiB(8), 2, 64));
        KeyValueStore store =
            engine.open(
                site.disks().getFirst().resolve("listings"), ListingKeys.FAMILIES, LogUse.ALWAYS)) {
      KeyValueBatch batch = store.newBatch();
      try (KeyValueCursor rows =
          store.cursor(ListingKeys.ROWS, KeyRange.startingWith(new byte[] {'a'}))) {
        for (boolean more = rows.first(); more; more = rows.next()) {
          String key = new String(rows.key(), ISO_8859_1);
          if (key.endsWith("\0" + from) || key.endsWith("\1" + from)) {
            batch.delete(ListingKeys.ROWS, rows.key());
            batch.put(ListingKeys.ROWS, key.replace(from, to).getBytes(ISO_8859_1), rows.value());
          }
        }
      }
      assertThat(batch.isEmpty()).isFalse();
      store.write(batch, WriteMode.SYNCED);
    }
    site.start();
  }

  @Test
  void anAccountListsItsBucketsAndNoOthers() throws Exception {
    open("disks=1x1");
    site.live(Duration.ofDays(1));
    renameRow("history", "phantom");

    assertThat(findings()).containsExactlyInAnyOrder("unlisted history/", "missing phantom/");
    assertThat(findings("--repair"))
        .containsExactlyInAnyOrder("repaired history/", "missing phantom/");

    site.must(Call.s3("PUT", "/phantom"));
    assertThat(site.must(Call.swift("GET", "")).text()).isEqualTo("files\nhistory\nphantom\n");
    assertThat(findings()).isEmpty();
  }
}
