package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.disk.RealDisk;
import org.martlet.launcher.store.model.Content;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Salvaged;
import org.martlet.launcher.store.world.World;

/// What clients, `status`, a rebuild and `salvage` make of a log that is damaged or incomplete.
@Tag("store")
@Tag("short")
@Isolated
class DamagedLogIT {
  private static final byte[] SMALL = new Content(5000, false).bytes();
  private static final byte[] LARGE = new Content(700_001, false).bytes();

  private final World world = new World();
  private OpenSite site;

  DamagedLogIT() throws IOException {}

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
  }

  private Answer get(String path) {
    return site.send(Call.s3("GET", path));
  }

  private Path disk() {
    return site.disks().getFirst();
  }

  private static Path newestVolume(Path disk) throws IOException {
    return Collections.max(MoreFiles.listFiles(disk.resolve("volumes")));
  }

  private static void remove(Path directory) throws IOException {
    MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
  }

  private void startWithoutIndexes() throws IOException {
    for (Path disk : site.disks()) {
      remove(disk.resolve("index"));
    }
    site.start();
  }

  private Salvaged salvage() throws IOException {
    return Salvaged.from(
        world, new RealDisk(), site.disks(), "--key-file", site.site.first().home.keyFile());
  }

  /// Overwrites two objects and deletes one, and leaves index and summaries as a crash does.
  private void changeAndCrash(List<String> names) throws IOException {
    names.forEach(name -> site.must(Call.s3("PUT", name).document("serial 1")));
    crashAfter(
        Call.s3("PUT", names.get(0)).document("serial 2"),
        Call.s3("PUT", names.get(1)).document("serial 2"),
        Call.s3("DELETE", names.get(2)),
        Call.s3("PUT", "/files/later").document("later"));
  }

  private void crashAfter(Call... changes) throws IOException {
    site.stop();
    Path flushed = world.newDirectory();
    for (Path file : MoreFiles.listFiles(disk().resolve("index"))) {
      Files.copy(file, flushed.resolve(file.getFileName()));
    }
    site.start();
    List.of(changes).forEach(site::must);
    site.stop();
    remove(disk().resolve("index"));
    Files.move(flushed, disk().resolve("index"));
    Files.write(Collections.max(MoreFiles.listFiles(disk().resolve("summaries"))), new byte[0]);
  }

  /// @param shift from the beginning of the path in the envelope; -100 is in the header
  private void damage(String name, int shift, int mask) throws IOException {
    Path volume = newestVolume(disk());
    byte[] bytes = Files.readAllBytes(volume);
    int at = Bytes.indexOf(bytes, ("/AUTH_main" + name).getBytes(StandardCharsets.UTF_8));
    assertThat(at).isPositive();
    bytes[at + shift] ^= (byte) mask;
    Files.write(volume, bytes);
  }

  @ParameterizedTest
  @CsvSource({"12, 1, 404", "-100, 1, 404", "12, 7, 503"})
  void aDamagedEntryAfterACrashBringsNoEarlierStateBack(int shift, int mask, int ofDeleted)
      throws IOException {
    open("");
    List<String> names = List.of("/files/state", "/history/state", "/files/deleted");
    changeAndCrash(names);
    for (String name : names) {
      damage(name, shift, mask);
    }
    Salvaged salvaged = salvage();
    assertThat(salvaged.current("/files/deleted")).doesNotExist();
    assertThat(salvaged.code()).as(salvaged.output()).isEqualTo(mask == 1 ? 0 : 1);

    site.start();

    assertThat(names.stream().map(name -> get(name).status())).containsExactly(503, 503, ofDeleted);
    assertThat(site.complaints())
        .anyMatch(line -> line.matches("OBJECTS_LOST.*/files/state.*/history/state.*"));
    site.stop();
    startWithoutIndexes();
    assertThat(get("/files/deleted").status()).isEqualTo(ofDeleted);
    for (String name : names.subList(0, 2)) {
      assertThat(get(name).text()).contains(mask == 1 ? "serial 2" : "has no sound replica");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void damageWithoutAKeyIsCriticalUntilACheckFindsNothing(boolean isMissing) throws IOException {
    open("");
    changeAndCrash(List.of("/files/state", "/history/state", "/files/deleted", "/files/untouched"));
    if (isMissing) {
      Files.delete(newestVolume(disk()));
    } else {
      damage("/files/state", -100, 7);
    }
    site.start();
    site.stop();
    assertThat(salvage().output()).contains("objects are missing or outdated");
    site.start();
    assertThat(site.complaints()).anyMatch(line -> line.startsWith("LOG_DAMAGED"));
    assertThat(get("/files/state").status()).isEqualTo(503);
    assertThat(get("/history/state").status()).isEqualTo(isMissing ? 503 : 200);
    assertThat(get("/files/deleted").status()).isEqualTo(isMissing ? 503 : 404);
    assertThat(get("/files/later").status()).isEqualTo(isMissing ? 503 : 200);
    assertThat(get("/files/untouched").text()).isEqualTo("serial 1");
    assertThat(get("/files/untouche").status()).isEqualTo(404);

    site.fsck();
    assertThat(site.complaints()).anyMatch(line -> line.startsWith("LOG_DAMAGED"));

    site.must(Call.s3("PUT", "/files/state").document("serial 3"));
    site.must(Call.s3("DELETE", "/files/deleted"));
    site.must(Call.s3("PUT", "/files/later").document("again"));
    assertThat(get("/files/state").text()).isEqualTo("serial 3");
    assertThat(get("/files/deleted").status()).isEqualTo(404);
    String listing = get("/history?versions").text();
    site.must(
        Call.s3("DELETE", "/history/state?versionId=" + Answer.element(listing, "VersionId")));
    site.fsck();
    assertThat(site.complaints()).noneMatch(line -> line.matches("(LOG|FSCK|OBJECTS)_.*"));
    site.stop();
    site.start();
    assertThat(site.complaints()).noneMatch(line -> line.startsWith("LOG_DAMAGED"));
  }

  @Test
  void aReadThatOpensExpiredObjectsShowsNoMetadataFromBeforeALostPost() throws IOException {
    open("");
    site.must(Call.swift("PUT", "/files/state").with("X-Object-Meta-Serial", "1").document("body"));
    crashAfter(Call.swift("POST", "/files/state").with("X-Object-Meta-Serial", "2"));
    Files.delete(newestVolume(disk()));
    site.site
        .first()
        .home
        .edit(ConfigRole.PROXY_SERVER, toml -> toml.set("client_api", "allow_open_expired", true));
    site.start();

    Call read = Call.swift("GET", "/files/state");
    assertThat(site.send(read).status()).isEqualTo(503);
    assertThat(site.send(read.with("X-Open-Expired", "true")).status()).isEqualTo(503);
  }

  /// @return the content of each by its path
  private Map<String, byte[]> putEveryForm() {
    Map<String, String> encrypted = Map.of("x-amz-server-side-encryption", "AES256");
    Map<String, byte[]> stored = new LinkedHashMap<>();
    Map.of("small", SMALL, "large", LARGE)
        .forEach(
            (name, body) -> {
              site.must(Call.s3("PUT", "/files/" + name).body(body));
              site.must(Call.s3("PUT", "/history/" + name).body(body));
              site.must(Call.s3("PUT", "/files/sealed-" + name).with(encrypted).body(body));
              site.must(Call.s3("PUT", "/files/posted-" + name).body(body));
              site.must(Call.swift("POST", "/files/posted-" + name).with("X-Object-Meta-A", "b"));
              List.of("/files/", "/history/", "/files/sealed-", "/files/posted-")
                  .forEach(prefix -> stored.put(prefix + name, body));
            });
    site.upload("/files/parts", Map.of(), Map.of(), LARGE);
    stored.put("/files/parts", LARGE);
    site.must(
        Call.swift("PUT", "/files/static?multipart-manifest=put")
            .document("[{'path': '/files/large'}, {'path': '/files/small'}]"));
    stored.put("/files/static", Bytes.concat(LARGE, SMALL));
    if (site.disks().size() > 1) {
      site.must(
          Call.s3("PUT", "/files/coded").with("x-amz-storage-class", "STANDARD_IA").body(LARGE));
      stored.put("/files/coded", LARGE);
    }
    return stored;
  }

  private static Path away(Path path) {
    return path.getParent().resolveSibling("away-" + path.getFileName());
  }

  @ParameterizedTest
  @CsvSource({
    "disks=1x1, volume",
    "disks=1x1, blobs",
    "disks=1x3 erasure=2+1, volume",
    "disks=1x3 erasure=2+1, blobs"
  })
  void filesThatWereAwayBringBackEveryFormOfObject(String shape, String files) throws IOException {
    open(shape);
    site.must(Call.s3("PUT", "/files/first").with("x-amz-server-side-encryption", "AES256"));
    site.stop();
    site.start();
    Map<String, byte[]> stored = putEveryForm();
    Answer begun = site.must(Call.s3("POST", "/files/open?uploads"));
    String upload = "/files/open?uploadId=" + Answer.element(begun.text(), "UploadId");
    site.stop();
    Map<Path, Path> moved = new LinkedHashMap<>();
    for (Path disk : site.disks()) {
      for (Path file :
          files.equals("volume")
              ? List.of(newestVolume(disk))
              : MoreFiles.listFiles(disk.resolve("blobs"))) {
        moved.put(file, Files.move(file, away(file)));
      }
    }
    site.start();
    stored.keySet().forEach(this::get);
    assertThat(get(upload).isSuccess()).isEqualTo(files.equals("blobs"));
    assertThat(get("/files/large").status()).isEqualTo(503);
    site.stop();
    for (Map.Entry<Path, Path> file : moved.entrySet()) {
      Files.move(file.getValue(), file.getKey());
    }

    assertSalvaged(stored);
    site.start();
    if (files.equals("blobs")) {
      site.stop();
      startWithoutIndexes();
    }

    stored.forEach((path, body) -> assertThat(get(path).body()).as(path).isEqualTo(body));
    assertThat(get(upload).status()).isEqualTo(200);
    assertThat(get("/files/posted-large").header("x-amz-meta-a")).contains("b");
    assertThat(site.complaints()).noneMatch(line -> line.matches("(LOG|OBJECTS)_.*"));
  }

  private void assertSalvaged(Map<String, byte[]> stored) throws IOException {
    Salvaged salvaged = salvage();
    assertThat(salvaged.code()).as(salvaged.output()).isZero();
    for (Map.Entry<String, byte[]> one : stored.entrySet()) {
      assertThat(Files.readAllBytes(salvaged.current(one.getKey()))).isEqualTo(one.getValue());
    }
  }

  @Test
  void replicasWithOneBadBlockEachAreSalvagedAfterTheServerHasFoundThem() throws IOException {
    open("disks=1x3");
    byte[] inline = new Content(250_000, false).bytes();
    site.must(Call.s3("PUT", "/files/large").body(LARGE));
    site.must(Call.s3("PUT", "/history/inline").body(inline));
    world.awaitQuiet();
    List<String> places = List.of("at 10000>", "at 100000>", "at 200000>");
    for (int disk = 0; disk < 3; disk++) {
      assertThat(OpenSite.damage(site.disks().get(disk), places.get(disk))).isEqualTo(2);
    }
    site.live(Duration.ofDays(14));
    assertThat(get("/files/large").status()).isEqualTo(503);
    site.stop();
    assertThat(OpenSite.damage(disk(), Content.MARK)).as("only quarantine has the bytes").isZero();

    assertSalvaged(Map.of("/files/large", LARGE, "/history/inline", inline));
  }
}
