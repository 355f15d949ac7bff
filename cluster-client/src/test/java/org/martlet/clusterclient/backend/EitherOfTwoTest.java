package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Standing;
import org.martlet.common.ring.RingHolder;

class EitherOfTwoTest {
  private static final ObjectPath PATH = ObjectPath.object("a", "c", "o");

  private final FakeCluster fake = new FakeCluster();
  private final RingHolder rings = new RingHolder(FakeCluster.ring(2));
  private final List<FakeDevice> primaries =
      placement().primaries().stream().map(one -> fake.servers.device(one.device())).toList();

  private Placement placement() {
    return Placement.of(rings, fake.cluster.place(PATH, 0).hash());
  }

  private Optional<Integer> status() throws InterruptedException {
    BackendRequest request = BackendRequest.read(false, new Headers(), PATH, 0, "tx");
    return new EitherOfTwo(fake.cluster.client())
        .read(placement(), request)
        .map(BackendAnswer::status);
  }

  private void shows(int primary, String state, Standing standing) {
    Headers headers = Headers.of(BackendHeaders.STATE, state);
    standing.write(headers);
    primaries.get(primary).always(new FakeDevice.Trick.Answer(200, headers));
  }

  @ParameterizedTest
  @EnumSource
  void theSurvivorCountsOnlyIfItVotes(Standing standing) throws Exception {
    primaries.getFirst().dead();
    shows(1, "1", standing);
    assertThat(status().isPresent()).isEqualTo(standing == Standing.VOTER);
  }

  @Test
  void twoThatDifferGiveNothing() throws Exception {
    shows(0, "1", Standing.VOTER);
    shows(1, "2", Standing.VOTER);
    assertThat(status()).isEmpty();
  }

  @Test
  void oneIsNotEnoughOfThreeOrWhileDataMoves() throws Exception {
    fake.servers.all().forEach(FakeDevice::dead);
    shows(1, "1", Standing.VOTER);
    rings.replace(FakeCluster.ring(3));
    rings.settled(rings.previous());
    assertThat(status()).isEmpty();

    rings.replace(FakeCluster.ring(2));
    assertThat(status()).isEmpty();
    rings.settled(rings.previous());
    assertThat(status()).contains(200);
  }
}
