package org.martlet.background;

import com.google.common.collect.Comparators;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.ContainerReplicas;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.common.device.Horizon;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListedRows;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.copy.ImportHold;
import org.martlet.storageservice.copy.Imports;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the [Horizon] for a node's replicator, on a thread of its own, so that no pass waits for
/// it. It also releases holds that a deleted bucket or a killed proxy has left, once they are the
/// earliest.
///
/// - Cost: for each reading, one page of one row if nothing is held. Otherwise three, and the head
///   of one bucket, however many are being imported.
/// - Threads: any.
public final class HorizonWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HorizonWatch.class);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
  private static final Duration STOP_WITHIN = Duration.ofSeconds(15);
  private static final int MAX_PAGE_BYTES = 64 << 10;

  /// A hold comes before the bucket's record, by far less than this.
  private static final Duration LONGEST_BEGINNING = Duration.ofHours(1);

  private final Backends backends;
  private final MajorityPages pages;
  private final Supplier<Imports> imports;
  private final Duration interval;
  private final InstantSource clock;
  private final Thread thread = Thread.ofVirtual().name("horizon").unstarted(this::run);
  private volatile Horizon known = Horizon.UNKNOWN;
  private volatile boolean isClosed;

  public HorizonWatch(
      Backends backends, Supplier<Imports> imports, Duration interval, InstantSource clock) {
    this.backends = backends;
    this.pages = MajorityPages.strict(backends.cluster());
    this.imports = imports;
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
    Duration pause = FIRST_PAUSE;
    while (!isClosed) {
      try {
        Thread.sleep(pause);
        read();
        pause = interval;
      } catch (InterruptedException e) {
        return;
      } catch (HttpFault | ReplicaFault | RuntimeException e) {
        if (pause.equals(interval) && !isClosed) {
          LOG.info(
              "the holds of imports cannot be checked, so tombstones may stay longer: {}",
              e.toString());
        }
        pause = backoff.longer(pause);
      }
    }
  }

  /// Takes one reading.
  public void read() throws HttpFault, ReplicaFault, InterruptedException {
    Instant now = clock.instant();
    if (first("").isEmpty()) {
      known = new Horizon(now, Optional.empty());
      return;
    }
    Optional<ImportHold> open = first(ImportHold.OPEN);
    known =
        new Horizon(
            now,
            Stream.concat(open.stream(), first(ImportHold.ENDED).stream())
                .map(hold -> hold.begun().toInstant())
                .min(Comparator.naturalOrder()));
    while (open.isPresent() && seemsAbandoned(open.get())) {
      ImportHold abandoned = open.get();
      imports.get().release(abandoned, clock.instant());
      open = first(ImportHold.OPEN).filter(next -> !next.equals(abandoned));
    }
  }

  private boolean seemsAbandoned(ImportHold hold) throws ReplicaFault {
    return hold.begun().toInstant().plus(LONGEST_BEGINNING).isBefore(clock.instant())
        && !ContainerReplicas.ask(backends, hold.bucket())
            .any(told -> BucketImport.of(told).filter(hold::isNeededBy).isPresent());
  }

  private Optional<ImportHold> first(String prefix) throws HttpFault, InterruptedException {
    BackendAnswer page =
        pages.read(
            BackendRequest.of("GET", ImportHold.LISTING, new Headers(), "-")
                .withQuery(ListingPart.first(1).withPrefix(prefix).query()),
            false);
    if (page.isSuccess()) {
      return ListedRows.page(page.body(), MAX_PAGE_BYTES).stream()
          .findFirst()
          .map(row -> ImportHold.parse(row.name()));
    }
    page.discard();
    if (page.status() != 404) {
      throw Failure.ofStatus(page.status());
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
