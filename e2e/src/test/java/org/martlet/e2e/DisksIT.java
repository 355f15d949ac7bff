package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.common.runtime.Waiting.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.disk.DiskCommands;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `martlet disk` beside one running `martlet serve`, at a loopback address that no other test
/// uses. The commands run in this process.
@Tag("operations")
class DisksIT {
  private static final String ADDRESS = "127.0.1.27";
  private static final String SECRET = "a secret of the app";
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final byte[] BODY = new byte[300_000];

  @TempDir Path work;

  @Test
  void disksComeAndGoWhileTheServerRuns() throws IOException {
    try (MartletProcess server = serve()) {
      server.await(Pattern.compile("^  home "));
      SwiftClient client = SwiftClient.login("http://" + ADDRESS + ":18036", "main:admin", SECRET);
      assertThat(client.put("/photos/before", BODY).statusCode()).isEqualTo(201);
      mistakesChangeNothing();

      close("d2");
      assertThat(disk("close", "d1")).contains("would lack a majority", "d2 is offline");
      assertThat(openFiles(server)).noneMatch(file -> file.startsWith(work.resolve("d2")));
      assertThat(disk("replace", "d2")).contains("the old disk is still in");
      assertThat(disk("add", dir("d2"))).contains("is online").doesNotContain("fill");

      close("d2");
      Files.move(work.resolve("d2"), work.resolve("old"));
      Files.createDirectory(work.resolve("d2"));
      await("d2 is refused", PATIENCE, () -> state("d2").equals("refused"));
      assertThat(client.put("/photos/meanwhile", BODY).statusCode()).isEqualTo(201);
      assertThat(work.resolve("d2")).isEmptyDirectory();
      await("one problem", PATIENCE, () -> isOneProblem("martlet disk replace d2"));
      assertThat(disk("replace", "d2")).contains("is online", "replicas fill it");
      assertThat(disk("replace", "d2")).contains("It works, so it stays");
      assertThat(disk("add", dir("old"))).contains("format it first");
      await(
          "d2 is filled",
          PATIENCE,
          () -> Files.exists(work.resolve("d2/object-0.whole.last-pass")));
      assertThat(device("d2").at("/policies/0/bytes").asLong()).isGreaterThan(2L * BODY.length);

      Files.createDirectory(work.resolve("d4"));
      assertThat(disk("add", dir("d4"))).contains("is online", "Next: martlet cluster apply");
      assertThat(disk("remove", "d1", "--yes")).contains("d1 has left the cluster");
      assertThat(openFiles(server)).noneMatch(file -> file.startsWith(work.resolve("d1")));
      assertThat(work.resolve("d1/volumes")).isNotEmptyDirectory();
      await("d1 is forgotten", PATIENCE, () -> !get("/metrics").contains("device=\"d1\""));

      close("d3");
      assertThat(client.get("/photos/before").body()).as("from two new disks").isEqualTo(BODY);
      assertThat(client.list("photos")).containsExactly("before", "meanwhile");
      assertThat(server.stop()).as(server.output()).isZero();
    }
  }

  /// On a busy machine, a late answer is another problem until the next look.
  private boolean isOneProblem(String remedy) {
    String martlet = MartletProcess.home().resolve("martlet").toString();
    String status =
        MartletProcess.run(List.of(martlet, "status", "--home", dir("home")), null).output();
    return status.startsWith("The cluster is NOT healthy: 1 problem.") && status.contains(remedy);
  }

  /// It is refused until the other disks vote.
  private void close(String name) {
    await(name + " is closed", PATIENCE, () -> disk("close", name).contains(name + " is closed"));
  }

  private void mistakesChangeNothing() throws IOException {
    Path foreign = Files.createDirectory(work.resolve("foreign"));
    Files.writeString(foreign.resolve("thesis.txt"), "the only copy");
    Files.createDirectory(work.resolve("spare"));

    assertThat(disk("add", dir("foreign"))).contains("is not empty");
    assertThat(disk("add", dir("typo"))).contains("typo does not exist");
    assertThat(disk("add", dir("d1/volumes"))).contains("lies in the disk d1");
    assertThat(disk("close", "d9")).contains("d9 is not a disk of this machine, which has d1");
    assertThat(disk("replace", "d1", dir("spare"))).contains("d1 works");
    assertThat(disk("remove", "d1", "--dead", "--yes")).contains("it is not dead");

    assertThat(foreign.resolve("device.json")).doesNotExist();
    assertThat(work.resolve("typo")).doesNotExist();
    assertThat(work.resolve("spare")).isEmptyDirectory();
  }

  private MartletProcess serve() {
    Map<String, String> all = new HashMap<>(MartletProcess.NO_RESERVE);
    all.putAll(MartletProcess.UNHURRIED);
    all.putAll(
        Map.of(
            "MARTLET_ACCESS_KEY",
            "app",
            "MARTLET_SECRET_KEY",
            SECRET,
            "MARTLET_BUCKETS",
            "photos"));
    List<String> arguments = new ArrayList<>(List.of("serve", "--address", ADDRESS));
    arguments.addAll(List.of("--port=18036", "--console-port=18037", "--storage-port=18038"));
    arguments.addAll(List.of("--home", dir("home"), dir("d1"), dir("d2"), dir("d3")));
    return MartletProcess.start(all, arguments.toArray(String[]::new));
  }

  private String dir(String name) {
    return work.resolve(name).toString();
  }

  /// What the command prints, also if it refuses.
  private String disk(String... arguments) {
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed);
    new CommandLine(new DiskCommands())
        .setOut(out)
        .setErr(out)
        .setExecutionExceptionHandler(
            (e, line, parsed) -> {
              if (!(e instanceof UserMistake)) {
                throw new AssertionError(e);
              }
              out.println(e.getMessage());
              return 1;
            })
        .execute(
            Stream.concat(Stream.of(arguments), Stream.of("--home", dir("home")))
                .toArray(String[]::new));
    return printed.toString();
  }

  private static String get(String path) throws IOException {
    try (var in = URI.create("http://" + ADDRESS + ":18038" + path).toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static JsonNode device(String name) throws IOException {
    return JsonMapper.shared()
        .readTree(get("/recon/martlet/devices"))
        .path("devices")
        .valueStream()
        .filter(device -> device.path("device").asString("").equals(name))
        .findFirst()
        .orElseGet(JsonMapper.shared()::missingNode);
  }

  private static String state(String name) throws IOException {
    return device(name).path("state").asString("");
  }

  /// Without those that it opens for a moment: a device's identity, and copies from the home.
  private static List<Path> openFiles(MartletProcess server) throws IOException {
    List<Path> files = new ArrayList<>();
    try (Stream<Path> all = Files.list(Path.of("/proc/" + server.pid() + "/fd"))) {
      for (Path descriptor : all.toList()) {
        try {
          files.add(Files.readSymbolicLink(descriptor));
        } catch (IOException e) {
          // It was closed meanwhile.
        }
      }
    }
    assertThat(files).anyMatch(file -> file.endsWith("object.lock"));
    files.removeIf(
        file ->
            file.endsWith("device.json") || file.toString().matches(".*martlet-(home|record).*"));
    return files;
  }
}
