package org.martlet.common.recon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;

final class ReconMessagesTest {
  private static ReplicationReport older(String release) {
    byte[] json = Golden.text("recon-replication-" + release).getBytes(UTF_8);
    return Json.read(json, ReplicationReport.class);
  }

  @Test
  void theReportOfReplicationKeepsItsBytes() {
    ReplicationReport report = Golden.roundTrip("recon-replication", ReplicationReport.class);

    assertThat(report.ring("object").complete()).isTrue();
    assertThat(report.ring("object-9").complete()).isFalse();
  }

  @Test
  void olderReleasesHaveDeliveredNothingAndAreFilledByACompletePass() {
    ReplicationReport report = older("67902676");
    ReplicationReport.Fragments fragments = report.fragments().getFirst();

    assertThat(report.holdings().getFirst().ring().delivered()).isFalse();
    assertThat(report.ring("object").newcomers()).isFalse();
    assertThat(fragments.isFilled(report.ring("object"))).isTrue();
    assertThat(fragments.isFilled(report.ring("object-9"))).isFalse();
    assertThat(older("ebedb8b").fragments()).isEmpty();
  }
}
