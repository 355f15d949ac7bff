package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.machine.UpMachine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What no version of any large object refers to is found and removed: by `martlet segments`, and
/// by itself where the container has the option.
@Tag("features")
class SegmentsIT {
  private static final JsonMapper JSON = new JsonMapper();
  private static final String RAW = "?multipart-manifest=get&format=raw";

  @TempDir private Path directory;

  /// All objects are encrypted, and the command has no key.
  @Test
  void aSegmentIsLeftOverWhenNeitherTheObjectNorACopyNorAVersionRefersToIt() throws Exception {
    Map<String, String> encrypted = Map.of("MARTLET_PROXY_SERVER__ENCRYPTION__OBJECTS", "all");
    try (UpMachine cluster = UpMachine.up(directory.resolve("data"), encrypted)) {
      SwiftClient client = cluster.client();
      for (String container : List.of("parts", "films", "copies")) {
        client.createContainer(container);
      }
      assertThat(text(client.at(cluster.url()).get("/info")))
          .containsPattern("\"encryption\": ?\\{\"enabled\": ?true");
      expect(204, client.post("/films", "X-Versions-Enabled", "true"));
      for (String part : List.of("old/1", "old/ü", "new/1", "joined/1", "left", "linked")) {
        expect(201, client.put("/parts/" + encoded(part), part.getBytes(StandardCharsets.UTF_8)));
      }
      expect(201, client.put("/copies/joined", new byte[0], "X-Object-Manifest", "parts/joined/"));
      manifest(client, "/films/film", "old/1", "old/ü");
      String copying = "/copies/film?multipart-manifest=put";
      expect(201, client.put(copying, client.get("/films/film" + RAW).body()));
      manifest(client, "/parts/nested", "new/1");
      manifest(client, "/films/film", "nested");
      expect(201, client.put("/copies/link", new byte[0], "X-Symlink-Target", "parts/linked"));
      assertThat(segments(cluster)).as("the copy refers to them").containsExactly("left");
      expect(204, client.delete("/copies/film"));
      assertThat(segments(cluster)).as("an earlier version does").containsExactly("left");
      String versions = text(client.get("/films?versions"));
      String oldest = JSON.readTree(versions).path(1).path("version_id").asString();
      expect(204, client.delete("/films/film?version-id=" + oldest));
      assertThat(segments(cluster, "--delete")).containsExactly("left", "old/1", "old/ü");
      assertThat(client.list("parts")).containsExactly("joined/1", "linked", "nested", "new/1");
      assertThat(segments(cluster)).isEmpty();
      assertThat(text(client.get("/films/film"))).isEqualTo("new/1");
      assertThat(text(client.get("/copies/joined"))).isEqualTo("joined/1");
    }
  }

  @Test
  void aContainerLosesWhatNobodyRefersToIfItsOwnerWantsThat() throws Exception {
    Map<String, String> often =
        Map.of(
            "MARTLET_REPLICATOR__SEGMENT_REMOVER__INTERVAL",
            "1 s",
            "MARTLET_CLUSTER__ERASURE__KEEP_UNREFERENCED",
            "0 s",
            "MARTLET_REPLICATOR__SEGMENT_REMOVER__UNREFERENCED_FOR",
            "0 s");
    try (UpMachine cluster = UpMachine.up(directory.resolve("often"), often)) {
      SwiftClient client = cluster.client();
      for (String container : List.of("parts", "films", "others")) {
        client.createContainer(container);
      }
      for (String path : List.of("/parts/1", "/parts/2", "/parts/left", "/others/left")) {
        expect(201, client.put(path, path.getBytes(StandardCharsets.UTF_8)));
      }
      manifest(client, "/films/film", "1", "2");
      String option = "X-Container-Remove-Unreferenced-Segments";
      expect(204, client.post("/parts", option, "true"));
      assertThat(client.head("/parts").headers().firstValue(option)).contains("True");
      awaitParts(client, "1", "2");
      expect(204, client.delete("/films/film"));
      awaitParts(client);
      assertThat(client.list("others")).containsExactly("left");
    }
  }

  private static void awaitParts(SwiftClient client, String... expected) {
    Waiting.await(
        "the segments " + List.of(expected), () -> client.list("parts").equals(List.of(expected)));
  }

  private static void manifest(SwiftClient client, String path, String... parts)
      throws IOException {
    List<String> entries = new ArrayList<>();
    for (String part : parts) {
      entries.add("{\"path\": \"/parts/" + part + "\"}");
    }
    byte[] json = entries.toString().getBytes(StandardCharsets.UTF_8);
    expect(201, client.put(path + "?multipart-manifest=put", json));
  }

  private static String encoded(String name) {
    return name.replace("ü", "%C3%BC");
  }

  static String text(HttpResponse<byte[]> response) {
    assertThat(response.statusCode()).isEqualTo(200);
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  static void expect(int status, HttpResponse<byte[]> response) {
    assertThat(response.statusCode()).as(response.uri().toString()).isEqualTo(status);
  }

  private static List<String> segments(UpMachine cluster, String... options) {
    return segmentsOf(cluster, "/AUTH_test/parts", options);
  }

  /// The names that the command tells of.
  static List<String> segmentsOf(UpMachine cluster, String container, String... options) {
    List<String> command =
        new ArrayList<>(List.of("segments", "--json", "--older-than", "0 s", "--timeout", "60"));
    command.addAll(List.of("--cluster", cluster.home().resolve("etc/cluster.toml").toString()));
    command.addAll(List.of(options));
    command.add(container);
    try (MartletProcess process = MartletProcess.start(command.toArray(String[]::new))) {
      int code = process.exitCode();
      String output = process.output();
      assertThat(code).as(output).isZero();
      List<String> names = new ArrayList<>();
      for (String line : output.lines().filter(Pattern.compile("^\\{").asPredicate()).toList()) {
        JsonNode found = JSON.readTree(line);
        if (found.has("name")) {
          names.add(found.path("name").asString());
        }
      }
      assertThat(output).contains("{\"unreferenced\":" + names.size() + ",");
      return names;
    }
  }
}
