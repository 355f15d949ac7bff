package org.martlet.background;

import com.google.common.collect.Comparators;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.common.device.Horizon;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.peer.ReplicaFault;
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
/// it. It also releases the holds that their buckets no longer need, once they are the earliest,
/// and applies the [HoldLimit] to them.
///
/// - Cost: for each reading, one page of one row if nothing is held. Otherwise nine, and the heads
///   of three buckets, however many are imported or mirrored.
/// - Threads: any.
public final class HorizonWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HorizonWatch.class);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
  private static final Duration STOP_WITHIN = Duration.ofSeconds(15);
  private static final int MAX_PAGE_BYTES = 64 << 10;
  private static final List<String> KINDS = List.of(Hold.OPEN, Hold.SENDING, Hold.RECEIVING);

  /// A hold comes before the bucket's record, by far less than this.
  private static final Duration LONGEST_BEGINNING = Duration.ofHours(1);

  private final Majorities majorities;
  private final MajorityPages pages;
  private final HoldLimit limit;
  private final Duration interval;
  private final Timing clock;
  private final Thread thread = Thread.ofVirtual().name("horizon").unstarted(this::run);
  private volatile Horizon known = Horizon.UNKNOWN;
  private volatile boolean isClosed;

  public HorizonWatch(Backends backends, HoldLimit limit, Duration interval, Timing clock) {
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
    if (first("").isEmpty()) {
      known = new Horizon(now, Optional.empty());
      return;
    }
    List<Hold> earliest = new ArrayList<>();
    for (String kind : KINDS) {
      first(kind).ifPresent(earliest::add);
    }
    first(Hold.ENDED).ifPresent(earliest::add);
    known =
        new Horizon(
            now,
            earliest.stream().map(hold -> hold.since().toInstant()).min(Comparator.naturalOrder()));
    for (String kind : KINDS) {
      releaseEarliest(kind, now);
    }
    releaseEarliest(Hold.STOPPED, now);
  }

  private void releaseEarliest(String kind, Instant now)
      throws HttpFault, ReplicaFault, InterruptedException {
    for (Optional<Hold> earliest = first(kind); earliest.isPresent(); ) {
      Hold hold = earliest.get();
      limit.enforce(hold, now);
      if (!seemsAbandoned(hold)) {
        return;
      }
      limit.jobs().get().service().holds().release(hold, clock.instant());
      earliest = first(kind).filter(next -> !next.equals(hold));
    }
  }

  private boolean seemsAbandoned(Hold hold) throws ReplicaFault {
    return hold.since().toInstant().plus(LONGEST_BEGINNING).isBefore(WitnessedClock.proven(clock))
        && !hold.isNeededBy(ContainerInfo.of(majorities.settings(hold.bucket())));
  }

  private Optional<Hold> first(String prefix) throws HttpFault, InterruptedException {
    BackendAnswer page =
        pages.read(
            BackendRequest.of("GET", Hold.LISTING, new Headers(), "-")
                .withQuery(ListingPart.first(1).withPrefix(prefix).query()),
            false);
    if (page.isSuccess()) {
      return ListedRows.page(page.body(), MAX_PAGE_BYTES).stream()
          .findFirst()
          .map(row -> Hold.parse(row.name()));
    }
    page.discard();
    if (page.status() != 404) {
      throw Failure.ofStatus(page.status(), "reading a listing");
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread, STOP_WITHIN);
  }
}
