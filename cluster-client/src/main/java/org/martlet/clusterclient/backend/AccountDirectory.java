package org.martlet.clusterclient.backend;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.recon.AccountsPage;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// Finds the accounts of a cluster. Nothing lists them, so it asks every account device.
///
/// - Threads: any; blocks.
public final class AccountDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(AccountDirectory.class);
  private static final int PAGE = 100;
  private static final int MAX_BYTES = 1 << 20;

  private final StorageCluster cluster;

  public AccountDirectory(StorageCluster cluster) {
    this.cluster = cluster;
  }

  /// @param next where the device's following page begins
  private record Page(List<String> names, Optional<ObjectHash> next) {}

  /// Some accounts in the order of their hashes; none after the last.
  ///
  /// @param account the last one of the call before; empty to begin
  /// @return empty if a partition has no majority, so that an account could be missing
  public Optional<List<String>> after(String account) {
    Optional<ObjectHash> from =
        account.isEmpty() ? Optional.of(ObjectHash.MIN) : place(account).hash().next();
    Placement any = place(".");
    List<Ring> rings = Stream.concat(Stream.of(any.ring()), any.previous().stream()).toList();
    NavigableMap<ObjectHash, String> found = new TreeMap<>();
    while (found.isEmpty() && from.isPresent()) {
      Map<String, Page> pages = ask(rings, from.get());
      if (!rings.stream().allMatch(ring -> isHeard(ring, pages.keySet()))) {
        return Optional.empty();
      }
      pages
          .values()
          .forEach(page -> page.names().forEach(name -> found.put(place(name).hash(), name)));
      from =
          pages.values().stream()
              .flatMap(page -> page.next().stream())
              .min(Comparator.naturalOrder());
      from.ifPresent(end -> found.tailMap(end).clear());
    }
    return Optional.of(List.copyOf(found.values()));
  }

  private Placement place(String account) {
    return cluster.place(ObjectPath.account(account));
  }

  private Map<String, Page> ask(List<Ring> rings, ObjectHash from) {
    Map<String, Page> pages = new HashMap<>();
    Set<String> asked = new HashSet<>();
    for (RingDevice device : rings.stream().flatMap(ring -> ring.devices().stream()).toList()) {
      BackendNode node = new BackendNode(device, new PartitionId(0), false);
      try {
        if (asked.add(node.key())) {
          DeviceCalls calls = cluster.client().calls(node, cluster.config().nodeTimeout());
          pages.put(
              node.key(),
              calls.get(
                  AccountsPage.PATH + "?limit=" + PAGE + "&from=" + from,
                  MAX_BYTES,
                  answer -> page(answer.body())));
        }
      } catch (ReplicaFault | JacksonException e) {
        LOG.debug("{} does not list its accounts", node.key(), e);
      }
    }
    return pages;
  }

  private static Page page(byte[] json) {
    AccountsPage page = Json.read(json, AccountsPage.class);
    return new Page(
        page.accounts().stream().map(AccountsPage.Account::account).toList(),
        Optional.ofNullable(page.next()).map(ObjectHash::parse));
  }

  /// Half of the primaries are enough to meet every majority.
  private static boolean isHeard(Ring ring, Set<String> answered) {
    return ring.devices().stream().map(BackendNode::key).allMatch(answered::contains)
        || IntStream.range(0, ring.partitionCount())
            .mapToObj(partition -> ring.primaries(new PartitionId(partition)))
            .allMatch(
                all ->
                    2 * all.stream().map(BackendNode::key).filter(answered::contains).count()
                        >= all.size());
  }
}
