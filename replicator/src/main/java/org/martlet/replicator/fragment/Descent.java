package org.martlet.replicator.fragment;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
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
/// - Threads: one; its requests run on the node's workers.
record Descent(Site site, Peers peers) {
  /// A leaf of so many bodies is listed, and a larger one is split.
  static final int FEW = 256;

  /// So many bodies nearly always fit into one page of each device's list.
  static final int LISTED = FragmentLists.MAX_ITEMS * 9 / 10;

  private static final int MAX_SPLIT_BITS = 8;

  /// Receives what a descent finds, in the order of hashes.
  interface Visitor {
    /// @return whether to look into the leaf
    boolean enter(Digests leaf);

    /// Takes an entered leaf that is small enough to be listed.
    void reached(Digests leaf) throws LocalFault;
  }

  /// Receives the bodies of lists, in the order of hashes.
  interface Reader {
    void bodies(List<ListedBody> page) throws LocalFault;
  }

  /// What to list on one device.
  private record Listing(RingDevice device, List<HashRange> ranges) {}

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
      visitor.reached(from);
      return;
    }
    for (Digests part : parts(leaf, from.count(), devices)) {
      descend(part, devices, visitor);
    }
  }

  /// Splits a leaf of so many bodies.
  List<Digests> parts(Leaf leaf, long count, List<RingDevice> devices) throws LocalFault {
    // Parts of at most half of FEW on average, so that hardly any must be split again.
    int wanted = Long.SIZE - Long.numberOfLeadingZeros(count / (FEW / 2));
    int more =
        Math.min(Math.min(wanted, MAX_SPLIT_BITS), DeviceFragments.MAX_PART_POWER - leaf.bits());
    List<PartitionId> parts =
        IntStream.range(0, 1 << more)
            .mapToObj(part -> new PartitionId((leaf.prefix() << more) + part))
            .toList();
    return digests(leaf.bits() + more, parts, devices);
  }

  /// Fragments move towards primaries. So these are asked last, and none is overlooked on its way.
  private List<List<Listing>> rounds(Map<Leaf, List<RingDevice>> leaves) {
    Map<RingDevice, List<HashRange>> others = new LinkedHashMap<>();
    Map<RingDevice, List<HashRange>> primaries = new LinkedHashMap<>();
    leaves.forEach(
        (leaf, devices) -> {
          HashRange range = leaf.range();
          List<RingDevice> homes = peers.ring().primaries(peers.ring().partition(range.first()));
          for (RingDevice device : devices) {
            (homes.contains(device) ? primaries : others)
                .computeIfAbsent(device, any -> new ArrayList<>())
                .add(range);
          }
        });
    return List.of(listings(others), listings(primaries));
  }

  private static List<Listing> listings(Map<RingDevice, List<HashRange>> ranges) {
    Comparator<HashRange> ascending = Comparator.comparing(HashRange::first);
    return ranges.entrySet().stream()
        .map(one -> new Listing(one.getKey(), one.getValue().stream().sorted(ascending).toList()))
        .toList();
  }

  /// The next page of each listing, in their order; empty if its device does not answer.
  private Map<Listing, List<ListedFragment>> pages(
      List<List<Listing>> rounds, Optional<FragmentName> after) throws LocalFault {
    Map<Listing, List<ListedFragment>> pages = Collections.synchronizedMap(new LinkedHashMap<>());
    for (List<Listing> round : rounds) {
      round.forEach(listing -> pages.put(listing, List.of()));
      site.node()
          .workers()
          .comparisons()
          .together(
              round,
              listing ->
                  peers
                      .ask(
                          listing.device(),
                          there ->
                              there.listAll(
                                  site.policy(), listing.ranges(), after, FragmentLists.MAX_ITEMS))
                      .ifPresent(page -> pages.put(listing, page)));
    }
    return pages;
  }

  /// Merges pages of all devices, each time up to the first body that a page may have cut.
  ///
  /// @param leaves without overlap, each with the devices to ask
  void list(Map<Leaf, List<RingDevice>> leaves, Reader reader) throws LocalFault {
    List<List<Listing>> rounds = rounds(leaves);
    Scheme scheme = site.bodies().scheme(peers.ring());
    Optional<FragmentName> next = Optional.empty();
    do {
      TreeMap<BodyName, ListedFragment> found = new TreeMap<>();
      ListMultimap<BodyName, Place> places = ArrayListMultimap.create();
      TreeSet<BodyName> cuts = new TreeSet<>();
      for (Map.Entry<Listing, List<ListedFragment>> answer : pages(rounds, next).entrySet()) {
        RingDevice device = answer.getKey().device();
        List<ListedFragment> page = answer.getValue();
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
      reader.bodies(whole);
    } while (next.isPresent());
  }
}
