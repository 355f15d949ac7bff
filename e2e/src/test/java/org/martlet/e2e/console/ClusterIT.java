package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.ring.RingFile;
import org.martlet.e2e.FreePorts;
import org.martlet.e2e.LocalMirror;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.Tenant;
import org.openqa.selenium.Keys;

/// What operators see and do at the console.
@Tag("browser")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterIT extends UpCase {
  private static final String PURPOSES =
      """
      return [...document.querySelectorAll('.purpose')]
        .map(one => `${one.parentNode.querySelector('b').innerText}: ${one.innerText}`).join('\\n')""";

  @Test
  void operatorsSeeHowTheClusterIs() {
    browser.press("Sign out");
    browser.press("Open as admin:admin");
    browser.press("Cluster");
    browser.awaitText("Every object has three replicas online.");
    browser.await("/Since (today|yesterday), /.test(document.body.innerText)");
    browser.picture("cluster");
    assertThat(browser.barriers()).isEmpty();
  }

  @Test
  void operatorsSeeWhetherAllIsWellByTheKeyboardAlone() {
    press("Sign out");
    browser.awaitText("Try it");
    press("Open as admin:admin");
    browser.awaitText("New bucket");
    press("Cluster");
    browser.awaitText("Every object has three replicas online.");
    // The next user is not allowed there.
    press("Sign out");
    browser.awaitText("Try it");
    awaitFocus("Open as test:tester");
    browser.keys(Keys.ENTER);
    browser.awaitText("New bucket");
  }

  @Test
  void whoSignsInNextDoesNotBeginWhereAnOperatorWas() {
    browser.press("Sign out");
    browser.press("Open as admin:admin");
    browser.press("Cluster");
    browser.awaitText("Every object has three replicas online.");
    browser.press("Sign out");
    browser.press("Open as test:tester");
    browser.awaitText("New bucket");
    // Nor does a bookmark of the cluster lead to a container of that name.
    browser.go(url + "#/cluster/rings");
    browser.awaitText("New bucket");
  }

  /// The shared cluster names its endpoint by `client_url`, and this one does not.
  @Test
  void theLinesForProgramsLeadToTheHostThatTheBrowserHasReached() {
    browser.press("Connect");
    assertThat(Pasted.line(browser, "AWS_ENDPOINT_URL")).contains("=" + cluster.url());
  }

  @Test
  void operatorsWatchAndBreakAMirror() {
    try (var s3 = new Tenant(cluster.url(), "test").s3()) {
      LocalMirror.create(s3, "mirrored");
    }
    browser.press("Sign out");
    browser.press("Open as admin:admin");
    browser.press("Cluster");
    browser.press("Mirrors");
    browser.await("/mirrored-copy.*\\s(today|yesterday), \\d/s.test(document.body.innerText)");
    browser.press("Break test/mirrored to mirrored-copy");
    browser.press("Break");
    browser.awaitText("broken");
    browser.picture("mirrors");
    assertThat(browser.barriers()).isEmpty();
    try (var s3 = new Tenant(cluster.url(), "test").s3()) {
      s3.deleteBucketReplication(delete -> delete.bucket("mirrored"));
    }
  }

  @Test
  void operatorsPauseAServiceAndSetARate() {
    browser.press("Sign out");
    browser.press("Open as admin:admin");
    browser.press("Cluster");
    browser.press("Jobs");
    browser.press("Pause lifecycle");
    browser.awaitText("Paused until you resume it, also across restarts.");
    browser.press("Rate scrubbing");
    browser.type("dialog input", Keys.chord(Keys.CONTROL, "a"), "160", Keys.ENTER);
    browser.awaitText("160 MiB");
    assertThat(browser.run(PURPOSES))
        .asString()
        .contains("sweeper: Frees the fragments", "repair: Repairs replicas");
    assertThat(browser.run(PURPOSES).toString().lines())
        .hasSizeGreaterThan(10)
        .allMatch(line -> line.endsWith("."), "says what it does");
    browser.picture("jobs");
    assertThat(browser.barriers()).isEmpty();
    browser.press("Resume lifecycle");
    browser.awaitNoText("Paused until");
  }

  /// The last test, because the disk loses its data.
  @Test
  @Order(Integer.MAX_VALUE)
  void aMissingDiskIsOneProblemWithOneRemedy() throws IOException {
    Files.delete(cluster.home().resolve("devices/d2/device.json"));
    browser.press("Sign out");
    browser.press("Open as admin:admin");
    browser.press("Cluster");
    browser.await(
        "[...document.querySelectorAll('.wrongs > li:not(:has(.level.note))')]"
            + ".map(one => one.innerText.includes('Replace this disk')).join() === 'true'");
    browser.awaitText("all replicas of 1 disk that is out of service");
    browser.picture("cluster-dead-disk");
    assertThat(browser.barriers()).isEmpty();
    Keyboard keyboard = new Keyboard(browser, "body");
    keyboard.press("Rings");
    browser.awaitText("The rings give data to 1 disk that is out of service.");
    keyboard.press("Files");
    keyboard.press("1 critical");
    keyboard.press("Replace this disk");
    browser.awaitText("at the speed of one machine");
    Pasted.run(
        "export TMPDIR='" + files + "'\n" + Pasted.block(browser, "martlet disk replace d2"));
    browser.awaitNoText("This page goes on when");
    assertThat(cluster.home().resolve("devices/d2/device.json")).exists();
  }

  @Test
  void operatorsSeeWhichDisksHaveAnObject() throws IOException {
    client.createContainer("where");
    client.put("/where/%3Cb%3E%20%3F", new byte[10]);
    browser.press("Sign out");
    browser.press("Open as admin:admin");
    browser.go(url + "#/cluster/where?p=/AUTH_test/where/%3Cb%3E%20%3F");
    browser.awaitText("All 3 replicas are in place and sound.");
    browser.picture("where");
    assertThat(browser.barriers()).isEmpty();
    browser.type("input[name=path]", "x", Keys.ENTER);
    browser.awaitText("There is no such object.");
    browser.press("Health");
    browser.awaitText("4 disks");
  }

  /// People type before the browser has drawn the page.
  @Test
  void whatIsTypedAtOnceStays() {
    browser.press("Sign out");
    browser.press("Open as admin:admin");
    browser.press("Cluster");
    browser.awaitText("Find an object");
    for (String page : List.of("log", "where")) {
      Object typed =
          browser.await(
              """
              new Promise(done => {
                addEventListener('hashchange', () => {
                  const field = document.querySelector('.ask input');
                  field.value = 'typed';
                  field.dispatchEvent(new Event('input', { bubbles: true }));
                  // After the next frame, and what the page does then.
                  requestAnimationFrame(() => setTimeout(() => done(field.value || 'nothing')));
                }, { once: true });
                location.hash = '#/cluster/' + arguments[0];
              })""",
              page);
      assertThat(typed).as(page).isEqualTo("typed");
    }
  }

  @Test
  void operatorsSetHowMuchAServerLogs() {
    browser.press("Sign out");
    browser.press("Open as admin:admin");
    browser.go(url + "#/cluster/log");
    browser.awaitText("How much the servers log");
    // The list of events moves what is below it.
    browser.awaitNoText("Asking all servers");
    browser.press("How much the servers log");
    browser.awaitText("ROOT");
    browser.type("input[name=logger]", "a.test.Logger", Keys.ENTER);
    browser.await(
        "[...document.querySelectorAll('.levels dd')].some(one => one.innerText === 'a.test.Logger'"
            + " && one.previousSibling.innerText === 'debug')");
    browser.picture("log-levels");
    assertThat(browser.barriers()).isEmpty();
    browser.size(360, 780);
    browser.await("document.documentElement.scrollWidth <= document.documentElement.clientWidth");
    browser.picture("log-levels-phone");
    browser.size(1440, 900);
  }

  @Test
  void operatorsResumeReplication() {
    String martlet = MartletProcess.home().resolve("martlet").toString();
    String file = cluster.home().resolve("etc/cluster.toml").toString();
    assertThat(
            MartletProcess.run(List.of(martlet, "repair", "--cluster", file, "pause"), null)
                .exitCode())
        .isZero();
    browser.press("Sign out");
    browser.press("Open as admin:admin");
    browser.go(url + "#/cluster/");
    browser.keepNotes();
    browser.press("Resume repair");
    browser.awaitText("Repair goes on.");
    browser.awaitNoText("Resume repair");
  }

  /// At the console of a second proxy, whose machine has a newer ring than all others.
  @Test
  void operatorsGiveANewRingToAllServers(@TempDir Path rings) throws Exception {
    Path theirs = cluster.home().resolve("rings");
    for (String name : List.of("account.ring.gz", "container.ring.gz", "object.ring.gz")) {
      Files.copy(theirs.resolve(name), rings.resolve(name));
    }
    String builder = rings.resolve("container.builder").toString();
    Files.copy(theirs.resolve("container.builder"), Path.of(builder));
    ringBuilder(builder, "set_weight", "d0", "99");
    ringBuilder(builder, "write_ring");
    long version = RingFile.read(rings.resolve("container.ring.gz")).version();
    List<String> ports = FreePorts.find(2).stream().map(String::valueOf).toList();
    Map<String, String> variables =
        Map.of(
            "MARTLET_CLUSTER__CLUSTER__RING_DIRECTORY", rings.toString(),
            "MARTLET_PROXY_SERVER__LISTEN__BIND_PORT", ports.get(0),
            "MARTLET_PROXY_SERVER__CONSOLE__BIND_PORT", ports.get(1));
    String file = cluster.home().resolve("etc/proxy-server.toml").toString();
    browser.press("Sign out");
    browser.press("Open as admin:admin");
    browser.awaitText("New bucket");
    try (MartletProcess proxy = MartletProcess.start(variables, "proxy-server", file)) {
      proxy.await(Pattern.compile("ServerCommand ready"));
      browser.go("http://127.0.0.1:" + ports.get(1) + "/#/cluster/");
      browser.awaitText("martlet ring push");
      browser.picture("rings-push");
      assertThat(browser.barriers()).isEmpty();
      browser.keepNotes();
      browser.press("Push the rings");
      browser.awaitText("All servers have the rings now.");
      browser.awaitNoText("martlet ring push");
      browser.go(url);
    }
    assertThat(RingFile.read(theirs.resolve("container.ring.gz")).version()).isEqualTo(version);
  }

  private static void ringBuilder(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(MartletProcess.home().resolve("martlet").toString(), "ring-builder"));
    command.addAll(List.of(arguments));
    MartletProcess.Finished finished = MartletProcess.run(command, null);
    assertThat(finished.exitCode()).as(finished.output()).isZero();
  }

  @Test
  void withoutTheBuilderOperatorsSeeTheCommands() throws IOException {
    Path builder = cluster.home().resolve("rings/object.builder");
    Path away = Files.move(builder, builder.resolveSibling("away"));
    try {
      browser.press("Sign out");
      browser.press("Open as admin:admin");
      browser.go(url + "#/cluster/rings?p=object");
      browser.type("input[type=number]", Keys.chord(Keys.CONTROL, "a"), "50");
      browser.press("Show what would move");
      browser.awaitText("there is no builder file");
      browser.awaitText("set_weight --yes r1z");
      browser.awaitText("martlet ring push object.ring.gz");
      browser.picture("rings");
      assertThat(browser.barriers()).isEmpty();
      browser.size(500, 780);
      browser.await("document.documentElement.scrollWidth <= document.documentElement.clientWidth");
      assertThat(browser.barriers()).isEmpty();
      browser.type("input[type=number]", Keys.chord(Keys.CONTROL, "a"), "60");
      browser.awaitNoText("martlet ring push");
    } finally {
      browser.size(1440, 900);
      Files.move(away, builder);
    }
  }
}
