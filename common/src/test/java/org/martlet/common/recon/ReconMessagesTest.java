package org.martlet.common.recon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import org.martlet.common.json.Lenient;
import org.martlet.common.protocol.FullCompaction;
import tools.jackson.core.JacksonException;

final class ReconMessagesTest {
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

  /// The status reads the unsigned pages of a machine of an earlier generation, too.
  @ParameterizedTest
  @ValueSource(strings = {"67902676", "ebedb8b"})
  void theReportOfAnotherGenerationIsShownButDecidesNothing(String commit) {
    byte[] json = Golden.text("recon-replication-" + commit).getBytes(UTF_8);

    assertThat(Lenient.read(json, ReplicationReport.class).holdings()).isNotEmpty();
    assertThatThrownBy(() -> Json.read(json, ReplicationReport.class))
        .isInstanceOf(JacksonException.class);
  }
}
