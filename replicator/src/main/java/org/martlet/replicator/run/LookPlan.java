package org.martlet.replicator.run;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.roots.RootQuestion;
import org.martlet.common.roots.RootRequests;
import org.martlet.common.roots.Roots;

/// The questions of a [Look]. Each local device is asked for all its roots. Each other primary that
/// is up is asked for the partitions that it shares with any local device.
///
/// - Bound: [RootRequests#MAX_PARTITIONS] partitions in all. Passes ask for the rest themselves.
/// - Threads: any, once it is made.
final class LookPlan {
  /// One question of the request to a server.
  record Asked(Endpoint server, int position) {}

  /// The questions about one space.
  ///
  /// @param own by local device
  /// @param primaries local ones, too
  record OfSpace(Ring ring, Map<Rounds.Member, Asked> own, Map<DeviceId, Asked> primaries) {}

  private final Map<Space, OfSpace> spaces = new HashMap<>();
  private final Map<Endpoint, List<RootQuestion>> requests = new LinkedHashMap<>();

  /// What the plan follows from, besides the rings.
  private final Map<Rounds.Member, Circumstances> basis = new HashMap<>();

  private long partitions;

  private record Circumstances(Optional<DeviceId> id, List<RingDevice> down) {
    static Circumstances of(Rounds.Member member, Ring ring) {
      return new Circumstances(
          ring.devices().stream().filter(member.isThis()).findFirst().map(RingDevice::id),
          ring.devices().stream().filter(member.isUp().negate()).toList());
    }
  }

  private LookPlan() {}

  /// @param own the server of this process that has a space
  static LookPlan of(List<Rounds.Member> members, Function<Space, Endpoint> own) {
    Map<Space, List<Rounds.Member>> bySpace =
        members.stream()
            .collect(
                Collectors.groupingBy(Rounds.Member::space, TreeMap::new, Collectors.toList()));
    LookPlan plan = new LookPlan();
    bySpace.forEach((space, some) -> plan.add(space, some, own.apply(space)));
    return plan;
  }

  Map<Endpoint, List<RootQuestion>> requests() {
    return requests;
  }

  /// Whether a new plan for these members would be the same.
  boolean isStillFor(List<Rounds.Member> members) {
    return basis.size() == members.size() && members.stream().allMatch(this::isStillFor);
  }

  private boolean isStillFor(Rounds.Member member) {
    Ring ring = member.ring().get();
    OfSpace space = spaces.get(member.space());
    return space != null
        && space.ring() == ring
        && Circumstances.of(member, ring).equals(basis.get(member));
  }

  /// Empty unless the questions cover all that the member shares by this ring.
  Optional<OfSpace> of(Rounds.Member member, Ring ring) {
    return Optional.ofNullable(spaces.get(member.space()))
        .filter(space -> space.ring() == ring && space.own().containsKey(member));
  }

  private void add(Space space, List<Rounds.Member> members, Endpoint ownServer) {
    Ring ring = members.getFirst().ring().get();
    Map<Rounds.Member, Circumstances> now = Maps.toMap(members, one -> Circumstances.of(one, ring));
    basis.putAll(now);
    Map<Rounds.Member, Optional<DeviceId>> ids = Maps.transformValues(now, Circumstances::id);
    Set<RingDevice> down = Set.copyOf(now.values().iterator().next().down());
    Set<DeviceId> local =
        ids.values().stream().flatMap(Optional::stream).collect(Collectors.toSet());
    ListMultimap<DeviceId, Integer> shared = shared(ring, local);
    OfSpace asked = new OfSpace(ring, new HashMap<>(), new HashMap<>());
    ids.forEach(
        (member, id) ->
            ask(
                    ownServer,
                    question(space, ring, member.device(), List.of()),
                    id.map(shared::get).map(List::size).orElse(0))
                .ifPresent(
                    all -> {
                      asked.own().put(member, all);
                      id.ifPresent(known -> asked.primaries().put(known, all));
                    }));
    for (RingDevice peer : ring.devices()) {
      List<Integer> some = shared.get(peer.id());
      if (!some.isEmpty() && !local.contains(peer.id()) && !down.contains(peer)) {
        Endpoint server = new Endpoint(peer.replicationIp(), peer.replicationPort());
        ask(server, question(space, ring, peer.device(), some), some.size())
            .ifPresent(one -> asked.primaries().put(peer.id(), one));
      }
    }
    spaces.put(space, asked);
  }

  /// The partitions that have a local primary, in order, for each of their primaries.
  private static ListMultimap<DeviceId, Integer> shared(Ring ring, Set<DeviceId> local) {
    ListMultimap<DeviceId, Integer> shared = ArrayListMultimap.create();
    for (int partition = 0; partition < ring.partitionCount(); partition++) {
      List<RingDevice> primaries = ring.primaries(new PartitionId(partition));
      if (primaries.stream().map(RingDevice::id).anyMatch(local::contains)) {
        for (RingDevice primary : primaries) {
          shared.put(primary.id(), partition);
        }
      }
    }
    return shared;
  }

  private static RootQuestion question(Space space, Ring ring, String device, List<Integer> some) {
    RootQuestion.Kind kind =
        switch (space.kind()) {
          case OBJECTS, CONTAINERS, ACCOUNTS -> RootQuestion.Kind.RECORDS;
          case FRAGMENTS, BODIES -> RootQuestion.Kind.FRAGMENTS;
        };
    return new RootQuestion(device, kind, space.policy(), ring.partPower(), some);
  }

  /// @param size how many digests its answer may have
  /// @return empty if there is no room for it
  private Optional<Asked> ask(Endpoint server, RootQuestion question, int size) {
    if (size > Roots.MAX_DIGESTS
        || partitions + size > RootRequests.MAX_PARTITIONS
        || requests.getOrDefault(server, List.of()).size() == RootRequests.MAX_QUESTIONS) {
      return Optional.empty();
    }
    partitions += size;
    List<RootQuestion> questions = requests.computeIfAbsent(server, any -> new ArrayList<>());
    questions.add(question);
    return Optional.of(new Asked(server, questions.size() - 1));
  }
}
