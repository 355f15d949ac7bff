package org.martlet.storageservice.object;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.martlet.clusterclient.backend.RegisterDevices;
import org.martlet.clusterclient.backend.SimulatedNetwork;
import org.martlet.clusterclient.backend.Timeline;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingHolder;

/// What befalls the devices of a simulation.
///
/// To fill a device takes longer than any request, and so does each step of a ring change. The
/// product relies on that.
final class SimulatedFaults {
  /// How bad it gets. Clocks differ and replication runs in any case.
  enum Weather {
    CALM,
    /// One primary at a time is down, paused or being filled; or the ring changes.
    ONE_AWAY,
    /// All of that at once; messages are lost, and proxies die.
    STORM
  }

  private record Postponed(Set<String> requests, Runnable step) {}

  private final Weather weather;
  private final Timeline time;
  private final Random random;
  private final RegisterDevices devices;
  private final SimulatedNetwork network;
  private final List<RingHolder> rings;
  private final Set<String> running = new HashSet<>();
  private final List<Postponed> postponed = new ArrayList<>();
  private int outages;
  private boolean isMoving;

  /// @param rings those of the proxies
  SimulatedFaults(
      Weather weather,
      Timeline time,
      Random random,
      RegisterDevices devices,
      SimulatedNetwork network,
      List<RingHolder> rings) {
    this.weather = weather;
    this.time = time;
    this.random = random;
    this.devices = devices;
    this.network = network;
    this.rings = rings;
  }

  /// Something may happen during this request.
  void began(String request) {
    running.add(request);
    time.after(Duration.ofMillis(random.nextInt(5)), this::strike);
  }

  void ended(String request) {
    running.remove(request);
    postponed.forEach(each -> each.requests.remove(request));
    List<Postponed> due = postponed.stream().filter(each -> each.requests.isEmpty()).toList();
    postponed.removeIf(each -> each.requests.isEmpty());
    due.forEach(each -> each.step.run());
  }

  private void strike() {
    int dice = random.nextInt(40);
    if (dice < 3) {
      devices.replicate();
    } else if (weather == Weather.CALM
        || (weather == Weather.ONE_AWAY && (outages > 0 || isMoving))) {
      return;
    } else if (dice < 5) {
      takeAway(dice == 3 ? network::stop : network::pause);
    } else if (dice == 5 && !isMoving) {
      devices.wipe();
      move(List.of(devices::fill));
    } else if (dice == 6 && !isMoving) {
      changeRing();
    }
  }

  private void takeAway(Consumer<String> how) {
    String device = devices.any();
    outages++;
    how.accept(device);
    time.after(
        Duration.ofMillis(random.nextInt(random.nextInt(4) == 0 ? 15_000 : 300)),
        () -> {
          network.resume(device);
          afterRunningRequests(() -> outages--);
        });
  }

  private void changeRing() {
    Ring ring = devices.changeRing();
    List<Runnable> steps = new ArrayList<>();
    rings.forEach(holder -> steps.add(() -> holder.replace(ring)));
    steps.add(devices::handOver);
    steps.add(devices::forgetOldRing);
    rings.forEach(holder -> steps.add(() -> holder.settled(holder.previous())));
    move(steps);
  }

  /// Takes the steps one after the other, each when the requests before it have ended.
  private void move(List<Runnable> steps) {
    isMoving = true;
    afterRunningRequests(
        () -> {
          if (steps.isEmpty()) {
            isMoving = false;
          } else {
            steps.getFirst().run();
            move(steps.subList(1, steps.size()));
          }
        });
  }

  private void afterRunningRequests(Runnable step) {
    postponed.add(new Postponed(new HashSet<>(running), step));
  }
}
