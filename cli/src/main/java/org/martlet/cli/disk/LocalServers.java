package org.martlet.cli.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Lenient;
import org.martlet.common.recon.DevicesReport;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.device.DevicePage;
import org.martlet.control.disk.Bay;
import org.martlet.control.disk.Rings;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.UserMistake;
import tools.jackson.core.JacksonException;

/// Asks the storage services of this machine about a disk, and to open or close it.
///
/// - Threads: one; blocks.
record LocalServers(NodeClient client) {
  private static final Duration CLOSING = Duration.ofSeconds(60);
  private static final Duration PAUSE = Duration.ofMillis(100);

  /// What the services make of a disk.
  sealed interface State {
    /// All of them serve it.
    record Served() implements State {}

    record Opening() implements State {}

    record NotServed(String reason) implements State {}

    /// One of them does not answer; most likely it is stopped.
    record Silent(String why) implements State {}
  }

  State state(Bay bay) {
    for (Endpoint server : bay.servers()) {
      State state = state(server, bay.name());
      if (!(state instanceof State.Served)) {
        return state;
      }
    }
    return new State.Served();
  }

  private State state(Endpoint server, String name) {
    NodeClient.Answer answer = NodeClient.await(client.send(server, "GET", DevicesReport.PATH));
    if (answer.fault() != null) {
      return new State.Silent(server + ": " + answer.fault());
    }
    return device(answer, name)
        .map(LocalServers::state)
        .orElse(new State.NotServed(server + " does not have it"));
  }

  /// None if the answer is no report.
  private static Optional<DevicesReport.Device> device(NodeClient.Answer answer, String name) {
    try {
      return Lenient.read(answer.body().getBytes(UTF_8), DevicesReport.class).device(name);
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  private static State state(DevicesReport.Device device) {
    if (device.state().equals("opening")) {
      return new State.Opening();
    }
    // Its objects count while its listings are rebuilt, which may need the other disks.
    return device.serves() || device.state().equals(DevicesReport.Device.REBUILDING)
        ? new State.Served()
        : new State.NotServed(Objects.requireNonNullElse(device.reason(), device.state()));
  }

  /// Waits until the device is open, however long its index takes, or until that has failed.
  ///
  /// @return never [State.Opening]
  State open(Bay bay, PrintWriter progress) {
    boolean told = false;
    for (Endpoint server : bay.servers()) {
      while (isBusy(server, DevicePage.OPEN, bay)) {
        if (!told) {
          progress.println(
              "Waiting for the server: it is opening " + bay.name() + ", or the old disk hangs.");
          told = true;
        }
        Pause.of(PAUSE);
      }
    }
    State state = state(bay);
    while (state instanceof State.Opening) {
      Pause.of(PAUSE);
      state = state(bay);
    }
    return state;
  }

  /// Waits until no service that answers has a file of the disk open.
  ///
  /// @throws UserMistake if the disk hangs
  void close(Bay bay) {
    long deadline = System.nanoTime() + CLOSING.toNanos();
    List<Endpoint> busy = new ArrayList<>(bay.servers());
    while (true) {
      busy.removeIf(server -> !isBusy(server, DevicePage.CLOSE, bay));
      if (busy.isEmpty()) {
        return;
      }
      if (System.nanoTime() - deadline > 0) {
        throw new UserMistake(
            bay.name()
                + " hangs, so the server cannot close its files. Pull the disk, so that its calls"
                + " fail, and run this again; if that does not help, restart the machine");
      }
      Pause.of(PAUSE);
    }
  }

  private boolean isBusy(Endpoint server, String action, Bay bay) {
    NodeClient.Answer answer = NodeClient.await(client.send(server, "POST", action + bay.name()));
    return switch (answer.status()) {
      case 202 -> true;
      case 204, 404 -> false;
      // Only this answer may be lost, while the server goes on.
      case 0 -> !(state(server, bay.name()) instanceof State.Silent);
      default -> throw new UserMistake(server + ": " + answer.fault());
    };
  }

  /// Starts a repair pass everywhere, because peers that have not missed the old disk would
  /// wait for their interval. Those that do not answer make a pass when they start.
  void askForPasses(Rings rings) {
    rings
        .devices()
        .map(device -> new Endpoint(device.ip(), device.port()))
        .distinct()
        .map(server -> client.send(server, "POST", "/replication/pass"))
        .toList()
        .forEach(call -> NodeClient.await(call, System.nanoTime() + PAUSE.toNanos() * 20, 1 << 20));
  }
}
