package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.common.runtime.Waiting;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.World;

/// How many requests a proxy with one disk sends for the operations that test suites repeat most.
/// Leases and services add some more each second, so the cheapest of a few rounds counts.
@Tag("store")
@Tag("short")
@Isolated
class InnerRequestsIT {
  private static final int ROUNDS = 6;

  private final World world = new World();
  private final OpenSite site = new OpenSite(world, "disks=1x1");

  /// Without any stored user, each request would look for their container.
  InnerRequestsIT() throws IOException {
    site.must(Call.admin("POST", "/users").document("{'user': 'main:ann'}"));
  }

  @AfterEach
  void close() throws IOException {
    Optional<String> defect = world.log.defect();
    world.close();
    assertThat(defect).isEmpty();
  }

  private long count(Runnable work) {
    world.awaitQuiet();
    long before = world.network.requests();
    work.run();
    world.awaitQuiet();
    return world.network.requests() - before;
  }

  private void upload(String path) {
    site.upload(path, Map.of(), Map.of(), new byte[4096]);
  }

  @Test
  void bucketsAndSmallUploadsStayWithinTheirBudgets() {
    long creation = Long.MAX_VALUE;
    long firstUpload = Long.MAX_VALUE;
    long laterUpload = Long.MAX_VALUE;
    long deletion = Long.MAX_VALUE;
    for (int round = 0; round < ROUNDS; round++) {
      String used = "/used-" + round;
      creation = Math.min(creation, count(() -> site.must(Call.s3("PUT", used))));
      site.must(Call.s3("HEAD", used));
      firstUpload = Math.min(firstUpload, count(() -> upload(used + "/a")));
      laterUpload = Math.min(laterUpload, count(() -> upload(used + "/b")));
      String empty = "/empty-" + round;
      site.must(Call.s3("PUT", empty));
      site.must(Call.s3("HEAD", empty));
      deletion = Math.min(deletion, count(() -> site.must(Call.s3("DELETE", empty))));
    }
    assertThat(creation).as("CreateBucket").isLessThanOrEqualTo(8);
    assertThat(deletion).as("DeleteBucket").isLessThanOrEqualTo(12);
    assertThat(firstUpload).as("a bucket's first upload of one part").isLessThanOrEqualTo(26);
    assertThat(laterUpload).as("a later one").isLessThanOrEqualTo(18);
  }

  /// The servers' reports wait for their next pass, so the proxy's row must be enough.
  @Test
  void theListOfBucketsIsCurrentWithoutAnyReport() {
    site.must(Call.s3("PUT", "/files"));
    assertThat(site.must(Call.s3("GET", "/")).text()).contains("<Name>files</Name>");
    site.must(Call.s3("PUT", "/files/a").document("12345"));
    Waiting.await("the report of the object", () -> bytesOfAccount().equals(Optional.of("5")));

    site.must(Call.s3("DELETE", "/files/a"));
    site.must(Call.s3("DELETE", "/files"));

    assertThat(site.must(Call.s3("GET", "/")).text()).doesNotContain("<Name>files</Name>");
    assertThat(bytesOfAccount()).contains("0");
  }

  private Optional<String> bytesOfAccount() {
    return site.must(Call.swift("HEAD", "").with("X-Newest", "true"))
        .header("x-account-bytes-used");
  }
}
