package org.martlet.storageservice.copy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.copy.LocalName.Held;
import org.martlet.storageservice.object.ForeignWrites.Slot;

/// Finds the copies of one name that the source no longer has, and may remove them. A listing alone
/// proves no absence, since MinIO serves objects that it does not list.
///
/// - Bound: the rows of [HistoryCopy#MAX_BATCH] versions.
record LeftoverSearch(ClusterName local, boolean removes, Consumer<Leftover> found) {
  private static final String TOUCHED = "A client has changed it here.";
  private static final String UNLISTED =
      "The source still serves it, but does not list it, so it is not compared. If it has changed there, copy it with a client.";
  private static final int PAGE = 1000;

  /// Rows are read before the source's listing, which thus has all that a rival has copied.
  void run() throws SourceFault, InterruptedException {
    var rows = new NameRows(local.cluster().containers(), local.caller(), local.path());
    while (rows.hasNext()) {
      Map<String, S3Row> copies = new LinkedHashMap<>();
      while (copies.size() < HistoryCopy.MAX_BATCH && rows.hasNext()) {
        S3Row row = rows.next();
        if (Leftover.mayBe(row)) {
          copies.put(row.shownVersion(), row);
        }
      }
      Map<S3Row, Held> absent = absent(new LinkedHashMap<>(copies));
      for (S3Row row : absent.keySet()) {
        if (!row.isDeletion() && isServed(row)) {
          if (!UnlistedNames.has(local)) {
            found.accept(new Leftover(row.shownVersion(), false, UNLISTED));
          }
          return;
        }
      }
      // The oldest first, so that none becomes current. A marker stays while it hides one that
      // stays.
      boolean isAboveLeftover = false;
      for (S3Row row : List.copyOf(copies.values()).reversed()) {
        Held held = absent.get(row);
        if (held == null) {
          isAboveLeftover = false;
        } else if (isAboveLeftover && row.isDeletion()) {
          found.accept(new Leftover(row.shownVersion(), false, ""));
        } else {
          Leftover one = settle(row, held);
          found.accept(one);
          isAboveLeftover |= !one.isRemoved();
        }
      }
    }
  }

  private Map<S3Row, Held> absent(Map<String, S3Row> copies)
      throws SourceFault, InterruptedException {
    Map<S3Row, Held> absent = new LinkedHashMap<>();
    if (copies.containsKey(ListedVersion.NULL)
        && !ForeignClock.is(local.look(VersionId.NULL).clock())) {
      copies.remove(ListedVersion.NULL);
    }
    for (var next = Optional.of(VersionMarker.START); next.isPresent() && !copies.isEmpty(); ) {
      VersionPage page =
          local.source().versionsOf(local.of().bucket(), name(), next.get(), Source.MAX_PAGE);
      page.versions().forEach(version -> copies.remove(SourceClocks.id(version)));
      next = page.next();
    }
    for (S3Row row : copies.values()) {
      VersionId id = VersionId.parse(row.version());
      Held held = local.look(id);
      if (held.kind() != Held.Kind.NOTHING
          && ForeignClock.is(held.clock())
          && !local.record(id).attributes().contains(Attributes.REPLICA)) {
        absent.put(row, held);
      }
    }
    return absent;
  }

  private String name() {
    return String.valueOf(local.path().object());
  }

  private boolean isServed(S3Row row) throws SourceFault {
    try {
      local
          .source()
          .describe(
              new ObjectRef(
                  local.of().bucket(), name(), Optional.of(row.shownVersion()), Optional.empty()));
      return true;
    } catch (SourceFault fault) {
      if (fault.kind() != SourceFault.Kind.NO_SUCH_KEY
          && fault.kind() != SourceFault.Kind.UNREADABLE) {
        throw fault;
      }
      return fault.kind() == SourceFault.Kind.UNREADABLE;
    }
  }

  /// Empty if only a lock can keep it.
  private String reasonToStay(Held held) throws InterruptedException {
    if (held.isTouched()) {
      return TOUCHED;
    }
    // A copy does not name its source, and a remote's name can be given to another store.
    if (!local
        .of()
        .begun()
        .internal()
        .equals(local.container().header(ListingAttributes.FIRST_IMPORT))) {
      return "An earlier import may have brought it.";
    }
    Held current = local.current();
    if (!current.clock().equals(held.clock())) {
      return "";
    }
    // Nothing tells which manifests and links name an object, and those may be in any container.
    if (held.isCopy() && local.source().api() == Source.Api.SWIFT) {
      return "A large object or symlink here may need it.";
    }
    return current.isChosenByClient() || isUncovered(current)
        ? "A client has made it current here."
        : "";
  }

  /// Whether a client may have removed a version that would be current in its place.
  private boolean isUncovered(Held current) throws InterruptedException {
    ListingPart part = ListingPart.first(PAGE).withPrefix(name()).before(name() + '\1');
    ObjectPath bucket = UploadNames.bucketOf(local.path());
    List<RowClocks> rows =
        local.cluster().containers().allRows(new FollowUp(local.caller()), bucket, part, "");
    Predicate<RowClocks> mayBeAbove =
        row ->
            row.version().isNull()
                || row.moment().isAfter(current.clock())
                || current.chosenAt().ticks() > 0;
    return (rows.size() == PAGE && mayBeAbove.test(rows.getLast()))
        || rows.stream()
            .filter(row -> row.kind() == RowClocks.Kind.TOMBSTONE && !ForeignClock.is(row.data()))
            .filter(row -> row.data().isAfter(local.container().life()))
            .anyMatch(mayBeAbove);
  }

  private Leftover settle(S3Row row, Held held) throws InterruptedException {
    VersionId id = VersionId.parse(row.version());
    String reason = reasonToStay(held);
    if (!reason.isEmpty() || !removes) {
      return new Leftover(row.shownVersion(), false, reason);
    }
    // With the copy's old date, the tombstone could be reclaimed before all replicas have it. The
    // clock of a copy lets the source write the name again, and the barrier lets clients win.
    Timestamp now = Timestamp.of(local.cluster().clock().instant());
    Timestamp clock =
        ForeignClock.above(ForeignClock.movedTo(held.clock(), now.ticks()), held.clock());
    local.barrier(clock);
    if (!local.look(id).equals(held)) {
      return new Leftover(row.shownVersion(), false, TOUCHED);
    }
    try {
      local
          .cluster()
          .writes()
          .remove(
              local.caller(), new Slot(local.path(), local.of(), clock, !id.isNull()), id, false);
      return new Leftover(row.shownVersion(), true, "");
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.DENIED) {
        throw failure;
      }
      return new Leftover(row.shownVersion(), false, "It is locked here.");
    }
  }
}
