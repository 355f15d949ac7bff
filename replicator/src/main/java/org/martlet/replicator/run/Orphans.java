package org.martlet.replicator.run;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.ForgetItem;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordRange;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.RecordDifference;

/// Rids the local device of the records whose bodies a primary has found gone, and of the loss
/// records of failed writes.
///
/// - Source: `docs/internals/erasure-removal.md`, "Disks that return".
/// - Threads: any that may block.
record Orphans(ObjectReplica local, Function<RingDevice, ObjectReplica> peers) {

  private enum Verdict {
    SPREAD,
    WAIT,
    FORGET
  }

  void forgetAmong(Pass pass, Map<RecordName, Pusher.Pushed> results) throws LocalFault {
    for (Map.Entry<RecordName, Pusher.Pushed> each : results.entrySet()) {
      if (each.getValue().result().outcome() == MergeResult.Outcome.BODY_GONE) {
        forget(pass, new ForgetItem(each.getKey(), each.getValue().sequence()));
      }
    }
  }

  /// Leaves out the loss records whose writes may have failed, and forgets those whose writes
  /// have. Elsewhere, they would replace what was acknowledged.
  List<RecordDifference.Push> screen(Pass pass, List<RecordDifference.Push> pushes)
      throws LocalFault {
    List<RecordDifference.Push> left = new ArrayList<>(pushes.size());
    for (RecordDifference.Push push : pushes) {
      switch (judge(pass, push.ours(), true)) {
        case SPREAD -> left.add(push);
        case FORGET -> forget(pass, new ForgetItem(push.ours().name(), push.ours().sequence()));
        case WAIT -> {}
      }
    }
    return left;
  }

  /// Whether the local device may take a record of a peer.
  boolean mayFetch(Pass pass, RecordEntry theirs) {
    return judge(pass, theirs, false) == Verdict.SPREAD;
  }

  private Verdict judge(Pass pass, RecordEntry record, boolean isOurs) {
    if (!record.clocks().data().isLoss()) {
      return Verdict.SPREAD;
    }
    Timestamp written = record.clocks().data().timestamp();
    List<RingDevice> primaries = pass.ring().primaries(pass.ring().partition(record.hash()));
    List<Set<String>> rings = pass.full().primariesByRing(record.hash());
    Set<String> having = new HashSet<>(isOurs ? pass.full().selfLabels() : Set.of());
    Set<String> lacking = new HashSet<>();
    boolean areAllHeard = true;
    for (RingDevice primary : primaries) {
      ObjectReplica.Listed told = ask(pass, primary, record.name()).orElse(null);
      if (told == null || !told.isPrimary()) {
        areAllHeard = false;
      } else if (told.page().entries().stream()
          .anyMatch(one -> !written.isAfter(one.clocks().data().timestamp()))) {
        having.add(PeerHealth.label(primary));
      } else if (told.votes() && (primaries.size() > 2 || !told.page().entries().isEmpty())) {
        // Of two primaries, a new one votes as soon as it has nothing outdated.
        lacking.add(PeerHealth.label(primary));
      }
    }
    if (rings.stream().anyMatch(all -> isMajority(Sets.intersection(all, having), all))
        || (areAllHeard && lacking.isEmpty())) {
      return Verdict.SPREAD;
    }
    return rings.stream().anyMatch(all -> isMajority(Sets.difference(all, lacking), all))
        ? Verdict.WAIT
        : Verdict.FORGET;
  }

  private static boolean isMajority(Set<String> some, Set<String> all) {
    return some.size() > all.size() / 2;
  }

  /// The orphan may have replaced an acknowledged record here. A primary gets that back at once.
  private void forget(Pass pass, ForgetItem orphan) throws LocalFault {
    List<RingDevice> holders = holders(pass, orphan.name());
    ObjectReplica.Reason reason =
        holders.isEmpty() ? ObjectReplica.Reason.BODY_GONE : ObjectReplica.Reason.OUTVOTED;
    if (!LocalFault.in(() -> local.forget(reason, List.of(orphan)))
        .contains(ForgetItem.Outcome.FORGOTTEN)) {
      return;
    }
    for (RingDevice holder : holders) {
      try {
        local.copyFrom(peers.apply(holder), orphan.name());
      } catch (ReplicaFault e) {
        pass.failed(holder, e);
      }
    }
  }

  /// The other primaries that have a record of this name; none unless the local device is one.
  private List<RingDevice> holders(Pass pass, RecordName name) {
    List<RingDevice> others =
        new ArrayList<>(pass.ring().primaries(pass.ring().partition(name.hash())));
    return others.removeIf(primary -> primary.id().equals(pass.self()))
        ? others.stream().filter(other -> has(pass, other, name)).toList()
        : List.of();
  }

  private boolean has(Pass pass, RingDevice primary, RecordName name) {
    return ask(pass, primary, name).filter(told -> !told.page().entries().isEmpty()).isPresent();
  }

  private Optional<ObjectReplica.Listed> ask(Pass pass, RingDevice primary, RecordName name) {
    try {
      return pass.mayAsk(primary)
          ? Optional.of(peers.apply(primary).records(RecordRange.of(name), 1))
          : Optional.empty();
    } catch (ReplicaFault e) {
      pass.failed(primary, e);
      return Optional.empty();
    }
  }
}
