package org.martlet.launcher.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.disk.DiskCommands;
import org.martlet.cli.user.UserApi;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.admission.Authority;
import org.martlet.control.admission.MachineCertificate;
import org.martlet.control.cluster.Platform;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.ProcessLog;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeCopies;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.Network.Https;
import org.martlet.control.rotation.ExposedSecret;
import org.martlet.launcher.membership.InviteCommand;
import org.martlet.launcher.membership.JoinCommand;
import org.martlet.launcher.role.Running;
import picocli.CommandLine;

/// What somebody learns who reads a machine's log, its process list, its ports or its old disks.
@Tag("operations")
class ExposedSecretsIT {
  private static final Network.Ports PORTS = new Network.Ports(1380, 1390, 1300);
  private static final String METRICS_TOKEN = "a-token-for-Prometheus";

  @TempDir Path work;
  private Running running = new Running();
  private Home home;

  @AfterEach
  void stop() {
    running.close();
    running = new Running();
  }

  private static String address(int machine) {
    return "127.0.2.3" + machine;
  }

  private Path disk(int number) {
    return work.resolve("d" + number);
  }

  private void found(String place, int disks, Https https) throws IOException {
    home = new Home(work.resolve(place));
    Setup.found(
        home,
        new Network(address(1), address(1), PORTS, https),
        Optional.empty(),
        IntStream.rangeClosed(1, disks).mapToObj(this::disk).toList());
    home.edit(ConfigRole.PROXY_SERVER, toml -> toml.set("listen", "drain_grace", "0 s"));
    home.edit(
        ConfigRole.REPLICATOR, toml -> toml.set("replication", "percent_beside_clients", 100));
    home.edit(
        ConfigRole.OBJECT_SERVER,
        toml ->
            toml.set("server", "drain_grace", "0 s")
                .set("store", "reserve_percent", 0)
                .set("store", "reserve_hard_percent", 0));
    home.edit(
        ConfigRole.CONTAINER_SERVER,
        toml ->
            toml.set("server", "drain_grace", "0 s")
                .set("bucket_metrics", "interval", "100 ms")
                .set("requests", "reserve_percent", 0)
                .set("requests", "reserve_hard_percent", 0));
  }

  private MachineService.Context start(Home served, Map<String, String> variables)
      throws IOException {
    MachineService.Context server =
        new MachineServer(List.of(new Admission()), variables)
            .startIn(served, Platform.system(), ProcessLog.quiet(), running);
    Waiting.await("the start", () -> server.runtime().readiness().whyNot().isEmpty());
    return server;
  }

  /// Returns all that a command prints, with its mistake at the end.
  private static String run(Object command, Path home, String... arguments) {
    StringWriter out = new StringWriter();
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--home=" + home);
    new CommandLine(command)
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(out))
        .setExecutionExceptionHandler(
            (e, line, parsed) -> {
              out.append("mistake: ").append(e.getMessage());
              return 1;
            })
        .execute(all.toArray(String[]::new));
    return out.toString();
  }

  private static String find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  @Test
  void withoutATerminalTheFirstKeyIsInAPrivateFileWhenTheServerIsReady() throws Exception {
    found("home", 1, Https.OFF);
    home.write(home.firstKeyDue(), "");
    start(home, Map.of());

    Path file = home.root().resolve("first-password");
    assertThat(file).exists();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(home.contents()).as("what goes to the disks").doesNotContain(file);
    try (UserApi api = UserApi.asCluster(home.clusterFile())) {
      String secret = find("AWS_SECRET_ACCESS_KEY=(\\S+)", Files.readString(file));
      assertThat(api.hasKey("main:admin", secret)).isTrue();
    }
  }

  private static HttpResponse<String> get(int port, String path, String token) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://" + address(1) + ":" + port + path));
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return http.send(request.build(), BodyHandlers.ofString());
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void onlyTheMetricsTokenShowsTheNamesOfBuckets() throws Exception {
    found("home", 1, Https.OFF);
    home.write(home.firstKeyDue(), "payroll");
    MachineService.Context server = start(home, Map.of("MARTLET_BUCKETS", "payroll"));
    Waiting.await(
        "the bucket's gauges",
        () ->
            server.runtime().metrics().registry().find("martlet.bucket.used.bytes").gauge()
                != null);
    for (int port = 1300; port <= 1303; port++) {
      for (String token : List.of("", METRICS_TOKEN)) {
        assertThat(get(port, "/metrics", token).body())
            .contains("martlet_buckets_left_out")
            .doesNotContain("payroll", "AUTH_main");
      }
    }

    stop();
    home.edit(ConfigRole.CLUSTER, toml -> toml.set("health", "metrics_token", METRICS_TOKEN));
    start(home, Map.of());
    Waiting.await(
        "the bucket's series",
        () -> get(1300, "/metrics", METRICS_TOKEN).body().contains("payroll"));
    for (int port = 1300; port <= 1303; port++) {
      assertThat(get(port, "/metrics", METRICS_TOKEN).body())
          .contains("martlet_bucket_used_bytes{account=\"AUTH_main\",bucket=\"payroll\"}");
      assertThat(get(port, "/metrics", "").body())
          .contains("martlet_buckets_left_out")
          .doesNotContain("payroll", "AUTH_main");
      assertThat(get(port, "/metrics", "another token").statusCode()).isEqualTo(401);
    }
  }

  private String invite(Home member) {
    return find("(mjt1_\\S+)", run(new InviteCommand(), member.root()));
  }

  private String join(int machine, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--address=" + address(machine), "--listen=" + address(machine)));
    all.addAll(List.of("--port=1380", "--console-port=1390", "--storage-port=1300"));
    all.add("--disk=" + work.resolve("disk-of-" + machine));
    return run(new JoinCommand(), work.resolve("home" + machine), all.toArray(String[]::new));
  }

  @Test
  void aTokenEndsWithTheCommandThatHasItAsAnArgument() throws Exception {
    found("home", 1, Https.REQUIRED);
    Authority.create(home, InstantSource.system().instant());
    new MachineCertificate(home, InstantSource.system()).renew();
    start(home, Map.of());
    String first = address(1) + ":1300";
    String second = address(2) + ":1300";
    String refused = "the token has been withdrawn";

    String seen = invite(home);
    String unseen = "--token-file=" + Files.writeString(work.resolve("token"), invite(home));
    assertThat(join(2, first, seen)).contains("has joined");
    assertThat(join(3, first, seen)).contains(refused);
    start(new Home(work.resolve("home2")), Map.of());
    assertThat(join(3, second, seen)).contains(refused);

    // A mistake before the first request, a wrong address, the wrong order, and a repeated join.
    List<String> tokens = Stream.generate(() -> invite(home)).limit(4).toList();
    assertThat(join(3, first, tokens.get(0), "--name=https://x")).contains("mistake: a name");
    assertThat(join(3, address(3) + ":1300", tokens.get(1))).contains("nothing listens");
    assertThat(join(3, tokens.get(2), first)).contains("the address comes first");
    assertThat(join(3, second, unseen)).as("at another machine").contains("has joined");
    assertThat(join(3, first, tokens.get(3))).contains("has joined");
    for (String token : tokens) {
      assertThat(join(4, first, token)).contains(refused);
    }
    assertThat(join(4, first, unseen)).as("a second time").contains("has joined");
  }

  private String secret() {
    return ServerFiles.cluster(home.clusterFile()).config().common().secret().reveal();
  }

  private static List<Path> filesWith(String secret, Path disk) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> paths = Files.walk(disk)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(secret)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  private String disks(String... arguments) {
    return run(new DiskCommands(), home.root(), arguments);
  }

  @Test
  void aDiskThatLeavesLosesTheHomeAndADeadOneEndsTheSecret() throws Exception {
    found("home", 3, Https.OFF);
    start(home, Map.of());
    String first = secret();

    assertThat(disks("close", "d3", "--force")).contains("is closed");
    Files.move(disk(3), work.resolve("dead"));
    Files.createDirectory(disk(3));
    assertThat(disks("replace", "d3", "--force")).contains("is online", "sign with it");
    String second = secret();
    assertThat(second).isNotEqualTo(first);
    assertThat(disks("replace", "d3")).contains("It works, so it stays");
    assertThat(secret()).isEqualTo(second);

    assertThat(disks("close", "d2", "--force")).contains("is closed");
    assertThat(filesWith(first, disk(2))).isNotEmpty();
    assertThat(disks("replace", "d2")).contains("the old disk is still in");
    assertThat(filesWith(first, disk(2))).isEmpty();
    Waiting.await(
        "the copies on the disks that stay",
        () -> Stream.of(1, 3).allMatch(number -> hasCopyWith(second, disk(number))));
    assertThat(filesWith(first, disk(2))).isEmpty();
  }

  @Test
  void aChangeOfTheSecretThatWasNotPossibleIsMadeUpForOnce() throws Exception {
    found("home", 2, Https.OFF);
    String first = secret();
    Files.move(disk(2), work.resolve("dead"));
    Files.createDirectory(disk(2));
    assertThat(disks("replace", "d2", "--force")).contains("changes it as soon as it can");
    assertThat(secret()).isEqualTo(first);

    start(home, Map.of());
    assertThat(new ExposedSecret(home).change(step -> {})).isPresent();
    assertThat(secret()).isNotEqualTo(first);
    assertThat(new ExposedSecret(home).change(step -> {})).isEmpty();
  }

  private static boolean hasCopyWith(String secret, Path disk) {
    try {
      return Files.readString(HomeCopies.on(disk).clusterFile()).contains(secret);
    } catch (IOException notYet) {
      return false;
    }
  }
}
