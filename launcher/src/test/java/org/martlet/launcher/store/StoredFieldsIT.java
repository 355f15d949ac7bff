package org.martlet.launcher.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.object.PlainWriter;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.object.Target;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.common.runtime.Waiting;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.World;

/// A write either gets 400 and has no effect, or its object can be read and is listed.
@Tag("store")
@Isolated
class StoredFieldsIT {
  private static final String TYPE = "Content-Type";
  private static final String LONGEST_TYPE = "a/" + "b".repeat(8190);
  private static final Map<String, String> ENCRYPTED =
      Map.of("x-amz-server-side-encryption", "AES256");
  private static final List<String> STANDARD_FIELDS =
      List.of(
          "cache-control",
          "content-disposition",
          "content-encoding",
          "content-language",
          "expires",
          "x-robots-tag");

  private final World world = new World();
  private OpenSite site;

  StoredFieldsIT() throws IOException {}

  private void open() throws IOException {
    site = new OpenSite(world, "disks=3x1");
    site.must(Call.s3("PUT", "/files"));
    site.must(
        Call.s3("PUT", "/files?policy")
            .document(
                "{'Statement':[{'Effect':'Allow','Principal':'*','Action':'s3:PutObject',"
                    + "'Resource':'arn:aws:s3:::files/*'}]}"));
  }

  @AfterEach
  void close() throws IOException {
    Optional<String> defect = world.log.defect();
    world.close();
    assertThat(defect).isEmpty();
  }

  private static Call form(String key, Map<String, String> fields) {
    String part = "--edge\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n";
    StringBuilder body = new StringBuilder(part.formatted("key", key));
    fields.forEach((name, value) -> body.append(part.formatted(name, value)));
    body.append(part.formatted("file", "new")).append("--edge--\r\n");
    return Call.of(Call.Api.UNSIGNED, "POST", "/files")
        .with(TYPE, "multipart/form-data; boundary=edge")
        .body(body.toString().getBytes(UTF_8));
  }

  /// Fields with so many bytes in their names and values together.
  private static Map<String, String> fields(int bytes) {
    Map<String, String> fields = new LinkedHashMap<>(Map.of(TYPE, LONGEST_TYPE));
    int each = (bytes - TYPE.length() - LONGEST_TYPE.length()) / STANDARD_FIELDS.size();
    STANDARD_FIELDS.forEach(name -> fields.put(name, "v".repeat(each - name.length())));
    return fields;
  }

  private Map<String, String> listedTypes() {
    Map<String, String> types = new LinkedHashMap<>();
    site.must(Call.swift("GET", "/files?format=json"))
        .json()
        .forEach(
            row -> types.put(row.path("name").asString(), row.path("content_type").asString()));
    return types;
  }

  @Test
  @Tag("short")
  void fieldsBeyondTheLimitsAreRefusedWithoutAnEffect() throws Exception {
    open();
    site.must(Call.s3("PUT", "/files/k").with(TYPE, "a/old").body("old".getBytes(UTF_8)));
    String type = LONGEST_TYPE + "b";
    Call put = Call.s3("PUT", "/files/k").with(TYPE, type);
    Call copy = put.with("x-amz-copy-source", "/files/k");
    List<Call> writes =
        List.of(
            put.body(new byte[4]),
            put.body(new byte[4]).with(ENCRYPTED),
            put.body(new byte[4]).with("If-Match", Md5.hex("old".getBytes(UTF_8))),
            put.body(new byte[70_000]),
            copy.with("x-amz-metadata-directive", "REPLACE"),
            Call.s3("POST", "/files/k?uploads").with(TYPE, type),
            form("k", Map.of(TYPE, type)),
            form("k", Map.of("content-disposition", "v".repeat(17_000))),
            Call.swift("PUT", "/files/k").with(TYPE, type),
            Call.swift("POST", "/files/k").with(TYPE, type));

    for (int i = 0; i < writes.size(); i++) {
      Answer answer = site.send(writes.get(i));
      assertThat(answer.status()).as("write %d", i).isEqualTo(400);
      assertThat(answer.text()).as("write %d", i).containsPattern("(?i)content-(type|disposition)");
      assertThat(site.must(Call.s3("GET", "/files/k")).text()).isEqualTo("old");
    }
    assertThat(listedTypes()).containsExactly(Map.entry("k", "a/old"));
    assertThat(site.must(Call.s3("GET", "/files?uploads")).text()).doesNotContain("<Upload>");
  }

  @Test
  @Tag("short")
  void anArchiveWithOversizedFieldsHasNoEffect() throws Exception {
    open();
    site.must(Call.s3("PUT", "/files/k").with(TYPE, "a/old").body("old".getBytes(UTF_8)));
    for (String field : List.of("mime_type", "meta.a")) {
      ByteArrayOutputStream archive = new ByteArrayOutputStream();
      try (TarArchiveOutputStream tar = new TarArchiveOutputStream(archive)) {
        TarArchiveEntry entry = new TarArchiveEntry("k");
        entry.addPaxHeader("SCHILY.xattr.user." + field, LONGEST_TYPE + "b");
        tar.putArchiveEntry(entry);
        tar.closeArchiveEntry();
      }

      Call extract = Call.swift("PUT", "/files?extract-archive=tar").with("Accept", "text/plain");

      assertThat(site.send(extract.body(archive.toByteArray())).text())
          .contains("Number Files Created: 0", "k, 400");
      assertThat(site.must(Call.s3("GET", "/files/k")).text()).isEqualTo("old");
    }
    assertThat(listedTypes()).containsExactly(Map.entry("k", "a/old"));
  }

  @Test
  @Tag("short")
  void theLargestFieldsSurviveEveryWayOfStoring() throws Exception {
    open();
    Map<String, String> largest = fields(64_400);
    for (Map<String, String> how : List.of(Map.<String, String>of(), ENCRYPTED)) {
      String path = "/files/" + how.size();
      Map<String, String> all = new LinkedHashMap<>(largest);
      all.putAll(how);
      site.must(Call.s3("PUT", path + "small").with(all).body(new byte[4]));
      site.must(Call.s3("PUT", path + "large").with(all).body(new byte[400_000]));
      site.upload(path + "parts", all, Map.of(), new byte[4]);
      site.must(Call.s3("PUT", path + "copy").with(how).with("x-amz-copy-source", path + "large"));
    }

    assertThat(listedTypes()).hasSize(8);
    for (Machine proxy : site.site.machines) {
      listedTypes()
          .forEach(
              (name, type) -> {
                Answer read = site.site.client().send(proxy, Call.s3("GET", "/files/" + name));
                assertThat(read.status()).as(name).isEqualTo(200);
                assertThat(type).isEqualTo(LONGEST_TYPE);
                assertThat(read.header("expires")).contains(largest.get("expires"));
              });
    }
    assertThat(site.fsck("--json").findings()).isEmpty();
  }

  @Test
  void rowsThatGrowBeyondTheFieldsAreListed() throws Exception {
    open();
    site.must(Call.swift("PUT", "/files/segment").with(TYPE, "a/b").body(new byte[4]));
    site.must(
        Call.swift("PUT", "/files/manifest?multipart-manifest=put")
            .document("[{'path':'/files/segment'}]")
            .with(TYPE, LONGEST_TYPE));

    assertThat(listedTypes()).containsEntry("manifest", LONGEST_TYPE);
  }

  @Test
  void aFormWithHundredsOfFieldsMakesAnObjectThatCanBeRead() throws Exception {
    open();
    Map<String, String> fields = new LinkedHashMap<>();
    IntStream.range(0, 500).forEach(i -> fields.put("x-amz-meta-" + i, "v"));
    site.must(form("k", fields));

    for (Machine proxy : site.site.machines) {
      assertThat(site.site.client().send(proxy, Call.s3("GET", "/files/k")).headers())
          .containsAllEntriesOf(fields);
    }
  }

  @Test
  void aDynamicLargeObjectCanHaveAPageOfSegmentsWithTheLongestTypes() throws Exception {
    open();
    for (int i = 0; i < 260; i++) {
      site.must(
          Call.swift("PUT", "/files/s/" + i)
              .with(TYPE, "a/" + "\"".repeat(8190))
              .body(new byte[1]));
    }
    site.must(Call.swift("PUT", "/files/whole").with("X-Object-Manifest", "files/s/"));

    assertThat(site.send(Call.swift("GET", "/files/whole")).body()).hasSize(260);
  }

  @Test
  void aMirrorTakesTheLargestFields() throws IOException {
    site = new OpenSite(world, "second-site=yes");
    Map<String, String> largest = fields(64_400);
    site.play("mirror");
    site.must(Call.s3("PUT", "/sent/a").with(largest).body(new byte[4]));
    Waiting.await(
        "the mirror to send the object",
        () -> {
          site.play("mirror send=yes");
          return !replicationStatus("/sent/a").equals("PENDING");
        });

    assertThat(replicationStatus("/sent/a")).isEqualTo("COMPLETED");
    Answer read = site.other().client().send(site.other().first(), Call.s3("GET", "/sent/a"));
    assertThat(read.header("expires")).contains(largest.get("expires"));
  }

  private String replicationStatus(String path) {
    return site.must(Call.s3("HEAD", path)).header("x-amz-replication-status").orElse("");
  }

  /// Earlier releases have stored such objects, and have not listed them.
  @Test
  @Tag("short")
  void devicesListWhatTheyHaveAndRefuseWhatCannotBeListed() throws Exception {
    open();
    String longName = "n".repeat(4200);
    assertThat(storeOnDevices("long-type", "a/" + "b".repeat(16_300))).isEqualTo(201);
    assertThat(storeOnDevices("no-utf-8", "a/" + "\u00e9".repeat(16_300))).isEqualTo(201);
    assertThat(storeOnDevices(longName, "a/b")).isEqualTo(201);
    assertThat(storeOnDevices("n".repeat(8193), "a/b")).isEqualTo(400);

    assertThat(listedTypes()).containsOnlyKeys("long-type", "no-utf-8", longName);
    site.must(Call.swift("POST", "/files/no-utf-8").with("X-Object-Meta-A", "b"));
    site.must(Call.s3("DELETE", "/files/long-type"));
    assertThat(Answer.elements(site.must(Call.s3("GET", "/files")).text(), "Key"))
        .containsExactly(longName, "no-utf-8");
    assertThat(site.fsck("--json").findings()).isEmpty();
  }

  /// Sends an empty object to its devices, past the checks of the proxy.
  private int storeOnDevices(String name, String type) throws InterruptedException, Refusal {
    Machine machine = site.site.first();
    Put put =
        new Put(
            Versioning.NEVER,
            Optional.empty(),
            Headers.of(TYPE, type),
            Map.of(),
            Transfer.known(new Transfer.Checksums(Md5.hex(new byte[0]), 0)));
    return new PlainWriter(machine.storage(), new TimestampSource(machine.clock()), 3)
        .begin(
            new NamedObject(ObjectPath.object("AUTH_main", "files", name)), put, Optional.empty())
        .send(Body::empty)
        .status();
  }

  private record NamedObject(ObjectPath path) implements Target {
    @Override
    public int policy() {
      return 0;
    }

    @Override
    public Timestamp unique(Timestamp at) {
      return at;
    }

    @Override
    public BackendRequest request(DeviceChange change) {
      return BackendRequest.of(change, path, 0, "direct");
    }
  }
}
