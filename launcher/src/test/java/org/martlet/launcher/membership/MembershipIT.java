package org.martlet.launcher.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.control.admission.JoinToken;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Presence;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.Network.Https;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.serve.Setup;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The commands without a server; `FirstClusterIT` runs them with servers.
class MembershipIT {
  /// An address and ports that no other test uses: `init` only tries whether they are free.
  private static final String ADDRESS = "127.0.2.21";

  private static final Network.Ports PORTS = new Network.Ports(1280, 1290, 1200);

  @TempDir Path work;
  private Home home;

  @BeforeEach
  void place() {
    home = new Home(work.resolve("home"));
  }

  /// @return what it prints, or the user's mistake
  private String run(Object command, String... arguments) {
    StringWriter out = new StringWriter();
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--home=" + home.root());
    new CommandLine(command)
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(new StringWriter()))
        .setExecutionExceptionHandler(
            (e, line, parsed) -> {
              assertThat(e).isInstanceOf(UserMistake.class);
              out.append("mistake: ").append(e.getMessage());
              return 1;
            })
        .execute(all.toArray(String[]::new));
    return out.toString();
  }

  private String init(String... more) {
    List<String> all = new ArrayList<>(List.of(more));
    all.addAll(List.of("--address=" + ADDRESS, "--port=1280", "--console-port=1290"));
    all.addAll(List.of("--storage-port=1200", work.resolve("d1").toString()));
    return run(new InitCommand(), all.toArray(String[]::new));
  }

  private Machine serve() throws IOException {
    Network alone = new Network(Network.LOOPBACK, Network.LOOPBACK, PORTS, Https.OFF);
    return Setup.found(
        home, alone, Optional.empty(), List.of(work.resolve("d1"), work.resolve("d2")));
  }

  @Test
  void initCanBeRepeatedAndCompletesWhatAnInterruptedOneHasLeft() throws IOException {
    assertThat(init())
        .contains("martlet serve --home", "cluster join 127.0.2.21:1200\n", "  mjt1_");
    Machine first = home.machine();
    String cluster = Files.readString(home.clusterFile());
    String certificate = Files.readString(home.certificate().certificate());
    assertThat(first.network().https()).isEqualTo(Https.REQUIRED);
    assertThat(cluster).contains("between_servers = true");

    assertThat(run(new InitCommand())).contains("https://127.0.2.21:1280");
    assertThat(home.certificate().certificate()).hasContent(certificate);

    Files.delete(home.certificate().certificate());
    Files.delete(home.authority());
    assertThat(init()).contains("The cluster is set up.");
    assertThat(home.machine()).isEqualTo(first);
    assertThat(home.clusterFile()).hasContent(cluster);
    assertThat(home.certificate().certificate()).exists();
  }

  @Test
  void aBackupFailsIfNoServerTellsTheScopeKeysThatDisksMayHave() throws IOException {
    init();
    Path file = work.resolve("backup");
    assertThat(run(new BackupCommand(), file.toString())).doesNotContain("mistake");

    Files.createDirectory(work.resolve("d1/volumes"));
    Files.delete(file);
    assertThat(run(new BackupCommand(), file.toString()))
        .contains("mistake: the backup may lack scope keys");
    assertThat(file).isNotEmptyFile();
  }

  @Test
  void initKeepsTheDisksAndTheClientsOfALoneServer() throws Exception {
    Machine lone = serve();
    Ring before = RingFile.read(home.ring(RingKind.OBJECT));

    assertThat(init("--zone=rack1")).contains("plain HTTP");

    Ring after = RingFile.read(home.ring(RingKind.OBJECT));
    assertThat(after.devices()).extracting(RingDevice::ip).containsOnly(ADDRESS);
    assertThat(after.devices()).extracting(RingDevice::device).containsExactly("d1", "d2");
    assertThat(after.rows()).isEqualTo(before.rows());
    assertThat(home.machine().disks()).isEqualTo(lone.disks());
    assertThat(home.machine().zone()).contains("rack1");
    assertThat(ServerFiles.clusterId(home.clusterFile())).isEqualTo(lone.cluster());
    assertThat(home.machine().network().https()).isEqualTo(Https.OFFERED);
    assertThat(home.firstKeyDue()).doesNotExist();

    init("--no-accept-plain");
    assertThat(home.machine().network().https()).isEqualTo(Https.REQUIRED);
  }

  @Test
  void initLetsNoPlainHttpIntoAServerThatHasOnlyHttps() throws IOException {
    serve();
    Files.writeString(
        home.file(ConfigRole.PROXY_SERVER),
        "\n[tls]\ncertificate = \"own.pem\"\nkey = \"own.key\"\n",
        StandardOpenOption.APPEND);
    init();
    assertThat(home.machine().network().https()).isEqualTo(Https.REQUIRED);
  }

  @Test
  void slipsAreFoundBeforeAnythingIsWritten() throws IOException {
    try (ServerSocket taken = new ServerSocket(1201, 1, InetAddress.ofLiteral(ADDRESS))) {
      assertThat(init()).contains("mistake: cannot listen at 127.0.2.21:" + taken.getLocalPort());
    }
    assertThat(init("--name=https://s3.example.com")).contains("mistake: a name for the cert");
    String disk = "--disk=" + work.resolve("d1");
    assertThat(run(new JoinCommand(), ADDRESS, disk)).contains("the token is missing");
    assertThat(run(new JoinCommand(), ADDRESS, "mjt1_abc", disk)).contains("copy it again");
    assertThat(run(new JoinCommand(), "mjt1_abc", ADDRESS, disk)).contains("address comes first");
    assertThat(work).isEmptyDirectory();
  }

  @Test
  void initOnTheDisksOfARunningClusterNamesAdopt() throws IOException {
    serve();
    home = new Home(work.resolve("other"));
    try (ServerSocket running = new ServerSocket(1200, 1, InetAddress.ofLiteral(ADDRESS))) {
      assertThat(init())
          .contains("martlet cluster adopt")
          .doesNotContain(":" + running.getLocalPort());
    }
    assertThat(home.root()).doesNotExist();
  }

  @Test
  void aMachineWithAStoreJoinsNoOtherCluster() throws IOException {
    init();
    JsonNode invited = JsonMapper.shared().readTree(run(new InviteCommand(), "--json"));
    Path token =
        Files.writeString(
            work.resolve("token"), "\ufeff" + invited.path("token").asString() + "\r\n");
    assertThat(JoinToken.parse(invited.path("token").asString()).expiry())
        .isEqualTo(Instant.parse(invited.path("expires").asString()));
    assertThat(run(new InviteCommand(), "--valid=8d")).contains("mistake: --valid");

    work = work.resolve("other");
    place();
    serve();
    assertThat(run(new InviteCommand())).contains("run martlet cluster init first");
    assertThat(run(new JoinCommand(), ADDRESS, "--token-file=" + token))
        .contains("two stores cannot be merged");
    init();
    assertThat(run(new JoinCommand(), ADDRESS, "--token-file=" + token))
        .contains("belongs to another cluster");
  }

  @Test
  void disksKeepTheirDataOnlyWhereTheRecordHasThem() throws IOException {
    Member known = Setup.member(home, serve());
    Path used = work.resolve("d1");
    Files.createDirectory(used.resolve("volumes"));
    KeptDisks.check(List.of(used, work.resolve("d3")), Optional.of(known));
    // As an interrupted join leaves it.
    KeptDisks.check(List.of(work.resolve("d2")), Optional.empty());

    Member lacking = known.changing("d1", disk -> disk.with(Presence.LOST));
    for (Optional<Member> other :
        List.of(
            Optional.<Member>empty(),
            Optional.of(lacking),
            Optional.of(known.with(Presence.LOST)))) {
      assertThatThrownBy(() -> KeptDisks.check(List.of(used), other))
          .hasMessageContaining("d1 holds data");
    }
    List<Path> namesakes = List.of(work.resolve("other/d1"), used);
    assertThatThrownBy(() -> KeptDisks.check(namesakes, Optional.of(known)))
        .hasMessageContaining("d1 holds data");
  }

  @Test
  void aDirectoryWithoutItsDiskIsNotTakenForOne() throws IOException {
    assertThatThrownBy(() -> MountedDisks.under(work)).hasMessageContaining("there are no disks");
    Files.createDirectory(work.resolve("d1"));
    assertThatThrownBy(() -> MountedDisks.under(work)).hasMessageContaining("no disk is mounted");
  }
}
