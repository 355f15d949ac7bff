package org.martlet.common.recon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import org.martlet.common.protocol.FullCompaction;
import tools.jackson.core.JacksonException;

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
  void theOtherReportsKeepTheirBytes() {
    Golden.roundTrip("recon-async", SwiftRecon.Async.class);
    Golden.roundTrip("recon-quarantined", SwiftRecon.Quarantined.class);
    Golden.roundTrip("recon-replication-object", SwiftRecon.ObjectReplication.class);
    Golden.roundTrip("recon-outbox", OutboxReport.class);
    Golden.roundTrip("accounts-page", AccountsPage.class);
    Golden.roundTrip("full-compaction", FullCompaction.class);
    List<DevicesReport.Device> listings =
        Stream.of("d1", "d2", "d3")
            .map(
                name ->
                    new DevicesReport.Device(name, "online", null, false, null, 0L, 0L, null, null))
            .toList();
    assertThat(Json.text(new DevicesReport(listings)))
        .isEqualTo(Golden.text("recon-listing-devices"));
  }

  /// Parts are removed if no update is due, and a disk counts as clean if nothing is unencrypted.
  @Test
  void aMissingCountIsNotZero() {
    assertRefused("recon-outbox", "due", OutboxReport.class);
    assertRefused("full-compaction", "unencrypted", FullCompaction.class);
  }

  private static void assertRefused(String message, String without, Class<?> type) {
    byte[] json = Golden.text(message).replace(without, "renamed").getBytes(UTF_8);
    assertThatThrownBy(() -> Json.read(json, type)).isInstanceOf(JacksonException.class);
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
