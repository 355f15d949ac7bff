package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Census;
import org.martlet.launcher.store.world.World;

/// An upload in one request lasts for long, while one of its primaries is cut off.
@Tag("store")
@Tag("short")
@Isolated
class SlowUploadsIT {
  @ParameterizedTest
  @CsvSource({"23, 3", "25, 2"})
  void onlyPrimariesStoreItAfterADay(int hours, int replicas) throws Exception {
    try (World world = new World()) {
      OpenSite site = new OpenSite(world, "disks=3x2");
      site.play("put name=plain/b");
      site.play("cut machine=3");
      site.play("begin-put name=plain/a");
      world.leap(Duration.ofHours(hours));
      site.play("end-put");
      world.awaitQuiet();
      site.play("heal");

      assertThat(replicas(site)).isEqualTo(replicas);
      site.must(Call.s3("GET", "/plain/a"));
      site.play("repair");
      assertThat(replicas(site)).isEqualTo(3);
    }
  }

  private static long replicas(OpenSite site) throws Exception {
    return new Census(site.site.first())
        .all().stream().filter(line -> line.startsWith("/AUTH_main/plain/a OWN live")).count();
  }
}
