package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.cli.status.JobsCommand;
import org.martlet.cli.status.RepairCommand;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Waiting;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/// The pauses of services outlast their server.
@Tag("operations")
class StoredPausesIT extends NodeCase {
  StoredPausesIT() {
    super("");
  }

  private String run(int exitCode, String... given) {
    Object command = given[0].equals("jobs") ? new JobsCommand() : new RepairCommand();
    String cluster = "--cluster=" + root.resolve("cluster.toml");
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    int code =
        new CommandLine(command)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setOut(out)
            .setErr(out)
            .execute(
                Stream.concat(Stream.of(given).skip(1), Stream.of(cluster)).toArray(String[]::new));
    assertThat(code).as("%s", text).isEqualTo(exitCode);
    return text.toString();
  }

  private List<String> namesOf(Predicate<JsonNode> test) {
    return Json.MAPPER
        .readTree(run(0, "jobs", "--json"))
        .required("jobs")
        .valueStream()
        .filter(test)
        .map(job -> job.required("name").asString())
        .toList();
  }

  private List<String> paused() {
    return namesOf(job -> job.required("state").asString().equals("paused"));
  }

  private void restart() throws Exception {
    stopServers();
    startServers();
  }

  @Test
  void everyServiceStaysPausedUntilItIsResumed() throws Exception {
    List<String> all = namesOf(job -> job.at("/controls/pause/possible").asBoolean());
    assertThat(all).contains("lifecycle", "part-remover", "replication", "scrubbing");
    all.forEach(name -> run(0, "jobs", "pause", name));
    restart();
    assertThat(paused()).containsExactlyInAnyOrderElementsOf(all);
    all.forEach(name -> run(0, "jobs", "resume", name));
    restart();
    assertThat(paused()).isEmpty();
  }

  @Test
  void thePauseOfRepairHoldsDeletionsBackAfterARestart() throws Exception {
    send("PUT", "/AUTH_test/brief", "");
    run(0, "repair", "pause");
    send("PUT", "/AUTH_test/brief/o", BODY, "X-Delete-After", "1");
    restart();
    assertThat(paused()).containsExactly("replication");
    Waiting.await(
        "the expiry", () -> request("HEAD", "/v1/AUTH_test/brief/o", "").statusCode() == 404);
    assertThat(get("/AUTH_test/brief")).isEqualTo("o\n");
    run(0, "repair", "resume");
    Waiting.await("the deletion", () -> get("/AUTH_test/brief").isEmpty());
  }

  @Test
  void aPauseThatCannotBeStoredHoldsAndSaysSo() throws Exception {
    Path obstacle = Files.createDirectory(root.resolve("paused-replication"));
    String[] told = {"only until the server restarts", obstacle.toString()};
    assertThat(run(1, "jobs", "pause", "repair")).contains(told);
    assertThat(run(2, "repair", "pause")).contains(told);
    assertThat(paused()).containsExactly("replication");
    run(0, "repair", "resume");
  }

  @Test
  void theFilesOfTheFirstReleaseThatStoredPausesAreRead() throws Exception {
    stopServers();
    try (Stream<Path> golden =
        Files.list(Path.of(Resources.getResource("golden/pauses").toURI()))) {
      for (Path file : golden.toList()) {
        Files.copy(file, root.resolve(file.getFileName()));
      }
    }
    startServers();
    List<String> paused = paused();
    paused.forEach(name -> run(0, "jobs", "resume", name));
    assertThat(paused).containsExactlyInAnyOrder("lifecycle", "replication", "unclaimed events");
  }
}
