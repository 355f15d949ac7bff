package org.martlet.background;

import com.google.common.collect.Comparators;
import com.google.common.collect.Iterables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.common.device.Horizon;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.LoopTimer;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.hold.Hold;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the [Horizon] for a node's replicator, on a thread of its own, so that no pass waits for
/// it. It also releases the holds that their buckets no longer need, and applies the [HoldLimit].
///
/// - Cost: for each reading, one page of one row if nothing is held. Otherwise the pages of all
///   holds, and the heads of [#CHECKS] buckets, which take turns.
/// - Threads: any.
public final class HorizonWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HorizonWatch.class);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
  private static final Duration STOP_WITHIN = Duration.ofSeconds(15);
  private static final int PAGE = 1000;
  private static final int MAX_PAGE_BYTES = 4 << 20;
  private static final int CHECKS = 100;

  /// With so many holds, the last reading stays in force until enough of them are released.
  private static final int MAX_HOLDS = 100_000;

  private static final List<String> KINDS = List.of(Hold.OPEN, Hold.SENDING, Hold.RECEIVING);

  /// A hold comes before the bucket's record, by far less than this.
  private static final Duration LONGEST_BEGINNING = Duration.ofHours(1);

  private final StorageCluster cluster;
  private final Majorities majorities;
  private final MajorityPages pages;
  private final HoldLimit limit;
  private final Duration interval;
  private final Timing clock;
  private final Thread thread = Thread.ofVirtual().name("horizon").unstarted(this::run);
  private volatile Horizon known = Horizon.UNKNOWN;
  private volatile boolean isClosed;
  private int lastChecked = -1;

  public HorizonWatch(Backends backends, HoldLimit limit, Duration interval, Timing clock) {
    this.cluster = backends.cluster();
    this.majorities = new Majorities(backends);
    this.pages = MajorityPages.strict(backends.cluster());
    this.limit = limit;
    this.interval = Comparators.max(interval, FIRST_PAUSE);
    this.clock = clock;
  }

  public void start() {
    thread.start();
  }

  /// The last reading.
  public Horizon known() {
    return known;
  }

  private void run() {
    ExponentialBackoff backoff = new ExponentialBackoff(FIRST_PAUSE, interval);
    LoopTimer timer = clock.timer("horizon");
    Duration pause = FIRST_PAUSE;
    while (!isClosed) {
      try {
        timer.await(pause);
        read();
        pause = interval;
      } catch (InterruptedException e) {
        return;
      } catch (HttpFault | ReplicaFault | RuntimeException e) {
        if (pause.equals(interval) && !isClosed) {
          LOG.info(
              "the holds of imports and mirrors cannot be checked, so tombstones may stay longer: {}",
              e.toString());
        }
        pause = backoff.longer(pause);
      }
    }
  }

  /// Takes one reading.
  public void read() throws HttpFault, ReplicaFault, InterruptedException {
    Instant now = WitnessedClock.proven(clock);
    if (page(ListingPart.first(1)).isEmpty()) {
      known = Horizon.of(now, Map.of());
      return;
    }
    List<Hold> holds = new ArrayList<>();
    for (String kind : KINDS) {
      holds.addAll(all(kind));
    }
    Iterable<Hold> keeping = Iterables.concat(holds, all(Hold.ENDED));
    if (Iterables.size(keeping) < MAX_HOLDS) {
      known = Horizon.of(now, byContainer(keeping));
    }
    holds.addAll(all(Hold.STOPPED));
    releaseSome(holds, now);
  }

  private Map<ObjectHash, Instant> byContainer(Iterable<Hold> holds) {
    Map<ObjectHash, Instant> earliest = new HashMap<>();
    for (Hold hold : holds) {
      Instant since = hold.since().toInstant();
      for (ObjectPath container : hold.containers(cluster.policies())) {
        earliest.merge(cluster.place(container).hash(), since, Comparators::min);
      }
    }
    return earliest;
  }

  private void releaseSome(List<Hold> holds, Instant now)
      throws ReplicaFault, InterruptedException {
    for (int left = holds.size(), needed = 0; left > 0 && needed < CHECKS; left--) {
      lastChecked = (lastChecked + 1) % holds.size();
      Hold hold = holds.get(lastChecked);
      limit.enforce(hold, now);
      if (seemsAbandoned(hold)) {
        limit.jobs().get().service().holds().release(hold, clock.instant());
      } else {
        needed++;
      }
    }
  }

  private boolean seemsAbandoned(Hold hold) throws ReplicaFault {
    return hold.since().toInstant().plus(LONGEST_BEGINNING).isBefore(WitnessedClock.proven(clock))
        && !hold.isNeededBy(ContainerInfo.of(majorities.settings(hold.bucket())));
  }

  private List<Hold> all(String kind) throws HttpFault, InterruptedException {
    ListingPart wanted = ListingPart.first(PAGE).withPrefix(kind);
    List<Hold> holds = new ArrayList<>();
    for (List<ListedRow> rows = page(wanted);
        !rows.isEmpty() && holds.size() < MAX_HOLDS;
        rows = page(wanted.after(rows.getLast().name()))) {
      rows.forEach(row -> holds.add(Hold.parse(row.name())));
    }
    return holds;
  }

  private List<ListedRow> page(ListingPart wanted) throws HttpFault, InterruptedException {
    BackendAnswer page =
        pages.read(
            BackendRequest.of("GET", Hold.LISTING, new Headers(), "-").withQuery(wanted.query()),
            false);
    if (page.isSuccess()) {
      return ListedRows.page(page.body(), MAX_PAGE_BYTES);
    }
    page.discard();
    if (page.status() != 404) {
      throw Failure.ofStatus(page.status(), "reading a listing");
    }
    return List.of();
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread, STOP_WITHIN);
  }
}
