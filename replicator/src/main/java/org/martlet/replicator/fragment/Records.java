package org.martlet.replicator.fragment;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Streams;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.BodyReferences.Question;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.replicator.run.PeerHealth;
import org.martlet.replicator.run.Space;

/// Asks the primaries of a record whether they name a body, until one does.
///
/// - Threads: any that may block.
record Records(Site site) {
  /// The records of one policy that have the same primaries.
  private record Group(int policy, RingHolder rings, List<RingDevice> primaries) {}

  Liveness liveness(ListedFragment fragment) throws LocalFault {
    return Iterables.getOnlyElement(liveness(List.of(fragment)).values());
  }

  /// Bodies of one partition share their requests.
  Map<BodyName, Liveness> liveness(List<ListedFragment> fragments) throws LocalFault {
    Map<BodyName, Liveness> found = new HashMap<>();
    ListMultimap<Group, Question> groups =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    for (ListedFragment fragment : fragments) {
      BodyName body = fragment.name().body();
      int policy = fragment.recordPolicy();
      RingHolder rings = site.environment().recordRings().apply(policy).orElse(null);
      if (rings == null) {
        found.put(body, Liveness.UNKNOWN);
      } else {
        Ring ring = rings.current();
        List<RingDevice> primaries = ring.primaries(ring.partition(body.hash()));
        groups.put(
            new Group(policy, rings, primaries),
            new Question(body, policy, fragment.commitBy(), primaries.size()));
      }
    }
    for (Group group : groups.keySet()) {
      for (List<Question> batch : Lists.partition(groups.get(group), BodyReferences.MAX_BATCH)) {
        ListMultimap<Question, Verdict> verdicts = ask(group, batch);
        for (Question one : batch) {
          boolean mayCommit = !site.now().isAfter(one.commitBy());
          found.put(one.body(), Liveness.of(verdicts.get(one), one.primaries(), mayCommit));
        }
      }
    }
    return found;
  }

  private ListMultimap<Question, Verdict> ask(Group group, List<Question> questions)
      throws LocalFault {
    PeerHealth health = site.health(Space.objects(group.policy()), group.rings());
    ListMultimap<Question, Verdict> verdicts = ArrayListMultimap.create();
    for (RingDevice primary : group.primaries()) {
      List<Question> open =
          questions.stream().filter(one -> !verdicts.containsEntry(one, Verdict.NAMED)).toList();
      try {
        if (health.isUp(primary) && !open.isEmpty()) {
          List<Verdict> told = site.environment().references().apply(primary).ask(open).verdicts();
          Streams.forEachPair(open.stream(), told.stream(), verdicts::put);
        }
      } catch (ReplicaFault e) {
        if (e.kind() == ReplicaFault.Kind.STOPPED) {
          throw new LocalFault(e);
        }
        health.failed(primary, e);
      }
    }
    return verdicts;
  }
}
