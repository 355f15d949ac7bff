package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import java.nio.file.Files;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.martlet.background.backend.Place;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.InventoryAttributes;
import org.martlet.common.runtime.Waiting;

/// The storage node has the proxy's key managers.
class NodeWithKeysIT extends NodeCase {
  NodeWithKeysIT() {
    super("encryption.from = 'proxy-server.toml'");
  }

  @Test
  void aReportIsEncryptedAndHasTrueEtags() throws Exception {
    store("AUTH_reported");
    set(
        "AUTH_reported",
        InventoryAttributes.of("i"),
        "id=i&on=true&bucket=c&weekly=false&versions=false&fields=ETag&by=a%3Ab");
    Waiting.await("a report", () -> get("/AUTH_reported/c").contains("manifest.json"));
    String name =
        get("/AUTH_reported/c")
            .lines()
            .filter(line -> line.endsWith(".gz"))
            .findFirst()
            .orElseThrow();
    ObjectPath list = ObjectPath.object("AUTH_reported", "c", name);
    assertThat(head(devices.place(list, 0)).attributes().get(Attributes.CRYPTO)).isNotNull();
    try (var csv = new GZIPInputStream(download(list))) {
      assertThat(csv).asString(UTF_8).contains(MD5);
    }
  }

  @Test
  void keysAreFoundAfterTheLossOfAllListings() throws Exception {
    Place object = store("AUTH_unlisted");
    loseListings();
    assertThat(request("GET", "/api/v1/encryption/check", "").body())
        .contains("AUTH_unlisted")
        .doesNotContain("problem");

    loseListings();
    send("PUT", "/AUTH_unlisted/c", "");
    assertThat(get(object.path())).isEqualTo(BODY);
  }

  private void loseListings() throws Exception {
    stopServers();
    for (String device : List.of("d0", "d1")) {
      MoreFiles.deleteRecursively(root.resolve("devices/" + device + "/listings"));
      // Without a trace, as under earlier releases, so that nothing rebuilds them.
      for (String trace : List.of("settings.log", "container.last-pass")) {
        Files.deleteIfExists(root.resolve("devices/" + device + "/" + trace));
      }
    }
    startServers();
  }
}
