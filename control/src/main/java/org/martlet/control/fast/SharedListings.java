package org.martlet.control.fast;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// The [Sharing] by the rings of containers and accounts, also the previous ones while data moves.
/// It is computed again when they change.
///
/// - Threads: one at a time; may look up names.
public final class SharedListings {
  /// A ring, and the test for the devices of this machine in it.
  public record Served(RingHolder ring, Predicate<RingDevice> isHere) {
    private Stream<Sharing.Share> shares() {
      return Stream.concat(Stream.of(ring.current()), ring.moving().stream())
          .map(one -> Sharing.Share.of(one, isHere));
    }
  }

  private final List<Served> rings;
  private List<Sharing.Share> known = List.of();
  private Sharing sharing = Sharing.of(known);

  /// @param rings none for indexes, which every device can build again by itself
  public SharedListings(List<Served> rings) {
    this.rings = List.copyOf(rings);
  }

  Sharing now() {
    List<Sharing.Share> now = rings.stream().flatMap(Served::shares).toList();
    if (!now.equals(known)) {
      sharing = Sharing.of(now);
      known = now;
    }
    return sharing;
  }
}
