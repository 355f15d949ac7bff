package org.martlet.jobs.inventory;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.jobs.Run;
import org.martlet.jobs.Runner;
import org.martlet.jobs.inventory.ReportJob.Stage;
import org.martlet.storageservice.ListedContent;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.wiring.StorageService;

/// Writes the reports of inventories that are due.
///
/// - Bound: one file of [Services#fileBytes] and one page of a listing in memory.
/// - Errors: a `Failure` of the service; [IllegalArgumentException] if the inventory has anything
///   that this program does not know. Either way, the next call continues the report.
/// - Threads: any; blocks for a turn, which is a minute or one file, whichever takes longer.
public final class Reports {
  private static final int FILE_BYTES = 8 << 20;

  /// For so many days, a report that was broken off is continued. Later, it would be too old.
  private static final int MOST_DAYS = 7;

  private final Services services;
  private final Runner runner;

  /// When this process last worked on each report that it has not completed: the day.
  private final Map<String, Long> worked = new ConcurrentHashMap<>();

  /// What reports are made with.
  ///
  /// @param objects with all rules for clients' objects: quotas, locks, versions, events
  /// @param states the cluster's own objects, which note how far reports are
  /// @param fileBytes the size from which a file is ended
  /// @param budget pays for requests and bytes
  record Services(
      Containers containers,
      Objects objects,
      ListedContent content,
      SmallObjects states,
      InstantSource clock,
      int fileBytes,
      Budget budget) {}

  Reports(Services services, Runner runner) {
    this.runner = runner;
    this.services = services;
  }

  public static Reports over(StorageService service, Budget budget) {
    return new Reports(
        new Services(
            service.containers(),
            service.layers().objects(),
            new ListedContent(service.layers().objects(), service.containers()),
            states(service),
            service.own().clock(),
            FILE_BYTES,
            budget),
        new Runner(service.own().clock(), Runner.BEAT));
  }

  static SmallObjects states(StorageService service) {
    return service.own().in(".inventories", "reports");
  }

  /// Writes the report of an inventory if it is due, or continues one that was broken off.
  ///
  /// @param stored the inventory as the bucket's attribute has it
  /// @param today the present day
  /// @param counter hears how many more objects the report lists
  /// @return false if the report needs another turn, or another process has it
  public boolean write(ObjectPath bucket, String stored, long today, LongConsumer counter)
      throws InterruptedException {
    Inventory inventory = Inventory.parse(stored);
    if (!inventory.enabled()) {
      return true;
    }
    String name = bucket.account() + "/" + bucket.container() + "/" + inventory.id();
    StoredDocument<ReportJob> store = ReportJob.in(services.states(), name, services.clock());
    Optional<ReportJob> last = store.read();
    Optional<ReportJob> open = last.filter(ReportJob::isRunning);
    if (open.isEmpty() && last.isPresent() && !inventory.isDue(last.get().day(), today)) {
      worked.remove(name);
      return true;
    }
    if (open.isPresent() && !runner.isFree(name, open.get())) {
      return false;
    }
    Optional<ReportJob> kept =
        open.filter(left -> goesOn(left, inventory, worked.getOrDefault(name, 0L), today));
    ReportJob next =
        kept.map(left -> left.withNext(ReportWork.name()))
            .orElseGet(() -> ReportJob.begin(inventory.stored(), moment(today), ReportWork.name()));
    Optional<Run<ReportJob>> run = runner.take(store, last, worker -> next.heldBy(worker, 0));
    if (run.isEmpty()) {
      return false;
    }
    worked.put(name, today);
    Turn turn = new Turn(run.get(), bucket, inventory, open, kept.isPresent(), counter);
    if (!run.get().perform("inventory", turn)) {
      throw new Failure(Failure.Kind.RIVAL, "another machine writes the same report");
    }
    if (turn.hasEnded) {
      worked.remove(name);
    }
    return turn.hasEnded;
  }

  /// Whether an open report still makes sense.
  ///
  /// @param worked the day on which this process last worked on it; 0 if it has not
  private static boolean goesOn(ReportJob left, Inventory inventory, long worked, long today) {
    return left.stage() == Stage.LISTED
        || (left.inventory().equals(inventory.stored())
            && today - Math.max(left.day(), worked) <= MOST_DAYS);
  }

  /// The present moment, or the next one of this day: the machines of a cluster agree on the day,
  /// so each has one report at most.
  private Instant moment(long today) {
    Instant first = Instant.ofEpochSecond(today * Days.SECONDS);
    Instant last = first.plusSeconds(Days.SECONDS - 1);
    Instant now = services.clock().instant();
    return now.isBefore(first) ? first : now.isAfter(last) ? last : now;
  }

  /// It stores its progress itself, after each file.
  private final class Turn implements Run.Work<ReportJob> {
    private final Run<ReportJob> run;
    private final ObjectPath bucket;
    private final Inventory inventory;
    private final Optional<ReportJob> left;
    private final boolean continues;
    private final LongConsumer counter;

    /// Whether the report is complete, or no longer wanted.
    private volatile boolean hasEnded;

    /// @param left the open report that was found
    Turn(
        Run<ReportJob> run,
        ObjectPath bucket,
        Inventory inventory,
        Optional<ReportJob> left,
        boolean continues,
        LongConsumer counter) {
      this.run = run;
      this.bucket = bucket;
      this.inventory = inventory;
      this.left = left;
      this.continues = continues;
      this.counter = counter;
    }

    @Override
    public void run() throws InterruptedException {
      if (run.job().stage() == Stage.LISTED) {
        publish(run.job());
        hasEnded = true;
        return;
      }
      ReportWork work = workOf(inventory);
      if (left.isPresent() && continues) {
        work.remove(left.get().next());
      } else if (left.isPresent()) {
        workOf(Inventory.parse(left.get().inventory())).discard(left.get());
      }
      Optional<ReportJob> listed = work.list(run.job(), counter);
      if (listed.isPresent() && listed.get().stage() == Stage.LISTED) {
        work.publish(listed.get());
      }
      hasEnded = listed.isEmpty() || !run.job().isRunning();
    }

    /// If the owner has changed the inventory since the files were written, and the old destination
    /// refuses the report, it is given up.
    private void publish(ReportJob listed) throws InterruptedException {
      Inventory before = Inventory.parse(listed.inventory());
      try {
        workOf(before).publish(listed);
      } catch (Failure failure) {
        if (before.equals(inventory)
            || failure.kind() == Failure.Kind.UNAVAILABLE
            || failure.kind() == Failure.Kind.RIVAL) {
          throw failure;
        }
        run.save(stored -> stored.at(Stage.DONE));
      }
    }

    private ReportWork workOf(Inventory which) {
      return new ReportWork(services, bucket, which, run);
    }

    @Override
    public ReportJob beat(ReportJob stored, String worker) {
      return stored.heldBy(worker, stored.beat() + 1);
    }
  }
}
