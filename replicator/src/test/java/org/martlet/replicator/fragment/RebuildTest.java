package org.martlet.replicator.fragment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.FragmentFrame;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.RingDevice;

/// What it costs to fill the empty disk of node 0.
@Tag("slow")
class RebuildTest {
  private final List<SimBody> bodies = new ArrayList<>();
  private final Multiset<String> requests = HashMultiset.create();
  private SimCluster cluster;

  private void start(Scheme scheme) {
    start(scheme, scheme.fragments(), partition -> IntStream.range(1, scheme.fragments()));
  }

  /// @param others the primaries after node 0
  private void start(Scheme scheme, int machines, Function<PartitionId, IntStream> others) {
    cluster = new SimCluster(scheme, machines, 1);
    cluster.bodyRing =
        cluster.ring(
            partition ->
                IntStream.concat(IntStream.of(0), others.apply(partition))
                    .mapToObj(this::node)
                    .toList());
    for (SimNode node : cluster.nodes) {
      node.learnRings();
      node.bodyRings.settled(node.bodyRings.previous());
    }
    bodies.clear();
  }

  private SimNode node(int id) {
    return cluster.nodes.get(id);
  }

  private void store(int count, int length) throws ReplicaFault {
    for (int i = 0; i < count; i++) {
      cluster.clock.advance(Duration.ofMillis(1));
      SimBody body =
          SimBody.of(
              "o" + bodies.size(), cluster.scheme, length, cluster.clock.instant(), cluster.random);
      for (int row = 1; row < cluster.scheme.fragments(); row++) {
        body.write(row, cluster.homes(body).get(row).fragments);
      }
      cluster
          .primaries(cluster.recordRing, body.name().hash())
          .forEach(node -> node.records.versions.add(body.name()));
      bodies.add(body);
    }
  }

  private void rebuild() {
    requests.clear();
    cluster.beforeRequest = (sender, method) -> requests.add(method);
    node(0).repair.passNow();
    node(0).loops.get(cluster.scheme.isCopies() ? "pass-bodies-1" : "pass-fragments-1").run();
    assertThat(node(0).fragments.stored).hasSameSizeAs(bodies);
  }

  @Test
  void aFurtherFragmentCostsLessThanATenthOfARequest() throws Exception {
    start(new Scheme(8, 3));
    store(300, 5);
    rebuild();
    int few = requests.size();
    start(new Scheme(8, 3));
    store(3000, 5);
    rebuild();

    assertThat(requests.size() - few).as(requests.toString()).isLessThan(2700 / 10);
    assertThat(requests.count("writePage")).isEqualTo(Math.ceilDiv(3000, Pages.FRAGMENTS));
    assertThat(requests.count("write")).isZero();
  }

  @Test
  void countingWhatIsMissingReadsNoFragmentAndSmallPartitionsShareTheirLists() throws Exception {
    start(new Scheme(4, 2));
    store(100, 5);
    rebuild();

    assertThat(requests.count("look")).isZero();
    assertThat(requests.size()).as(requests.toString()).isLessThan(70);
  }

  @Test
  void allSourcesShareTheReadsAndEachReadsInTheOrderOfItsDisk() throws Exception {
    start(new Scheme(4, 2));
    store(1000, 5);
    rebuild();

    for (int id = 1; id < 6; id++) {
      assertThat(node(id).fragments.read.stream().map(name -> name.body().id()))
          .hasSizeBetween(600, 1000)
          .isSorted();
    }
  }

  @Test
  void sourcesOfTheOwnRegionAreAlwaysRead() throws Exception {
    start(new Scheme(4, 2));
    store(200, 5);
    cluster.bodyRing =
        cluster.bodyRing.with(
            one ->
                RingDevice.of(
                    one.id(), one.zone() / 2, one.zone(), one.ip(), one.port(), one.device(), 1));
    node(0).bodyRings.replace(cluster.bodyRing);
    rebuild();

    assertThat(node(1).fragments.read).hasSize(200);
  }

  @Test
  void thePagesUnderWayReadFromDifferentDisksButEachFromFew() throws Exception {
    start(
        new Scheme(16, 1),
        65,
        partition -> IntStream.rangeClosed(1, 16).map(row -> 16 * partition.value() + row));
    store(1200, 1);
    rebuild();

    assertThat(requests.count("readPage") / requests.count("writePage")).isEqualTo(Pages.SOURCES);
    Set<PartitionId> first = new HashSet<>();
    for (FragmentName name : node(0).fragments.written.subList(0, 2 * Pages.FRAGMENTS)) {
      first.add(cluster.bodyRing.partition(name.body().hash()));
    }
    assertThat(first).hasSize(4);
  }

  @Test
  void aPageHasAFewMebibytesAndLongFragmentsTravelAlone() throws Exception {
    start(Scheme.copies(3));
    store(3, FragmentFrame.MAX_FRAGMENT);
    store(1, FragmentFrame.MAX_FRAGMENT + 1);
    rebuild();

    assertThat(Stream.of("writePage", "write").map(requests::count)).containsExactly(2, 1);
    assertThat(node(0).paid).isEqualTo(4L * FragmentFrame.MAX_FRAGMENT + 1);
  }

  @Test
  void aDeviceWithoutMemoryForAPageGetsItsFragmentsOneByOne() throws Exception {
    start(new Scheme(2, 1));
    store(5, 5);
    node(0).fragments.hasMemoryForPages = false;
    rebuild();

    assertThat(requests.count("write")).isEqualTo(5);
  }

  @Test
  void oneBadSourceCostsItsPageOnlyOneFragment() throws Exception {
    start(new Scheme(2, 2));
    store(50, 5);
    for (int row = 1; row <= 2; row++) {
      node(row).fragments.stored.get(bodies.get(row).inRow(row)).bytes()[1] ^= 1;
    }
    node(3).fragments.rotten.add(bodies.get(3).inRow(3));
    rebuild();

    assertThat(requests.count("writePage")).isOne();
    assertThat(requests.count("write")).isBetween(1, 9);
    assertThat(bodies)
        .allSatisfy(
            body ->
                assertThat(node(0).fragments.stored.get(body.inRow(0)).bytes())
                    .isEqualTo(body.fragments()[0]));
  }
}
