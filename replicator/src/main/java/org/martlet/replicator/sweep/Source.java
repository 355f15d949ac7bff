package org.martlet.replicator.sweep;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.peer.ReplicaFault;

/// Where a local device has suspects. It is read page by page, in laps.
interface Source {
  /// The most suspects of a page.
  int PAGE = Math.min(BodyReferences.MAX_BATCH, FragmentLists.MAX_ITEMS);

  /// Reads what is now in the place of a page.
  interface Bookmark {
    List<Suspect> read() throws ReplicaFault;
  }

  record Page(List<Suspect> suspects, Bookmark bookmark, boolean endsLap) {}

  Page next() throws ReplicaFault;

  /// The pause before a lap.
  Duration rest();

  /// Learns that a page has suspects that were not decided, or not removed.
  default void leftOpen(Bookmark page) {}

  /// Learns that all pages of a lap have had their rounds.
  default void lapEnded() {}

  /// Whether it shows each suspect only once, so that it needs no pause after a fruitless page.
  default boolean isUrgent() {
    return false;
  }

  /// Learns which suspects of a page a record names.
  default void named(List<Suspect> suspects) throws ReplicaFault {}

  /// Those that stay for now, of suspects that were denied and whose end nobody has seen.
  default Set<Suspect> spared(List<Suspect> absent) throws ReplicaFault {
    return Set.of();
  }

  /// Removes suspects of a page that were denied twice.
  ///
  /// @param isValid whether the denials still justify a request; true at the call
  /// @return how many are gone
  int remove(List<Suspect> garbage, BooleanSupplier isValid) throws ReplicaFault;
}
