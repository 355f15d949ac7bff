package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.cli.encryption.EncryptionCommand;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SwiftClient;
import org.martlet.launcher.membership.BackupCommand;
import org.martlet.launcher.membership.ChangeAuthorityCommand;
import org.martlet.launcher.membership.ChangeSecretCommand;
import org.martlet.launcher.membership.InviteCommand;

/// The commands that replace the secrets of the README's cluster, while clients use all machines.
@Tag("remedies")
class RotationIT extends RemedyCase {
  private final List<MountedMachine> machines = new ArrayList<>();

  @Override
  void setUp() throws IOException {
    machines.clear();
    for (int i = 0; i < 3; i++) {
      machines.add(site.newMachine(1));
    }
    first().init();
    machines.get(1).join(first());
    machines.get(2).join(first());
    site.apply();
    site.storeFirstObjects();
  }

  private MountedMachine first() {
    return machines.getFirst();
  }

  private static SwiftClient logIn(MountedMachine at) {
    return SwiftClient.login(at.url(), "main:admin", MountedMachine.SECRET);
  }

  private static String read(MountedMachine machine, String file) {
    try {
      return Files.readString(machine.home().resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String secretOf(MountedMachine machine) {
    return read(machine, "etc/cluster.toml").replaceFirst("(?s).*\nsecret = \"([^\"]*).*", "$1");
  }

  private interface Work {
    void run() throws Exception;
  }

  /// Clients write and read at every machine, without retries.
  private void underLoad(Supplier<List<SwiftClient>> clients, Work work) throws Exception {
    AtomicBoolean goesOn = new AtomicBoolean(true);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Integer>> loads = new ArrayList<>();
      for (int number = 0; number < 12; number++) {
        int own = number;
        loads.add(threads.submit(() -> load(() -> clients.get().get(own % 3), own, goesOn)));
      }
      try {
        work.run();
      } finally {
        goesOn.set(false);
      }
      for (Future<Integer> load : loads) {
        assertThat(load.get()).as("rounds of a client").isGreaterThan(5);
      }
    }
  }

  private static int load(Supplier<SwiftClient> client, int number, AtomicBoolean goesOn)
      throws IOException {
    Random random = new Random(number);
    int rounds = 0;
    for (; goesOn.get(); rounds++) {
      byte[] body = new byte[rounds % 8 == 0 ? 300_000 : 100];
      random.nextBytes(body);
      String name = "/" + Site.BUCKET + "/load-" + number;
      assertThat(client.get().put(name, body).statusCode()).isEqualTo(201);
      assertThat(client.get().get(name).body()).isEqualTo(body);
    }
    return rounds;
  }

  private List<SwiftClient> logInEverywhere() {
    return machines.stream().map(RotationIT::logIn).toList();
  }

  @Test
  @Cures({})
  void theSecretChangesAndTheOldOneEndsWithoutAFailedRequest() throws Exception {
    String old = secretOf(first());
    Path leaked = first().etc().resolve("leaked");
    Files.writeString(leaked, read(first(), "etc/cluster.toml"));
    AtomicReference<List<SwiftClient>> clients = new AtomicReference<>(logInEverywhere());
    String backUp = "martlet cluster backup " + first().root().resolve("after-the-change");
    SwiftClient early = clients.get().getFirst();
    first().paste("martlet config set read_only.allow_deletes true");

    underLoad(
        clients::get,
        () -> {
          // The period must outlast the end of the command and three log-ins on a busy machine.
          first().paste("martlet cluster change-secret --keep-old 1min --sealing-key");
          assertThat(early.head("/photos").statusCode()).isEqualTo(204);
          clients.set(logInEverywhere());
          first().paste(backUp);
          for (MountedMachine machine : machines) {
            Waiting.await(
                "the end of the old secret",
                () -> machine.server().output().contains("no longer accepted"));
          }
          // Links check their proof once a second.
          Waiting.pause(Duration.ofSeconds(3));
        });

    assertThat(early.head("/photos").statusCode()).isEqualTo(401);
    first().paste(backUp);
    assertThat(machines.stream().map(RotationIT::secretOf).distinct())
        .hasSize(1)
        .doesNotContain(old);
    assertThat(machines)
        .noneMatch(machine -> read(machine, "etc/cluster.toml").contains("other_secret"));
    assertThat(first().paste("! martlet secret --cluster " + leaked))
        .contains("does not accept secret");
    machines.forEach(
        machine -> assertThat(machine.server().output()).doesNotContain(secretOf(machine)));
    // The settings no longer need the old sealing key.
    MountedMachine second = machines.get(1);
    String usual = second.edit("cluster.toml", text -> text.replaceAll("other_sealing_key.*", ""));
    second.restart();
    assertThat(first().paste("martlet config get read_only.allow_deletes")).contains("true");
    second.edit("cluster.toml", text -> usual);
    second.restart();
    site.logInAgain();
  }

  @Test
  @Cures({})
  void nothingChangesWhileAMachineIsDownAndAnInterruptedChangeIsCompleted() throws Exception {
    MountedMachine last = machines.getLast();
    String before = read(first(), "etc/cluster.toml");
    last.stop();
    for (Object command : List.of(new ChangeSecretCommand(), new ChangeAuthorityCommand())) {
      assertThat(first().attempt(command).output()).contains(last.address(), "Nothing was changed");
    }
    assertThat(read(first(), "etc/cluster.toml")).isEqualTo(before);
    last.start();

    // The last machine has taken the second step, and the others have not.
    String old = secretOf(first());
    String next = "the-secret-of-an-interrupted-change";
    for (MountedMachine machine : machines) {
      String lines =
          machine == last
              ? "secret = \"%s\"\nother_secret = \"%s\"  # the previous one".formatted(next, old)
              : "secret = \"%s\"\nother_secret = \"%s\"  # the next one".formatted(old, next);
      machine.edit(
          "cluster.toml",
          text ->
              text.replaceAll("(?m)^other_secret.*\n", "").replaceFirst("(?m)^secret = .*", lines));
      machine.restart();
    }

    assertThat(first().call(new ChangeSecretCommand())).contains("interrupted", "After a leak");

    assertThat(machines).map(RotationIT::secretOf).containsOnly(next);
    assertThat(machines)
        .allMatch(
            machine ->
                read(machine, "etc/cluster.toml").contains(old + "\"  # the previous one, until"));
    site.logInAgain();
  }

  @Test
  @Cures({})
  void changesThatRunAtOnceLeaveOneSecretAndOneAuthority() throws Exception {
    Path old = Files.copy(first().home().resolve("tls/ca.pem"), first().root().resolve("one.pem"));
    for (String change : List.of("change-secret", "change-ca")) {
      String all =
          machines.stream()
              .map(one -> "martlet cluster %s --home %s &\n".formatted(change, one.home()))
              .collect(Collectors.joining());
      first().paste(all + "wait");

      for (SwiftClient client : logInEverywhere()) {
        assertThat(client.head("/photos").statusCode()).isEqualTo(204);
      }
      first().paste("martlet cluster " + change);
    }

    assertThat(machines.stream().map(RotationIT::secretOf).distinct()).hasSize(1);
    assertThat(machines.stream().map(one -> read(one, "tls/ca.pem")).distinct()).hasSize(1);
    assertThat(read(first(), "tls/ca.pem")).doesNotContain(Files.readString(old));
    site.logInAgain();
  }

  @Test
  @Cures({})
  void anInterruptedChangeOfTheAuthorityIsCompletedWithoutAThirdOne() throws Exception {
    String old = read(first(), "tls/ca.pem");
    first().paste("martlet cluster change-ca");
    String key = read(first(), "tls/ca.key");
    String trusted = read(first(), "tls/ca.pem");
    // It has not been told to end the old one.
    Files.writeString(machines.getLast().home().resolve("tls/ca.pem"), old + trusted);

    assertThat(first().paste("martlet cluster change-ca")).contains("interrupted", "After a leak");

    assertThat(machines).map(one -> read(one, "tls/ca.key")).containsOnly(key);
    assertThat(machines).map(one -> read(one, "tls/ca.pem")).containsOnly(trusted);
  }

  @Test
  @Cures({})
  void theAuthorityChangesAndClientsOfTheOldOneKeepWorking() throws Exception {
    Path old = Files.copy(first().home().resolve("tls/ca.pem"), first().root().resolve("old.pem"));
    String oldKey = read(first(), "tls/ca.key");
    String oldCertificate = read(machines.getLast(), "tls/server.pem");
    String oldToken =
        first()
            .call(new InviteCommand())
            .replaceFirst("(?s).*(martlet cluster join \\S+ \\S+).*", "$1");
    List<SwiftClient> clients = logInEverywhere();

    underLoad(() -> clients, () -> machines.get(1).paste("martlet cluster change-ca"));

    assertThat(machines.stream().map(one -> read(one, "tls/ca.key")).distinct())
        .hasSize(1)
        .doesNotContain(oldKey);
    assertThat(read(first(), "tls/ca.pem")).doesNotContain(Files.readString(old));
    MountedMachine fourth = site.newMachine(1);
    assertThat(
            fourth.paste(
                "! %s --disk %s --home %s --address %s"
                    .formatted(
                        oldToken, fourth.disk(1).directory(), fourth.home(), fourth.address())))
        .contains("another cluster than the token");
    fourth.join(first());
    machines.getLast().restart();
    for (MountedMachine machine : List.of(first(), machines.getLast(), fourth)) {
      for (Path trusted : List.of(old, first().home().resolve("tls/ca.pem"))) {
        first()
            .paste(
                "curl -fsS --cacert %s %s/healthcheck"
                    .formatted(trusted, machine.url().replace("http:", "https:")));
      }
    }
    assertThat(read(machines.getLast(), "tls/server.pem")).isNotEqualTo(oldCertificate);
    first().paste("martlet cluster remove " + fourth.address());
    site.apply();
    fourth.stop();
  }

  @Test
  @Cures({})
  void oneBackupHasTheScopeKeysAndKeepsThemWhileNoServerTellsThem() throws Exception {
    first().paste("martlet config set encryption.objects all");
    machines.forEach(MountedMachine::restart);
    assertThat(site.client().put("/photos/sealed", new byte[9]).statusCode()).isEqualTo(201);
    Path file = first().root().resolve("backup");

    assertThat(first().call(new BackupCommand(), file.toString()))
        .contains("scope keys of encrypted objects (1)");
    String saved = Files.readString(file);
    assertThat(first().call(new EncryptionCommand(), "restore", file.toString()))
        .contains("0 scope keys of 1");

    machines.forEach(MountedMachine::stop);
    assertThat(first().attempt(new BackupCommand(), file.toString()).output())
        .contains("may lack scope keys");
    assertThat(file).hasContent(saved);
    machines.forEach(MountedMachine::start);
  }
}
