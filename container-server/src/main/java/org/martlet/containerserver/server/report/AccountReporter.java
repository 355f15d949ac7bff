package org.martlet.containerserver.server.report;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ContainerStat;
import org.martlet.common.protocol.UpdateBatch.StatUpdate;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.containerserver.listing.Containers;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingState;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.row.DueReport;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.server.device.DeviceState;
import org.martlet.containerserver.server.device.ListingDevice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports the numbers of objects and bytes in containers to their accounts.
///
/// Each due report is a durable mark. The batch that changes a container also writes the mark. A
/// pass sends the present state of all marked containers, many in one request. It clears the mark
/// if the account accepted the report, and the container has not changed meanwhile. So a container
/// is reported at most once per pass, and a restart or a lost answer loses no report. A
/// container with [LateRows] stays marked until they are gone or have brought it back.
///
/// Threads: [#reportNow] any, without blocking; [#pass] one at a time for each device, blocks.
public final class AccountReporter {
  private static final Logger LOG = LoggerFactory.getLogger(AccountReporter.class);
  private static final int PAGE = 2_000;
  private static final ObjectHash FIRST = new ObjectHash(0, 0);
  private static final Duration LONGEST_POSTPONEMENT = Duration.ofHours(1);
  private static final Duration GRACE = Duration.ofSeconds(2);

  private final AccountTargets targets;
  private final StatSender sender;
  private final AccountReporterConfig config;
  private final LateRows late;
  private final InstantSource clock;
  private final Ticker ticker;
  private final SilentTargets silent;
  private final Map<String, Duration> sweeps = new ConcurrentHashMap<>();
  private final Counter reported;
  private final Counter givenUp;

  /// The result of a report.
  public enum Result {
    /// The account has it.
    TOLD,
    /// The account's server has no such account.
    NO_ACCOUNT,
    /// Unknown; the mark stays.
    NOT_TOLD
  }

  public AccountReporter(
      AccountTargets targets,
      StatSender sender,
      AccountReporterConfig config,
      LateRows late,
      InstantSource clock,
      Ticker ticker,
      MeterRegistry meters) {
    this.targets = targets;
    this.sender = sender;
    this.config = config;
    this.late = late;
    this.clock = clock;
    this.ticker = ticker;
    this.silent = new SilentTargets(sender, config.answerWait());
    this.reported =
        Counter.builder("martlet.listing.reports")
            .description("statistics of containers that account servers have accepted")
            .register(meters);
    this.givenUp =
        Counter.builder("martlet.listing.reports.given.up")
            .description("statistics of containers given up because their accounts do not exist")
            .register(meters);
  }

  /// Reports a container that was just created or deleted.
  ///
  /// @return completes within [AccountReporterConfig#answerWait] and never fails
  public CompletableFuture<Result> reportNow(ListingDevice device, ListingId id) {
    Optional<AccountTarget> target = targets.of(device.name(), id.path());
    if (target.isEmpty()) {
      return CompletableFuture.completedFuture(Result.NOT_TOLD);
    }
    return device
        .lane()
        .resume(() -> device.online().containers().state(id))
        .thenCompose(state -> report(device, id, target.get(), state))
        .exceptionally(
            failure -> {
              LOG.debug("{} was not reported at once", id, failure);
              return Result.NOT_TOLD;
            })
        .completeOnTimeout(Result.NOT_TOLD, config.answerWait().toMillis(), TimeUnit.MILLISECONDS);
  }

  private CompletableFuture<Result> report(
      ListingDevice device, ListingId id, AccountTarget target, ListingState state) {
    ListingInfo info = state.info();
    if (info == null || late.areHiddenIn(state)) {
      return CompletableFuture.completedFuture(Result.NOT_TOLD);
    }
    ContainerStat stat = Containers.stat(info, state.totals());
    ObjectPath account = ObjectPath.account(id.path().account());
    return sender
        .send(target, List.of(new StatUpdate(account, List.of(stat))))
        .thenApply(
            statuses -> {
              silent.answered(target);
              Result result = result(statuses.getFirst());
              if (result == Result.TOLD) {
                reported.increment();
                clear(device.online().store(), id.hash(), state.totals().changed());
              }
              return result;
            });
  }

  private static Result result(int status) {
    if (status == 404) {
      return Result.NO_ACCOUNT;
    }
    return status / 100 == 2 ? Result.TOLD : Result.NOT_TOLD;
  }

  /// If a mark cannot be cleared, the container is reported again, which does no harm.
  private static void clear(ListingStore store, ObjectHash container, Timestamp changed) {
    note(store.clearDue(container, changed));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the failure is logged here
  private static void note(CompletableFuture<Boolean> edit) {
    edit.exceptionally(
        failure -> {
          LOG.debug("a mark was not changed", failure);
          return false;
        });
  }

  /// How long the last pass over a device took, for the slowest device. Empty before the first one.
  public Optional<Duration> lastSweep() {
    return sweeps.values().stream().max(Comparator.naturalOrder());
  }

  /// The device is gone.
  public void forget(String device) {
    sweeps.remove(device);
  }

  /// Sends all due reports of a device.
  public void pass(ListingDevice device) {
    if (device.state() instanceof DeviceState.Online online) {
      long began = ticker.read();
      try {
        pass(device, online.store());
        sweeps.put(device.name(), Duration.ofNanos(ticker.read() - began));
      } catch (ListingFault e) {
        // A device that closes does not wait for its pass. The marks stay.
        if (device.state() instanceof DeviceState.Online) {
          LOG.warn(
              "device {}: cannot read which reports accounts are waiting for", device.name(), e);
        }
      }
    }
  }

  private void pass(ListingDevice device, ListingStore store) throws ListingFault {
    ObjectHash from = FIRST;
    List<DueReport> page = store.due(from, PAGE);
    Set<AccountTarget> met = new HashSet<>();
    while (!page.isEmpty()) {
      Map<AccountTarget, List<DueReport>> groups = byTarget(device, page);
      silent.probe(groups.keySet().stream().filter(target -> !met.contains(target)).toList());
      met.addAll(groups.keySet());
      for (Map.Entry<AccountTarget, List<DueReport>> group : groups.entrySet()) {
        if (!silent.contains(group.getKey())) {
          send(store, group.getKey(), group.getValue());
        }
      }
      if (page.size() < PAGE) {
        return;
      }
      from = next(page.getLast().hash());
      page = from.equals(FIRST) ? List.of() : store.due(from, PAGE);
    }
  }

  /// The next hash; the first one comes after the last.
  private static ObjectHash next(ObjectHash hash) {
    long low = hash.low() + 1;
    return new ObjectHash(low == 0 ? hash.high() + 1 : hash.high(), low);
  }

  private Map<AccountTarget, List<DueReport>> byTarget(
      ListingDevice device, List<DueReport> marks) {
    Instant now = clock.instant();
    Map<AccountTarget, List<DueReport>> groups = new LinkedHashMap<>();
    for (DueReport mark : marks) {
      if (isPostponed(mark, now)) {
        continue;
      }
      Optional<AccountTarget> target = targets.of(device.name(), mark.container());
      if (target.isPresent()) {
        groups.computeIfAbsent(target.get(), key -> new ArrayList<>()).add(mark);
      }
    }
    return groups;
  }

  /// A time further ahead than any postponement comes from a clock that has been corrected since.
  private boolean isPostponed(DueReport mark, Instant now) {
    Instant until = mark.notBefore().toInstant();
    return until.isAfter(now) && !until.isAfter(now.plus(postponement(mark.attempts() - 1)));
  }

  /// Doubles with each attempt.
  private Duration postponement(int attempts) {
    return new ExponentialBackoff(config.interval(), LONGEST_POSTPONEMENT).pause(attempts);
  }

  private void send(ListingStore store, AccountTarget target, List<DueReport> marks)
      throws ListingFault {
    for (int begin = 0; begin < marks.size(); begin += config.batch()) {
      int end = Math.min(marks.size(), begin + config.batch());
      if (!sendBatch(store, target, marks.subList(begin, end))) {
        return;
      }
    }
  }

  /// The state of a container for a report.
  private record Reported(DueReport mark, Timestamp changed, ContainerStat stat) {}

  /// @return whether the target answered
  private boolean sendBatch(ListingStore store, AccountTarget target, List<DueReport> marks)
      throws ListingFault {
    Map<String, List<Reported>> byAccount = new LinkedHashMap<>();
    for (DueReport mark : marks) {
      ListingId id = ListingId.ofContainer(mark);
      ListingState state = store.state(id);
      ListingInfo info = state.info();
      if (info == null) {
        clear(store, mark.hash(), mark.changed());
      } else if (late.areHiddenIn(state)) {
        if (late.haveStayed(mark)) {
          LOG.info("{} exists again: it got objects after its deletion", mark.container());
          note(Containers.revoke(store, id, info.deleted()));
        }
      } else {
        byAccount
            .computeIfAbsent(mark.container().account(), key -> new ArrayList<>())
            .add(
                new Reported(
                    mark, state.totals().changed(), Containers.stat(info, state.totals())));
      }
    }
    List<StatUpdate> updates = new ArrayList<>();
    byAccount.forEach(
        (account, containers) ->
            updates.add(
                new StatUpdate(
                    ObjectPath.account(account),
                    containers.stream().map(Reported::stat).toList())));
    if (updates.isEmpty()) {
      return true;
    }
    List<Integer> statuses = await(target, updates);
    int i = 0;
    for (List<Reported> containers : byAccount.values()) {
      if (i < statuses.size()) {
        settle(store, containers, statuses.get(i));
      }
      i++;
    }
    return !statuses.isEmpty();
  }

  /// The answer; empty if there is none.
  private List<Integer> await(AccountTarget target, List<StatUpdate> updates) {
    try {
      return sender
          .send(target, updates)
          .get(config.timeout().multipliedBy(2).plus(GRACE).toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException | RuntimeException e) {
      if (silent.failed(target)) {
        LOG.warn(
            "account server {} accepts no reports; they will be sent again: {}",
            target,
            e.toString());
      }
      return List.of();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  private void settle(ListingStore store, List<Reported> containers, int status) {
    for (Reported container : containers) {
      switch (result(status)) {
        case TOLD -> {
          reported.increment();
          clear(store, container.mark().hash(), container.changed());
        }
        case NO_ACCOUNT -> postponeOrGiveUp(store, container.mark());
        case NOT_TOLD -> LOG.debug("{} stays due: {}", container.mark().container(), status);
      }
    }
  }

  private void postponeOrGiveUp(ListingStore store, DueReport mark) {
    Instant now = clock.instant();
    if (mark.since().toInstant().plus(config.reclaimAge()).isBefore(WitnessedClock.proven(clock))) {
      LOG.info(
          "{} has had no account since {} and is no longer reported",
          mark.container(),
          mark.since());
      givenUp.increment();
      clear(store, mark.hash(), mark.changed());
      return;
    }
    Instant until = now.plus(postponement(mark.attempts()));
    note(store.postponeDue(mark, Timestamp.of(until)));
  }
}
