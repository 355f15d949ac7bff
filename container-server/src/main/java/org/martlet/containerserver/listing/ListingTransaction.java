package org.martlet.containerserver.listing;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueFamily;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingRow;
import org.martlet.containerserver.listing.row.AgeEntry;
import org.martlet.containerserver.listing.row.AgeMark;
import org.martlet.containerserver.listing.row.DeletionMark;
import org.martlet.containerserver.listing.row.DueReport;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.listing.row.MisplacedMark;
import org.martlet.containerserver.listing.row.ReconciledRows;
import org.martlet.containerserver.listing.row.RowPlace;
import org.martlet.containerserver.listing.row.RowPosition;
import org.martlet.containerserver.listing.row.RowType;
import org.martlet.containerserver.listing.row.Totals;
import org.martlet.containerserver.listing.row.VersionKey;

/// Applies one group of changes to a device's listings, in memory, on top of the stored state.
///
/// Each change sees the effects of the earlier ones in the group. Totals, digests and due marks are
/// derived from the rows.
///
/// Threads: one. Only the committer's transactions are written; see [Rehearsals] for the others.
public final class ListingTransaction {
  private final KeyValueReader stored;
  private final StateHasher hasher;
  private final Timestamp now;
  private final LastSeeks seeks;
  private final Map<ListingId, Listing> listings = new LinkedHashMap<>();
  private final Map<RowKey, Row<?>> rows = new LinkedHashMap<>();
  private final Map<ByteBuffer, Digest> leaves = new HashMap<>();
  private final Map<ObjectHash, DueEdit> due = new LinkedHashMap<>();
  private final Map<ObjectHash, Timestamp> misplacedSettled = new LinkedHashMap<>();
  private final List<RowChange> rowChanges = new ArrayList<>();
  private final List<ListingId> unmarked = new ArrayList<>();
  private final List<Consumer<KeyValueBatch>> writes = new ArrayList<>();
  private int changedRows;
  private int dropsWithBlocks;

  ListingTransaction(KeyValueReader stored, StateHasher hasher, Timestamp now) {
    this(stored, hasher, now, new LastSeeks());
  }

  /// @param seeks shared by all transactions that are written
  ListingTransaction(KeyValueReader stored, StateHasher hasher, Timestamp now, LastSeeks seeks) {
    this.seeks = seeks;
    this.stored = stored;
    this.hasher = hasher;
    this.now = now;
  }

  private record RowKey(ListingId listing, String name) {}

  /// A change of a due mark; without a replacement, the mark is removed.
  private record DueEdit(Timestamp ifChanged, @Nullable DueReport replacement) {}

  /// One listing with the changes of this group.
  private static final class Listing {
    private final ListingId id;
    private @Nullable ListingInfo info;
    private final Totals before;
    private final Totals.Sum sum;
    private Digest delta = Digest.ZERO;
    private final @Nullable ListingInfo storedInfo;
    private boolean changed;
    private boolean tidied;
    private boolean misplaced;
    private boolean dropped;

    /// The mark of an index by age that is updated with the rows; null if there is none.
    private final @Nullable AgeMark ages;

    Listing(ListingId id, @Nullable ListingInfo info, Totals totals, @Nullable AgeMark ages) {
      this.ages = ages;
      this.id = id;
      this.info = info;
      this.storedInfo = info;
      this.before = totals;
      this.sum = new Totals.Sum(totals);
    }
  }

  /// One row with the changes of this group.
  private static final class Row<R> {
    private final RowType<R> type;
    private final @Nullable R stored;
    private final @Nullable RowPlace storedPlace;
    private @Nullable R current;
    private @Nullable RowPlace given;
    private @Nullable Timestamp mark;

    /// When another version became the current one.
    private Timestamp replaced = Timestamp.ZERO;

    Row(RowType<R> type, @Nullable R stored, @Nullable RowPlace storedPlace) {
      this.type = type;
      this.stored = stored;
      this.storedPlace = storedPlace;
      this.current = stored;
    }

    static <R> Row<R> read(RowType<R> type, String name, StoredRows.@Nullable Stored stored)
        throws KeyValueFault {
      return stored == null
          ? new Row<>(type, null, null)
          : new Row<>(type, type.decode(name, stored.value()), stored.place());
    }

    /// The place that decides how the row counts in the totals; null if there is no row.
    @Nullable RowPlace place() {
      R row = current;
      if (row == null) {
        return null;
      }
      if (!type.isLive(row)) {
        return RowPlace.DELETED;
      }
      boolean stays = storedPlace != null && storedPlace != RowPlace.DELETED;
      return given != null ? given : stays ? storedPlace : RowPlace.LISTED;
    }

    boolean isChanged() {
      return !Objects.equals(current, stored) || place() != storedPlace;
    }
  }

  /// When this group began, by this server's clock.
  public Timestamp now() {
    return now;
  }

  int changedRows() {
    return changedRows;
  }

  /// The stored state before this group.
  public KeyValueReader stored() {
    return stored;
  }

  /// Adds changes to the batch that do not follow from rows; needs a group of its own.
  public void write(Consumer<KeyValueBatch> change) {
    writes.add(change);
  }

  /// The changes of all rows; complete after [#writeTo].
  List<RowChange> rowChanges() {
    return rowChanges;
  }

  /// How many dropped listings had stored blocks; complete after [#writeTo].
  int dropsWithBlocks() {
    return dropsWithBlocks;
  }

  /// The own states that have changed.
  List<SettingsLog.Entry> settings() {
    List<SettingsLog.Entry> changed = new ArrayList<>();
    for (Listing listing : listings.values()) {
      if (listing.info != null && (listing.dropped || !listing.info.equals(listing.storedInfo))) {
        changed.add(new SettingsLog.Entry(listing.info, listing.dropped));
      }
    }
    return changed;
  }

  /// The listings that were dropped.
  List<ListingId> dropped() {
    return listings.values().stream()
        .filter(listing -> listing.dropped)
        .map(listing -> listing.id)
        .toList();
  }

  /// The listing's own state; null if there never was one.
  public @Nullable ListingInfo info(ListingId id) throws KeyValueFault {
    return listing(id).info;
  }

  /// The totals of the listing's rows; the digest in them is from before the group.
  public Totals totals(ListingId id) throws KeyValueFault {
    Listing listing = listing(id);
    return listing.sum.toTotals(listing.before.changed(), listing.before.digest());
  }

  public void setInfo(ListingId id, ListingInfo info) throws KeyValueFault {
    Listing listing = listing(id);
    if (!info.equals(listing.info)) {
      replaceInfo(listing, info);
      listing.changed = true;
    }
  }

  private void replaceInfo(Listing listing, ListingInfo info) {
    ListingId id = listing.id;
    @Nullable ListingInfo old = listing.info;
    Digest delta = hasher.info(id, info.encode());
    if (old != null) {
      delta = delta.xor(hasher.info(id, old.encode()));
    }
    listing.info = info;
    listing.delta = listing.delta.xor(delta);
  }

  /// Merges a row into a listing that exists.
  ///
  /// @return whether it changed anything
  public <R> boolean merge(ListingId id, RowType<R> type, R incoming) throws KeyValueFault {
    Row<R> row = row(id, type, type.name(incoming));
    @Nullable R old = row.current;
    R merged = old == null ? asMarked(id, row, incoming) : type.merge(old, incoming);
    if (merged.equals(old)) {
      return false;
    }
    Listing listing = listing(id);
    if (old != null) {
      listing.sum.remove(type, old);
    }
    listing.sum.add(type, merged);
    row.current = merged;
    listing.changed = true;
    changedRows++;
    return true;
  }

  /// Merges a row that does not come from another replica of the container.
  void mergeReported(ListingId id, ListingRow reported) throws KeyValueFault {
    @Nullable ListingRow listed = row(id, RowType.OBJECTS, RowType.OBJECTS.name(reported)).current;
    merge(
        id,
        RowType.OBJECTS,
        listed == null ? reported : ReconciledRows.levelWith(listed, reported));
  }

  /// Makes a container report to its account although it has not changed.
  public void touch(ListingId id) throws KeyValueFault {
    listing(id).changed = true;
  }

  /// Removes a deleted row for good, unless one of its clocks is not older than a moment. The
  /// container's own clock stays, so it does not report to its account again.
  ///
  /// @return whether the row existed and was removed
  ///
  /// @param mark whether a [DeletionMark] replaces it
  public <R> boolean reclaim(
      ListingId id, RowType<R> type, String name, Timestamp before, boolean mark)
      throws KeyValueFault {
    Row<R> row = row(id, type, name);
    @Nullable R old = row.current;
    if (old == null
        || type.isLive(old)
        || !before.isAfter(RowType.newest(type, old))
        || CurrentVersion.isChoiceThatCounts(stored, id, old)) {
      return false;
    }
    row.current = null;
    row.mark = mark && old instanceof ListingRow deleted ? deleted.data() : null;
    Listing listing = listing(id);
    listing.sum.remove(type, old);
    @Nullable ListingInfo info = listing.info;
    if (info != null && id.kind() == ListingKind.CONTAINER) {
      replaceInfo(listing, info.forgetting(type.clocks(old)));
    }
    listing.tidied = true;
    return true;
  }

  /// Removes all [DeletionMark]s of a listing.
  public void unmark(ListingId id) {
    unmarked.add(id);
  }

  /// The form in which to store a row that this device does not have. If it was deleted since, and
  /// the deletion was forgotten, it is stored as deleted, whoever sends it.
  private <R> R asMarked(ListingId id, Row<R> here, R incoming) throws KeyValueFault {
    if (id.kind() != ListingKind.CONTAINER || !here.type.isLive(incoming)) {
      return incoming;
    }
    @Nullable Timestamp deleted = here.mark;
    if (deleted == null) {
      long name = hasher.nameHash(id, here.type.name(incoming));
      byte @Nullable [] mark = stored.get(ListingKeys.ROWS, ListingKeys.deletionMark(id, name));
      deleted = mark == null ? null : DeletionMark.decode(mark);
    }
    return deleted == null ? incoming : here.type.deletedAgain(incoming, deleted, now);
  }

  /// Whether a listing has no rows, not even deleted ones, and no report is due.
  public boolean isBare(ListingId id) throws KeyValueFault {
    Listing listing = listing(id);
    @Nullable ListingInfo info = listing.info;
    return info != null
        && !listing.changed
        && !listing.tidied
        && listing.before.digest().equals(hasher.info(id, info.encode()))
        && stored.get(ListingKeys.DUE, ListingKeys.mark(id.hash())) == null;
  }

  /// Drops a whole listing and everything about it; needs a group of its own.
  public void drop(ListingId id) throws KeyValueFault {
    listing(id).dropped = true;
  }

  /// Removes the mark of misplaced rows, unless more rows were misplaced since.
  public void settleMisplaced(ObjectHash container, Timestamp ifChanged) {
    misplacedSettled.put(container, ifChanged);
  }

  /// Removes or replaces a due mark, unless the container has changed since.
  void editDue(ObjectHash container, Timestamp ifChanged, @Nullable DueReport replacement) {
    due.put(container, new DueEdit(ifChanged, replacement));
  }

  /// Reads many rows at once, so that [#merge] finds them in memory.
  public <R> void prefetch(ListingId id, RowType<R> type, List<R> incoming) throws KeyValueFault {
    List<String> names = new ArrayList<>(incoming.size());
    for (R row : incoming) {
      String name = type.name(row);
      if (!rows.containsKey(new RowKey(id, name))) {
        names.add(name);
      }
    }
    List<StoredRows.@Nullable Stored> found =
        StoredRows.find(stored, id, names, listing(id).before.versions() > 0);
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      rows.putIfAbsent(new RowKey(id, name), Row.read(type, name, found.get(i)));
    }
  }

  /// Adds everything that the group changed to a batch.
  void writeTo(KeyValueBatch batch) throws KeyValueFault {
    chooseVersions();
    unmarked.forEach(id -> deleteAll(ListingKeys.ROWS, ListingKeys.deletionMarks(id), batch));
    for (Map.Entry<RowKey, Row<?>> entry : rows.entrySet()) {
      if (entry.getValue().isChanged()) {
        writeRow(entry.getKey(), entry.getValue(), batch);
      }
    }
    writeBlocks(batch);
    writeSettledMarks(batch);
    for (Listing listing : listings.values()) {
      if (listing.dropped) {
        writeDrop(listing, batch);
      } else if (listing.changed || listing.tidied) {
        writeListing(listing, batch);
      }
    }
    writeLeaves(batch);
    writeDueEdits(batch);
    writes.forEach(change -> change.accept(batch));
    if (!writes.isEmpty()) {
      seeks.clear();
    }
  }

  /// Finds the listed and counted version of each changed name with versions.
  private void chooseVersions() throws KeyValueFault {
    Map<RowKey, Map<String, @Nullable ListingRow>> names = new LinkedHashMap<>();
    for (Map.Entry<RowKey, Row<?>> entry : rows.entrySet()) {
      RowKey key = entry.getKey();
      if (key.listing().kind() == ListingKind.CONTAINER
          && entry.getValue().isChanged()
          && isVersioned(listing(key.listing()))) {
        names
            .computeIfAbsent(
                new RowKey(key.listing(), VersionKey.name(key.name())), name -> new HashMap<>())
            .put(key.name(), (ListingRow) entry.getValue().current);
      }
    }
    for (Map.Entry<RowKey, Map<String, @Nullable ListingRow>> entry : names.entrySet()) {
      chooseVersion(entry.getKey(), entry.getValue());
    }
  }

  private static boolean isVersioned(Listing listing) {
    return listing.before.versions() > 0 || listing.sum.isVersioned();
  }

  private void chooseVersion(RowKey name, Map<String, @Nullable ListingRow> changed)
      throws KeyValueFault {
    ListingId id = name.listing();
    CurrentVersion versions = new CurrentVersion(stored, id, name.name());
    Optional<ListingRow> before = versions.before();
    Optional<CurrentVersion.Current> chosen = versions.now(before, changed);
    Optional<ListingRow> now = chosen.map(CurrentVersion.Current::row);
    Timestamp since = chosen.map(CurrentVersion.Current::since).orElse(Timestamp.ZERO);
    NavigableSet<Timestamp> written = new TreeSet<>();
    changed.values().stream()
        .filter(row -> row != null && RowType.OBJECTS.isLive(row))
        .forEach(row -> written.add(CurrentVersion.written(row)));
    now.ifPresent(row -> written.add(CurrentVersion.written(row)));
    Row<ListingRow> own = row(id, RowType.OBJECTS, name.name());
    Totals.Sum sum = listing(id).sum;
    count(sum, before, -1);
    count(sum, Optional.ofNullable(own.stored), 1);
    count(sum, now, 1);
    count(sum, Optional.ofNullable(own.current), -1);
    for (Map.Entry<String, @Nullable ListingRow> entry : changed.entrySet()) {
      @Nullable ListingRow row = entry.getValue();
      @Nullable Timestamp next = row == null ? null : written.higher(CurrentVersion.written(row));
      makeOlder(id, entry.getKey(), next == null ? since : next);
    }
    if (before.isPresent()) {
      makeOlder(id, RowType.OBJECTS.name(before.get()), since);
    }
    if (now.isPresent()) {
      RowPlace current = now.get().deleted() ? RowPlace.GONE : RowPlace.LISTED;
      place(id, RowType.OBJECTS.name(now.get()), current);
    }
  }

  private static void count(Totals.Sum sum, Optional<ListingRow> row, int sign) {
    row.filter(shown -> !shown.deleted()).ifPresent(shown -> sum.add(shown.policy(), 0, sign, 0));
  }

  private void place(ListingId id, String name, RowPlace place) throws KeyValueFault {
    row(id, RowType.OBJECTS, name).given = place;
  }

  /// @param replaced when another version took its place, if it was current until now
  private void makeOlder(ListingId id, String name, Timestamp replaced) throws KeyValueFault {
    place(id, name, RowPlace.OLDER);
    row(id, RowType.OBJECTS, name).replaced = replaced;
  }

  /// Keeps the index by age up with a row. An old version keeps the day on which it became one, but
  /// what was written without versioning may have a newer body.
  private void writeAge(ListingId id, String name, Row<?> row, KeyValueBatch batch)
      throws KeyValueFault {
    boolean wasOlder = row.storedPlace == RowPlace.OLDER;
    Optional<AgeEntry> before =
        wasOlder
            ? AgeEntry.older(stored, id, name, row.stored)
            : AgeEntry.of(name, row.stored, row.storedPlace);
    @Nullable RowPlace place = row.place();
    Optional<AgeEntry> after = AgeEntry.of(name, row.current, place);
    if (place == RowPlace.OLDER && row.current instanceof ListingRow listed) {
      boolean isSame =
          wasOlder && row.stored instanceof ListingRow old && old.data().equals(listed.data());
      Optional<Long> day =
          isSame
              ? before.map(AgeEntry::day)
              : Optional.of(Days.replaced(CurrentVersion.written(listed), row.replaced));
      after = day.map(since -> AgeEntry.older(since, name, listed));
    }
    AgeEntry.move(id, before, after, batch);
  }

  private <R> void writeRow(RowKey key, Row<R> row, KeyValueBatch batch) throws KeyValueFault {
    ListingId id = key.listing();
    byte[] name = key.name().getBytes(StandardCharsets.UTF_8);
    @Nullable R old = row.stored;
    @Nullable R current = row.current;
    Digest delta = Digest.ZERO;
    if (old != null) {
      delta = hasher.row(id, key.name(), row.type.encode(old));
    }
    @Nullable RowPlace oldPlace = row.storedPlace;
    @Nullable RowPlace place = row.place();
    if (oldPlace != null && place != oldPlace) {
      batch.delete(ListingKeys.ROWS, ListingKeys.row(id, oldPlace, name));
    }
    Listing listing = listing(id);
    if (listing.ages != null) {
      writeAge(id, key.name(), row, batch);
    }
    @Nullable Timestamp mark = row.mark;
    if (current == null && mark != null) {
      byte[] markKey = ListingKeys.deletionMark(id, hasher.nameHash(id, key.name()));
      batch.put(ListingKeys.ROWS, markKey, DeletionMark.encode(mark));
    }
    if (current != null && place != null) {
      byte[] encoded = row.type.encode(current);
      delta = delta.xor(hasher.row(id, key.name(), encoded));
      batch.put(ListingKeys.ROWS, ListingKeys.row(id, place, name), encoded);
      @Nullable ListingInfo info = listing.info;
      listing.misplaced |= info != null && info.policy() != row.type.policy(current);
    }
    listing.delta = listing.delta.xor(delta);
    xorLeaf(ListingKeys.nameLeaf(id, hasher.leaf(id, key.name())), delta);
    if (!delta.equals(Digest.ZERO)) {
      rowChanges.add(new RowChange(id, key.name(), delta, old == null, current == null));
    }
  }

  private void writeBlocks(KeyValueBatch batch) throws KeyValueFault {
    if (rowChanges.isEmpty() || stored.get(ListingKeys.LISTINGS, ListingKeys.blockLap()) == null) {
      return;
    }
    Map<ListingId, List<RowChange>> byListing =
        rowChanges.stream().collect(Collectors.groupingBy(RowChange::listing));
    for (Map.Entry<ListingId, List<RowChange>> changes : byListing.entrySet()) {
      ListingId id = changes.getKey();
      try (BlockEdits edits = new BlockEdits(stored, id, seeks.of(id))) {
        edits.follow(changes.getValue(), hasher);
        edits.writeTo(batch);
        seeks.keep(id, edits.lastSeek());
      }
    }
  }

  private void writeListing(Listing listing, KeyValueBatch batch) {
    ListingId id = listing.id;
    Timestamp last = listing.before.changed();
    Timestamp changed = !listing.changed ? last : now.isAfter(last) ? now : last.nextTick();
    Totals totals = listing.sum.toTotals(changed, listing.before.digest().xor(listing.delta));
    batch.put(ListingKeys.LISTINGS, ListingKeys.totals(id), totals.encode());
    @Nullable ListingInfo info = listing.info;
    if (info != null && !info.equals(listing.storedInfo)) {
      batch.put(ListingKeys.LISTINGS, ListingKeys.info(id), info.encode());
    }
    xorLeaf(ListingKeys.topLeaf(id), listing.delta);
    writeAges(listing, changed, batch);
    if (id.kind() == ListingKind.CONTAINER && listing.changed) {
      DueReport mark = DueReport.fresh(id, changed, now);
      due.put(id.hash(), new DueEdit(Timestamp.ZERO, mark));
      batch.put(ListingKeys.DUE, ListingKeys.mark(id.hash()), mark.encode());
      if (listing.misplaced || movesRows(listing)) {
        MisplacedMark misplaced = new MisplacedMark(id.hash(), id.path(), changed);
        batch.put(ListingKeys.MISPLACED, ListingKeys.mark(id.hash()), misplaced.encode());
      }
    }
  }

  /// The index by age exists as long as the rules that need it.
  private static void writeAges(Listing listing, Timestamp changed, KeyValueBatch batch) {
    if (AgeMark.isWanted(listing.storedInfo) && !AgeMark.isWanted(listing.info)) {
      AgeMark.removeIndex(listing.id, batch);
    } else if (listing.ages != null) {
      batch.put(ListingKeys.ROWS, ListingKeys.ages(listing.id), listing.ages.at(changed).encode());
    }
  }

  /// Whether the container's policy changes while it has rows.
  private boolean movesRows(Listing listing) {
    @Nullable ListingInfo before = listing.storedInfo;
    @Nullable ListingInfo info = listing.info;
    return before != null
        && info != null
        && before.policy() != info.policy()
        && !listing.before.digest().equals(hasher.info(listing.id, before.encode()));
  }

  private void writeDrop(Listing listing, KeyValueBatch batch) throws KeyValueFault {
    ListingId id = listing.id;
    deleteAll(ListingKeys.ROWS, ListingKeys.listing(id.kind(), id.hash()), batch);
    deleteAll(ListingKeys.DIGESTS, ListingKeys.nameLeaves(id), batch);
    if (BlockEdits.hasEnds(stored, id)) {
      deleteAll(ListingKeys.DIGESTS, ListingKeys.blockEnd(id, ""), batch);
      deleteAll(ListingKeys.DIGESTS, ListingKeys.unsettled(RowPosition.of(id, "")), batch);
      dropsWithBlocks++;
    }
    batch.delete(ListingKeys.LISTINGS, ListingKeys.info(id));
    batch.delete(ListingKeys.LISTINGS, ListingKeys.totals(id));
    if (id.kind() == ListingKind.CONTAINER) {
      batch.delete(ListingKeys.DUE, ListingKeys.mark(id.hash()));
      batch.delete(ListingKeys.MISPLACED, ListingKeys.mark(id.hash()));
    }
    xorLeaf(ListingKeys.topLeaf(id), listing.before.digest());
  }

  private static void deleteAll(KeyValueFamily family, byte[] prefix, KeyValueBatch batch) {
    byte @Nullable [] end = KeyRange.successor(prefix);
    if (end != null) {
      batch.deleteRange(family, prefix, end);
    }
  }

  private void writeSettledMarks(KeyValueBatch batch) throws KeyValueFault {
    for (Map.Entry<ObjectHash, Timestamp> entry : misplacedSettled.entrySet()) {
      byte[] key = ListingKeys.mark(entry.getKey());
      byte @Nullable [] value = stored.get(ListingKeys.MISPLACED, key);
      if (value != null
          && MisplacedMark.decode(entry.getKey(), value).changed().equals(entry.getValue())) {
        batch.delete(ListingKeys.MISPLACED, key);
      }
    }
  }

  private void writeLeaves(KeyValueBatch batch) throws KeyValueFault {
    for (Map.Entry<ByteBuffer, Digest> change : leaves.entrySet()) {
      byte[] key = change.getKey().array();
      byte @Nullable [] value = stored.get(ListingKeys.DIGESTS, key);
      Digest old = value == null ? Digest.ZERO : ListingDigests.decode(value);
      Digest digest = old.xor(change.getValue());
      if (digest.equals(Digest.ZERO)) {
        batch.delete(ListingKeys.DIGESTS, key);
      } else {
        batch.put(ListingKeys.DIGESTS, key, ListingDigests.encode(digest));
      }
    }
  }

  private void writeDueEdits(KeyValueBatch batch) throws KeyValueFault {
    for (Map.Entry<ObjectHash, DueEdit> entry : due.entrySet()) {
      DueEdit edit = entry.getValue();
      byte[] key = ListingKeys.mark(entry.getKey());
      if (edit.ifChanged().equals(Timestamp.ZERO) || !marksStill(entry.getKey(), edit)) {
        continue;
      }
      if (edit.replacement() == null) {
        batch.delete(ListingKeys.DUE, key);
      } else {
        batch.put(ListingKeys.DUE, key, edit.replacement().encode());
      }
    }
  }

  private boolean marksStill(ObjectHash hash, DueEdit edit) throws KeyValueFault {
    byte @Nullable [] value = stored.get(ListingKeys.DUE, ListingKeys.mark(hash));
    return value != null && DueReport.decode(hash, value).changed().equals(edit.ifChanged());
  }

  private void xorLeaf(byte[] key, Digest delta) {
    leaves.merge(ByteBuffer.wrap(key), delta, Digest::xor);
  }

  private Listing listing(ListingId id) throws KeyValueFault {
    Listing known = listings.get(id);
    if (known != null) {
      return known;
    }
    ListingState state = ListingState.readForChange(stored, id);
    Listing listing =
        new Listing(
            id,
            state.info(),
            state.totals(),
            AgeMark.inForce(stored, id, state.info(), state.totals().changed()));
    listings.put(id, listing);
    return listing;
  }

  /// The kind of a listing determines the type of its rows, so the cast is safe.
  @SuppressWarnings("unchecked")
  private <R> Row<R> row(ListingId id, RowType<R> type, String name) throws KeyValueFault {
    RowKey key = new RowKey(id, name);
    Row<?> known = rows.get(key);
    if (known == null) {
      boolean versioned = listing(id).before.versions() > 0;
      known = Row.read(type, name, StoredRows.find(stored, id, name, versioned));
      rows.put(key, known);
    }
    return (Row<R>) known;
  }
}
