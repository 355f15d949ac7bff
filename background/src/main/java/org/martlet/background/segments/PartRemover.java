package org.martlet.background.segments;

import com.google.common.base.Ticker;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.background.DeviceService;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.DeviceQueue;
import org.martlet.background.backend.Workers;
import org.martlet.background.segments.PartRelease.Freed;
import org.martlet.background.segments.PartRelease.Verdict;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.recon.ReplicationReport.KeptParts;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.common.runtime.Timing;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes the parts of multipart uploads soon after an abort, a completion, an overwrite or a
/// deletion. It goes by the notes of the local devices, and has a [PartRelease] decide.
///
/// Each replica has a note of its own. That of the first primary is due at once. The others wait a
/// little, and usually find the work done. A note is taken only when its work is done, so nothing
/// is lost with the process.
///
/// - Cost: one request to each local device for a pass; all else follows the notes.
/// - Memory: [#MAX_NOTES] for each device. Notes that are stuck make room for others.
/// - Threads: [#pass] one at a time; it blocks.
public final class PartRemover extends DeviceService<DeviceQueue<PartNote>> {
  public static final String NAME = "part-remover";

  private static final Logger LOG = LoggerFactory.getLogger(PartRemover.class);
  private static final int PAGE = 500;
  private static final int MAX_NOTES = 5_000;
  private static final int LAST_RANK = 2;
  private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(15);

  private final PartRelease release;
  private final Ranks ranks;
  private final Pace pace;
  private final Map<String, Queue> queues = new TreeMap<>();
  private volatile long waiting;
  private volatile Optional<KeptParts> kept = Optional.empty();

  /// Tells the position of a device among the primaries of a record; -1 if it is none.
  interface Ranks {
    int of(LocalDevice<?> device, Ledger.Name record) throws ReplicaFault;
  }

  /// @param grace after which every request that uses parts has a hold
  /// @param ticker measures it, so that a jump of the clock cannot shorten it
  /// @param workers work on several uploads
  record Pace(Duration grace, Ticker ticker, Workers workers) {}

  PartRemover(
      PartRelease release,
      Ranks ranks,
      Pace pace,
      Iterable<LocalDevice<DeviceQueue<PartNote>>> devices,
      InstantSource clock) {
    super(
        NAME, Collections.min(List.of(LONGEST_INTERVAL, pace.grace.dividedBy(4))), devices, clock);
    this.release = release;
    this.ranks = ranks;
    this.pace = pace;
  }

  /// The remover of a storage process.
  ///
  /// @param devices of this node with objects
  public static PartRemover over(
      SegmentRemoverConfig config,
      Backends backends,
      PartHolds holds,
      Iterable<LocalDevice<DeviceQueue<PartNote>>> devices,
      Timing clock) {
    Workers workers = new Workers(config.concurrency());
    PartStore store = new ClusterParts(backends, holds, new TimestampSource(clock), workers);
    return new PartRemover(
        new PartRelease(backends.ledgers(clock), store, clock),
        (device, record) ->
            backends.policies().contains(record.policy())
                ? Iterables.indexOf(
                    backends.cluster().place(record.path(), record.policy()).primaries(),
                    device.isIt()::test)
                : -1,
        new Pace(holds.grace(), clock.ticker(), workers),
        devices,
        clock);
  }

  /// The bytes of the parts that it is about to remove. Only the first primary counts them, so
  /// the figures of all nodes can be added. Any thread.
  public long waiting() {
    return waiting;
  }

  /// Empty unless a manifest has contradicted a ledger since the start. Any thread.
  public Optional<KeptParts> kept() {
    return kept;
  }

  /// The work for one note.
  private static final class Job {
    private final PartNote note;
    private final boolean isFirst;
    private long due;
    private Verdict verdict = Verdict.NOTHING;
    private boolean isStuck;
    private boolean isDone;

    Job(PartNote note, boolean isFirst, long due) {
      this.isFirst = isFirst;
      this.note = note;
      this.due = due;
      this.isDone = note.mark().isEmpty();
    }
  }

  /// What is known of the notes of one device.
  private static final class Queue {
    private final LocalDevice<DeviceQueue<PartNote>> device;
    private final Map<String, Job> jobs = new LinkedHashMap<>();
    private long position;
    private boolean hasSkipped;

    Queue(LocalDevice<DeviceQueue<PartNote>> device) {
      this.device = device;
    }
  }

  @Override
  protected void pass(LocalDevice<DeviceQueue<PartNote>> device) throws ReplicaFault {
    Queue queue = queues.computeIfAbsent(device.name(), name -> new Queue(device));
    if (queue.jobs.size() >= MAX_NOTES) {
      queue.hasSkipped |= queue.jobs.values().removeIf(job -> job.isStuck);
    }
    while (queue.jobs.size() < MAX_NOTES) {
      DeviceQueue.Page<PartNote> page = device.source().waiting(queue.position, PAGE);
      for (PartNote note : page.entries()) {
        if (!queue.jobs.containsKey(note.id())) {
          Duration turn = turn(device, note);
          queue.jobs.put(note.id(), new Job(note, turn.isZero(), after(turn)));
        }
      }
      queue.position = page.isLast() && queue.hasSkipped ? 0 : page.last();
      if (page.isLast()) {
        queue.hasSkipped = false;
        return;
      }
    }
  }

  /// How long a device leaves a note to those before it: long enough for both steps.
  private Duration turn(LocalDevice<?> device, PartNote note) throws ReplicaFault {
    int rank = ranks.of(device, note.record());
    return pace.grace
        .plus(interval().multipliedBy(2))
        .multipliedBy(rank < 0 ? LAST_RANK : Math.min(rank, LAST_RANK));
  }

  private long after(Duration time) {
    return pace.ticker.read() + time.toNanos();
  }

  @Override
  protected void forget(String device) {
    queues.remove(device);
  }

  @Override
  protected void finish() {
    long now = pace.ticker.read();
    Map<LedgerMark, List<Job>> due = new LinkedHashMap<>();
    jobs()
        .filter(job -> !job.isDone && now - job.due >= 0)
        .forEach(
            job ->
                due.computeIfAbsent(job.note.mark().orElseThrow(), m -> new ArrayList<>())
                    .add(job));
    pace.workers.each(due.entrySet(), upload -> work(upload.getKey(), upload.getValue()));
    queues.values().forEach(this::takeDone);
    progress().left(jobs().count());
    Map<Optional<LedgerMark>, Long> bytes = new HashMap<>();
    jobs()
        .filter(job -> job.isFirst)
        .forEach(job -> bytes.merge(job.note.mark(), job.verdict.bytes(), Math::max));
    waiting = bytes.values().stream().mapToLong(Long::longValue).sum();
  }

  private Stream<Job> jobs() {
    return queues.values().stream().flatMap(queue -> queue.jobs.values().stream());
  }

  /// A verdict counts only for the notes that were known before it.
  private void work(LedgerMark mark, List<Job> jobs) {
    Set<Ledger.Name> names =
        jobs.stream()
            .map(job -> job.note.object())
            .collect(Collectors.toCollection(LinkedHashSet::new));
    Map<Verdict, List<Job>> byVerdict =
        jobs.stream()
            .collect(
                Collectors.groupingBy(job -> job.verdict, LinkedHashMap::new, Collectors.toList()));
    byVerdict.forEach(
        (verdict, same) -> {
          try {
            Optional<Verdict> next = step(mark, same.getFirst().note.record(), verdict, names);
            for (Job job : same) {
              job.verdict = next.orElse(Verdict.NOTHING);
              job.isDone = next.isEmpty();
              job.isStuck = next.filter(verdict::equals).isPresent();
            }
          } catch (ReplicaFault e) {
            progress().failed(mark.parts() + "/" + mark.upload(), e);
            same.forEach(job -> job.isStuck = true);
          }
          long due = after(pace.grace);
          same.forEach(job -> job.due = due);
        });
  }

  /// @return the verdict for the next step; empty if the work is done
  private Optional<Verdict> step(
      LedgerMark mark, Ledger.Name noted, Verdict before, Set<Ledger.Name> names)
      throws ReplicaFault {
    if (before.fixed().isEmpty()) {
      return Optional.of(release.judge(mark, noted)).filter(next -> !next.equals(Verdict.NOTHING));
    }
    return switch (release.free(mark, before.fixed().get(), names)) {
      case Freed.Held held -> Optional.of(before);
      case Freed.Removed removed -> {
        progress().done(removed.objects());
        yield before.awaitsWriter() ? Optional.of(Verdict.NOTHING) : Optional.empty();
      }
      case Freed.Contradicted by -> {
        report(mark, by.object());
        yield Optional.empty();
      }
    };
  }

  private synchronized void report(LedgerMark mark, ObjectPath object) {
    String name = PercentCoding.encodePath(object.toString());
    LOG.warn("{} contradicts the ledger of its upload {}: its parts are kept", name, mark.upload());
    kept = Optional.of(new KeptParts(kept.map(KeptParts::uploads).orElse(0L) + 1, name));
  }

  private void takeDone(Queue queue) {
    List<String> done =
        queue.jobs.values().stream().filter(job -> job.isDone).map(job -> job.note.id()).toList();
    try {
      for (List<String> some : Lists.partition(done, PAGE)) {
        queue.device.source().take(some);
        some.forEach(queue.jobs::remove);
      }
    } catch (ReplicaFault e) {
      progress().failed(queue.device.name(), e);
    }
  }
}
