package org.martlet.containerserver.listing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.kv.KeyValueSnapshot;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.row.BlockEnd;
import org.martlet.containerserver.listing.row.BlockLap;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.RowPosition;

/// The work on a device's [BlockEnd]s that reads rows, and so is not the committer's.
///
/// It settles new ends, which reads about one row for each that was added. And it goes through all
/// rows in laps ([BlockLap]): the first builds the ends, and one a month verifies them. Comparisons
/// read few rows, so it is the laps that meet damage in the others.
///
/// - Durability: a step is one batch. After a crash, the next one begins from what is stored.
/// - Source: `docs/adr/0055-one-large-listing.md`.
/// - Threads: one at a time for a store; blocks on the device.
public final class BlockUpkeep {
  static final Duration REST = Duration.ofDays(30);

  /// The limits of a step: blocks or small listings, and time. New ends come first.
  private static final int PARTS = 512;

  private static final Duration SETTLING_TIME = Duration.ofSeconds(2);
  private static final Duration LAP_TIME = Duration.ofMillis(500);

  private final ListingStore store;
  private final int parts;

  public BlockUpkeep(ListingStore store) {
    this(store, PARTS);
  }

  BlockUpkeep(ListingStore store, int parts) {
    this.store = store;
    this.parts = parts;
  }

  /// Whether the database stores the digests of blocks.
  public boolean isBegun() throws ListingFault {
    return store.read(BlockLap::read).isPresent();
  }

  /// From now on, each commit keeps the ends. Repeating the call changes nothing.
  public void begin() throws ListingFault {
    if (!isBegun()) {
      Step first = new Step();
      first.write(BlockLap.FIRST);
      commit(first);
    }
  }

  /// Makes the next step. Without work, it reads one key and writes nothing.
  ///
  /// @return false if there was no work
  public boolean step() throws ListingFault {
    if (!store.isOfKey()) {
      return false;
    }
    boolean hasSettled = commit(find(this::settle));
    return commit(find(this::goOn)) || hasSettled;
  }

  private interface Search {
    void in(KeyValueReader snapshot, BlockLap lap, Step step) throws KeyValueFault;
  }

  private Step find(Search search) throws ListingFault {
    Step step = new Step();
    return store.read(
        stored -> {
          Optional<BlockLap> lap = BlockLap.read(stored);
          if (lap.isPresent()) {
            try (KeyValueSnapshot snapshot = stored.snapshot()) {
              search.in(snapshot, lap.get(), step);
            }
          }
          return step;
        });
  }

  private boolean commit(Step step) throws ListingFault {
    if (step.findings.isEmpty() && step.writes.isEmpty()) {
      return false;
    }
    try {
      store.submit(step).join();
      return true;
    } catch (CompletionException e) {
      if (e.getCause() instanceof ListingFault fault) {
        throw fault;
      }
      throw e;
    }
  }

  /// Ends that the first lap has not reached wait for it: the block before them has no bound.
  private void settle(KeyValueReader snapshot, BlockLap lap, Step step) throws KeyValueFault {
    ScanLimit limit = limit(SETTLING_TIME);
    Optional<RowPosition> built = lap.builtUpTo();
    try (KeyValueCursor queue =
        snapshot.cursor(ListingKeys.DIGESTS, ListingKeys.unsettledUpTo(built))) {
      boolean more = queue.first();
      while (more && !limit.isReached()) {
        RowPosition next = ListingKeys.positionOfUnsettled(queue.key());
        Optional<ListingId> id = listingOfUnsettled(snapshot, next);
        String last = next.name();
        if (id.isPresent()) {
          String to = built.filter(at -> at.isIn(id.get())).map(RowPosition::name).orElse("");
          last = settle(snapshot, id.get(), next.name(), to, limit, step);
        } else {
          byte[] stale = queue.key();
          step.writes.add(batch -> batch.delete(ListingKeys.DIGESTS, stale));
          limit.found(0);
        }
        more =
            queue.seek(
                ListingKeys.unsettled(new RowPosition(next.kind(), next.hash(), last + '\0')));
      }
    }
  }

  /// Empty if there is no such end, which takes damage.
  private static Optional<ListingId> listingOfUnsettled(KeyValueReader snapshot, RowPosition at)
      throws KeyValueFault {
    byte @Nullable [] info =
        snapshot.get(ListingKeys.LISTINGS, ListingKeys.info(at.kind(), at.hash()));
    if (info == null || at.name().isEmpty()) {
      return Optional.empty();
    }
    ListingId id = new ListingId(at.kind(), ListingInfo.decode(info).path(), at.hash());
    byte @Nullable [] end = snapshot.get(ListingKeys.DIGESTS, ListingKeys.blockEnd(id, at.name()));
    return end == null || BlockEnd.decode(end).isSettled() ? Optional.empty() : Optional.of(id);
  }

  /// Settles an end, and those that follow it without a settled one between them.
  ///
  /// @return the last name that was read
  private String settle(
      KeyValueReader snapshot, ListingId id, String first, String to, ScanLimit limit, Step step)
      throws KeyValueFault {
    BlockFindings findings = step.findingsOf(id);
    RowSpan span = new RowSpan(BlockWalk.settledUpTo(snapshot, id, first), to);
    try (BlockWalk walk = new BlockWalk(snapshot, id, span, hasher(), limit)) {
      findings.beginAtSettled();
      String last;
      do {
        last = findings.check(walk);
        limit.found(0);
      } while (RowNames.compare(last, first) < 0
          || (walk.isBeforeUnsettled() && !limit.isReached()));
      return last;
    }
  }

  private void goOn(KeyValueReader snapshot, BlockLap lap, Step step) throws KeyValueFault {
    Timestamp now = Timestamp.of(store.environment().clock().instant());
    Duration rested = Duration.between(lap.ended().toInstant(), now.toInstant()).abs();
    if (lap.at().isPresent() || rested.compareTo(REST) >= 0) {
      Optional<RowPosition> next = lap(snapshot, lap.at().orElse(RowPosition.FIRST), step);
      step.write(new BlockLap(next.isEmpty() ? now : lap.ended(), next));
    }
  }

  /// @return empty after the last listing
  private Optional<RowPosition> lap(KeyValueReader snapshot, RowPosition from, Step step)
      throws KeyValueFault {
    ScanLimit limit = limit(LAP_TIME);
    try (KeyValueCursor listings =
        snapshot.cursor(ListingKeys.LISTINGS, ListingKeys.listingsFrom(from).readOnce())) {
      for (boolean more = listings.first(); more; more = listings.next()) {
        byte[] key = listings.key();
        if (!ListingKeys.isInfo(key)) {
          continue;
        }
        RowPosition start = ListingKeys.positionOfListing(key);
        if (limit.isReached()) {
          return Optional.of(start);
        }
        ListingId id =
            new ListingId(start.kind(), ListingInfo.decode(listings.value()).path(), start.hash());
        String last = read(snapshot, id, from.isIn(id) ? from.name() : "", limit, step);
        if (!last.equals(RowNames.PAST_ALL)) {
          return Optional.of(RowPosition.of(id, last));
        }
      }
    }
    return Optional.empty();
  }

  /// Checks at least one part after a name.
  ///
  /// @return the last name that was read
  private String read(
      KeyValueReader snapshot, ListingId id, String after, ScanLimit limit, Step step)
      throws KeyValueFault {
    BlockFindings findings = step.findingsOf(id);
    RowSpan span = new RowSpan(BlockWalk.settledUpTo(snapshot, id, after), "");
    try (BlockWalk walk = new BlockWalk(snapshot, id, span, hasher(), limit)) {
      String last;
      do {
        last = findings.check(walk);
        limit.found(0);
      } while (!last.equals(RowNames.PAST_ALL)
          && (RowNames.compare(last, after) <= 0 || !limit.isReached()));
      return last;
    }
  }

  private ScanLimit limit(Duration time) {
    return ScanLimit.of(parts, time, store.environment().ticker());
  }

  private StateHasher hasher() {
    return store.environment().stateHasher();
  }

  /// What was found in one snapshot. It is void if a listing with ends was dropped since, because
  /// that listing may be back with the same ends and other errors.
  private final class Step implements ListingChange<Boolean> {
    private final long drops = store.dropsWithBlocks();
    private final Map<ListingId, BlockFindings> findings = new LinkedHashMap<>();
    private final List<Consumer<KeyValueBatch>> writes = new ArrayList<>();

    BlockFindings findingsOf(ListingId id) {
      return findings.computeIfAbsent(id, BlockFindings::new);
    }

    void write(BlockLap lap) {
      writes.add(batch -> batch.put(ListingKeys.LISTINGS, ListingKeys.blockLap(), lap.encode()));
    }

    @Override
    public boolean alone() {
      return true;
    }

    @Override
    public Boolean apply(ListingTransaction transaction) throws KeyValueFault {
      if (store.dropsWithBlocks() != drops) {
        return false;
      }
      for (BlockFindings found : findings.values()) {
        found.mend(transaction);
      }
      writes.forEach(transaction::write);
      return true;
    }
  }
}
