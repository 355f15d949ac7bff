package org.martlet.storageservice.copy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.copy.LocalName.Held;
import org.martlet.storageservice.copy.Placing.Placed;

/// One attempt to copy the versions of one name. It takes them newest first, and works in batches:
/// it places each from its oldest version, and stores it from its newest. So an old version is
/// never current meanwhile.
///
/// - Threads: one; blocks.
final class HistoryCopy {
  /// A batch cannot end among versions whose clocks depend on each other. This many can.
  static final int MAX_BATCH = 16_000;

  private static final Set<Failure.Kind> OF_ONE_VERSION =
      Set.of(Failure.Kind.INVALID, Failure.Kind.TOO_LARGE, Failure.Kind.WRONG_DIGEST);

  private final LocalName local;
  private final Placing placing;
  private final int batchSize;
  private final List<ListedVersion> batch = new ArrayList<>();
  private Copied copied = Copied.NOTHING;
  private @Nullable Held before;
  private @Nullable Placed newest;
  private @Nullable Placed latest;
  private @Nullable SourceFault unreadable;
  private @Nullable Failure refused;

  HistoryCopy(LocalName local, Placing placing, int batchSize) {
    this.local = local;
    this.placing = placing;
    this.batchSize = batchSize;
  }

  /// Takes the next older version.
  void add(ListedVersion version) throws SourceFault, InterruptedException {
    if (before == null && !SourceClocks.isNull(version)) {
      before = keepDeleted(version);
    }
    if (batch.size() >= batchSize && placing.areApart(batch.getLast(), version)) {
      flush();
    }
    if (batch.size() == MAX_BATCH) {
      throw new Failure(
          Failure.Kind.INVALID,
          "More than %d versions have one date, or are newer than a client's write here. Remove some at the source."
              .formatted(MAX_BATCH));
    }
    batch.add(version);
  }

  /// A client that deleted the name while it had no versions left a tombstone, which hides none.
  /// One that came after the newest copy has only removed the version `null`.
  private Held keepDeleted(ListedVersion first) throws InterruptedException {
    Held current = local.current();
    if (current.kind() == Held.Kind.TOMBSTONE
        && placing.find(first).held().kind() == Held.Kind.NOTHING) {
      local.hide(new Timestamp(current.clock().ticks(), current.clock().offset() + 1));
    }
    return current;
  }

  /// Copies the rest.
  ///
  /// - Errors: an old version that cannot come fails only after all others are copied.
  Copied finish() throws SourceFault, InterruptedException {
    flush();
    if (before != null
        && newest != null
        && latest != null
        && (!latest.equals(newest) || ForeignClock.is(before.chosenAt()))) {
      choose(latest, newest.clock());
    }
    if (unreadable != null) {
      throw unreadable;
    }
    if (refused != null) {
      throw refused;
    }
    return copied;
  }

  /// Swift can make an older version the current one.
  private void choose(Placed wanted, Timestamp top) throws InterruptedException {
    Held current = local.current();
    Timestamp last = Timestamp.max(top, current.chosenAt());
    boolean hasExpired = current.kind() == Held.Kind.MARKER && wanted.held().isTouched();
    if (ForeignClock.is(last)
        && !hasExpired
        && !current.isVersionOfClient()
        && !current.clock().equals(wanted.clock())) {
      local.choose(wanted.id(), ForeignClock.above(last, last));
    }
  }

  private void flush() throws SourceFault, InterruptedException {
    Deque<Placed> placed = new ArrayDeque<>();
    Timestamp older = Timestamp.ZERO;
    for (ListedVersion version : batch.reversed()) {
      placed.addFirst(placing.place(version, older));
      older = Timestamp.max(older, placed.getFirst().clock());
    }
    batch.clear();
    for (Placed one : placed) {
      try {
        copied = copied.plus(copy(one));
        newest = newest == null ? one : newest;
        latest = one.version().latest() ? one : latest;
      } catch (SourceFault fault) {
        if (fault.kind() == SourceFault.Kind.UNREADABLE && newest != null) {
          unreadable = fault;
        } else if (fault.kind() == SourceFault.Kind.NO_SUCH_KEY) {
          copied = copied.plus(Copied.NOT_SERVED);
        } else {
          throw fault;
        }
      } catch (Failure failure) {
        if (newest == null || !OF_ONE_VERSION.contains(failure.kind())) {
          throw failure;
        }
        refused = failure;
      }
    }
  }

  private Copied copy(Placed one) throws SourceFault, InterruptedException {
    if (one.held().isOfClient()) {
      return Copied.CHANGED_HERE;
    }
    return one.isPresent() && !one.clock().isAfter(one.held().clock())
        ? Copied.PRESENT
        : local.store(one.version(), one.clock(), one.held().kind() == Held.Kind.BODY);
  }
}
