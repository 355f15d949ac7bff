package org.martlet.jobs.mirror;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import org.martlet.common.http.Body;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.mirror.Surplus;

/// Sends or compares some records of a bucket, and collects the results. Names go side by side, and
/// the records of each in order.
///
/// - Errors: an [Obstacle] if the destination fails.
/// - Threads: one calls it.
final class Batch {
  private static final int NAMES_AT_ONCE = 32;
  private static final int STREAMS_AT_ONCE = 4;

  /// What all batches of a turn share.
  ///
  /// @param share of the transfers that clients leave now: over 0, at most 1
  record Tools(
      Sides sides,
      ObjectPath bucket,
      Mirror mirror,
      WalkStore.Purpose purpose,
      Budget budget,
      DoubleSupplier share) {}

  private record Item(String name, Optional<VersionId> version, long bytes) {}

  private final Tools tools;
  private final Semaphore streams = new Semaphore(STREAMS_AT_ONCE, true);
  private final AtomicLong changed = new AtomicLong();
  private final Queue<MirrorFinding> findings = new ConcurrentLinkedQueue<>();
  private final Queue<MirrorFinding> notes = new ConcurrentLinkedQueue<>();
  private final Queue<MirrorFinding> refused = new ConcurrentLinkedQueue<>();

  private Batch(Tools tools) {
    this.tools = tools;
  }

  static Batch ofRows(Tools tools, List<RowClocks> rows) throws InterruptedException {
    Batch batch = new Batch(tools);
    batch.run(
        rows.stream()
            .collect(
                Collectors.groupingBy(RowClocks::name, LinkedHashMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(batch::ordered)
            .toList());
    return batch;
  }

  static Batch again(Tools tools, List<MirrorFinding> earlier) throws InterruptedException {
    Batch batch = new Batch(tools);
    batch.run(
        earlier.stream()
            .map(one -> new Item(one.name(), one.versionId(), Long.MAX_VALUE))
            .distinct()
            .collect(Collectors.groupingBy(Item::name))
            .values());
    return batch;
  }

  /// An old version must not be current meanwhile. A Martlet orders versions by their clocks, and
  /// other stores by their arrival.
  private List<Item> ordered(List<RowClocks> rows) {
    Comparator<RowClocks> oldestFirst = Comparator.comparing(RowClocks::data);
    List<Item> items =
        rows.stream()
            .filter(row -> row.kind() != RowClocks.Kind.CHOICE)
            .sorted(
                tools.mirror.target().kind() == MirrorTarget.Kind.MARTLET
                    ? oldestFirst.reversed()
                    : oldestFirst)
            .map(row -> new Item(row.name(), Optional.of(row.version()), row.bytes()))
            .collect(Collectors.toCollection(ArrayList::new));
    boolean comparesCurrent =
        tools.purpose == WalkStore.Purpose.VERIFY
            && tools.mirror.target().kind() != MirrorTarget.Kind.SWIFT;
    if (comparesCurrent || items.size() < rows.size()) {
      items.add(new Item(rows.getFirst().name(), Optional.empty(), 0));
    }
    return items;
  }

  private void run(Collection<List<Item>> names) throws InterruptedException {
    FewAtOnce.each(
        names,
        (int) Math.ceil(NAMES_AT_ONCE * tools.share.getAsDouble()),
        items -> {
          for (Item item : items) {
            take(item);
          }
        });
  }

  private void take(Item item) throws InterruptedException {
    ObjectPath path = new ObjectPath(tools.bucket.account(), tools.bucket.container(), item.name);
    Subject subject = new Subject(tools.mirror, path, item.version, false);
    tools.budget.pay(1, 0);
    try {
      switch (tools.purpose) {
        case SEND -> send(subject, item.bytes > Body.LONG_CHUNK);
        case VERIFY -> compare(subject);
      }
    } catch (SourceFault fault) {
      throw new Obstacle(Obstacle.inWords(fault));
    } catch (RuntimeException problem) {
      findings.add(finding(subject, Obstacle.inWords(problem)));
    }
  }

  private void send(Subject subject, boolean isLarge) throws SourceFault, InterruptedException {
    Sent sent = isLarge ? stream(subject) : tools.sides.send(subject);
    tools.budget.pay(0, sent.bytes());
    switch (sent.kind()) {
      case NOTHING -> {}
      case CHANGED -> changed.incrementAndGet();
      case REFUSED -> refused.add(finding(subject, sent.reason()));
    }
  }

  private Sent stream(Subject subject) throws SourceFault, InterruptedException {
    streams.acquire();
    try {
      return tools.sides.send(subject);
    } finally {
      streams.release();
    }
  }

  private void compare(Subject subject) throws SourceFault, InterruptedException {
    Compared found = tools.sides.compare(subject);
    add(finding(subject, found.detail()), found.kind());
  }

  static Batch ofSurplus(Tools tools, Surplus page) {
    Batch batch = new Batch(tools);
    for (Surplus.Found one : page.found()) {
      batch.add(new MirrorFinding(one.name(), one.version(), one.how().detail()), one.how().kind());
    }
    return batch;
  }

  private void add(MirrorFinding about, Compared.Kind kind) {
    switch (kind) {
      case EQUAL -> {}
      case CHANGED_THERE -> {
        changed.incrementAndGet();
        notes.add(worded("changed there.", about));
      }
      case LEFT_OUT -> notes.add(about.name().isEmpty() ? about : worded("left out.", about));
      case MISSING -> findings.add(worded("missing.", about));
      case DIFFERENT -> findings.add(worded("different.", about));
    }
  }

  private static MirrorFinding worded(String verdict, MirrorFinding about) {
    return new MirrorFinding(
        about.name(), about.version(), (verdict + " " + about.reason()).strip());
  }

  private static MirrorFinding finding(Subject subject, String reason) {
    return MirrorFinding.of(subject.name(), subject.version(), reason);
  }

  /// See [WalkProgress#changed].
  long changed() {
    return changed.get();
  }

  /// What has failed for now, or differs.
  List<MirrorFinding> findings() {
    return findings.stream().sorted(Comparator.comparing(MirrorFinding::name)).toList();
  }

  /// Differences that are no fault. One without a name is about the whole comparison.
  List<MirrorFinding> notes() {
    return notes.stream().sorted(Comparator.comparing(MirrorFinding::name)).toList();
  }

  List<MirrorFinding> refused() {
    return List.copyOf(refused);
  }
}
