package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.Waiting;

/// Records are on `d0` to `d2`, and bodies of the class `COLD` in 2+1 on `d4` to `d6`. The ring of
/// records also has `d3`, which is dead at first.
@Tag("repair")
class DeadDeviceSweepIT extends NodeCase {
  private static final String LARGE = BODY.repeat(50_000);
  private static final String C = "/AUTH_test/c/";

  DeadDeviceSweepIT() {
    super("");
  }

  @Override
  void adapt() throws Exception {
    Files.writeString(
        root.resolve("cluster.toml"),
        """
        erasure = "2+1"
        [erasure]
        commit_window = "5 s"
        grace = "1 s"
        sweep_interval = "1 s"
        keep_unreferenced = "1 s"
        """,
        StandardOpenOption.APPEND);
    writeRing("object", 1, 4, 0, 1, 2);
    writeRing("object-1", 1, 3, 0, 1, 2);
    writeRing("fragments-1", 1, 7, 4, 5, 6);
    for (String name : List.of("d2", "d4", "d5", "d6")) {
      createDevice(name);
    }
  }

  @Test
  void deletedBodiesGoAtOnceAndRemainsWhenAllDevicesHaveReported() throws Exception {
    store("AUTH_test");
    putCold("kept");
    putCold("deleted");
    snapshot("d0", "d1", "d2");
    putCold("without-record");
    stopAndRestore("d0", "d1", "d2");
    startServers();

    putCold("overwritten");
    assertThat(fragments()).isEqualTo(12);
    send("DELETE", C + "deleted", "");
    send("PUT", C + "overwritten", BODY);
    Waiting.await("the removal of two bodies", () -> fragments() <= 6);
    assertThat(fragments()).isEqualTo(6);

    stopServers();
    createDevice("d3");
    startServers();
    Waiting.await("the removal of the remains", () -> fragments() == 3);
    assertThat(root.resolve("devices/d4/unreferenced")).as("where they have waited").exists();
    assertThat(get(C + "kept")).isEqualTo(LARGE);
  }

  private void putCold(String object) {
    send("PUT", C + object, LARGE, "X-Object-Storage-Class", "COLD");
  }

  private long fragments() {
    return status().at("/erasure/0/fragments").asLong();
  }
}
