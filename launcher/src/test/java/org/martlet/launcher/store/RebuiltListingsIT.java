package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.cli.declare.Buckets;
import org.martlet.cli.user.UserApi;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.ListingDamage;
import org.martlet.launcher.store.world.World;

/// Listings come back from the data disks alone.
@Tag("store")
@Tag("short")
@Isolated
class RebuiltListingsIT {
  private final World world = new World();
  private OpenSite site;

  RebuiltListingsIT() throws IOException {}

  @AfterEach
  void close() throws IOException {
    Optional<String> defect = world.log.defect();
    world.close();
    assertThat(defect).isEmpty();
  }

  private String fill(String disks) throws IOException {
    site = new OpenSite(world, "disks=" + disks);
    site.must(Call.s3("PUT", "/files"));
    site.must(Call.s3("PUT", "/empty"));
    site.must(Call.s3("PUT", "/former"));
    site.must(Call.swift("POST", "/files").with("X-Container-Read", ".r:*"));
    site.must(Call.s3("PUT", "/history").with("x-amz-bucket-object-lock-enabled", true));
    for (String name :
        List.of("/files/a", "/files/gone", "/history/a", "/history/a", "/history/hidden")) {
      site.must(Call.s3("PUT", name).document(name));
    }
    // A start writes the tables, and the rest stays in the log.
    site.stop();
    site.start();
    site.must(
        Call.swift("POST", "/files")
            .with("X-Remove-Container-Read", "x")
            .with("X-Container-Meta-Color", "red"));
    site.must(Call.swift("POST", "").with("X-Account-Meta-Color", "blue"));
    for (String name : List.of("/former", "/files/gone", "/history/hidden")) {
      site.must(Call.s3("DELETE", name));
    }
    site.upload(
        "/files/parts", Map.of("x-amz-server-side-encryption", "AES256"), Map.of(), new byte[1000]);
    site.must(Call.s3("POST", "/files/open?uploads"));
    site.must(Call.admin("POST", "/users").document("{'user': 'main:ann'}"));
    return "/history/held?versionId="
        + site.must(
                Call.s3("PUT", "/history/held")
                    .with("x-amz-object-lock-legal-hold", "ON")
                    .document("held"))
            .versionId()
            .orElseThrow();
  }

  private List<String> shown() {
    List<String> all = new ArrayList<>();
    Stream.of(
            "/",
            "/files",
            "/files?acl",
            "/files?uploads",
            "/files/parts",
            "/history?versions",
            "/history?versioning",
            "/history?object-lock",
            "/empty")
        .forEach(target -> all.add(site.must(Call.s3("GET", target)).text()));
    all.add(site.must(Call.admin("GET", "/users")).text());
    for (String listing : List.of("", "/files", "/history")) {
      all.add(
          new TreeMap<>(
                  Maps.filterKeys(
                      site.must(Call.swift("HEAD", listing)).headers(),
                      name -> name.matches("x-container-.*|x-account-meta.*")))
              .toString());
    }
    return all;
  }

  private interface Harm {
    void to(Path disk) throws IOException;
  }

  private void restart(Harm harm) throws IOException {
    site.stop();
    for (Path disk : site.disks()) {
      harm.to(disk);
    }
    site.start();
    site.awaitListings();
  }

  @ParameterizedTest
  @CsvSource({
    "1x1, DELETED",
    "1x1, TABLE",
    "1x1, LOG",
    "1x1, MANIFEST",
    "1x3, LOG",
    "3x2, DELETED"
  })
  void allComesBack(String disks, ListingDamage damage) throws IOException {
    fill(disks);
    List<String> before = shown();

    restart(damage::hit);

    assertThat(shown()).isEqualTo(before);
    assertThat(site.must(Call.swift("HEAD", "")).headers())
        .containsEntry("x-account-container-count", "3");
    site.live(Duration.ofDays(9));
    assertThat(shown()).isEqualTo(before);
    assertThat(site.complaints()).isEmpty();
    assertThat(site.fsck("--bytes", "--json").findings()).isEmpty();
  }

  @Test
  void requestsFailUntilEnoughRecordsCanBeRead() throws IOException {
    fill("3x1");
    List<String> before = shown();
    site.stop();
    for (Path disk : site.disks()) {
      ListingDamage.DELETED.hit(disk);
    }
    world.network.cut(site.site.first().host);
    site.site.first().start();
    site.runServices();

    for (Call call :
        List.of(
            Call.swift("GET", ""),
            Call.swift("GET", "/files"),
            Call.swift("PUT", "/files"),
            Call.s3("GET", "/files/a"))) {
      assertThat(site.send(call).status()).as("%s", call).isEqualTo(503);
    }
    assertThat(site.complaints()).anyMatch(line -> line.startsWith("LISTINGS_REBUILDING"));
    world.network.heal();
    restart(disk -> {});
    assertThat(shown()).isEqualTo(before);
  }

  @Test
  void damageThatOnlyAReadFindsNeedsNoRestart() throws IOException {
    fill("1x1");
    for (int count = 0; count < 200; count++) {
      site.must(Call.s3("PUT", "/files/" + Hashing.sha512().hashInt(count)));
    }
    List<String> before = shown();
    restart(disk -> {});
    restart(
        disk ->
            DamagedFilesIT.Harm.FLIPPED.hit(
                MoreFiles.listFiles(disk.resolve("listings")).stream()
                    .filter(file -> file.toString().endsWith(".sst"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow()));

    Answer first = site.send(Call.s3("GET", "/files"));
    assertThat(first.isFailure() || before.contains(first.text())).isTrue();
    site.awaitListings();
    assertThat(shown()).isEqualTo(before);
    assertThat(site.site.first().status().listingDevices())
        .allMatch(device -> device.movedAside() == 1);
  }

  /// As on a disk of an earlier release.
  @Test
  void existingBucketsGetTheirCopyAtTheStart() throws IOException {
    fill("1x1");
    List<String> before = shown();
    restart(disk -> Files.delete(disk.resolve("settings.log")));
    restart(ListingDamage.DELETED::hit);
    assertThat(shown()).isEqualTo(before);
  }

  @Test
  void oneCopyOfTheSettingsIsEnough() throws IOException {
    fill("1x3");
    site.runServices();
    List<String> before = shown();
    restart(
        disk -> {
          ListingDamage.DELETED.hit(disk);
          if (!disk.endsWith("d2")) {
            Files.delete(disk.resolve("settings.log"));
          }
        });
    site.runServices();
    assertThat(shown()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({"1x1, 0", "1x1, 0.9", "1x3, 0"})
  void aBucketWithoutItsSettingsStaysClosedUntilItIsReopened(String disks, double kept)
      throws IOException {
    String held = fill(disks);
    String versions = site.must(Call.s3("GET", "/history?versions")).text();
    restart(
        disk -> {
          ListingDamage.DELETED.hit(disk);
          byte[] copy = Files.readAllBytes(disk.resolve("settings.log"));
          Files.write(
              disk.resolve("settings.log"), Arrays.copyOf(copy, (int) (kept * copy.length)));
        });
    site.live(Duration.ofDays(45));
    restart(disk -> {});

    for (Call call :
        List.of(
            Call.s3("PUT", "/files"),
            Call.swift("PUT", "/files"),
            Call.swift("POST", "/files"),
            Call.s3("GET", "/files"),
            Call.s3("GET", "/files/a"),
            Call.s3("PUT", "/files/a"),
            Call.s3("DELETE", held),
            Call.s3("DELETE", "/files"))) {
      assertThat(site.send(call).status()).as("%s", call).isEqualTo(503);
    }
    site.must(Call.s3("PUT", "/another"));
    assertThat(site.complaints()).anyMatch(line -> line.startsWith("BUCKETS_CLOSED"));
    assertThat(site.fsck("--json").findings())
        .contains("bucket_closed files/", "bucket_closed history/");

    assertThat(site.fsck("files", "--reopen", "--json").findings()).isEmpty();
    assertThat(site.fsck("main/history", "--reopen").code()).isZero();
    assertThat(site.must(Call.s3("GET", "/files/parts")).body()).hasSize(1000);
    assertThat(site.must(Call.s3("GET", "/history?versions")).text()).isEqualTo(versions);
    assertThat(site.must(Call.s3("GET", "/history?versioning")).text()).contains("Enabled");
    assertThat(site.send(Call.s3("DELETE", held)).status()).isEqualTo(403);
  }

  @Test
  void aClosedBucketHoldsUpNoStartThatNamesIt() throws IOException {
    fill("1x1");
    restart(
        disk -> {
          ListingDamage.DELETED.hit(disk);
          Files.delete(disk.resolve("settings.log"));
        });

    List<String> taken =
        world.call(
            "the first buckets",
            () -> {
              try (UserApi api = UserApi.asCluster(site.site.first().home.clusterFile())) {
                return Buckets.ensure(api, "main", List.of("files"));
              } catch (UserApi.Refused e) {
                throw new AssertionError(e);
              }
            });

    assertThat(taken).isEmpty();
    assertThat(site.send(Call.s3("GET", "/files")).status()).isEqualTo(503);
  }

  @Test
  void aRebuildLeavesTheReserveForDeletions() throws IOException {
    fill("1x1");
    List<String> before = shown();
    site.stop();
    ListingDamage.DELETED.hit(site.disks().getFirst());
    site.site.first().showFree(0.0015);
    site.site.first().launch();
    world.await("the loss", () -> site.complaints().toString().contains("LISTINGS_REBUILDING"));
    site.runServices();
    assertThat(site.send(Call.swift("GET", "/files")).status()).isEqualTo(503);

    // Still too full for uploads.
    site.site.first().showFree(0.003);
    site.awaitListings();

    assertThat(shown()).isEqualTo(before);
  }

  @Test
  void settingsWithoutTheirCopyAreAWarning() throws IOException {
    fill("1x1");
    Path obstacle = site.disks().getFirst().resolve("settings.log.new/obstacle");
    restart(
        disk -> {
          Files.delete(disk.resolve("settings.log"));
          Files.createDirectories(obstacle);
        });
    assertThat(site.complaints())
        .anyMatch(line -> line.matches("LISTINGS_IMPAIRED.*settings.log.*"));

    Files.delete(obstacle);

    world.await("the copy", () -> !site.complaints().toString().contains("LISTINGS_IMPAIRED"));
    List<String> before = shown();
    restart(ListingDamage.DELETED::hit);
    assertThat(shown()).isEqualTo(before);
  }
}
