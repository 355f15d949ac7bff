package org.martlet.replicator.fragment;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.Leaf;
import org.martlet.replicator.run.KnownRoots;
import org.martlet.replicator.run.ReplicationStatus.Phase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The first half of a pass: finds what the local device lacks, and counts the bodies of the
/// partitions whose first answering primary it is. It changes nothing.
///
/// - Bound: one [Gap] for each partition and number of fragments; no names of bodies are kept.
/// - Threads: one.
final class Survey {
  private static final Logger LOG = LoggerFactory.getLogger(Survey.class);

  /// How many unreadable objects one survey names in the log.
  private static final int LOGGED = 10;

  /// After so many damaged bodies have proved to be live, the rest is counted without asking.
  private static final int PROOFS = 200;

  /// A partition in which the local device lacks fragments.
  ///
  /// @param left how many fragments these bodies have
  /// @param devices the primaries, after all others that have something of the partition
  record Gap(PartitionId partition, Place own, int left, List<RingDevice> devices) {}

  /// @param gaps those with the fewest fragments first
  /// @param lacking fragments in all gaps
  /// @param bodies by the number of their fragments
  /// @param primaries of the local device's partitions
  /// @param hasStrays whether fragments are, or may be, on other devices than [Peers#near] gives
  record Result(
      List<Gap> gaps,
      long lacking,
      SortedMap<Integer, Long> bodies,
      Set<RingDevice> primaries,
      boolean hasStrays) {}

  private final Site site;
  private final Peers peers;
  private final Descent descent;
  private final List<Gap> gaps = new ArrayList<>();
  private final SortedMap<Integer, Long> bodies = new TreeMap<>();

  /// Small leaves share the requests that list them.
  private final Map<Leaf, List<RingDevice>> unlisted = new LinkedHashMap<>();

  private final Map<PartitionId, Partition> ofUnlisted = new HashMap<>();
  private long unlistedBodies;
  private long lacking;
  private int proofs;
  private long unreadable;
  private boolean hasStrays;
  private boolean sawUneven;

  Survey(Site site, Peers peers) {
    this.site = site;
    this.peers = peers;
    this.descent = new Descent(site, peers);
  }

  /// @param everywhere whether to ask all devices where primaries differ: a machine that has just
  ///     joined knows no previous ring
  /// @param look spares the requests about partitions that are even
  Result run(boolean everywhere, KnownRoots look) throws LocalFault {
    Ring ring = peers.ring();
    List<PartitionId> own = peers.ownPartitions();
    site.progress().phase(Phase.COMPARING, own.size());
    Set<RingDevice> primaries = new HashSet<>();
    own.forEach(partition -> primaries.addAll(ring.primaries(partition)));
    List<PartitionId> open = settleKnown(look, own);
    if (sawUneven) {
      open = settleKnown(look.again(), open);
    }
    site.progress().partitionsDone(own.size() - open.size());
    for (List<PartitionId> some : Lists.partition(open, FragmentLists.MAX_ITEMS)) {
      List<PartitionId> uneven = new ArrayList<>();
      for (Digests digests : descent.digests(ring.partPower(), some, ring::primaries)) {
        Partition partition = new Partition(digests);
        if (!partition.settleIfEven(digests)) {
          uneven.add(partition.id);
        }
      }
      List<Digests> differing =
          everywhere
              ? descent.digests(ring.partPower(), uneven, peers.all())
              : descent.digests(ring.partPower(), uneven, peers::near);
      for (Digests digests : differing) {
        Partition partition = new Partition(digests);
        hasStrays |= !peers.near(partition.id).containsAll(partition.devices);
        descent.descend(digests, partition.devices, partition);
      }
      list();
      site.progress().partitionsDone(some.size());
    }
    // Downwards, because devices that hand over go upwards: both rarely move the same fragment.
    gaps.sort(
        Comparator.comparingInt(Gap::left)
            .thenComparing(Gap::partition, Comparator.reverseOrder()));
    return new Result(gaps, lacking, bodies, primaries, hasStrays || unreadable > 0);
  }

  /// @return the partitions that are uneven, or not known
  private List<PartitionId> settleKnown(KnownRoots look, List<PartitionId> partitions)
      throws LocalFault {
    KnownDigests known = new KnownDigests(look, peers, partitions);
    List<PartitionId> open = new ArrayList<>();
    for (PartitionId partition : partitions) {
      Digests digests = known.of(partition).orElse(null);
      if (digests == null) {
        open.add(partition);
      } else if (digests.count() > 0 && !new Partition(digests).settleIfEven(digests)) {
        open.add(partition);
        sawUneven = true;
      }
    }
    return open;
  }

  private void list() throws LocalFault {
    if (!unlisted.isEmpty()) {
      descent.list(unlisted, this::count);
    }
    unlisted.clear();
    ofUnlisted.clear();
    unlistedBodies = 0;
  }

  private Partition partitionOf(BodyName body) {
    return Objects.requireNonNull(ofUnlisted.get(peers.ring().partition(body.hash())));
  }

  private void count(List<ListedBody> listed) throws LocalFault {
    for (List<ListedBody> some : Lists.partition(listed, PROOFS)) {
      Stream<ListedBody> suspects =
          some.stream().filter(body -> partitionOf(body.name()).needsProof(body));
      Map<BodyName, Liveness> proved =
          new Records(site).liveness(suspects.map(ListedBody::fragment).toList());
      List<BodyName> live = new ArrayList<>();
      for (ListedBody body : some) {
        Liveness liveness = proved.get(body.name());
        if (liveness == null) {
          partitionOf(body.name()).add(body.spread(), 1);
        } else if (liveness == Liveness.NAMED
            || (liveness.deservesRepair() && body.spread().isReadable())) {
          live.add(body.name());
        }
      }
      if (!live.isEmpty()) {
        lookAgain(live);
      }
    }
  }

  /// By the indexes alone: to read the fragments would cost seeks on the sources of a rebuild.
  private void lookAgain(List<BodyName> live) throws LocalFault {
    int bits = DeviceFragments.MAX_PART_POWER;
    Map<Leaf, List<RingDevice>> leaves = new LinkedHashMap<>();
    live.forEach(
        body -> leaves.put(Leaf.of(body.hash().partition(bits), bits), partitionOf(body).devices));
    Set<BodyName> wanted = Set.copyOf(live);
    Map<BodyName, Spread> found = new HashMap<>();
    descent.list(
        leaves,
        page ->
            page.stream()
                .filter(body -> wanted.contains(body.name()))
                .forEach(body -> found.put(body.name(), body.spread())));
    for (BodyName body : live) {
      partitionOf(body).addProved(body, Optional.ofNullable(found.get(body)));
    }
  }

  private final class Partition implements Descent.Visitor {
    private final PartitionId id;
    private final Homes homes;
    private final Place own;
    private final List<RingDevice> answering;
    private final List<RingDevice> devices;
    private final boolean counts;
    private final Set<Integer> levels = new HashSet<>();

    Partition(Digests digests) {
      id = new PartitionId(digests.leaf().prefix());
      homes = peers.homes(id);
      own = peers.ownPlace(homes).orElseThrow();
      answering = homes.primaries().stream().filter(peers::wasReached).toList();
      counts = peers.isLocal(answering.getFirst());
      // Fragments move towards primaries, so in this order none is overlooked on its way.
      Stream<RingDevice> others =
          digests.byPlace().keySet().stream()
              .map(Place::device)
              .filter(device -> !homes.primaries().contains(device));
      devices = Stream.concat(others.distinct(), homes.primaries().stream()).toList();
    }

    /// @return whether every primary that answers has its fragment of the same bodies
    boolean settleIfEven(Digests digests) {
      Spread spread = digests.spread(homes.scheme());
      boolean even =
          digests.areEqual()
              && answering.stream()
                  .allMatch(
                      primary ->
                          spread.places().contains(new Place(primary, homes.indexOf(primary))));
      if (even) {
        add(spread, digests.count());
      }
      return even;
    }

    @Override
    public boolean enter(Digests leaf) {
      Spread spread = leaf.spread(homes.scheme());
      // So many bodies with the same gap are a lost disk, not uploads or deletions under way.
      boolean isLoss = leaf.count() > Descent.FEW / 4 && spread.isReadable();
      if (leaf.areEqual() && (!counts || isLoss || !isSuspect(spread))) {
        add(spread, leaf.count());
        return false;
      }
      return counts || leaf.mayFill(homes.scheme(), own);
    }

    @Override
    public void reached(Digests leaf) throws LocalFault {
      if (unlistedBodies + leaf.count() > Descent.LISTED) {
        list();
      }
      unlisted.put(leaf.leaf(), devices);
      unlistedBodies += leaf.count();
      ofUnlisted.put(id, this);
    }

    /// The body may be on its way in or out. Its record tells, and then a second look.
    private boolean needsProof(ListedBody body) {
      return counts && isSuspect(body.spread()) && (proofs < PROOFS || !body.spread().isReadable());
    }

    /// Whether more is missing than silent primaries explain.
    private boolean isSuspect(Spread spread) {
      return spread.left() < Math.min(answering.size(), homes.scheme().fragments());
    }

    /// @param second empty if no device has a fragment at the second look
    private void addProved(BodyName body, Optional<Spread> second) throws LocalFault {
      Spread spread = second.orElseGet(() -> new Spread(homes.scheme(), List.of()));
      proofs += isSuspect(spread) ? 1 : 0;
      if (!spread.isReadable() && unreadable++ < LOGGED) {
        peers
            .describe(body, spread)
            .ifPresent(
                described ->
                    LOG.warn(
                        "{} cannot be read: body {} needs {} fragments, and the devices that answer have {}",
                        PercentCoding.encodePath(described.owner().toString()),
                        body.id(),
                        homes.scheme().data(),
                        spread.left()));
      }
      add(spread, 1);
    }

    private void add(Spread spread, long count) {
      if (counts && spread.left() > 0) {
        bodies.merge(spread.left(), count, Long::sum);
      }
      if (spread.canFill(own)) {
        lacking += count;
        if (levels.add(spread.left())) {
          gaps.add(new Gap(id, own, spread.left(), devices));
        }
      }
    }
  }
}
