package org.martlet.common.budget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.common.budget.Priority.MAINTENANCE;
import static org.martlet.common.budget.Priority.REPAIR;
import static org.martlet.common.budget.Priority.SERVICE;
import static org.martlet.common.budget.SimulatedDisk.MS;
import static org.martlet.common.budget.SimulatedDisk.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DiskBudgetSimTest {
  private static final long FOREVER = Long.MAX_VALUE;
  private static final DiskBudget.Shares NO_BUDGET = new DiskBudget.Shares(1, () -> 1);

  private final SimulatedDisk disk = new SimulatedDisk(1);

  private static void times(int count, Runnable start) {
    for (int i = 0; i < count; i++) {
      start.run();
    }
  }

  private static void allWork(SimulatedDisk disk, int peers) {
    times(peers, disk::repair);
    times(2, disk::maintenance);
  }

  /// How many times longer the 99th percentile is beside background work.
  private double slowdown(Consumer<SimulatedDisk> clients, int peers, int seconds) {
    SimulatedDisk alone = new SimulatedDisk(1);
    clients.accept(alone);
    alone.run(seconds * SECOND);
    clients.accept(disk);
    allWork(disk, peers);
    disk.run(seconds * SECOND);
    return (double) disk.p99() / alone.p99();
  }

  @ParameterizedTest
  @CsvSource({"1, 4", "2, 4", "10, 4", "10, 200", "25, 4", "40, 4", "60, 4", "70, 4"})
  void clientsThatComeAtRandomWaitAtMostTwiceAsLong(int perSecond, int peers) {
    int seconds = Math.max(400, 2000 / perSecond);

    assertThat(slowdown(of -> of.clients(perSecond, FOREVER), peers, seconds)).isLessThan(2);
    assertThat(disk.seconds(REPAIR) / seconds).isGreaterThan(0.04);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4, 32})
  void clientsThatNeverRestWaitAtMostTwiceAsLongAndStarveNobody(int clients) {
    assertThat(slowdown(of -> times(clients, of::busyClient), 4, 300)).isLessThan(2);

    assertThat(disk.seconds(REPAIR)).isGreaterThan(3).isGreaterThan(disk.seconds(MAINTENANCE));
    assertThat(disk.seconds(MAINTENANCE)).isGreaterThan(0.5);
  }

  @Test
  void withAllOfTheDiskAsTheLeastShareClientsAreNotSpared() {
    disk.shares = NO_BUDGET;

    assertThat(slowdown(of -> of.clients(10, FOREVER), 4, 100)).isGreaterThan(4);
  }

  @Test
  void fewClientsLeaveMoreThanTheLeastShareUnlessTheyNeedTheProcessors() {
    disk.clients(10, FOREVER);
    times(4, disk::repair);
    disk.run(300 * SECOND);
    assertThat(disk.seconds(REPAIR) / 300).isGreaterThan(0.2);

    disk.shares = new DiskBudget.Shares(0.1, () -> 0.1);
    disk.run(300 * SECOND);
    assertThat(disk.seconds(REPAIR) / 300).isBetween(0.05, 0.11);
  }

  @Test
  void whenTheClientsHaveGoneBackgroundWorkHasTheWholeDisk() {
    disk.clients(60, 20 * SECOND);
    times(4, disk::repair);
    disk.run(20 * SECOND);
    assertThat(disk.budget.share()).isLessThan(1);
    disk.run(2 * SECOND);

    disk.run(20 * SECOND);

    assertThat(disk.seconds(REPAIR)).isGreaterThan(19.7);
    assertThat(disk.budget.share()).isEqualTo(1);
  }

  @Test
  void scrubbingAloneHasTheWholeDisk() {
    disk.maintenance();

    disk.run(20 * SECOND);

    assertThat(disk.seconds(MAINTENANCE)).isGreaterThan(19.9);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repairGoesBeforeScrubbingAndServicesButStopsNeither(boolean hasClients) {
    if (hasClients) {
      disk.clients(10, FOREVER);
    }
    allWork(disk, 4);
    disk.service();

    disk.run(200 * SECOND);

    assertThat(disk.seconds(REPAIR))
        .isGreaterThan(3 * (disk.seconds(MAINTENANCE) + disk.seconds(SERVICE)));
    assertThat(disk.seconds(MAINTENANCE)).isGreaterThan(1);
    assertThat(disk.seconds(SERVICE)).isGreaterThan(1);
  }

  @Test
  void howeverManyPeersWaitNoneComesNearItsTimeout() {
    times(32, disk::busyClient);
    allWork(disk, 500);
    times(8, disk::service);

    disk.run(60 * SECOND);

    assertThat(disk.longestWait).isLessThanOrEqualTo(2 * SECOND);
    assertThat(disk.budget.deferred()).isPositive();
    assertThat(disk.budget.waiting()).isLessThan(20);
  }

  @Test
  void aStepThatHangsKeepsTheNextFromItsTurnForOneSecond() {
    List<Long> began = new ArrayList<>();
    disk.step(Priority.CLIENT, 1, 0, () -> {});
    disk.run(100 * MS);

    times(2, () -> disk.budget.gate(REPAIR).pass(ended -> began.add(disk.nanos())));
    disk.run(10 * SECOND);

    assertThat(began).containsExactly(100 * MS, 1100 * MS);
  }
}
