package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.machine.UpMachine;

/// The only disk of a server loses its power right after some PUTs, whose rows are not synced yet.
@Tag("engine")
class ListingPowerCutIT {
  @TempDir Path work;

  @Test
  void theFirstListingAfterAPowerCutHasEveryAcknowledgedObject() throws Exception {
    Ext4Image.missing().ifPresent(why -> Assumptions.abort("not run: " + why));
    try (Ext4Image image =
            Ext4Image.create(work.resolve("disk.img"), work.resolve("disk"), 1L << 30, "defaults");
        UpMachine cluster =
            UpMachine.up(image.mountPoint().resolve("up"), "--devices", "1", "--replicas", "1")) {
      cluster.client().createContainer("c");
      // The files that up has made are not what is tried here.
      MartletProcess.run(List.of("sync", "--file-system", image.mountPoint().toString()), work);
      List<String> stored = new ArrayList<>();
      for (int i = 0; i < 200; i++) {
        assertThat(cluster.client().put("/c/" + i, new byte[10]).statusCode()).isEqualTo(201);
        stored.add("" + i);
      }
      image.cutPower();
      cluster.kill();
      image.unmount();
      image.mount();
      cluster.start();

      assertThat(cluster.client().list("c")).containsExactlyInAnyOrderElementsOf(stored);
      cluster.stop();
      assertThat(Files.readString(cluster.home().resolve("logs/martlet.log")))
          .contains("listings take their last rows from the objects' log")
          .doesNotContain("may lack their last rows");
    }
  }
}
