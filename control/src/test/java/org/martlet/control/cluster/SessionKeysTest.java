package org.martlet.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;

class SessionKeysTest {
  private static final String FIRST = "'the first secret of all'";
  private static final String NEXT = "'the secret after that'";

  @TempDir Path etc;

  @Test
  void sessionsEndWithTheirSecretAndStoredSecretsDoNot() throws Exception {
    RingDevice device = RingDevice.of(new DeviceId(0), 1, 1, "127.0.0.1", 1, "d1", 1);
    for (String name : List.of("account", "container", "object")) {
      RingFile.write(
          etc.resolve(name + ".ring.gz"), Ring.of(0, List.of(device), new int[][] {{0}}, 1));
    }
    Cluster cluster = load("secret = " + FIRST);
    byte[] session = cluster.sessionKeys().seal(new byte[1], "", new Random(1));
    byte[] stored = cluster.sealingKeys().seal(new byte[1], "", new Random(2));

    cluster.change(load("secret = " + NEXT + "\nother_secret = " + FIRST).config());
    assertThat(cluster.sessionKeys().open(session, "")).isPresent();

    cluster.change(load("secret = " + NEXT).config());
    assertThat(cluster.sessionKeys().open(session, "")).isEmpty();
    assertThat(cluster.sessionKeys().open(stored, "")).isEmpty();
    assertThat(cluster.sealingKeys().open(stored, "")).isPresent();
  }

  private Cluster load(String secrets) throws Exception {
    String text = "[cluster]\nhash_suffix = 's'\nring_directory = '.'\ndigest_key = %s\n%s\n";
    return Cluster.load(
        Files.writeString(etc.resolve("cluster.toml"), text.formatted(FIRST, secrets)));
  }
}
