package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectPath;

/// Losses that no store can prevent. `docs/durability.md` lists them.
@Tag("repair")
class InherentLimitsIT extends NodeCase {
  InherentLimitsIT() {
    super("");
  }

  /// Disks that have confirmed a sync in vain look the same after a power cut.
  @Test
  void ifAllDisksGoBackTogetherSoDoesTheData() throws Exception {
    ObjectPath object = store("AUTH_test").path();
    snapshot("d0", "d1");
    send("PUT", object, "acknowledged");

    stopAndRestore("d0", "d1");
    startServers();

    assertThat(get(object)).isEqualTo(BODY);
  }

  @Test
  void anObjectIsLostWithTheFilesOfAllItsReplicas() throws Exception {
    ObjectPath object = store("AUTH_test").path();

    stopServers();
    for (String device : List.of("d0", "d1")) {
      MoreFiles.deleteRecursively(root.resolve("devices").resolve(device));
      createDevice(device);
    }
    startServers();

    assertThat(request("GET", "/v1" + object, "").statusCode()).isIn(404, 503);
  }
}
