package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.cli.salvage.SalvageCommand;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.PercentCoding;
import org.martlet.control.admission.Backup;
import org.martlet.control.machine.Home;
import org.martlet.launcher.store.model.Content;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Salvaged;
import org.martlet.launcher.store.world.World;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/// `martlet salvage` on the disks of real servers. Each seed of [WholeStoreIT] ends with it, too.
@Tag("store")
@Tag("short")
@Isolated
class SalvageIT {
  private static final Map<String, String> ENCRYPTED =
      Map.of("x-amz-server-side-encryption", "AES256");
  private static final Map<String, String> CODED = Map.of("x-amz-storage-class", "STANDARD_IA");
  private static final byte[] LARGE = new Content(700_001, false).bytes();

  private final World world = new World();
  private OpenSite site;

  SalvageIT() throws IOException {}

  @AfterEach
  void close() throws IOException {
    world.close();
  }

  private void open(String shape) throws IOException {
    site = new OpenSite(world, shape);
    site.must(Call.s3("PUT", "/files"));
  }

  private Answer put(String path, String text) {
    return site.must(
        Call.swift("PUT", PercentCoding.encodePath(path))
            .body(text.getBytes(StandardCharsets.UTF_8)));
  }

  private Salvaged salvage(List<Path> disks, Object... options) throws IOException {
    return Salvaged.from(world, new RealDisk(), disks, options);
  }

  private static void remove(Path disk, String... names) throws IOException {
    for (String name : names) {
      MoreFiles.deleteRecursively(disk.resolve(name), RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  private static Map<Path, String> contents(Path directory) throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    for (Path file : MoreFiles.fileTraverser().breadthFirst(directory)) {
      contents.put(file, Files.getLastModifiedTime(file) + " " + Files.size(file));
    }
    return contents;
  }

  @Test
  void multipartCodedAndEncryptedObjectsComeFromAnyTwoOfThreeDisks() throws IOException {
    open("disks=1x3 erasure=2+1");
    byte[] first = new Content(5 << 20, false).bytes();
    site.must(Call.s3("PUT", "/files/coded").with(CODED).body(LARGE));
    site.must(
        Call.s3("PUT", "/files/both")
            .with(CODED)
            .with(ENCRYPTED)
            .with("x-amz-meta-note", "secret")
            .body(LARGE));
    site.must(Call.s3("PUT", "/files/empty").with(ENCRYPTED));
    site.upload("/files/parts", CODED, Map.of(), first, LARGE);
    site.upload("/files/sealed-parts", ENCRYPTED, Map.of(), first, LARGE);
    Home home = site.site.first().home;
    Path backup = world.newDirectory().resolve("backup");
    Backup.write(home, backup);
    site.runServices();
    site.stop();
    Object[][] keys = {
      {"--key-file", home.keyFile()},
      {"--backup", backup},
      {"--config", home.file(ConfigRole.PROXY_SERVER)}
    };

    for (int lost = 0; lost < 3; lost++) {
      List<Path> disks = new ArrayList<>(site.disks());
      disks.remove(lost);
      Salvaged salvaged = salvage(disks, keys[lost]);

      assertThat(salvaged.code()).as(salvaged.output()).isZero();
      assertThat(salvaged.current("/files/coded")).hasBinaryContent(LARGE);
      assertThat(salvaged.current("/files/both")).hasBinaryContent(LARGE);
      assertThat(salvaged.current("/files/empty")).isEmptyFile();
      for (String name : List.of("/files/parts", "/files/sealed-parts")) {
        assertThat(Files.readAllBytes(salvaged.current(name)))
            .isEqualTo(Bytes.concat(first, LARGE));
      }
      assertThat(salvaged.report().toString()).contains("\"X-Object-Meta-Note\":\"secret\"");
      assertThat(salvaged.directory().toFile().list()).containsOnly("objects", "report.jsonl");
    }
    Salvaged ofOne = salvage(site.disks().subList(0, 1));
    assertThat(ofOne.code()).isOne();
    assertThat(ofOne.output())
        .contains("/files/coded: it needs 2 sound fragments", "/files/both: it is encrypted");
    assertThat(ofOne.directory().resolve("objects")).doesNotExist();
  }

  @Test
  void replicasThatAreDamagedInDifferentBlocksGiveTheWholeObject() throws IOException {
    open("disks=1x3");
    site.must(Call.s3("PUT", "/files/large").body(LARGE));
    site.stop();
    for (int disk = 0; disk < 3; disk++) {
      assertThat(OpenSite.damage(site.disks().get(disk), "at " + (disk + 1) + "00000>")).isOne();
    }

    assertThat(salvage(site.disks()).current("/files/large")).hasBinaryContent(LARGE);
    assertThat(salvage(site.disks().subList(0, 1)).output())
        .contains("/files/large: no disk has a sound replica of its bytes at offset 65536");
  }

  @Test
  void aDiskThatHasMissedChangesBringsNothingBack() throws IOException {
    open("disks=3x1");
    put("/files/deleted", "old");
    put("/files/replaced", "old");
    world.awaitQuiet();
    site.site.machines.getLast().stop();
    site.must(Call.s3("DELETE", "/files/deleted"));
    put("/files/replaced", "new");
    site.stop();

    for (List<Path> disks : List.of(site.disks(), site.disks().reversed())) {
      Salvaged salvaged = salvage(disks);
      assertThat(salvaged.report()).hasSize(1);
      assertThat(salvaged.current("/files/replaced")).hasContent("new");
    }
  }

  @Test
  void noEarlierStatePassesForADamagedOne() throws IOException {
    open("");
    site.createVersioned("/history");
    List<String> names = List.of("/history/read", "/history/unread", "/files/read", "/files/head");
    String earlier = put("/history/read", "serial 1").versionId().orElseThrow();
    for (String name : names) {
      put(name, "serial 1");
      site.must(
          name.endsWith("head")
              ? Call.s3("PUT", name).with("x-amz-meta-note", "serial 2")
              : Call.s3("PUT", name).document("serial 2"));
    }
    put("/files/serial 2", "its name is damaged");
    put("/files/sound", "sound");
    Path disk = site.disks().getFirst();
    assertThat(OpenSite.damage(disk, "serial 2")).isEqualTo(5);
    // One bit in an envelope would be corrected.
    assertThat(OpenSite.damage(disk, "erial 2")).isEqualTo(5);
    // These two go to quarantine.
    assertThat(site.send(Call.s3("GET", "/history/read")).text()).doesNotContain("rial 2");
    assertThat(site.send(Call.s3("GET", "/files/read")).text()).doesNotContain("rial 2");
    site.stop();

    for (String lost : List.of("listings", "device.json", "index")) {
      remove(disk, lost);
      Salvaged salvaged = salvage(List.of(disk));

      assertThat(salvaged.code()).isOne();
      assertThat(salvaged.output()).contains(names).contains("its name is lost", "Problems: 5");
      assertThat(names).allSatisfy(name -> assertThat(salvaged.current(name)).doesNotExist());
      assertThat(salvaged.current("/files/sound")).hasContent("sound");
      assertThat(salvaged.directory().resolve("versions/AUTH_main/history/read." + earlier))
          .hasContent("serial 1");
    }
    remove(disk, "summaries");
    assertThat(salvage(List.of(disk)).current("/files/head")).doesNotExist();
  }

  @Test
  void everyNameGetsAFileOfItsOwnInsideTheDirectory() throws IOException {
    open("");
    List<String> names =
        List.of(
            "../../../../out",
            "/tmp/absolute",
            "a",
            "a/b",
            "a//b",
            "a/./b",
            "a/../a/b",
            "..",
            "full/",
            "x".repeat(300),
            "line\nfeed",
            "grüß");
    names.forEach(name -> put("/files/" + name, name));
    put("/files/folder/", "");
    site.must(Call.swift("PUT", "/files/link").with("X-Symlink-Target", "files/../../../../out"));
    site.stop();
    Map<Path, String> before = contents(site.disks().getFirst());

    Salvaged salvaged = salvage(site.disks());

    assertThat(salvaged.code()).as(salvaged.output()).isZero();
    Map<String, JsonNode> lines =
        Maps.uniqueIndex(salvaged.report(), line -> line.path("object").asString());
    for (String name : names) {
      assertThat(salvaged.fileOf(lines.get("/AUTH_main/files/" + name)))
          .startsWith(salvaged.directory())
          .hasContent(name);
    }
    assertThat(salvaged.current("/files/a/b")).hasContent("a/b");
    assertThat(salvaged.current("/files/folder")).isEmptyDirectory();
    assertThat(lines.get("/AUTH_main/files/link").path("symlink").asString()).endsWith("/out");
    assertThat(contents(salvaged.directory()).keySet()).noneMatch(Files::isSymbolicLink);
    assertThat(salvaged.directory().getParent().toFile().list()).hasSize(1);
    assertThat(Files.getPosixFilePermissions(salvaged.directory())).hasSize(3);
    assertThat(contents(site.disks().getFirst())).isEqualTo(before);
  }

  @Test
  void largeObjectsOfSwiftAreJoined() throws IOException {
    open("");
    put("/files/piece/1", "one,");
    put("/files/piece/2", "two,");
    put("/files/changed", "before");
    site.must(Call.swift("PUT", "/files/dynamic").with("X-Object-Manifest", "files/piece/"));
    site.must(Call.swift("PUT", "/files/link").with("X-Symlink-Target", "files/piece/2"));
    manifest("inner", "{'path': '/files/piece/1'}, {'data': 'YW5kLA=='}, {'path': '/files/link'}");
    manifest("outer", "{'path': '/files/inner', 'range': '2-9'}, {'path': '/files/piece/1'}");
    manifest("broken", "{'path': '/files/changed'}");
    put("/files/changed", "after!");
    site.stop();

    Salvaged salvaged = salvage(site.disks());

    assertThat(salvaged.current("/files/dynamic")).hasContent("one,two,");
    assertThat(salvaged.current("/files/outer")).hasContent("e,and,twone,");
    assertThat(salvaged.output()).contains("/files/broken: its part", "Problems: 1");
  }

  private void manifest(String name, String entries) {
    site.must(
        Call.swift("PUT", "/files/" + name + "?multipart-manifest=put")
            .document("[" + entries + "]"));
  }

  @Test
  void aFileThatCannotBeReadStopsOnlyItsObject() throws IOException {
    open("");
    site.must(Call.s3("PUT", "/files/large").body(LARGE));
    put("/files/small", "small");
    site.stop();
    FaultyDisk failing = new FaultyDisk(new RealDisk());
    failing
        .inject(
            DiskOperation.READ,
            file -> file.toString().contains("/blobs/"),
            FaultyDisk.Fault.IO_ERROR)
        .andAllAfter();

    Salvaged salvaged = Salvaged.from(world, failing, site.disks(), "--json");

    assertThat(salvaged.output())
        .contains("not written: /AUTH_main/files/large")
        .containsPattern("\"problems\" ?: 1");
    assertThat(salvaged.current("/files/small")).hasContent("small");
  }

  @Test
  void successIsReportedOnlyWhenAllIsSynced() throws IOException {
    open("");
    put("/files/small", "small");
    site.stop();
    Map<String, DiskOperation> syncs =
        Map.of(
            "/files/small", DiskOperation.FORCE,
            "/report.jsonl", DiskOperation.FORCE,
            "/AUTH_main/files", DiskOperation.SYNC_DIRECTORY,
            "/salvaged", DiskOperation.SYNC_DIRECTORY);
    for (var sync : syncs.entrySet()) {
      FaultyDisk failing = new FaultyDisk(new RealDisk());
      failing.inject(
          sync.getValue(),
          path -> path.toString().endsWith(sync.getKey()),
          FaultyDisk.Fault.IO_ERROR);

      Salvaged salvaged = Salvaged.from(world, failing, site.disks());

      assertThat(salvaged.code()).as(sync.getKey()).isNotZero();
      assertThat(salvaged.output()).contains(sync.getKey()).doesNotContain("Files written");
    }
  }

  @Test
  void mistakesAreRefusedBeforeAnythingIsWritten() throws IOException {
    open("");
    Path disk = site.disks().getFirst();
    Path other = world.newDirectory();
    assertThat(salvage(List.of(disk)).output()).contains("is in use: stop its server");
    site.stop();

    assertThat(salvage(List.of(disk, other)).output()).contains("Is it mounted?");
    DeviceIdentity.create(new RealDisk(), other, "another", UUID.randomUUID());
    Files.createDirectory(other.resolve("volumes"));
    assertThat(salvage(List.of(disk, other)).output()).contains("belong to different clusters");
    Salvaged withoutKey = salvage(List.of(disk), "--customer-key", other.resolve("device.json"));
    assertThat(withoutKey.output()).contains("is no key of SSE-C");
    assertThat(withoutKey.directory()).isEmptyDirectory();
    Map.of(other, "is not empty", disk.resolve("out"), "lies in")
        .forEach(
            (to, message) ->
                assertThatThrownBy(
                        CommandLine.populateCommand(
                                new SalvageCommand(new RealDisk()), "" + disk, "--to=" + to)
                            ::call)
                    .hasMessageContaining(message));
  }
}
