package org.martlet.jobs.fsck;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Collections2;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Streams;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.HttpBodyReferences;
import org.martlet.common.fragment.HttpDeviceFragments;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.fsck.FsckFinding;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.HashRange;
import org.martlet.common.ring.RingDevice;

/// Checks that a record refers to each fragment. One whose record may still come counts as used.
record FragmentPhase(Turn turn) {
  private static final HashRange ALL = new HashRange(ObjectHash.MIN, ObjectHash.MAX);
  private static final int PAGE = 200;

  void after(Position from) throws InterruptedException, ReplicaFault {
    // A fragment without a record belongs to no bucket.
    if (turn.order().scope().isPresent()) {
      return;
    }
    for (int policy : turn.policiesFrom(from)) {
      for (RingDevice device : Devices.of(turn.cluster().rings().bodies(policy).orElseThrow())) {
        int order = policy == from.policy() ? BackendNode.key(device).compareTo(from.place()) : 1;
        if (order >= 0) {
          device(
              policy,
              device,
              order == 0 ? Optional.of(FragmentName.parse(from.name())) : Optional.empty());
        }
      }
    }
  }

  private void device(int policy, RingDevice device, Optional<FragmentName> after)
      throws InterruptedException, ReplicaFault {
    for (List<ListedFragment> page = list(policy, device, after);
        !page.isEmpty();
        page = list(policy, device, Optional.of(page.getLast().name()))) {
      turn.budget().pay(page.size(), 0);
      check(page);
      turn.marks()
          .passed(
              new Position(
                  Position.Phase.FRAGMENTS,
                  policy,
                  BackendNode.key(device),
                  "",
                  page.getLast().name().toString(),
                  ""),
              page.size());
    }
  }

  private List<ListedFragment> list(int policy, RingDevice device, Optional<FragmentName> after)
      throws InterruptedException {
    return turn.devices()
        .ask(
            List.of(device),
            (same, calls) -> new HttpDeviceFragments(calls).list(policy, ALL, after, PAGE))
        .getOrDefault(device, List.of());
  }

  private void check(List<ListedFragment> page) throws InterruptedException, ReplicaFault {
    Instant now = turn.service().cluster().timing().instant();
    List<ListedFragment> unnamed =
        new ArrayList<>(Collections2.filter(page, one -> one.commitBy().isBefore(now)));
    // Usually the first primary knows the body, and the others are not asked.
    for (int replica = 0; ; replica++) {
      ListMultimap<RingDevice, BodyReferences.Question> asked = ArrayListMultimap.create();
      for (ListedFragment one : unnamed) {
        Placement place = turn.records(one.recordPolicy()).place(one.name().body().hash());
        // With no number of primaries, a device denies nothing, and so promises nothing.
        place.members().stream()
            .skip(replica)
            .findFirst()
            .ifPresent(
                node ->
                    asked.put(
                        node.device(),
                        new BodyReferences.Question(
                            one.name().body(), one.recordPolicy(), one.commitBy(), 0)));
      }
      if (asked.isEmpty()) {
        break;
      }
      turn.devices()
          .ask(
              asked.keySet(),
              (device, calls) -> new HttpBodyReferences(calls).ask(asked.get(device)).verdicts())
          .forEach(
              (device, verdicts) ->
                  Streams.forEachPair(
                      asked.get(device).stream(),
                      verdicts.stream(),
                      (question, verdict) ->
                          unnamed.removeIf(
                              one ->
                                  verdict == BodyReferences.Verdict.NAMED
                                      && one.name().body().equals(question.body()))));
    }
    unnamed.forEach(
        one ->
            turn.tally()
                .add(
                    new FsckFinding(
                        Kind.UNREFERENCED_FRAGMENT, "", "", one.name().toString(), "")));
  }
}
