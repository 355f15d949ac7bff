package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.common.http.Request;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.runtime.Waiting;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.World;

/// How many requests a proxy with one disk sends for the operations that test suites repeat most.
/// In a slow round, the lease of the bucket is renewed, so the cheapest of a few rounds counts.
@Tag("store")
@Tag("short")
@Isolated
class InnerRequestsIT {
  private static final int ROUNDS = 6;

  private final World world = new World();
  private final OpenSite site = new OpenSite(world, "disks=1x1");

  InnerRequestsIT() throws IOException {}

  @AfterEach
  void close() throws IOException {
    Optional<String> defect = world.log.defect();
    world.close();
    assertThat(defect).isEmpty();
  }

  private long count(String bucket, Runnable work) {
    AtomicLong count = new AtomicLong();
    world.awaitQuiet();
    world.network.listen(request -> count.addAndGet(isRegular(request, bucket) ? 0 : 1));
    work.run();
    world.awaitQuiet();
    return count.get();
  }

  /// Reports and the leases of accounts and users come with time, whatever clients do.
  private static boolean isRegular(Request request, String bucket) {
    return request.method().equals("UPDATE")
        || (request.method().equals("HEAD")
            && request.headers().contains(BackendHeaders.LEASE_HOLDER)
            && !request.target().contains(bucket));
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
      creation = Math.min(creation, count(used, () -> site.must(Call.s3("PUT", used))));
      site.must(Call.s3("HEAD", used));
      firstUpload = Math.min(firstUpload, count(used, () -> upload(used + "/a")));
      laterUpload = Math.min(laterUpload, count(used, () -> upload(used + "/b")));
      String empty = "/empty-" + round;
      site.must(Call.s3("PUT", empty));
      site.must(Call.s3("HEAD", empty));
      deletion = Math.min(deletion, count(empty, () -> site.must(Call.s3("DELETE", empty))));
    }
    assertThat(creation).as("CreateBucket").isLessThanOrEqualTo(8);
    assertThat(deletion).as("DeleteBucket").isLessThanOrEqualTo(12);
    assertThat(firstUpload).as("a bucket's first upload of one part").isLessThanOrEqualTo(29);
    assertThat(laterUpload).as("a later one").isLessThanOrEqualTo(21);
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
