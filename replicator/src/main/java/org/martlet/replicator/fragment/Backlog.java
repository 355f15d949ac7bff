package org.martlet.replicator.fragment;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.Leaf;

/// Finds the fragments that are missing in some gaps, one *window* of them at a time. A window
/// takes from many partitions in turn, so that many disks are its sources.
///
/// - Bound: a window, and the leaves that remain of [#PARTITIONS] partitions.
/// - Threads: one.
final class Backlog {
  /// About 6 MB of names. A source reads without seeks if the window has most of its fragments.
  static final int WINDOW = 32_768;

  private static final int PARTITIONS = 32;

  /// Does the work.
  interface Taker {
    boolean goesOn();

    boolean isDue(Survey.Gap gap, Spread spread);

    /// @param window live bodies, and those in doubt
    void mend(List<Lack> window) throws LocalFault;
  }

  /// A leaf in which fragments may be missing.
  ///
  /// @param isEmptyHere whether all of them are
  private record Spot(Survey.Gap gap, Leaf leaf, long count, boolean isEmptyHere) {
    boolean isListed() {
      return count <= (isEmptyHere ? Descent.LISTED : Descent.FEW)
          || leaf.bits() >= DeviceFragments.MAX_PART_POWER;
    }
  }

  private final Site site;
  private final Peers peers;
  private final Descent descent;
  private final Taker taker;
  private final List<Spot> unlisted = new ArrayList<>();
  private final List<Lack> window = new ArrayList<>();

  /// Most bodies have the same as their neighbours.
  private final Map<Spread, Spread> spreads = new HashMap<>();

  private long unlistedBodies;
  private int gapsTaken;

  Backlog(Site site, Peers peers, Taker taker) {
    this.site = site;
    this.peers = peers;
    this.descent = new Descent(site, peers);
    this.taker = taker;
  }

  /// @param gaps of different partitions
  void run(List<Survey.Gap> gaps) throws LocalFault {
    for (List<Survey.Gap> some : Lists.partition(gaps, FragmentLists.MAX_ITEMS)) {
      if (taker.goesOn()) {
        take(partitions(some));
      }
    }
    list();
    mend();
  }

  private Deque<Deque<Spot>> partitions(List<Survey.Gap> gaps) throws LocalFault {
    Map<PartitionId, Survey.Gap> byId = Maps.uniqueIndex(gaps, Survey.Gap::partition);
    Deque<Deque<Spot>> partitions = new ArrayDeque<>();
    for (Digests digests :
        descent.digests(
            peers.ring().partPower(),
            List.copyOf(byId.keySet()),
            id -> Objects.requireNonNull(byId.get(id)).devices())) {
      Survey.Gap gap = Objects.requireNonNull(byId.get(new PartitionId(digests.leaf().prefix())));
      Deque<Spot> spots = new ArrayDeque<>();
      addFirst(spots, gap, digests);
      // Downwards, like the gaps.
      partitions.addFirst(spots);
    }
    gapsTaken += gaps.size() - partitions.size();
    return partitions;
  }

  private void addFirst(Deque<Spot> spots, Survey.Gap gap, Digests leaf) {
    if (leaf.mayFill(site.bodies().scheme(peers.ring()), gap.own())) {
      spots.addFirst(
          new Spot(gap, leaf.leaf(), leaf.count(), !leaf.byPlace().containsKey(gap.own())));
    }
  }

  /// Takes a leaf of each of the first partitions in turn.
  private void take(Deque<Deque<Spot>> waiting) throws LocalFault {
    Deque<Deque<Spot>> begun = new ArrayDeque<>();
    while (!(waiting.isEmpty() && begun.isEmpty()) && taker.goesOn()) {
      boolean hasRoom = begun.size() < PARTITIONS && !waiting.isEmpty();
      Deque<Spot> spots = (hasRoom ? waiting : begun).removeFirst();
      takeLeaf(spots);
      if (spots.isEmpty()) {
        gapsTaken++;
      } else {
        begun.addLast(spots);
      }
    }
  }

  private void takeLeaf(Deque<Spot> spots) throws LocalFault {
    Spot spot = spots.pollFirst();
    while (spot != null && !spot.isListed()) {
      for (Digests part :
          descent.parts(spot.leaf(), spot.count(), spot.gap().devices()).reversed()) {
        addFirst(spots, spot.gap(), part);
      }
      spot = spots.pollFirst();
    }
    if (spot != null) {
      if (unlistedBodies + spot.count() > Descent.LISTED) {
        list();
      }
      unlisted.add(spot);
      unlistedBodies += spot.count();
    }
  }

  private void list() throws LocalFault {
    Map<PartitionId, Survey.Gap> gaps = new HashMap<>();
    Map<Leaf, List<RingDevice>> leaves = new LinkedHashMap<>();
    for (Spot spot : unlisted) {
      gaps.put(spot.gap().partition(), spot.gap());
      leaves.put(spot.leaf(), spot.gap().devices());
    }
    unlisted.clear();
    unlistedBodies = 0;
    if (!leaves.isEmpty() && taker.goesOn()) {
      descent.list(leaves, page -> add(page, gaps));
    }
  }

  private void add(List<ListedBody> page, Map<PartitionId, Survey.Gap> gaps) throws LocalFault {
    List<Lack> due = new ArrayList<>();
    for (ListedBody body : page) {
      Survey.Gap gap = Objects.requireNonNull(gaps.get(peers.ring().partition(body.name().hash())));
      if (taker.isDue(gap, body.spread())) {
        due.add(new Lack(gap, body.fragment(), spreads.computeIfAbsent(body.spread(), own -> own)));
      }
    }
    Map<BodyName, Liveness> proved =
        new Records(site).liveness(due.stream().map(Lack::other).toList());
    due.removeIf(
        lack -> !proved.getOrDefault(lack.name().body(), Liveness.UNKNOWN).deservesRepair());
    window.addAll(due);
    if (window.size() >= WINDOW) {
      mend();
    } else if (spreads.size() > WINDOW / 8) {
      spreads.clear();
    }
  }

  private void mend() throws LocalFault {
    if (!window.isEmpty() && taker.goesOn()) {
      taker.mend(window);
    }
    window.clear();
    site.progress().partitionsDone(gapsTaken);
    gapsTaken = 0;
  }
}
