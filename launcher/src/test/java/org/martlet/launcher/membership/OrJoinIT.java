package org.martlet.launcher.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.admission.JoinSecret;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine;

/// `martlet cluster init --or-join` beside machines that wait in `martlet cluster join`.
class OrJoinIT {
  private static final String SECRET = "0123456789abcdef0123456789abcdef";

  @TempDir Path work;
  private final ExecutorService machines = Executors.newCachedThreadPool();
  private final StringWriter out = new StringWriter();

  @AfterEach
  void stopMachines() {
    machines.shutdownNow();
    machines.close();
  }

  private static String address(int machine) {
    return "127.0.2.4" + machine;
  }

  private static String storage(int machine) {
    return address(machine) + ":1400";
  }

  private Path home(int machine) {
    return work.resolve("home" + machine);
  }

  /// Sets a machine up, and starts no server.
  private MemberCommand.Finish setUp(
      MemberCommand command, int machine, String secret, String... more) throws IOException {
    Stream<String> network =
        Stream.of(
            "--home=" + home(machine),
            "--address=" + address(machine),
            "--port=1480",
            "--console-port=1490",
            "--storage-port=1400");
    CommandLine line = new CommandLine(command);
    line.parseArgs(Stream.concat(network, Stream.of(more)).toArray(String[]::new));
    MemberOptions options = (MemberOptions) line.getMixins().get("options");
    Optional<JoinSecret> known = JoinSecret.in(Map.of(JoinSecret.VARIABLE, secret));
    List<Path> disks = List.of(work.resolve("disk" + machine));
    return command.setUp(NewMember.of(disks, options, new PrintWriter(out)), known);
  }

  private Future<?> join(int machine, String secret) {
    return machines.submit(() -> setUp(new JoinCommand(), machine, secret, "--serve", storage(1)));
  }

  private Future<?> initBesideTwoOthers() {
    String others = "--or-join=" + storage(2) + "," + storage(3);
    return machines.submit(() -> setUp(new InitCommand(), 1, SECRET, "--serve", others));
  }

  @Test
  void silenceFoundsNoCluster() {
    assertThatThrownBy(() -> setUp(new InitCommand(), 1, SECRET, "--or-join=" + storage(2)))
        .isInstanceOf(UserMistake.class)
        .hasMessageContaining(storage(2));
    assertThat(home(1)).doesNotExist();
  }

  @Test
  void theFirstMachineFoundsTheClusterWhenAllOthersAreNew() throws Exception {
    Future<?> first = initBesideTwoOthers();
    Future<?> unused = join(2, SECRET);
    Waiting.await("one answer", () -> out.toString().contains("until [" + storage(3) + "]"));
    assertThat(home(1)).doesNotExist();

    unused = join(3, SECRET);
    first.get();
    assertThat(home(1)).isNotEmptyDirectory();
  }

  @Test
  void aMachineWithDataOrWithAnotherSecretIsNotNew() throws Exception {
    Path disk = Files.createDirectory(work.resolve("disk2"));
    DeviceIdentity.create(new RealDisk(), disk, "cluster", UUID.randomUUID());
    Files.createDirectory(disk.resolve("volumes"));
    List<Future<?>> others = List.of(join(2, SECRET), join(3, "another " + SECRET));
    Waiting.await("both wait", () -> out.toString().lines().count() == others.size());

    for (int other : List.of(2, 3)) {
      assertThatThrownBy(() -> setUp(new InitCommand(), 1, SECRET, "--or-join=" + storage(other)))
          .hasMessageContaining("creates no cluster");
    }
    assertThat(others).noneMatch(Future::isDone);
  }
}
