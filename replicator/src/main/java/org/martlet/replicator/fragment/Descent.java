package org.martlet.replicator.fragment;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.replication.HashRange;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.Leaf;

/// Finds where devices differ: from the digests of a partition through finer ones to single bodies.
///
/// - Bound: for each device, 256 digests on each level, and one page of names.
/// - Threads: one; requests for digests run on the node's workers.
record Descent(Site site, Peers peers) {
  /// A leaf of so many bodies is listed, and a larger one is split.
  static final int FEW = 256;

  private static final int MAX_SPLIT_BITS = 8;

  /// Receives what a descent finds, in the order of hashes.
  interface Visitor {
    /// @return whether to look into the leaf
    boolean enter(Digests leaf);

    void bodies(List<ListedBody> page) throws LocalFault;
  }

  /// Asks each device once, for all of its leaves.
  ///
  /// @return the leaves in which any of them has something
  List<Digests> digests(
      int bits, List<PartitionId> leaves, Function<PartitionId, List<RingDevice>> whom)
      throws LocalFault {
    Map<RingDevice, List<PartitionId>> questions = new LinkedHashMap<>();
    for (PartitionId leaf : leaves) {
      whom.apply(leaf)
          .forEach(device -> questions.computeIfAbsent(device, any -> new ArrayList<>()).add(leaf));
    }
    return digests(bits, questions);
  }

  /// The same with one question for all devices.
  List<Digests> digests(int bits, List<PartitionId> leaves, List<RingDevice> devices)
      throws LocalFault {
    return leaves.isEmpty() ? List.of() : digests(bits, Maps.toMap(devices, any -> leaves));
  }

  private List<Digests> digests(int bits, Map<RingDevice, List<PartitionId>> questions)
      throws LocalFault {
    Map<RingDevice, List<FragmentDigest>> answers = new ConcurrentHashMap<>();
    site.node()
        .workers()
        .comparisons()
        .each(
            questions.entrySet(),
            question ->
                peers
                    .ask(
                        question.getKey(),
                        device -> device.digests(site.policy(), bits, question.getValue()))
                    .ifPresent(answer -> answers.put(question.getKey(), answer)));
    Map<PartitionId, Digests> found = new TreeMap<>();
    questions.forEach(
        (device, leaves) -> {
          Set<PartitionId> asked = Set.copyOf(leaves);
          for (FragmentDigest digest : answers.getOrDefault(device, List.of())) {
            if (digest.count() > 0 && asked.contains(digest.partition())) {
              found
                  .computeIfAbsent(
                      digest.partition(),
                      leaf -> new Digests(Leaf.of(leaf, bits), new LinkedHashMap<>()))
                  .byPlace()
                  .put(new Place(device, digest.index()), digest);
            }
          }
        });
    return List.copyOf(found.values());
  }

  void descend(Digests from, List<RingDevice> devices, Visitor visitor) throws LocalFault {
    if (!visitor.enter(from)) {
      return;
    }
    Leaf leaf = from.leaf();
    if (from.count() <= FEW || leaf.bits() >= DeviceFragments.MAX_PART_POWER) {
      list(leaf.range(), devices, visitor);
      return;
    }
    // Parts of at most half of FEW on average, so that hardly any must be split again.
    int wanted = Long.SIZE - Long.numberOfLeadingZeros(from.count() / (FEW / 2));
    int more =
        Math.min(Math.min(wanted, MAX_SPLIT_BITS), DeviceFragments.MAX_PART_POWER - leaf.bits());
    List<PartitionId> parts =
        IntStream.range(0, 1 << more)
            .mapToObj(part -> new PartitionId((leaf.prefix() << more) + part))
            .toList();
    for (Digests part : digests(leaf.bits() + more, parts, devices)) {
      descend(part, devices, visitor);
    }
  }

  /// Merges pages of all devices, each time up to the first body that a page may have cut.
  private void list(HashRange range, List<RingDevice> devices, Visitor visitor) throws LocalFault {
    Scheme scheme = site.bodies().scheme(peers.ring());
    Optional<FragmentName> next = Optional.empty();
    do {
      Optional<FragmentName> after = next;
      TreeMap<BodyName, ListedFragment> found = new TreeMap<>();
      ListMultimap<BodyName, Place> places = ArrayListMultimap.create();
      TreeSet<BodyName> cuts = new TreeSet<>();
      for (RingDevice device : devices) {
        List<ListedFragment> page =
            peers
                .ask(
                    device,
                    there -> there.list(site.policy(), range, after, FragmentLists.MAX_ITEMS))
                .orElse(List.of());
        for (ListedFragment listed : page) {
          found.putIfAbsent(listed.name().body(), listed);
          places.put(listed.name().body(), new Place(device, listed.name().index()));
        }
        if (page.size() == FragmentLists.MAX_ITEMS) {
          cuts.add(page.getLast().name().body());
        }
      }
      List<ListedBody> whole = new ArrayList<>();
      (cuts.isEmpty() ? found : found.headMap(cuts.first()))
          .forEach(
              (body, any) -> whole.add(new ListedBody(any, new Spread(scheme, places.get(body)))));
      next =
          cuts.isEmpty()
              ? Optional.empty()
              : Optional.of(whole.getLast().name().fragment(Scheme.MAX_FRAGMENTS - 1));
      visitor.bodies(whole);
    } while (next.isPresent());
  }
}
