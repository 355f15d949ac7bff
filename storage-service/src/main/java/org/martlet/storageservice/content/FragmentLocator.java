package org.martlet.storageservice.content;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.clusterclient.backend.FragmentDevices;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.HttpDeviceFragments;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.RecordHead;
import org.martlet.common.replication.HashRange;
import org.martlet.common.ring.RingDevice;

/// Counts the fragments of coded bodies, by the devices' indexes.
public record FragmentLocator(Devices devices) {
  private static final String TRANSACTION = "txservice-fragments";

  public record Located(RingDevice device, FragmentName name) {}

  private static CodedBody body(RecordHead head) {
    return CodedBody.parse(head.coded().orElseThrow());
  }

  private static BodyName name(RecordHead head) {
    return new BodyName(head.record().hash(), body(head).id());
  }

  Map<RecordHead, Kind> troubles(Collection<RecordHead> heads)
      throws InterruptedException, ReplicaFault {
    Map<RecordHead, Kind> troubles = new HashMap<>();
    ListMultimap<Integer, RecordHead> coded =
        Multimaps.index(
            Iterables.filter(heads, head -> head.coded().isPresent()), head -> body(head).policy());
    for (int policy : coded.keySet()) {
      ListMultimap<BodyName, Located> found = locate(policy, coded.get(policy), false);
      // The second look also finds what was handed over during the first.
      found.putAll(
          locate(
              policy,
              coded.get(policy).stream().filter(head -> trouble(head, found).isPresent()).toList(),
              true));
      coded
          .get(policy)
          .forEach(head -> trouble(head, found).ifPresent(kind -> troubles.put(head, kind)));
    }
    return troubles;
  }

  private static Optional<Kind> trouble(RecordHead head, ListMultimap<BodyName, Located> found) {
    Scheme scheme = body(head).scheme();
    long count = found.get(name(head)).stream().map(Located::name).distinct().count();
    if (count < scheme.data()) {
      return Optional.of(Kind.FRAGMENTS_LOST);
    }
    return count < scheme.fragments() ? Optional.of(Kind.DEGRADED) : Optional.empty();
  }

  /// @param beyond whether to ask the handoffs, too
  public ListMultimap<BodyName, Located> locate(int policy, List<RecordHead> heads, boolean beyond)
      throws InterruptedException, ReplicaFault {
    SetMultimap<RingDevice, ObjectHash> asked = MultimapBuilder.hashKeys().treeSetValues().build();
    for (RecordHead head : heads) {
      FragmentDevices places =
          devices
              .cluster()
              .fragments(head.path(), policy, TRANSACTION)
              .orElseThrow(
                  () ->
                      new ReplicaFault(
                          ReplicaFault.Kind.UNAVAILABLE,
                          "this server has no ring for the storage policy " + policy));
      (beyond ? places.all() : places.primaries())
          .forEach(node -> asked.put(node.device(), places.hash()));
    }
    Set<BodyName> wanted = heads.stream().map(FragmentLocator::name).collect(Collectors.toSet());
    ListMultimap<BodyName, Located> found = ArrayListMultimap.create();
    devices
        .ask(
            asked.keySet(),
            (device, calls) ->
                list(new HttpDeviceFragments(calls), policy, asked.get(device), wanted))
        .forEach(
            (device, names) ->
                names.forEach(name -> found.put(name.body(), new Located(device, name))));
    return found;
  }

  private static List<FragmentName> list(
      DeviceFragments device, int policy, Set<ObjectHash> hashes, Set<BodyName> wanted)
      throws ReplicaFault {
    List<HashRange> ranges = hashes.stream().map(hash -> new HashRange(hash, hash)).toList();
    List<FragmentName> found = new ArrayList<>();
    Optional<FragmentName> after = Optional.empty();
    do {
      List<ListedFragment> page = device.listAll(policy, ranges, after, FragmentLists.MAX_ITEMS);
      page.stream()
          .map(ListedFragment::name)
          .filter(name -> wanted.contains(name.body()))
          .forEach(found::add);
      after =
          page.size() < FragmentLists.MAX_ITEMS
              ? Optional.empty()
              : Optional.of(page.getLast().name());
    } while (after.isPresent());
    return found;
  }
}
