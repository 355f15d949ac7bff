package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.backend.FakeDevice.Trick;
import org.martlet.clusterclient.backend.WithoutMajority.Work;
import org.martlet.clusterclient.object.ExclusiveWriter;
import org.martlet.clusterclient.object.PlainWriter;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.object.Target;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.RowReport;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.TimestampSource;

/// Each way of writing, when all object devices take the change and no container device its row.
class UnlistedWritesTest {
  private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(1000));
  private static final DeviceCommand DELETE = new DeviceCommand.Delete(Versioning.NEVER);
  private static final Target OBJECT =
      new Target() {
        @Override
        public ObjectPath path() {
          return ObjectPath.object("a", "c", "o");
        }

        @Override
        public int policy() {
          return 0;
        }

        @Override
        public Timestamp unique(Timestamp at) {
          return at;
        }

        @Override
        public BackendRequest request(DeviceChange change) {
          return BackendRequest.of(change, path(), 0, "tx");
        }
      };

  private final FakeCluster fake = FakeCluster.simulated();
  private final WithoutMajority without =
      new WithoutMajority(StoragePolicies.single(Consistency.STRONG), CLOCK);
  private final StorageCluster cluster =
      RegisterDevices.cluster(
          new BackendClient(
              fake.servers,
              BackendSignature.none(CLOCK),
              fake.limiter,
              fake.cluster.config(),
              fake.waits),
          new RingHolder(FakeCluster.ring(3)),
          without,
          new ReadOrder(Ticker.systemTicker(), () -> new Random(1)),
          (witness, policy, hash) -> {});
  private final TimestampSource timestamps = new TimestampSource(CLOCK);
  private final PlainWriter plain = new PlainWriter(cluster, timestamps, 3);
  private final Headers withRow = new Headers();

  @BeforeEach
  void refuseRows() {
    Timestamp at = timestamps.next();
    new RowReport(new ListingRow("o", at, at, at, true, 0, "", "", 0), List.of()).write(withRow);
    fake.servers.all().forEach(device -> device.always(new Trick.Answer(503, new Headers())));
  }

  private void answer(Trick... tricks) {
    fake.primaries("a", "c", "o").forEach(device -> List.of(tricks).forEach(device::once));
  }

  private void assertRefusedOnce() {
    assertThat(without.count(Work.LISTING, false)).isOne();
  }

  @Test
  void aDeleteIsNotAcknowledgedEvenIfItFoundNothing() throws Exception {
    answer(new Trick.Answer(404, withRow));
    assertThat(plain.begin(OBJECT, DELETE, Optional.empty()).send(Body::empty).status())
        .isEqualTo(503);
    assertRefusedOnce();
  }

  @Test
  void anUploadIsNotAcknowledged() throws Exception {
    answer(new Trick.AnswerAtEnd(201, withRow));
    DeviceCommand put =
        new DeviceCommand.Put(
            Versioning.NEVER, Optional.empty(), new Headers(), Map.of(), Transfer.streamed(0));
    Duration hour = Duration.ofHours(1);
    try (UploadFanout upload =
        plain
            .begin(OBJECT, put, Optional.empty())
            .upload(new UploadFanout.UploadLimits(1024, hour))) {
      assertThat(upload.open()).isEmpty();
      assertThat(upload.finish(new Headers()).status()).isEqualTo(503);
    }
    assertRefusedOnce();
  }

  @Test
  void aConditionalWriteIsNeitherAcknowledgedNorSentAgain() {
    Trick promise = new Trick.Answer(202, new Headers());
    answer(promise, promise, new Trick.Answer(204, withRow));
    ExclusiveWriter writer = new ExclusiveWriter(cluster, timestamps, attempt -> {});
    ExclusiveWriter.Change<String> change =
        claim ->
            new ExclusiveWriter.Sent<>(
                "done",
                cluster.exclusiveWrites().change(claim, OBJECT.request(claim.change(DELETE))));
    assertThatThrownBy(() -> writer.run(OBJECT, current -> Optional.empty(), true, change))
        .isInstanceOf(Refusal.class);
    assertRefusedOnce();
    assertThat(fake.primaries("a", "c", "o").getFirst().methods())
        .as("the claim, its fence and the change")
        .startsWith("POST", "POST", "DELETE")
        .filteredOn(List.of("POST", "DELETE")::contains)
        .hasSize(3);
  }
}
