package org.martlet.background.backend;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.ring.RingDevice;

/// The answers of a container's replicas to a question about it. Those that answer share the work
/// that the container needs.
public final class ContainerReplicas {
  private final Place place;
  private final Map<RingDevice, Headers> answers;

  private ContainerReplicas(Place place, Map<RingDevice, Headers> answers) {
    this.place = place;
    this.answers = answers;
  }

  /// Asks all replicas. Full ones may lack settings and rows for weeks, so they count as away if
  /// the others are a majority.
  ///
  /// @throws ReplicaFault if too few answer
  public static ContainerReplicas ask(Backends backends, ObjectPath container) throws ReplicaFault {
    Place place = backends.place(container);
    Map<RingDevice, Headers> answers = new LinkedHashMap<>();
    Headers question = Headers.of(BackendHeaders.TELL_FULL, "true");
    for (RingDevice device : place.primaries()) {
      try {
        answers.put(device, backends.ask(device, place, "HEAD", question).headers());
      } catch (ReplicaFault e) {
        if (e.kind() == ReplicaFault.Kind.STOPPED) {
          throw e;
        }
      }
    }
    if (answers.values().stream().filter(told -> !Reserves.isFull(told)).count()
        >= place.majority()) {
      answers.values().removeIf(Reserves::isFull);
    }
    ContainerReplicas replicas = new ContainerReplicas(place, answers);
    if (answers.size() < place.majority()) {
      throw replicas.unavailable("too few of its replicas answer");
    }
    return replicas;
  }

  /// Those that answered, in the order of the ring.
  public List<RingDevice> answering() {
    return List.copyOf(answers.keySet());
  }

  /// The number of a device's share of the work among those that answered; -1 for none.
  public static int shareOf(Predicate<RingDevice> device, List<RingDevice> answering) {
    for (int i = 0; i < answering.size(); i++) {
      if (device.test(answering.get(i))) {
        return i;
      }
    }
    return -1;
  }

  /// Whether any replica says so.
  public boolean any(Predicate<Headers> says) {
    return answers.values().stream().anyMatch(says);
  }

  /// A value on which all replicas agree.
  ///
  /// @param what it is, for the message
  /// @throws ReplicaFault if they do not agree yet
  public <T> T agreed(Function<Headers, T> value, String what) throws ReplicaFault {
    List<T> told = answers.values().stream().map(value).distinct().toList();
    if (told.size() > 1) {
      throw unavailable("its replicas do not have the same " + what + " yet");
    }
    return told.getFirst();
  }

  /// The day that most machines have certainly reached: a machine whose clock has jumped ahead has
  /// no effect.
  public long today() throws ReplicaFault {
    Map<String, Long> clocks = new HashMap<>();
    answers.forEach(
        (device, headers) ->
            HttpDate.parse(headers.getOr("Date", ""))
                .ifPresent(seconds -> clocks.merge(device.ip(), seconds, Math::min)));
    long machines = place.primaries().stream().map(RingDevice::ip).distinct().count();
    return clocks.values().stream()
        .sorted(Comparator.reverseOrder())
        .skip(machines / 2)
        .findFirst()
        .map(seconds -> Days.of(Instant.ofEpochSecond(seconds).minus(BackendSignature.WINDOW)))
        .orElseThrow(() -> unavailable("too few machines tell the time"));
  }

  /// A fault that names the container.
  public ReplicaFault unavailable(String why) {
    return new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, place.path() + ": " + why);
  }
}
