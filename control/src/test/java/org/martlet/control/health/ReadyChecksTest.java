package org.martlet.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.Endpoint;
import org.martlet.control.layout.Layout;

/// `/ready?cluster` and `/ready?member`.
class ReadyChecksTest {
  private static final Layout THREE = FakeMachines.replicated(3);

  @TempDir Path directory;
  private FakeMachines machines;

  private MemberCheck member(String host) {
    return new MemberCheck(
        machines.cluster, machines.client, new Endpoint(host, 6200), machines, Runnable::run);
  }

  private String whyNot(MemberCheck check) {
    machines.pass(Reach.FRESH);
    return String.join("", check.whyNot().join());
  }

  @ParameterizedTest
  @CsvSource({
    "3, 2, true",
    "3, 1, false",
    "4, 2, true",
    "4, 1, false",
    "5, 3, true",
    "5, 2, false"
  })
  @Tag("slow")
  void onlyTheSmallerSideOfASplitIsIsolated(int all, int side, boolean serves) throws Exception {
    machines = new FakeMachines(directory, all == 3 ? THREE : FakeMachines.replicated(all));
    for (int other = side + 1; other <= all; other++) {
      machines.cuts.add("m1>m" + other);
    }
    assertThat(machines.reach("m1").whyIsolated().join().isEmpty()).isEqualTo(serves);
  }

  @Test
  void theCheckWaitsForNoServerThatItCanDoWithoutAndProbesOnceForAllWhoAsk() throws Exception {
    machines = new FakeMachines(directory, THREE);
    List<Runnable> probes = new ArrayList<>();
    Reach reach =
        new Reach(
            () -> Quorum.of(machines.cluster), server -> Optional.empty(), machines, probes::add);
    CompletableFuture<List<String>> answer = reach.whyIsolated();
    assertThat(reach.whyIsolated()).isNotDone();
    assertThat(probes).hasSize(9);
    List<Endpoint> servers = Quorum.servers(Quorum.of(machines.cluster));
    servers.stream()
        .filter(server -> !server.host().equals("m2"))
        .forEach(server -> probes.get(servers.indexOf(server)).run());
    assertThat(answer).isCompletedWithValue(List.of());
    machines.pass(Reach.FRESH);
    assertThat(reach.whyIsolated()).isNotDone();
    assertThat(probes).hasSize(18);
  }

  @Test
  void aMachineThatHasStartedWaitsOnceUntilItsRunningPeersReachIt() throws Exception {
    machines = new FakeMachines(directory, THREE);
    MemberCheck check = member("m1");
    machines.cuts.addAll(List.of("m2>m1", "m3>m1"));
    assertThat(whyNot(check)).startsWith("starting");
    machines.cuts.remove("m2>m1");
    machines.down.add("m3");
    assertThat(whyNot(check)).isEmpty();
    machines.cuts.add("m2>m1");
    assertThat(whyNot(check)).isEmpty();
  }

  @Test
  void aPeerThatNeverReachesItDelaysItForALimitedTime() throws Exception {
    machines = new FakeMachines(directory, THREE);
    MemberCheck check = member("m1");
    machines.cuts.add("m2>m1");
    assertThat(whyNot(check)).startsWith("starting");
    machines.pass(MemberCheck.ARRIVAL);
    assertThat(whyNot(check)).isEmpty();
  }

  @Test
  void deadDisksKeepOneMachineFromBeingReadyButNeverTwo() throws Exception {
    machines = new FakeMachines(directory, THREE);
    machines.offline.add("m3/d1");
    assertThat(whyNot(member("m3"))).startsWith("degraded");
    assertThat(whyNot(member("m2"))).isEmpty();
    machines.voteless.add("m2/d2");
    assertThat(whyNot(member("m2"))).startsWith("degraded");
    assertThat(whyNot(member("m3"))).isEmpty();
    machines.down.add("m1");
    assertThat(whyNot(member("m2"))).isEmpty();
  }

  @Test
  void aClusterThatIsFormingIsReady() throws Exception {
    machines = new FakeMachines(directory, FakeMachines.joined(3));
    machines.offline.add("m1/d1");
    for (String host : List.of("m1", "m2", "m3")) {
      assertThat(whyNot(member(host))).isEmpty();
      assertThat(machines.reach(host).whyIsolated().join()).isEmpty();
    }
  }
}
