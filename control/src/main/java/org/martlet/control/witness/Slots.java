package org.martlet.control.witness;

import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.Ring;

/// The devices of a service's rings, as they are now. Never blocks.
///
/// @param rings by name, always in the same order
/// @param isHere whether a server is known to be this one
public record Slots(Supplier<SequencedMap<String, Ring>> rings, Predicate<Endpoint> isHere) {
  /// On each side: so in a cluster of up to five machines, all know of all.
  private static final int NEIGHBOURS = 2;

  List<Slot> all() {
    return rings.get().entrySet().stream()
        .flatMap(ring -> ring.getValue().devices().stream().map(d -> new Slot(ring.getKey(), d)))
        .toList();
  }

  Optional<Slot> withKey(String key) {
    return all().stream().filter(slot -> slot.key().equals(key)).findFirst();
  }

  List<Slot> here() {
    return all().stream().filter(slot -> isHere.test(slot.server())).toList();
  }

  /// All servers but this one.
  public List<Endpoint> others() {
    return all().stream().map(Slot::server).distinct().filter(isHere.negate()).toList();
  }

  /// The servers before and after this one in the rings. They choose this one, too.
  List<Endpoint> neighbours() {
    List<Endpoint> servers = all().stream().map(Slot::server).distinct().toList();
    return IntStream.range(0, servers.size())
        .filter(index -> isHere.test(servers.get(index)))
        .flatMap(own -> IntStream.rangeClosed(own - NEIGHBOURS, own + NEIGHBOURS))
        .mapToObj(index -> servers.get(Math.floorMod(index, servers.size())))
        .filter(isHere.negate())
        .distinct()
        .toList();
  }
}
