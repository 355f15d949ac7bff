package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.control.status.Problem.RESTART_NEEDED;
import static org.martlet.control.status.Problem.SETTINGS_DIFFER;
import static org.martlet.control.status.Problem.SETTINGS_REFUSED;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.cli.config.ConfigCommand;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.MartletProcess.Finished;
import org.martlet.e2e.SwiftClient;
import org.martlet.launcher.membership.BackupCommand;

/// `martlet config` on the cluster of the README.
@Tag("remedies")
class SettingsRemediesIT extends RemedyCase {
  private static final String USER =
      """
      [[tempauth.user]]
      account = "shared"
      user = "reader"
      groups = [".admin"]
      """;
  private static final String PASSWORD = "a-password-that-no-disk-may-have";

  private MountedMachine first;
  private MountedMachine second;
  private MountedMachine third;

  @Override
  void setUp() throws IOException {
    first = site.newMachine(1);
    second = site.newMachine(1);
    third = site.newMachine(1);
    first.init();
    second.join(first);
    third.join(first);
    site.apply();
    site.storeFirstObjects();
  }

  private String config(String... arguments) {
    return first.call(new ConfigCommand(), arguments);
  }

  private static int put(MountedMachine at) throws IOException {
    return SwiftClient.login(at.url(), "main:admin", MountedMachine.SECRET)
        .put("/" + Site.BUCKET + "/probe", new byte[1])
        .statusCode();
  }

  private String fileWith(String text) throws IOException {
    return Files.writeString(first.root().resolve("settings.toml"), text).toString();
  }

  @Test
  @Cures({})
  void aSettingReachesMachinesThatRunReturnAndJoin() throws IOException {
    third.stop();

    assertThat(first.paste("martlet config set read_only.read_only true"))
        .contains(
            "read_only.read_only = true  # from the cluster", "No answer from " + third.address())
        .doesNotContain("restart");
    assertThat(List.of(put(first), put(second))).containsOnly(405);

    third.start();
    Waiting.await(
        "the machine that returns",
        () ->
            !config("get", "read_only").contains("No answer")
                && !config("get", "read_only.read_only").contains("default"));
    assertThat(put(third)).isEqualTo(405);
    MountedMachine fourth = site.newMachine(1);
    fourth.join(second);
    assertThat(put(fourth)).isEqualTo(405);

    assertThat(config("unset", "read_only")).contains("read_only.read_only = false  # the default");
    assertThat(List.of(put(first), put(third), put(fourth))).containsOnly(201);
    first.paste("martlet cluster remove " + fourth.address());
    site.apply();
    fourth.stop();
    assertThat(first.home().resolve("rings/layout.json")).content().contains("\"version\" : 1");
  }

  @Test
  @Cures({})
  void aSecretIsInNoOutputAndOnNoDiskButComesBackWithARestore() throws IOException {
    String file = fileWith("\uFEFF" + (USER + "key = '" + PASSWORD + "'\n").replace("\n", "\r\n"));

    assertThat(config("set", "--file", file) + config("list", "--all", "--json"))
        .contains("reader")
        .doesNotContain(PASSWORD);

    SwiftClient.login(second.url(), "shared:reader", PASSWORD).createContainer("theirs");
    Path backup = first.root().resolve("backup");
    first.call(new BackupCommand(), backup.toString());
    third.stop();
    for (MountedMachine machine : List.of(first, second, third)) {
      machine.paste("! grep -r -l %s %s/".formatted(PASSWORD, machine.disk(1).directory()));
      assertThat(machine.server().output()).doesNotContain(PASSWORD);
    }
    MoreFiles.deleteRecursively(third.home());
    third.paste(
        "martlet cluster restore %s --disk %s --home %s"
            .formatted(backup, third.disk(1).directory(), third.home()));
    third.start();
    assertThat(SwiftClient.login(third.url(), "shared:reader", PASSWORD).list("theirs")).isEmpty();
    config("unset", "--all");
  }

  @Test
  @Cures(SETTINGS_REFUSED)
  void aMachineThatLacksTheKeyOfTheSettingsStartsOnlyWhenItIsTold() throws IOException {
    config("set", "read_only.allow_deletes", "true");
    third.stop();
    Path copy = third.etc().resolve("from-cluster.json");
    Files.delete(copy);
    String usual =
        third.edit(
            "cluster.toml",
            text ->
                text.replaceAll("(?m)^sealing_key.*\n", "")
                    .replaceFirst(
                        "(?m)^secret = ", "sealing_key = 'the-key-of-an-older-backup-file'\n$0"));

    assertThat(third.paste("! timeout 60 martlet serve --home " + third.home()))
        .contains("create the empty file " + copy);

    Files.createFile(copy);
    third.start();
    site.await(SETTINGS_REFUSED).says("unset --all");
    config("unset", "--all");
    third.edit("cluster.toml", text -> usual);
    third.restart();
  }

  @Test
  @Cures({})
  void whatIsWrongSpreadsNowhere() throws IOException {
    String before = config("list", "--all");
    Map<List<String>, String> wrong =
        Map.of(
            List.of("read_only.read_only", "yes"), "neither true nor false",
            List.of("read_only.readonly", "true"), "did you mean read_only.read_only?",
            List.of("read_only.read_only.x", "true"), "neither true nor false",
            List.of("listen.bind_port", "1"), "belongs to each machine",
            List.of("cluster.secret_file", "/dev/null"), "belongs to each machine",
            List.of("requests.queue", "9"), "object-server:requests.queue",
            List.of("a b", "1"), "write TABLE.KEY",
            // A variable of every machine would hide it.
            List.of("outbox.retry_max", "soon"), "not a duration",
            List.of("--file", fileWith(USER + "key_file = '/no/such/file'")), "/no/such/file");

    wrong.forEach(
        (words, complaint) -> {
          Finished done = first.attempt(new ConfigCommand(), "set", words.get(0), words.get(1));
          assertThat(done.exitCode()).as(done.output()).isEqualTo(1);
          assertThat(done.output()).contains(complaint);
        });

    assertThat(config("list", "--all")).isEqualTo(before);
  }

  @Test
  @Cures({})
  void anOperatorChangesSettingsByALogInButNamesNoFile() throws IOException {
    String login =
        "ST_KEY=%s martlet config %%s --as main:admin --auth %s/auth/v1.0"
            .formatted(MountedMachine.SECRET, second.url());

    assertThat(first.paste(login.formatted("set client_api.trusted_proxies 10.0.0.0/8")))
        .contains("[\"10.0.0.0/8\"]");
    assertThat(first.paste(login.formatted("list"))).contains("client_api.trusted_proxies");
    String file = fileWith(USER + "key_file = '" + first.etc().resolve("cluster.toml") + "'");
    assertThat(first.paste("! " + login.formatted("set --file " + file)))
        .contains("tempauth.user names a file");
    first.paste(login.formatted("unset client_api.trusted_proxies"));

    config("set", "audit.keep_files", "9");
    for (String words : List.of("set audit.files false", "unset audit", "unset --all")) {
      assertThat(first.paste("! " + login.formatted(words))).contains("no log-in may change it");
    }
    assertThat(config("get", "audit.keep_files")).contains("9");
    config("unset", "--all");
  }

  @Test
  @Cures(SETTINGS_DIFFER)
  void aMachinesOwnValueWinsAndIsNamed() throws IOException {
    String usual =
        second.edit("proxy-server.toml", text -> text + "[read_only]\nread_only = true\n");
    second.reload();
    site.await(SETTINGS_DIFFER).says("read_only.read_only (" + second.address());

    assertThat(config("set", "read_only.read_only", "false"))
        .contains("override", second.address());
    assertThat(put(second)).isEqualTo(405);
    assertThat(site.await(SETTINGS_DIFFER).runCommand())
        .contains("read_only.read_only = true  # from the machine's file, on " + second.address());

    second.edit("proxy-server.toml", text -> usual);
    second.reload();
    config("unset", "--all");
  }

  @Test
  @Cures(RESTART_NEEDED)
  void aKeyThatIsReadAtTheStartWaitsForOne() throws IOException {
    assertThat(config("set", "constraints.max_object_name_length", "5"))
        .contains("A restart is needed");
    site.await(RESTART_NEEDED).says("constraints.max_object_name_length");
    SwiftClient client = site.client();
    assertThat(client.put("/photos/longer", new byte[1]).statusCode()).isEqualTo(201);

    first.restart();
    assertThat(client.put("/photos/longer", new byte[1]).statusCode()).isEqualTo(400);

    assertThat(config("unset", "constraints"))
        .contains("restart " + first.address() + ":" + MountedMachine.STORAGE_PORT + " in turn");
    site.await(RESTART_NEEDED).machine().restart();
  }

  @Test
  @Cures(SETTINGS_REFUSED)
  void aMachineThatCannotUseAValueKeepsItsEarlierOnesAndStarts() throws IOException {
    config("set", "read_only.allow_deletes", "true");
    third.stop();
    Path key = Files.writeString(first.root().resolve("key"), PASSWORD);
    config("set", "--file", fileWith(USER + "key_file = '" + key + "'"));
    Files.delete(key);

    third.start();
    site.await(SETTINGS_REFUSED).says(key.toString(), "tries again by itself");
    third.restart();
    assertThat(put(third)).isEqualTo(201);

    Files.writeString(key, PASSWORD);
    site.awaitHealth();
    SwiftClient.login(third.url(), "shared:reader", PASSWORD);
    config("unset", "--all");
  }
}
