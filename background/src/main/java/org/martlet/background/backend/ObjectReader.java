package org.martlet.background.backend;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.RingDevice;

/// Reads the states of an object from the devices that should have it.
///
/// For each primary that does not answer, or does not know the object, it also reads the next
/// handoff that answers: handoffs may have acknowledged a change in place of primaries.
public final class ObjectReader {
  private final Backends backends;

  public ObjectReader(Backends backends) {
    this.backends = backends;
  }

  /// The result of reading all devices.
  ///
  /// @param unreachable how many primaries did not answer
  public record Reading(ObjectView view, int unreachable) {}

  /// The state on one device.
  public ReplicaState read(RingDevice device, Place place) throws ReplicaFault {
    return new ReplicaState(device, backends.head(device, place));
  }

  /// The states on all primaries, and on handoffs in place of some.
  ///
  /// @throws ReplicaFault if this side is stopping
  public Reading readAll(Place place) throws ReplicaFault {
    return readAll(place, List.of(), 0);
  }

  /// The same, where some primaries were asked before.
  ///
  /// @param states of primaries that were read already
  /// @param from the first primary that is still to be read
  /// @throws ReplicaFault if this side is stopping
  public Reading readAll(Place place, List<ReplicaState> states, int from) throws ReplicaFault {
    List<ReplicaState> all = new ArrayList<>(states);
    int replicas = place.primaries().size();
    List<RingDevice> unread = place.primaries().subList(from, replicas);
    List<ReplicaState> told = new CopyOnWriteArrayList<>();
    backends.forReplicas(replicas).eachOrFault(unread, device -> tell(device, place, told));
    told.sort(Comparator.comparingInt(state -> unread.indexOf(state.device())));
    all.addAll(told);
    int unreachable = replicas - all.size();
    int wanted = replicas - new ObjectView(all).known();
    Iterator<RingDevice> handoffs = place.handoffs().iterator();
    for (int asked = 0; wanted > 0 && asked < replicas && handoffs.hasNext(); asked++) {
      if (tell(handoffs.next(), place, all)) {
        wanted--;
      }
    }
    return new Reading(new ObjectView(all), unreachable);
  }

  private boolean tell(RingDevice device, Place place, List<ReplicaState> to) throws ReplicaFault {
    try {
      to.add(read(device, place));
      return true;
    } catch (ReplicaFault e) {
      if (e.kind() == ReplicaFault.Kind.STOPPED) {
        throw e;
      }
      return false;
    }
  }
}
