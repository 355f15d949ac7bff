package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.background.backend.Place;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.Waiting;
import tools.jackson.databind.JsonNode;

/// The index of `d1` does not open until the test lets it: one of its files is a named pipe.
@Tag("operations")
class SlowDiskIT extends NodeCase {
  SlowDiskIT() {
    super("");
  }

  /// With one replica, the key of a bucket may be on the slow disk.
  @Override
  void adapt() throws Exception {
    Path proxy = root.resolve("proxy-server.toml");
    Files.writeString(proxy, Files.readString(proxy).replace("objects = \"all\"", ""));
  }

  private ObjectPath objectOn(String device) throws Exception {
    for (int n = 0; ; n++) {
      Place place = devices.place(ObjectPath.object("AUTH_test", "c", "o" + n), 0);
      if (place.primaries().getFirst().device().equals(device)) {
        return place.path();
      }
    }
  }

  @Test
  void aDiskThatOpensSlowlyKeepsNoOtherAwayAndServesWhenItIsReady() throws Exception {
    send("PUT", "/AUTH_test/c", "");
    send("PUT", objectOn("d0"), "fast");
    send("PUT", objectOn("d1"), "slow");
    stopServers();
    Path current = root.resolve("devices/d1/index/CURRENT");
    Path aside = Files.move(current, root.resolve("CURRENT"));
    assertThat(new ProcessBuilder("mkfifo", current.toString()).start().waitFor()).isZero();

    startServers();

    assertThat(request("GET", "/ready", "").body()).startsWith("ready");
    assertThat(get(objectOn("d0"))).isEqualTo("fast");
    assertThat(get("/AUTH_test/c").lines()).hasSize(2);
    assertThat(request("GET", "/v1" + objectOn("d1"), "").statusCode()).isEqualTo(503);
    JsonNode status = status();
    assertThat(status.path("devices").valueStream().map(one -> one.path("state").asString()))
        .containsExactly("online", "opening");
    assertThat(status.path("warnings").toString())
        .contains("it does not serve yet; its server is opening its index");

    try (OutputStream pipe = Files.newOutputStream(current)) {
      Files.move(aside, current, StandardCopyOption.ATOMIC_MOVE);
      pipe.write(Files.readAllBytes(current));
    }
    String slow = "/v1" + objectOn("d1");
    Waiting.await("d1", () -> request("GET", slow, "").body().equals("slow"));
  }
}
