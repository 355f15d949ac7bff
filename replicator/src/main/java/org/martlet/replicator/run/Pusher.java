package org.martlet.replicator.run;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.FrameHead;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.RecordEntry;
import org.martlet.replicator.plan.PushContent;
import org.martlet.replicator.plan.RecordDifference;

/// Sends records from the local device to another: small ones in batches, large ones alone.
final class Pusher {
  /// So small that clients hardly notice if their write has to wait for a batch.
  private static final long MAX_BATCH_BYTES = 1L << 20;

  private static final int MAX_BATCH = 128;

  /// The approximate size of a record without its body.
  private static final long RECORD_BYTES = 1024;

  /// The result for a record.
  ///
  /// @param sequence its sequence here when it was sent
  record Pushed(long sequence, MergeResult result) {
    boolean isFull() {
      return result.outcome() == MergeResult.Outcome.FULL;
    }
  }

  private final ObjectReplica local;

  Pusher(ObjectReplica local) {
    this.local = local;
  }

  /// Pushes in the given order, large ones last.
  ///
  /// @param results filled as answers arrive, also before a fault. Records that are no longer here,
  ///     or are damaged, get none
  void push(
      Pass pass,
      ObjectReplica to,
      List<RecordDifference.Push> pushes,
      Map<RecordName, Pushed> results)
      throws ReplicaFault, LocalFault {
    for (RecordName name : pushBatches(pass, to, pushes, results)) {
      copy(pass, to, name, results);
    }
  }

  /// The same for a device of the ring, which is spared the bodies that it has no room for. They
  /// get the result that it would give.
  void push(
      Pass pass,
      DeviceId device,
      ObjectReplica to,
      List<RecordDifference.Push> pushes,
      Map<RecordName, Pushed> results)
      throws ReplicaFault, LocalFault {
    for (List<RecordDifference.Push> some : Lists.partition(pushes, MAX_BATCH)) {
      Map<RecordName, RecordEntry> withBody = new HashMap<>();
      List<RecordDifference.Push> offered = new ArrayList<>();
      for (RecordDifference.Push push : some) {
        RecordEntry ours = push.ours();
        boolean hasBody = push.content() == PushContent.STATE_AND_BODY && sizeOf(ours) > 0;
        if (hasBody) {
          withBody.put(ours.name(), ours);
        }
        // A large body is left out at first anyway.
        boolean isBatched = hasBody && sizeOf(ours) <= ObjectReplica.MAX_BATCHED_BODY;
        if (!isBatched || !isSpared(pass, device, ours, results)) {
          offered.add(push);
        }
      }
      List<RecordName> alone = pushBatches(pass, to, offered, results);
      offered.forEach(push -> noteRefusal(pass, device, withBody.get(push.ours().name()), results));
      for (RecordName name : alone) {
        RecordEntry ours = withBody.get(name);
        if (ours == null || !isSpared(pass, device, ours, results)) {
          copy(pass, to, name, results);
          noteRefusal(pass, device, ours, results);
        }
      }
    }
  }

  private static long sizeOf(RecordEntry record) {
    return record.clocks().data().size();
  }

  private static boolean isSpared(
      Pass pass, DeviceId device, RecordEntry ours, Map<RecordName, Pushed> results) {
    boolean isSpared = pass.full().wouldRefuse(device, sizeOf(ours));
    if (isSpared) {
      MergeResult full = new MergeResult(MergeResult.Outcome.FULL, null);
      results.put(ours.name(), new Pushed(ours.sequence(), full));
    }
    return isSpared;
  }

  private static void noteRefusal(
      Pass pass, DeviceId device, @Nullable RecordEntry withBody, Map<RecordName, Pushed> results) {
    Pushed pushed = withBody == null ? null : results.get(withBody.name());
    if (withBody != null && pushed != null && pushed.isFull()) {
      pass.full().refused(device, sizeOf(withBody));
    }
  }

  /// Pushes without large bodies.
  ///
  /// @return the records that need theirs
  List<RecordName> pushBatches(
      Pass pass,
      ObjectReplica to,
      List<RecordDifference.Push> pushes,
      Map<RecordName, Pushed> results)
      throws ReplicaFault, LocalFault {
    List<RecordName> alone = new ArrayList<>();
    List<RecordDifference.Push> batch = new ArrayList<>();
    long bytes = 0;
    for (RecordDifference.Push push : pushes) {
      long size = push.ours().clocks().data().size();
      boolean large = size > ObjectReplica.MAX_BATCHED_BODY;
      // A large body is left out at first. If it is coded, the record is all there is to send.
      long cost = RECORD_BYTES + (large ? 0 : size);
      if (!batch.isEmpty() && (bytes + cost > MAX_BATCH_BYTES || batch.size() == MAX_BATCH)) {
        alone.addAll(pushBatch(pass, to, batch, results));
        batch.clear();
        bytes = 0;
      }
      batch.add(push);
      bytes += cost;
    }
    alone.addAll(pushBatch(pass, to, batch, results));
    return alone;
  }

  /// @return the records that need a body that was not sent
  private List<RecordName> pushBatch(
      Pass pass,
      ObjectReplica to,
      List<RecordDifference.Push> batch,
      Map<RecordName, Pushed> results)
      throws ReplicaFault, LocalFault {
    Set<RecordName> bare = new HashSet<>();
    List<RecordName> rest = new ArrayList<>();
    for (RecordDifference.Push push : batch) {
      rest.add(push.ours().name());
      if (push.content() == PushContent.STATE) {
        bare.add(push.ours().name());
      }
    }
    List<RecordName> bodiless = new ArrayList<>();
    while (!rest.isEmpty() && pass.isCurrent().getAsBoolean()) {
      List<RecordName> asked = List.copyOf(rest);
      List<RecordFrame> frames = LocalFault.in(() -> local.fetch(asked));
      if (frames.isEmpty()) {
        break;
      }
      rest = asked.subList(asked.indexOf(frames.getLast().head().name()) + 1, asked.size());
      List<RecordFrame> sent =
          frames.stream()
              .map(frame -> bare.contains(frame.head().name()) ? frame.withoutBody() : frame)
              .toList();
      bodiless.addAll(send(pass, to, sent, results));
    }
    return bodiless;
  }

  private List<RecordName> send(
      Pass pass, ObjectReplica to, List<RecordFrame> frames, Map<RecordName, Pushed> results)
      throws ReplicaFault {
    List<MergeResult> answers = to.merge(frames);
    List<RecordName> bodiless = new ArrayList<>();

    boolean tryLater = false;
    long merged = 0;
    long bytes = 0;
    for (int i = 0; i < frames.size(); i++) {
      FrameHead head = frames.get(i).head();
      MergeResult answer = answers.get(i);
      results.put(head.name(), new Pushed(head.sequence(), answer));
      bytes += head.frameBytes();
      switch (answer.outcome()) {
        case MERGED -> merged++;
        case BODY_NEEDED -> bodiless.add(head.name());
        case TRY_LATER -> tryLater = true;
        case FULL, NOT_PRIMARY, REFUSED, BODY_AWAY, BODY_MISSING, BODY_GONE -> {}
      }
    }
    pass.progress().moved(merged, bytes);

    if (tryLater) {
      throw new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, "it is busy or full");
    }
    return bodiless;
  }

  private void copy(Pass pass, ObjectReplica to, RecordName name, Map<RecordName, Pushed> results)
      throws ReplicaFault {
    if (!pass.isCurrent().getAsBoolean()) {
      return;
    }
    Optional<ObjectReplica.Copied> copied = to.copyFrom(local, name);
    if (copied.isPresent()) {
      FrameHead head = copied.get().head();
      MergeResult result = copied.get().result();
      results.put(name, new Pushed(head.sequence(), result));
      boolean merged = result.outcome() == MergeResult.Outcome.MERGED;
      pass.progress().moved(merged ? 1 : 0, head.frameBytes());
    }
  }
}
