package org.martlet.containerserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.device.OldDevices;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.model.Timestamp;
import org.martlet.common.runtime.Waiting;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.row.BlockLap;
import org.martlet.containerserver.server.report.AccountReporterConfig;
import org.martlet.containerserver.server.usage.BucketMetricsConfig;

/// When a server begins to store the digests of blocks.
class StoredBlocksIT {
  private static final String ACCOUNT = "/d1/7/AUTH_test";
  private static final String CONTAINER = "/d1/9/AUTH_test/c";
  private static final String FORMAT = "/d1/replication/format";

  @TempDir private Path directory;

  private ContainerServerConfig withFrequentPasses() {
    ContainerServerConfig usual = ContainerServerConfig.on("127.0.0.1", 0, 0, directory);
    AccountReporterConfig reports = usual.reports();
    return new ContainerServerConfig(
        usual.containers(),
        usual.accounts(),
        usual.tls(),
        usual.devices(),
        usual.requests(),
        usual.store(),
        usual.metadata(),
        new AccountReporterConfig(
            Duration.ofMillis(10),
            reports.answerWait(),
            reports.timeout(),
            reports.batch(),
            reports.reclaimAge()),
        BucketMetricsConfig.DEFAULT);
  }

  /// Only a pass tells the account of a row.
  private static void awaitPass(TestCluster cluster, int objects) {
    String[] row = {"X-Timestamp", "3", "X-Size", "5", "X-Etag", "e", "X-Content-Type", "t"};
    cluster.container("PUT", CONTAINER + "/o" + objects, row);
    Waiting.await(
        "a pass",
        () ->
            cluster.account("HEAD", ACCOUNT).header("X-Account-Object-Count").equals("" + objects));
  }

  @Test
  void aServerRaisesADeviceThatHasOnlyListingsAndBuildsThem() throws Exception {
    try (TestCluster cluster = TestCluster.on(directory, withFrequentPasses())) {
      cluster.account("PUT", ACCOUNT, "X-Timestamp", "1");
      cluster.container("PUT", CONTAINER, "X-Timestamp", "2");
      awaitPass(cluster, 1);
    }
    OldDevices.setFormat(new RealDisk(), directory.resolve("d1"), 1);

    try (TestCluster cluster = TestCluster.on(directory, withFrequentPasses())) {
      ListingStore store = cluster.server().devices().iterator().next().online().store();
      assertThat(cluster.account("GET", FORMAT).body()).isEqualTo("{\"format\":5}");
      awaitPass(cluster, 2);
      Waiting.await(
          "the first lap",
          () ->
              store
                  .read(BlockLap::read)
                  .filter(lap -> lap.ended().isAfter(Timestamp.ZERO))
                  .isPresent());
    }
  }
}
