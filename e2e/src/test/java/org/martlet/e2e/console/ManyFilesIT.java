package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.Forwarder;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SwiftClient;

/// A folder with many files is dropped on the page, and the cluster is killed meanwhile. With
/// `-Dconsole.files=10000`, it is as large as people's folders can be.
@Tag("browser")
class ManyFilesIT extends UpCase {
  private static final int FILES = Integer.getInteger("console.files", 500);
  private static final int FOLDERS = 4;
  private static final Duration LONG = Duration.ofMinutes(10 + FILES / 500);

  @Test
  void allArriveAndNoneTwiceAlthoughTheServersAreKilled(@TempDir Path directory) throws Exception {
    Set<String> names = new TreeSet<>();
    for (int i = 0; i < FILES; i++) {
      String name = "drop/%d/%05d.txt".formatted(i % FOLDERS, i);
      Files.createDirectories(directory.resolve(name).getParent());
      Files.writeString(directory.resolve(name), "file " + i);
      names.add(name);
    }
    client.createContainer("many");
    client.post("/many", "X-Versions-Enabled", "true");
    try (Forwarder forwarder = new Forwarder(URI.create(url).getPort())) {
      browser.go("http://127.0.0.1:" + forwarder.port() + "/#/files/many/");
      browser.awaitText("Drop files or folders here");
      browser.drop(directory.resolve("drop"));
      browser.awaitFor(
          LONG,
          "Number(/(\\d[\\d,]*) of [\\d,]+ done/.exec(document.querySelector('.dock')?.innerText)?.[1]"
              + ".replace(',', '')) > arguments[0]",
          FILES / 4);
      cluster.kill();
      forwarder.to(0); // Another server may get the port.
      browser.awaitText("The server does not answer.");
      browser.picture("interrupted");
      cluster.start();
      awaitReplication();
      forwarder.to(URI.create(console()).getPort());
      browser.awaitFor(
          LONG, "document.body.innerText.includes(arguments[0])", "files arrived and verified");
      browser.picture("arrived");
      // The browser tells of each request that failed, which is what this is about.
      assertThat(browser.complaints()).allMatch(line -> line.contains("Failed to load resource"));
      SwiftClient after = cluster.client();
      assertThat(after.list("many")).containsExactlyInAnyOrderElementsOf(names);
      for (int i = 0; i < FOLDERS; i++) {
        String prefix = "drop/" + i + "/";
        assertThat(versions(after, "many", prefix)).isEqualTo((long) FILES / FOLDERS);
      }
      browser.go(console()); // Signing out may need a new connection.
    }
  }

  /// No read sees an upload that the kill has left on one device, until replication spreads it.
  private void awaitReplication() {
    String martlet = MartletProcess.home().resolve("martlet").toString();
    String file = cluster.home().resolve("etc/cluster.toml").toString();
    MartletProcess.Finished waited =
        MartletProcess.run(
            List.of(martlet, "ring", "wait", "--cluster", file, "--timeout", "120"), null);
    assertThat(waited.exitCode()).as(waited.output()).isZero();
  }
}
