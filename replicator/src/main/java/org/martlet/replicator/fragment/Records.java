package org.martlet.replicator.fragment;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Streams;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
  /// A device of the object ring of a policy.
  private record Witness(int policy, RingHolder rings, RingDevice device) {}

  Liveness liveness(ListedFragment fragment) throws LocalFault {
    return Iterables.getOnlyElement(liveness(List.of(fragment)).values());
  }

  /// Bodies share the requests to each device. Those that no first primary names go to the second.
  Map<BodyName, Liveness> liveness(List<ListedFragment> fragments) throws LocalFault {
    Map<BodyName, Liveness> found = new HashMap<>();
    Map<Question, List<Witness>> witnesses = new LinkedHashMap<>();
    for (ListedFragment fragment : fragments) {
      BodyName body = fragment.name().body();
      int policy = fragment.recordPolicy();
      RingHolder rings = site.environment().recordRings().apply(policy).orElse(null);
      if (rings == null) {
        found.put(body, Liveness.UNKNOWN);
      } else {
        Ring ring = rings.current();
        List<RingDevice> primaries = ring.primaries(ring.partition(body.hash()));
        witnesses.put(
            new Question(body, policy, fragment.commitBy(), primaries.size()),
            primaries.stream().map(primary -> new Witness(policy, rings, primary)).toList());
      }
    }
    ListMultimap<Question, Verdict> verdicts = ArrayListMultimap.create();
    int rows = witnesses.values().stream().mapToInt(List::size).max().orElse(0);
    for (int row = 0; row < rows; row++) {
      askRow(row, witnesses, verdicts);
    }
    for (Question one : witnesses.keySet()) {
      boolean mayCommit = !site.now().isAfter(one.commitBy());
      found.put(one.body(), Liveness.of(verdicts.get(one), one.primaries(), mayCommit));
    }
    return found;
  }

  private void askRow(
      int row, Map<Question, List<Witness>> witnesses, ListMultimap<Question, Verdict> verdicts)
      throws LocalFault {
    ListMultimap<Witness, Question> open =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    witnesses.forEach(
        (question, its) -> {
          if (row < its.size() && !verdicts.containsEntry(question, Verdict.NAMED)) {
            open.put(its.get(row), question);
          }
        });
    for (Witness witness : open.keySet()) {
      for (List<Question> batch : Lists.partition(open.get(witness), BodyReferences.MAX_BATCH)) {
        Streams.forEachPair(batch.stream(), ask(witness, batch).stream(), verdicts::put);
      }
    }
  }

  /// @return empty if it does not answer
  private List<Verdict> ask(Witness witness, List<Question> questions) throws LocalFault {
    PeerHealth health = site.health(Space.objects(witness.policy()), witness.rings());
    try {
      return health.isUp(witness.device())
          ? site.environment().references().apply(witness.device()).ask(questions).verdicts()
          : List.of();
    } catch (ReplicaFault e) {
      if (e.kind() == ReplicaFault.Kind.STOPPED) {
        throw new LocalFault(e);
      }
      health.failed(witness.device(), e);
      return List.of();
    }
  }
}
