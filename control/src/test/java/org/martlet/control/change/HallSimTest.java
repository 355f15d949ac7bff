package org.martlet.control.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.control.cluster.DeadDiskConfig;
import org.martlet.control.layout.ErasureWish;
import org.martlet.control.layout.FiveReplicas;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.layout.Outage;
import org.martlet.control.layout.PartPowers;
import org.martlet.control.operator.Words;
import org.martlet.control.status.ClusterStatus;
import org.martlet.control.status.StorageNodes;
import org.martlet.control.status.Survey;
import org.martlet.ringbuilder.builder.RingBuilder;

/// A coded cluster grows to 30 and to 300 machines of 24 disks, by the real planners. At each size,
/// it is surveyed, and drops a dead disk. The figures are printed.
@Tag("scale")
class HallSimTest {

  private static final int DISKS = 24;

  @TempDir Path directory;

  /// @param survey by a console
  /// @param drop of a dead disk, from the decision to the end of the rollout
  private record Costs(
      int recordBytes, SimulatedMachines.Talk survey, SimulatedMachines.Talk drop) {}

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void disksFillEvenlyAndRequestsGrowWithTheMachinesAndNoFaster() throws Exception {
    Layout four =
        SimulatedMachines.joined(Layout.first(SimulatedMachines.member(1, DISKS)), 4, DISKS);
    Layout thirty = grown(ErasureWish.founding(four, new Scheme(8, 3), SimulatedMachines.NOW), 30);
    Costs small = costs(thirty);

    Layout hall = grown(thirty, 300);
    Costs large = costs(hall);

    assertThat(hall.ring("object-1").orElseThrow().replicas()).isEqualTo(5);
    assertThat(Outage.ofDiskAndMachine(hall).withoutMajority()).isZero();
    assertThat(large.recordBytes).isLessThan(LayoutFormat.MAX_BYTES / 2);
    assertThat(large.survey.requests()).isLessThan(11 * small.survey.requests());
    assertThat(large.survey.bytes()).isLessThan(11 * small.survey.bytes());
    assertThat(large.drop.requests()).isLessThan(11 * small.drop.requests());
    assertThat(large.drop.records()).isEqualTo(small.drop.records());
    assertThat(large.drop.bytes()).isLessThan(11 * small.drop.bytes());
  }

  private static Layout grown(Layout from, int machines) {
    Layout joined =
        FiveReplicas.raised(from, SimulatedMachines.joined(from, machines, DISKS), () -> true);
    print(
        machines, "excess of the fullest disk at the first part power", excess(unraised(machines)));
    Layout layout = SimulatedMachines.applied(PartPowers.raised(joined));

    for (LayoutRing ring : layout.rings()) {
      double excess = excess(ring.builder());
      print(
          machines,
          ring.name() + ": part power, excess of the fullest disk",
          ring.ring().partPower() + ", " + excess);
      assertThat(excess).as(ring.name()).isLessThan(ring.hasObjects() ? 1 : 4);
    }
    return layout;
  }

  private static RingBuilder unraised(int machines) {
    Layout first = Layout.first(SimulatedMachines.member(1, DISKS));
    return SimulatedMachines.applied(SimulatedMachines.joined(first, machines, DISKS))
        .objects()
        .builder();
  }

  /// In percent of its fair share.
  private static double excess(RingBuilder builder) {
    return Collections.max(builder.balances().values());
  }

  private Costs costs(Layout layout) throws Exception {
    int count = layout.members().size();
    SimulatedMachines machines =
        new SimulatedMachines(Files.createDirectory(directory.resolve("of-" + count)), layout);
    long without = heap();
    Layout copy = LayoutFormat.read(LayoutFormat.write(layout));
    print(count, "heap of a layout", Words.size(heap() - without));
    Reference.reachabilityFence(copy);
    StorageNodes nodes = new StorageNodes(machines.cluster, Duration.ofSeconds(5), machines.client);
    survey(count, "status", machines, new Survey(nodes, InstantSource.system()));
    SimulatedMachines.Talk survey =
        survey(
            count,
            "console",
            machines,
            new Survey(nodes, InstantSource.system()).ofNotablePasses());

    machines.offline.add("m2/d1");
    DeadDiskConfig soon = new DeadDiskConfig(true, Duration.ofSeconds(1));
    AtomicLong nanos = new AtomicLong();
    Ticker ticker =
        new Ticker() {
          @Override
          public long read() {
            return nanos.addAndGet(soon.after().toNanos());
          }
        };
    DeadDisks service =
        new DeadDisks(
            machines.cluster,
            machines.client,
            new DeadDisks.Here(new Endpoint("m2", 6200), List::of),
            soon,
            ticker,
            AuditLog.NONE,
            Runnable::run);
    service.look();
    assertThat(machines.stored().named("m2").disk("d1")).as(service.status().note()).isEmpty();
    print(count, "revisions of a drop", machines.stored().revision() - layout.revision());
    Costs costs = new Costs(LayoutFormat.write(layout).length, survey, machines.talk());
    print(count, "costs", costs);
    return costs;
  }

  private static SimulatedMachines.Talk survey(
      int count, String of, SimulatedMachines machines, Survey survey) {
    long before = heap();
    ClusterStatus status = survey.take();
    long heap = heap() - before;
    Reference.reachabilityFence(survey);
    SimulatedMachines.Talk talk = machines.talk();
    print(
        count,
        "survey of " + of,
        talk + ", heap " + Words.size(heap) + ", JSON " + Words.size(Json.bytes(status).length));
    assertThat(status.devices())
        .hasSize(count * DISKS)
        .allMatch(one -> one.state().equals("online"));
    assertThat(heap).isLessThan(96L << 20);
    return talk;
  }

  private static long heap() {
    // A collection may leave some garbage in place.
    IntStream.range(0, 4).forEach(round -> System.gc());
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private static void print(int machines, String what, Object figure) {
    System.out.printf("%d machines: %s: %s%n", machines, what, figure);
  }
}
