package org.martlet.replicator.run;

import com.google.common.base.Throwables;
import com.google.common.collect.Lists;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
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
  /// The order in which the local disk has the records.
  static final Comparator<RecordDifference.Push> LOG_ORDER =
      Comparator.comparingLong(push -> push.ours().sequence());

  static final int MAX_BATCH = 128;

  /// So large that a hard disk spends more time on the bytes than on the sync.
  private static final long MAX_BATCH_BYTES = 4L << 20;

  /// So many batches are sent at once: the receiver writes one while it checks the next.
  private static final int UNDER_WAY = 2;

  /// What every server has memory for.
  private static final long SMALL_BATCH_BYTES = 1L << 20;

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
  private final Executor senders;

  /// @param senders send batches while the next one is read; they block
  Pusher(ObjectReplica local, Executor senders) {
    this.local = local;
    this.senders = senders;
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
  /// get the result that it would give. Pushes in the order of the local disk.
  void push(
      Pass pass,
      DeviceId device,
      ObjectReplica to,
      List<RecordDifference.Push> pushes,
      Map<RecordName, Pushed> results)
      throws ReplicaFault, LocalFault {
    List<RecordDifference.Push> ordered = pushes.stream().sorted(LOG_ORDER).toList();
    for (List<RecordDifference.Push> some : Lists.partition(ordered, MAX_BATCH)) {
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
    Set<RecordName> bare =
        pushes.stream()
            .filter(push -> push.content() == PushContent.STATE)
            .map(push -> push.ours().name())
            .collect(Collectors.toSet());
    Set<Long> listed =
        pushes.stream().map(push -> push.ours().sequence()).collect(Collectors.toSet());
    Deque<List<RecordName>> batches = new ArrayDeque<>();
    cut(pushes, Pusher::bytesOf, MAX_BATCH_BYTES)
        .forEach(batch -> batches.add(batch.stream().map(push -> push.ours().name()).toList()));
    List<RecordName> alone = new ArrayList<>();
    Deque<Sent> underWay = new ArrayDeque<>();
    try {
      while (!batches.isEmpty() && pass.isCurrent().getAsBoolean()) {
        List<RecordFrame> frames =
            fetchNext(batches).stream()
                .filter(frame -> !mayBeNewLoss(frame.head(), listed))
                .map(frame -> bare.contains(frame.head().name()) ? frame.withoutBody() : frame)
                .toList();
        if (underWay.size() == UNDER_WAY) {
          alone.addAll(finish(pass, underWay.removeFirst(), results));
        }
        if (!frames.isEmpty()) {
          underWay.add(send(to, frames));
        }
        while (!underWay.isEmpty() && underWay.getFirst().answer().isDone()) {
          alone.addAll(finish(pass, underWay.removeFirst(), results));
        }
      }
      while (!underWay.isEmpty()) {
        alone.addAll(finish(pass, underWay.removeFirst(), results));
      }
      return alone;
    } finally {
      underWay.forEach(sent -> sent.answer().cancel(true));
    }
  }

  /// The push to another peer may have found the record damaged since it was listed. Its loss
  /// record must wait for the next pass, and so for [Orphans#screen].
  private static boolean mayBeNewLoss(FrameHead head, Set<Long> listed) {
    return head.bodyBytes() == 0 && !listed.contains(head.sequence());
  }

  /// Reads the first batch. If the answer ends early, the rest takes its place.
  private List<RecordFrame> fetchNext(Deque<List<RecordName>> batches) throws LocalFault {
    List<RecordName> asked = batches.removeFirst();
    List<RecordFrame> frames = LocalFault.in(() -> local.fetch(asked));
    int reached =
        frames.isEmpty() ? asked.size() : asked.indexOf(frames.getLast().head().name()) + 1;
    if (reached < asked.size()) {
      batches.addFirst(asked.subList(reached, asked.size()));
    }
    return frames;
  }

  /// A large body is left out at first. If it is coded, the record is all there is to send.
  private static long bytesOf(RecordDifference.Push push) {
    long size = sizeOf(push.ours());
    return RECORD_BYTES + (size > ObjectReplica.MAX_BATCHED_BODY ? 0 : size);
  }

  /// A batch ends with the item that brings it to so many bytes.
  private static <T> List<List<T>> cut(List<T> items, ToLongFunction<T> bytes, long enough) {
    List<List<T>> batches = new ArrayList<>();
    long sum = enough;
    for (T item : items) {
      if (sum >= enough || batches.getLast().size() == MAX_BATCH) {
        batches.add(new ArrayList<>());
        sum = 0;
      }
      batches.getLast().add(item);
      sum += bytes.applyAsLong(item);
    }
    return batches;
  }

  private Sent send(ObjectReplica to, List<RecordFrame> frames) {
    FutureTask<List<MergeResult>> answer = new FutureTask<>(() -> merge(to, frames));
    senders.execute(answer);
    return new Sent(frames, answer);
  }

  /// A batch on its way.
  private record Sent(List<RecordFrame> frames, Future<List<MergeResult>> answer) {
    List<MergeResult> await() throws ReplicaFault {
      try {
        return answer.get();
      } catch (InterruptedException e) {
        answer.cancel(true);
        throw ReplicaFault.stopped(e);
      } catch (ExecutionException e) {
        Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
        Throwables.throwIfInstanceOf(cause, ReplicaFault.class);
        Throwables.throwIfUnchecked(cause);
        throw new IllegalStateException(e);
      }
    }
  }

  /// A server whose memory is short refuses a large batch, and gets it again in small ones.
  private static List<MergeResult> merge(ObjectReplica to, List<RecordFrame> frames)
      throws ReplicaFault {
    try {
      return to.merge(frames);
    } catch (ReplicaFault e) {
      long bytes = frames.stream().mapToLong(Pusher::bytesOf).sum();
      if (e.kind() != ReplicaFault.Kind.UNAVAILABLE || bytes <= SMALL_BATCH_BYTES) {
        throw e;
      }
    }
    long half = SMALL_BATCH_BYTES / 2;
    List<RecordFrame> small =
        frames.stream().map(one -> bytesOf(one) > half ? one.withoutBody() : one).toList();
    List<MergeResult> results = new ArrayList<>();
    for (List<RecordFrame> some : cut(small, Pusher::bytesOf, half)) {
      results.addAll(to.merge(some));
    }
    return results;
  }

  private static long bytesOf(RecordFrame frame) {
    return frame.head().frameBytes();
  }

  /// @return the records that need a body that was not sent
  private static List<RecordName> finish(Pass pass, Sent sent, Map<RecordName, Pushed> results)
      throws ReplicaFault {
    List<RecordFrame> frames = sent.frames();
    List<MergeResult> answers = sent.await();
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
