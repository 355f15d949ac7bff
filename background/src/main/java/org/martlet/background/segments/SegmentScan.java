package org.martlet.background.segments;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Workers;
import org.martlet.background.segments.ScannedLedgers.Upload;
import org.martlet.clusterclient.object.JudgedRemovals;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.JudgedState;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;

/// Finds and removes the unreferenced segments in some containers of one account.
///
/// These refer to a segment: a static large object with the segment in its manifest, a dynamic one
/// whose prefix fits the segment's name, and a link. They may be in any container of the account,
/// and may be earlier versions. Large objects and links themselves never count as segments. Objects
/// that are younger than a given moment stay, because an upload writes segments first. All others
/// in the same folder stay, too, because an upload may take longer than that.
///
/// Parts of uploads are in an account of their own; [AccountReferences] explains the references to
/// them, and [ScannedLedgers] has the last word.
///
/// - Errors: [ReplicaFault] if anything that may refer to a segment cannot be read. With incomplete
///   knowledge, nothing is removed.
/// - Renames: a reading counts only if no manifest or link was copied during it.
/// - Races: before it removes each [#BATCH], it reads the manifests that were written since the
///   scan began. A segment that was changed since stays. One gap remains: a manifest that begins to
///   use an old segment in the seconds between that reading and the removal.
/// - Cost: it reads the account once for all containers, and its new objects once for each batch.
///   Clients can only copy references to parts, so one further reading serves all their batches.
/// - Memory: 32 MiB for any number of references, and one batch of names. If the containers have
///   more than [AccountReferences#MOST_NAMES] objects together, some unreferenced segments count as
///   referenced; the next scan misses others.
/// - Threads: one; blocks.
public final class SegmentScan {
  static final String TRANSACTION = "txsegments";

  /// How many segments to remove before it reads new manifests again.
  private static final int BATCH = 5_000;

  /// How often a reading begins at most.
  private static final int READINGS = 3;

  /// Rows of manifests may reach listings late, and clocks may differ.
  private static final Duration LATE = Duration.ofHours(1);

  private final Backends backends;
  private final List<SegmentContainer> containers;
  private final AccountReferences references;
  private final Majorities cluster;
  private final ScannedLedgers ledgers;
  private final Workers workers;
  private final InstantSource clock;
  private Instant readFrom = Instant.MIN;
  private Instant before = Instant.MIN;
  private boolean isComplete;
  private Crowding crowding = Crowding.NONE;

  /// @param containers of one account, at least one
  SegmentScan(
      Backends backends, List<SegmentContainer> containers, int concurrency, InstantSource clock) {
    this.backends = backends;
    this.containers = List.copyOf(containers);
    this.workers = new Workers(concurrency);
    this.cluster = new Majorities(backends);
    this.ledgers = new ScannedLedgers(backends, cluster, clock);
    this.references = new AccountReferences(backends, cluster, containers, workers);
    this.clock = clock;
  }

  /// Starts a scan of a single container.
  ///
  /// @param container the one with the segments
  /// @param concurrency how many objects to read or remove at once
  /// @return empty if there is no such container
  public static Optional<SegmentScan> of(
      Backends backends, ObjectPath container, int concurrency, InstantSource clock)
      throws ReplicaFault {
    return SegmentContainer.of(backends, container)
        .map(found -> new SegmentScan(backends, List.of(found), concurrency, clock));
  }

  /// An unreferenced segment.
  public record Segment(ObjectPath path, int policy, long bytes, Timestamp modified) {
    public String name() {
      return String.valueOf(path.object());
    }

    ObjectPath container() {
      return ObjectPath.container(path.account(), String.valueOf(path.container()));
    }
  }

  /// Receives segments.
  @FunctionalInterface
  public interface Visitor {
    void segment(Segment segment);
  }

  /// The result of a removal.
  ///
  /// @param left unreferenced segments that could not be removed now, or have changed
  public record Removed(long segments, long bytes, long left) {}

  String account() {
    return containers.getFirst().path().account();
  }

  /// Whether a container keeps overwritten or deleted objects: then none may be removed.
  public boolean keepsVersions() {
    return containers.stream().anyMatch(SegmentContainer::keepsVersions);
  }

  /// Reads all objects that may refer to a segment, and reports the unreferenced ones, container by
  /// container in the order of their names.
  ///
  /// @param written report only segments from before this moment
  public void find(Instant written, Visitor visitor) throws ReplicaFault {
    before = written;
    readFrom = clock.instant().minus(LATE);
    if (!undisturbed(this::readAll)) {
      return;
    }
    isComplete = true;
    for (SegmentContainer container : containers) {
      Unreferenced found = new Unreferenced(container);
      for (List<Segment> page = found.next(); !page.isEmpty(); page = found.next()) {
        page.forEach(visitor::segment);
      }
    }
  }

  /// Whether the disks took all writes during [#find].
  boolean hasRoom() {
    return crowding == Crowding.NONE;
  }

  private interface Reading {
    /// @return false if it has met a reference to every segment in question
    boolean run() throws ReplicaFault;
  }

  /// Repeats a reading until no reference can have moved past it, or that no longer matters.
  @CanIgnoreReturnValue
  private boolean undisturbed(Reading reading) throws ReplicaFault {
    for (int i = 0; i < READINGS; i++) {
      Timestamp began = Timestamp.of(clock.instant());
      Timestamp stamp = ledgers.stamp(account());
      if (!reading.run()) {
        return false;
      }
      // During a very long reading, a stamp can come and be reclaimed.
      if (stamp.equals(ledgers.stamp(account()))
          && began.isAfter(backends.cluster().reclaimedBefore())) {
        return true;
      }
    }
    throw new ReplicaFault(
        ReplicaFault.Kind.UNAVAILABLE,
        "large objects or symlinks were renamed or copied during each reading of the account");
  }

  private boolean readAll() throws ReplicaFault {
    references.read(Instant.MIN, before, ListedObject::isManifest);
    if (!isAnyUnreferenced()) {
      return false;
    }
    if (!references.areToParts()) {
      // Listings do not show dynamic large objects, so this reads every object. It comes last,
      // because it costs most.
      references.read(Instant.MIN, before, row -> !row.isManifest());
    }
    crowding = Crowding.of(backends);
    switch (crowding) {
      case NONE -> {}
      case OVERWRITES -> references.readBehindFailedWrites(before);
      case DELETIONS ->
          throw new ReplicaFault(
              ReplicaFault.Kind.FULL,
              "several disks are too full even for deletions, so listings may lack large objects"
                  + " that still exist: make room on the disks that martlet status names");
    }
    return true;
  }

  private boolean isAnyUnreferenced() throws ReplicaFault {
    for (SegmentContainer container : containers) {
      if (!new Unreferenced(container).next().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /// Removes segments that [#find] has reported.
  ///
  /// @param chosen selects them
  public Removed remove(Predicate<Segment> chosen) throws ReplicaFault {
    return remove(containers, chosen);
  }

  /// The same for some of the containers.
  ///
  /// @param from with the present answers of their replicas
  Removed remove(List<SegmentContainer> from, Predicate<Segment> chosen) throws ReplicaFault {
    for (SegmentContainer each : from) {
      if (each.keepsVersions()) {
        throw new IllegalStateException(each.path() + " keeps what is deleted there");
      }
    }
    if (!isComplete) {
      return new Removed(0, 0, 0);
    }
    Tally tally = new Tally();
    List<Segment> batch = new ArrayList<>();
    for (SegmentContainer container : from) {
      Unreferenced found = new Unreferenced(container);
      for (List<Segment> page = found.next(); !page.isEmpty(); page = found.next()) {
        page.stream().filter(chosen).forEach(batch::add);
        if (batch.size() >= BATCH) {
          remove(batch, tally);
        }
      }
    }
    if (!batch.isEmpty()) {
      remove(batch, tally);
    }
    return new Removed(tally.segments.get(), tally.bytes.get(), tally.left.get());
  }

  /// Counts the removed segments.
  private static final class Tally {
    private final AtomicLong segments = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong left = new AtomicLong();
    private boolean hasReadAgain;
  }

  /// Removes the segments of a batch to which nothing has begun to refer, and empties the batch.
  private void remove(List<Segment> batch, Tally tally) throws ReplicaFault {
    if (!references.areToParts() || !tally.hasReadAgain) {
      Instant since = readFrom;
      readFrom = clock.instant().minus(LATE);
      undisturbed(
          () -> {
            references.read(since, before, row -> true);
            return true;
          });
      tally.hasReadAgain = true;
    }
    batch.removeIf(segment -> references.know(segment.container(), segment.name()));
    Set<Upload> kept = ConcurrentHashMap.newKeySet();
    workers.eachOrFault(
        Upload.all(batch),
        upload -> {
          if (!ledgers.release(upload, part -> references.know(upload.parts(), part))) {
            kept.add(upload);
          }
        });
    workers.eachOrFault(
        batch,
        segment -> {
          if (Upload.of(segment).filter(kept::contains).isEmpty() && remove(segment)) {
            tally.segments.incrementAndGet();
            tally.bytes.addAndGet(segment.bytes);
          } else {
            tally.left.incrementAndGet();
          }
        });
    batch.clear();
  }

  /// Removes a segment, unless somebody has changed it. The tombstone has the next moment
  /// after the segment, so that it hides nothing that was written later.
  private boolean remove(Segment segment) throws ReplicaFault {
    var name = new Ledger.Name(segment.path, segment.policy);
    try {
      ObjectHead head = cluster.agreed(name, VersionId.NULL).head();
      if (!head.isLive() || head.stored().ticks() > segment.modified.ticks()) {
        return false;
      }
      DeviceChange deletion = new DeleteVersion(VersionId.NULL).at(head.data().nextTick());
      return cluster.remove(
              backends.place(segment.path, segment.policy),
              new JudgedRemovals.Removal(head, JudgedState.of(head), deletion, Optional.empty()))
          == JudgedRemovals.Result.REMOVED;
    } catch (ReplicaFault e) {
      if (e.kind() == ReplicaFault.Kind.STOPPED) {
        throw e;
      }
      return false;
    }
  }

  /// A container's objects without a known reference.
  private final class Unreferenced {
    private final SegmentContainer container;
    private final JoinedListing<ListedObject> listing;

    Unreferenced(SegmentContainer container) throws ReplicaFault {
      this.container = container;
      this.listing =
          new JoinedListing<>(
              backends,
              container.path(),
              Backends.ofPolicy(container.policy()),
              JoinedListing.OBJECTS);
    }

    /// The next segments; empty after the last ones.
    List<Segment> next() throws ReplicaFault {
      List<Segment> found = List.of();
      List<ListedObject> page = listing.page();
      while (!page.isEmpty()) {
        found =
            page.stream()
                .filter(row -> !row.isManifest() && !row.isLink())
                .filter(row -> row.modified().toInstant().isBefore(before))
                .filter(row -> !references.know(container.path(), row.name()))
                .map(this::segment)
                .toList();
        found = withoutUploadsInUse(found);
        if (!found.isEmpty()) {
          return found;
        }
        page = listing.page();
      }
      return found;
    }

    private List<Segment> withoutUploadsInUse(List<Segment> segments) throws ReplicaFault {
      Set<Upload> used = ConcurrentHashMap.newKeySet();
      workers.eachOrFault(
          Upload.all(segments),
          upload -> {
            if (ledgers.isInUse(upload)) {
              used.add(upload);
            }
          });
      return segments.stream()
          .filter(each -> Upload.of(each).filter(used::contains).isEmpty())
          .toList();
    }

    private Segment segment(ListedObject row) {
      ObjectPath in = container.path();
      ObjectPath path = ObjectPath.object(in.account(), String.valueOf(in.container()), row.name());
      return new Segment(path, container.policy(), row.bytes(), row.modified());
    }
  }
}
