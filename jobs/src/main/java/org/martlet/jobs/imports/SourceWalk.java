package org.martlet.jobs.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.jobs.Progress.Amount;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.storageservice.container.BucketImport;

/// Goes through the source's names, bucket by bucket.
///
/// - Bound: a page of buckets, one of versions, and one of the present name.
/// - Errors: an [Obstacle] while the source fails; a `Failure`.
///
/// @param end the last position; empty for none
/// @param pageSize of the source's listings
record SourceWalk(
    ImportStore store,
    Sides sides,
    ImportJob.Pass pass,
    Optional<Position> end,
    int pageSize,
    Visitor visitor) {
  interface Visitor {
    default void enters(Position bucket) throws InterruptedException {}

    void visit(SourceName name) throws InterruptedException;

    /// The source has no further name in this bucket.
    default void leaves(Position last) throws InterruptedException {}

    /// The source lacks the bucket, refuses to list it, or is not understood; or the bucket takes
    /// no copies. The walk goes on with the next one.
    default void refused(Position at, String reason) throws InterruptedException {}
  }

  void after(Position start) throws InterruptedException {
    if (!start.equals(Position.START)) {
      through(start);
    }
    if (end.filter(last -> last.bucket().equals(start.bucket())).isPresent()) {
      return;
    }
    for (List<String> page = store.buckets(start.bucket());
        !page.isEmpty();
        page = store.buckets(page.getLast())) {
      for (String bucket : page) {
        Position first = new Position(bucket, "");
        if (isOver(first)) {
          return;
        }
        if (pass.selection().has(ImportStore.path(bucket))) {
          visitor.enters(first);
          through(first);
        }
      }
    }
  }

  private boolean isOver(Position reached) {
    return end.filter(last -> !last.isAfter(reached)).isPresent();
  }

  private void through(Position start) throws InterruptedException {
    ObjectPath bucket = ImportStore.path(start.bucket());
    Gathering names = new Gathering(bucket, start.name(), visitor);
    Optional<VersionMarker> next =
        Optional.of(VersionMarker.after(start.name())).filter(marker -> !isOver(start));
    try {
      while (next.isPresent()) {
        Optional<BucketImport> of = importOf(bucket);
        // Until an attached bucket starts, its source has writers, whom copies would hide.
        if (of.isEmpty()
            || (pass.purpose().copies() && of.get().state() == BucketImport.State.ATTACHED)) {
          return;
        }
        if (pass.purpose().copies() && of.get().state() == BucketImport.State.STOPPED) {
          visitor.refused(
              new Position(start.bucket(), names.previous),
              "%s End it with \"%s\". 'martlet import run --again' with this --bucket then copies the rest, and may bring back what was deleted here."
                  .formatted(
                      BucketImport.WAS_STOPPED,
                      BucketImport.cancelCommand(store.remote(), bucket)));
          return;
        }
        VersionPage page = page(of.get(), next.get());
        next = page.next();
        for (ListedVersion version : page.versions()) {
          if (end.filter(new Position(start.bucket(), version.name())::isAfter).isPresent()) {
            next = Optional.empty();
            break;
          }
          names.add(version, of.get());
        }
        if (next.isEmpty()) {
          names.flush(of.get());
        }
      }
      if (end.filter(last -> last.bucket().equals(start.bucket())).isEmpty()) {
        visitor.leaves(new Position(start.bucket(), names.previous));
      }
    } catch (SourceFault fault) {
      if (fault.kind() == SourceFault.Kind.UNAVAILABLE) {
        throw new Obstacle(fault);
      }
      visitor.refused(new Position(start.bucket(), names.previous), Obstacle.inWords(fault));
    }
  }

  /// One garbled response does not end the bucket.
  private VersionPage page(BucketImport of, VersionMarker after) throws SourceFault {
    for (int attempt = 1; ; attempt++) {
      try {
        return sides.source(of).versions(of.bucket(), "", "", after, pageSize);
      } catch (SourceFault fault) {
        if (fault.kind() != SourceFault.Kind.NOT_UNDERSTOOD || attempt == 3) {
          throw fault;
        }
      }
    }
  }

  /// Empty if the pass has nothing to do there.
  private Optional<BucketImport> importOf(ObjectPath bucket) throws InterruptedException {
    Optional<BucketImport> known = sides.known(store.remote(), bucket);
    boolean isDue =
        known.isPresent()
            && (known.get().isOpen() || (pass.purpose().copies() && store.has(bucket)));
    return isDue ? known : Optional.empty();
  }

  /// Puts the versions of each name together, across pages.
  private static final class Gathering {
    private final ObjectPath bucket;
    private final Visitor visitor;
    private final List<ListedVersion> versions = new ArrayList<>();
    private String previous;
    private Amount amount = Amount.ZERO;

    Gathering(ObjectPath bucket, String previous, Visitor visitor) {
      this.bucket = bucket;
      this.previous = previous;
      this.visitor = visitor;
    }

    void add(ListedVersion version, BucketImport of) throws InterruptedException {
      if (!versions.isEmpty() && !versions.getFirst().name().equals(version.name())) {
        flush(of);
      }
      if (versions.size() < Source.MAX_PAGE) {
        versions.add(version);
      }
      amount = amount.plus(new Amount(1, version.size()));
    }

    void flush(BucketImport of) throws InterruptedException {
      if (!versions.isEmpty()) {
        visitor.visit(
            new SourceName(
                bucket, of, previous, versions.getFirst().name(), List.copyOf(versions), amount));
        previous = versions.getFirst().name();
        versions.clear();
        amount = Amount.ZERO;
      }
    }
  }
}
