package org.martlet.launcher.store.steps;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.model.Sha256;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.Salvaged;
import tools.jackson.databind.JsonNode;

/// Holds the files of `martlet salvage` against what clients get. The site must be at rest.
record Salvaging(Stage stage) {
  private static final String PROMISE = "salvage writes what clients get";

  void compare() throws IOException {
    Salvaged salvaged =
        Salvaged.from(
            stage.world, new RealDisk(), logs(), "--key-file", stage.site.first().home.keyFile());
    List<JsonNode> report = salvaged.report();
    for (String bucket : Answer.elements(get("/").text(), "Name")) {
      String prefix = "/AUTH_main/" + bucket + "/";
      Multiset<String> written = HashMultiset.create();
      Set<String> current = new HashSet<>();
      for (JsonNode line : report) {
        if (line.path("object").asString("").startsWith(prefix)) {
          String key = line.path("object").asString().substring(prefix.length());
          byte[] content = content(salvaged, line);
          written.add(key + " " + Sha256.hex(content));
          if (line.path("current").asBoolean()) {
            current.add(key);
            Violation.unless(
                Arrays.equals(get("/" + bucket + "/" + key).body(), content), PROMISE, line);
          }
        }
      }
      Multiset<String> served = served(bucket);
      Violation.unless(written.equals(served), PROMISE, bucket, written, served);
      Violation.unless(
          current.equals(Comparison.rows(get("/" + bucket + "?list-type=2")).keySet()),
          PROMISE,
          bucket,
          current);
    }
  }

  /// Clients get the target of a symlink.
  private static byte[] content(Salvaged salvaged, JsonNode line) throws IOException {
    Path file =
        line.has("symlink")
            ? salvaged.directory().resolve("objects" + line.path("symlink").asString())
            : salvaged.fileOf(line);
    Violation.unless(Files.isRegularFile(file), PROMISE, line);
    return Files.readAllBytes(file);
  }

  private Multiset<String> served(String bucket) {
    Multiset<String> served = HashMultiset.create();
    Comparison.rows(get("/" + bucket + "?versions"))
        .forEach(
            (key, row) -> {
              if (row.size() >= 0) {
                served.add(
                    key
                        + " "
                        + Sha256.hex(
                            get("/" + bucket + "/" + key + "?versionId=" + row.id()).body()));
              }
            });
    return served;
  }

  private Answer get(String target) {
    return stage.requests.insist(stage.site, Call.s3("GET", target));
  }

  /// The disks without their locks, so that the machines need not stop.
  private List<Path> logs() throws IOException {
    List<Path> logs = new ArrayList<>();
    for (Machine machine : stage.site.machines) {
      for (Path disk : machine.disks) {
        Path log = stage.world.newDirectory();
        for (String name : List.of("volumes", "blobs")) {
          Files.createSymbolicLink(log.resolve(name), disk.resolve(name));
        }
        logs.add(log);
      }
    }
    return logs;
  }
}
