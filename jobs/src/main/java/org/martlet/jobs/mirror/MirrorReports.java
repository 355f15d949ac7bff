package org.martlet.jobs.mirror;

import com.google.common.cache.CacheBuilder;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.MirrorBacklogs;
import org.martlet.common.mirror.InflowStatus;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.common.mirror.MirrorOverview;
import org.martlet.common.mirror.MirrorStatus;
import org.martlet.common.mirror.MirrorStatus.MirrorState;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.mirror.Inflows;
import org.martlet.storageservice.mirror.Mirrors.Listed;

/// Tells how far mirrors are. It reads what it shows. Only the choice among many mirrors, and the
/// metrics, rest on this proxy's last round.
///
/// - Threads: any; blocks.
public final class MirrorReports implements MirrorOverview.Reader {
  /// The most mirrors on a page.
  public static final int PAGE = 100;

  private static final int OVERVIEW = 30;
  private static final int FEW_REFUSALS = 3;
  private static final int AT_ONCE = 16;
  private static final int MAX_REMEMBERED = 100_000;

  private final Sides sides;
  private final WalkStore store;
  private final Map<Listed, Sight> lastSeen =
      CacheBuilder.newBuilder().maximumSize(MAX_REMEMBERED).<Listed, Sight>build().asMap();

  /// @param state without regard to the queues
  private record Sight(MirrorState state, boolean isTenants) {}

  /// @param receiving only on the first page: those with the earliest holds
  public record MirrorPage(
      List<MirrorStatus> sending, List<InflowStatus> receiving, Optional<String> next) {}

  public record MirrorsOfBucket(
      List<MirrorStatus> sending, List<InflowStatus> receiving, boolean acceptsRemovals) {}

  MirrorReports(Sides sides, WalkStore store) {
    this.sides = sides;
    this.store = store;
  }

  Optional<MirrorView> read(Listed listed) throws InterruptedException {
    Optional<MirrorView> view = MirrorView.read(listed, sides, store);
    view.ifPresentOrElse(
        found ->
            lastSeen.put(
                listed,
                new Sight(found.state(MirrorBacklogs.Backlog.NONE), found.remote().isEmpty())),
        () -> lastSeen.remove(listed));
    return view;
  }

  /// Forgets the mirrors that another proxy has cleared away.
  void keepOnly(Predicate<Listed> mayExist) {
    lastSeen.keySet().removeIf(mayExist.negate());
  }

  public void register(MeterRegistry meters) {
    for (MirrorState state :
        EnumSet.complementOf(EnumSet.of(MirrorState.SENDING, MirrorState.IN_SYNC))) {
      Gauge.builder(
              "martlet.proxy.mirrors",
              () -> lastSeen.values().stream().filter(seen -> seen.state == state).count())
          .description(
              "mirrors of the cluster that need more than their queues, as this proxy has last seen them")
          .tag("state", state.word())
          .register(meters);
    }
  }

  /// The operators' own trouble comes first: tenants could crowd it out.
  List<Listed> notable(Predicate<Listed> isLate, int limit) throws InterruptedException {
    Stream<Listed> troubled =
        lastSeen.entrySet().stream()
            .filter(one -> one.getValue().state != MirrorState.IN_SYNC || isLate.test(one.getKey()))
            .sorted(
                Map.Entry.comparingByValue(
                    Comparator.comparing(Sight::isTenants).thenComparing(Sight::state)))
            .map(Map.Entry::getKey);
    return Stream.concat(troubled, sides.mirrors("", limit).stream())
        .distinct()
        .limit(limit)
        .toList();
  }

  @Override
  public MirrorOverview overview(UnaryOperator<String> accounts) throws InterruptedException {
    MirrorBacklogs.Survey queues = sides.backlogs();
    List<Listed> chosen =
        notable(listed -> queues.backlogs().containsKey(QueueId.parse(listed.id())), OVERVIEW + 1);
    return new MirrorOverview(
        statuses(chosen.stream().limit(OVERVIEW).toList(), queues, FEW_REFUSALS, accounts),
        receiving(accounts),
        chosen.size() > OVERVIEW,
        "");
  }

  public MirrorPage page(String after, UnaryOperator<String> accounts) throws InterruptedException {
    List<Listed> page = sides.mirrors(after, PAGE);
    return new MirrorPage(
        statuses(page, sides.backlogs(), FEW_REFUSALS, accounts),
        after.isEmpty() ? receiving(accounts) : List.of(),
        page.size() < PAGE ? Optional.empty() : Optional.of(page.getLast().name()));
  }

  public MirrorsOfBucket of(ObjectPath bucket, UnaryOperator<String> accounts)
      throws InterruptedException {
    new Probes(sides, store).askBriefly(bucket);
    ContainerInfo settings = sides.settings(bucket);
    return new MirrorsOfBucket(
        statuses(
            settings.mirrors().all().stream().map(mirror -> Listed.of(bucket, mirror)).toList(),
            sides.backlogs(),
            MirrorFinding.MAX_LISTED,
            accounts),
        settings.mirrors().inflows().stream()
            .map(
                inflow -> {
                  Timestamp until = inflow.completeUntil(settings::header);
                  return new InflowStatus(
                      shown(bucket, accounts),
                      inflow.mirror(),
                      (until.equals(Timestamp.ZERO) ? inflow.begun() : until).toInstant());
                })
            .toList(),
        Inflows.acceptsRemovals(settings));
  }

  private List<InflowStatus> receiving(UnaryOperator<String> accounts) throws InterruptedException {
    Map<String, InflowStatus> earliest = new LinkedHashMap<>();
    FewAtOnce.found(
            sides.receiving(PAGE),
            AT_ONCE,
            hold ->
                hold.inflowIn(sides.settings(hold.bucket()))
                    .map(
                        inflow ->
                            new InflowStatus(
                                shown(hold.bucket(), accounts),
                                inflow.mirror(),
                                hold.since().toInstant())))
        .forEach(one -> earliest.putIfAbsent(one.bucket() + "/" + one.id(), one));
    return List.copyOf(earliest.values());
  }

  /// The queues are read first: a gap or a refusal is stored before it leaves them.
  private List<MirrorStatus> statuses(
      List<Listed> some, MirrorBacklogs.Survey queues, int refusals, UnaryOperator<String> accounts)
      throws InterruptedException {
    return FewAtOnce.found(
        some,
        AT_ONCE,
        listed ->
            read(listed)
                .map(view -> status(view, queues, refusals, shown(listed.bucket(), accounts))));
  }

  private MirrorStatus status(
      MirrorView view, MirrorBacklogs.Survey queues, int refusals, String bucket) {
    Mirror mirror = view.mirror();
    MirrorBacklogs.Backlog queued = queues.of(mirror);
    long oldest =
        queued
            .oldest()
            .map(since -> Math.max(0, Duration.between(since, store.clock().instant()).toSeconds()))
            .orElse(0L);
    List<MirrorFinding> refused = view.refusals().listed();
    return new MirrorStatus(
        bucket,
        mirror.id(),
        mirror.target().toString(),
        view.remote(),
        view.state(queued),
        new MirrorStatus.QueuedChanges(
            queued.changes(), queued.bytes(), oldest, queues.silent().size()),
        Optional.of(mirror.completeUntil())
            .filter(until -> until.isAfter(Timestamp.ZERO))
            .map(Timestamp::toInstant),
        view.open()
            .map(
                walk ->
                    new MirrorStatus.OpenWalk(
                        walk.openSince(),
                        walk.progress().seen(),
                        walk.progress().changed(),
                        walk.waitsFor())),
        refused.stream().limit(refusals).toList(),
        view.refusals().more() || refused.size() > refusals,
        view.differences());
  }

  private static String shown(ObjectPath bucket, UnaryOperator<String> accounts) {
    return accounts.apply(bucket.account()) + "/" + bucket.container();
  }
}
