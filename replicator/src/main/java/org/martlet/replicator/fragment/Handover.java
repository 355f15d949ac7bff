package org.martlet.replicator.fragment;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.fragment.DropResult;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentsHere;
import org.martlet.common.fragment.FragmentsHere.Described;
import org.martlet.common.http.Body;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.run.PeerHealth;

/// Brings a misplaced fragment to its primary, or a whole copy to all primaries, and then drops it.
///
/// A primary counts only if its own ring makes it one, and a device never drops what its own ring
/// gives it. So two devices with different rings cannot each rely on the other. A fragment that
/// a primary has already counts only when it was read: it may have rotted there.
///
/// If the primary is full, and the fragment cannot wait here, one of the [StandIns] gets it.
///
/// - Threads: any that may block.
final class Handover {
  /// A primary that takes nothing may still have some fragments, which can then be dropped. After
  /// so many that it lacks, the rest of the partition waits for the next pass.
  private static final int LOOKS_IN_VAIN = 16;

  private record Target(PartitionId partition, RingDevice home) {}

  private final Multiset<Target> inVain = ConcurrentHashMultiset.create();
  private final Site site;
  private final Peers peers;

  /// Devices that have refused a fragment. They may only be full, so they remain sources.
  private final Set<RingDevice> refusing = ConcurrentHashMap.newKeySet();

  private final Set<RingDevice> full = ConcurrentHashMap.newKeySet();

  Handover(Site site, Peers peers) {
    this.site = site;
    this.peers = peers;
  }

  /// Whether any device that should have an index can be asked.
  boolean isPossible(PartitionId partition, int index) {
    return peers.homes(partition).of(index).stream()
        .anyMatch(
            home ->
                peers.mayAsk(home) && inVain.count(new Target(partition, home)) < LOOKS_IN_VAIN);
  }

  /// Whether the fragments of an index wait only for room on their primary, and may do so here.
  boolean isParked(PartitionId partition, int index) {
    Homes homes = peers.homes(partition);
    List<RingDevice> wanted = homes.of(index);
    List<RingDevice> awaited = wanted.stream().filter(full::contains).toList();
    boolean mayStay =
        wanted.size() == 1 && !awaited.isEmpty() && peers.mayStandIn(partition, awaited.getFirst());
    if (!mayStay) {
      awaited.forEach(home -> site.progress().awaitsRoom(PeerHealth.label(home)));
    }
    return mayStay;
  }

  private PartitionId partitionOf(FragmentName name) {
    return peers.ring().partition(name.body().hash());
  }

  /// @return whether the fragment is gone from the local device
  boolean give(FragmentName name) throws LocalFault {
    return site.alone(name, () -> move(name)).orElse(false);
  }

  private boolean move(FragmentName name) throws LocalFault {
    Homes homes = peers.homes(name.body());
    if (!isPossible(partitionOf(name), name.index())) {
      return false;
    }
    FragmentsHere here = peers.lookHere(name.body());
    if (!here.indexes().contains(name.index())) {
      return true;
    }
    Described described = here.described().orElseThrow();
    if (!homes.fit(described.body().scheme())) {
      return false;
    }
    boolean everywhere = true;
    for (RingDevice home : homes.of(name.index())) {
      everywhere &= bring(name, described, home) || bringToStandIn(name, described, home);
    }
    if (!everywhere
        || peers
            .askLocal(local -> local.dropHandedOver(site.policy(), List.of(name)))
            .contains(DropResult.KEPT)) {
      return false;
    }
    site.tally().handedOver();
    return true;
  }

  private boolean bring(FragmentName name, Described described, RingDevice home) throws LocalFault {
    FragmentsHere there = peers.look(home, name.body()).orElse(null);
    if (there != null && isAtHome(name, there)) {
      if (isSound(name, described, home)) {
        return true;
      }
      // A device that finds damage removes the fragment, which makes room for this one.
      there = peers.look(home, name.body()).orElse(null);
    }
    if (there == null) {
      return false;
    }
    if (!there.home().equals(OptionalInt.of(name.index()))) {
      site.progress().ringsDiffer(home);
    } else if (isAtHome(name, there)) {
      return false;
    } else if (!refusing.contains(home)) {
      return push(name, described, home);
    }
    inVain.add(new Target(partitionOf(name), home));
    return false;
  }

  private boolean bringToStandIn(FragmentName name, Described described, RingDevice home)
      throws LocalFault {
    PartitionId partition = partitionOf(name);
    if (!full.contains(home)
        || described.body().scheme().isCopies()
        || peers.mayStandIn(partition, home)) {
      return false;
    }
    StandIns standIns = new StandIns(peers, name, home);
    for (RingDevice standIn : standIns.candidates()) {
      // Another device may choose the same place for its fragment at the same time.
      if (!refusing.contains(standIn)
          && standIns.fitsNow(standIn)
          && leave(name, described, standIn)
          && standIns.fitsNow(standIn)) {
        inVain.remove(new Target(partition, home));
        return true;
      }
    }
    return false;
  }

  private boolean leave(FragmentName name, Described described, RingDevice standIn)
      throws LocalFault {
    if (has(standIn, name).orElse(false)
        && peers.mayRelyOn(standIn)
        && isSound(name, described, standIn)) {
      return true;
    }
    return !has(standIn, name).orElse(true) && push(name, described, standIn);
  }

  /// Empty if the device does not answer.
  private Optional<Boolean> has(RingDevice device, FragmentName name) throws LocalFault {
    return peers.look(device, name.body()).map(there -> there.indexes().contains(name.index()));
  }

  private static boolean isAtHome(FragmentName name, FragmentsHere there) {
    return there.home().equals(OptionalInt.of(name.index()))
        && there.indexes().contains(name.index());
  }

  private boolean isSound(FragmentName name, Described described, RingDevice home)
      throws LocalFault {
    Body bytes =
        peers
            .ask(home, device -> device.read(site.policy(), name))
            .flatMap(read -> read)
            .orElse(null);
    if (bytes == null) {
      return false;
    }
    try (Source source = new Source(described.body(), name.index(), bytes)) {
      return LocalFault.in(() -> source.isSound(site.environment().budget()));
    }
  }

  private boolean push(FragmentName name, Described described, RingDevice home) throws LocalFault {
    Optional<Body> bytes = peers.askLocal(local -> local.read(site.policy(), name));
    if (bytes.isEmpty()) {
      return false;
    }
    try (Transfer transfer = new Transfer(site, described, name.index())) {
      transfer.add(name.index(), bytes.get());
      return transfer.writeTo(site.environment().fragments().apply(home));
    } catch (ReplicaFault e) {
      peers.note(home, e);
      if (e.kind() == ReplicaFault.Kind.FULL) {
        full.add(home);
      }
      if (e.isOfDevice() || full.contains(home)) {
        refusing.add(home);
      }
      return false;
    }
  }
}
