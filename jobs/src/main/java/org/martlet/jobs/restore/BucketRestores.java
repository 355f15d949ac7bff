package org.martlet.jobs.restore;

import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.ContainerVersioning;

/// What one request can ask about the past of a bucket. Each method checks the caller's rights.
///
/// - Errors: a [Failure]: `MISSING` for the bucket, `GONE` for a restore.
/// - Threads: one; blocks.
public final class BucketRestores {

  /// The clock of a user's machine may be ahead by so much.
  private static final Duration AHEAD = Duration.ofMinutes(1);

  private final History history;
  private final RestoreStore store;
  private final ContainerInfo info;
  private final RestoreRights rights;
  private final Runnable wake;

  BucketRestores(Caller caller, History history, Runnable wake) {
    this.history = history;
    this.store = history.store();
    this.info = history.bucket().info();
    this.rights = new RestoreRights(caller, history.bucket().path(), info);
    this.wake = wake;
  }

  /// The state of the bucket's lifecycle rules.
  public enum Lifecycle {
    NONE,
    ACTIVE,
    PAUSED;

    @JsonValue
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// @param restores those whose names the caller may list, newest first
  public record Overview(List<Restore> restores, Lifecycle lifecycle) {}

  /// @param prefix any that the caller may list
  public Overview overview(String prefix) throws InterruptedException {
    rights.mustSee(prefix);
    Lifecycle idle =
        info.header(ListingAttributes.LIFECYCLE) == null ? Lifecycle.NONE : Lifecycle.PAUSED;
    return new Overview(
        kept(store.job().read()).reversed().stream()
            .filter(one -> rights.maySee(one.order().prefix()))
            .toList(),
        info.activeLifecycle().isPresent() ? Lifecycle.ACTIVE : idle);
  }

  public PastListing list(Instant time, String prefix, String delimiter, String after)
      throws InterruptedException {
    rights.mustSee(prefix);
    mustKnow(time);
    return history.list(time, prefix, delimiter, after);
  }

  public RestorePage plan(Instant time, String prefix, String after) throws InterruptedException {
    rights.mustSee(prefix);
    mustKnow(time);
    return history.plan(time, prefix, after);
  }

  public RestorePage planUndo(int number, String after) throws InterruptedException {
    Restore restore = get(number);
    mustHaveEnded(restore);
    return history.planUndo(restore, after);
  }

  public RestorePage report(int number, String after) throws InterruptedException {
    return store.report(get(number), after);
  }

  public Restore get(int number) throws InterruptedException {
    Optional<Restore> found =
        kept(store.job().read()).stream().filter(one -> one.number() == number).findFirst();
    rights.mustSee(found.map(one -> one.order().prefix()).orElse(""));
    return found.orElseThrow(() -> unknown(number));
  }

  public Restore start(Instant time, String prefix) throws InterruptedException {
    return begin(time, prefix, Optional.empty());
  }

  public Restore undo(int number) throws InterruptedException {
    Restore restore = get(number);
    return begin(restore.begun(), restore.order().prefix(), Optional.of(number));
  }

  /// Its worker ends the page that it has begun.
  public Restore cancel(int number) throws InterruptedException {
    rights.mustRestore(get(number).order().prefix());
    store.steer(number, job -> job.withLast(last -> last.in(Restore.State.CANCELLING)));
    wake.run();
    return get(number);
  }

  public void resumeLifecycle() throws InterruptedException {
    rights.mustSteerLifecycle();
    kept(store.job().read()).forEach(BucketRestores::mustHaveEnded);
    history.bucket().setLifecyclePaused(false);
  }

  private Restore begin(Instant time, String prefix, Optional<Integer> undoes)
      throws InterruptedException {
    rights.mustRestore(prefix);
    mustKnow(time);
    if (ContainerVersioning.of(info) != Versioning.ON) {
      throw conflict("The bucket's versioning is suspended. Enable it first.");
    }
    boolean pauses = info.activeLifecycle().isPresent();
    if (pauses) {
      rights.mustSteerLifecycle();
    }
    RestoreOrder order =
        new RestoreOrder(
            time, prefix, undoes, rights.caller().origin().user(), rights.reach(), pauses);
    RestoreJob job =
        RestoreStore.update(
                store.job(),
                old -> {
                  RestoreJob next = adding(order, old);
                  store.objects().write(store.opening(next.last()), new byte[0], Optional.empty());
                  return Optional.of(next);
                })
            .orElseThrow();
    wake.run();
    return job.last();
  }

  private RestoreJob adding(RestoreOrder order, Optional<RestoreJob> old) {
    List<Restore> all = new ArrayList<>(kept(old));
    all.forEach(BucketRestores::mustHaveEnded);
    Predicate<Restore> isUndone = one -> order.undoes().equals(Optional.of(one.number()));
    if (order.undoes().isPresent() && all.stream().noneMatch(isUndone)) {
      throw unknown(order.undoes().get());
    }
    if (all.size() >= RestoreJob.MAX_RESTORES) {
      all.remove(isUndone.test(all.getFirst()) ? 1 : 0);
    }
    Optional<Restore> last = old.map(RestoreJob::last);
    // What a proxy with a faster clock has restored must not count as a client's later write.
    Instant begun =
        Comparators.max(
            store.clock().instant(),
            last.flatMap(Restore::ended).orElse(Instant.EPOCH).plusMillis(1));
    all.add(
        new Restore(
            last.map(Restore::number).orElse(0) + 1,
            order,
            Restore.State.RUNNING,
            begun,
            Optional.empty(),
            Restore.Position.START,
            ""));
    ObjectPath path = history.bucket().path();
    return new RestoreJob(
        path.account(),
        String.valueOf(path.container()),
        info.life(),
        "",
        0,
        old.map(RestoreJob::objectsPerSecond).orElse(0L),
        all);
  }

  private List<Restore> kept(Optional<RestoreJob> stored) {
    Instant oldest = store.clock().instant().minus(Restore.KEPT);
    return stored.filter(job -> job.isOf(info)).stream()
        .flatMap(job -> job.restores().stream())
        .filter(one -> !one.hasEnded() || one.begun().isAfter(oldest))
        .toList();
  }

  private void mustKnow(Instant time) {
    Instant now = store.clock().instant();
    if (time.isBefore(Instant.EPOCH) || time.isAfter(now.plus(AHEAD))) {
      throw new Failure(
          Failure.Kind.INVALID,
          "The time must be between 1970 and now, which is "
              + now.truncatedTo(ChronoUnit.SECONDS)
              + ".");
    }
    if (ContainerVersioning.of(info) == Versioning.NEVER) {
      throw conflict("The bucket has never had versioning, so it has no earlier state.");
    }
    if (BucketImport.isOpenIn(info)) {
      throw conflict(
          "The bucket is being imported, so versions may be missing. Finish the import first.");
    }
  }

  private static void mustHaveEnded(Restore restore) {
    if (!restore.hasEnded()) {
      throw conflict(
          "Restore "
              + restore.number()
              + " of this bucket has not ended. Wait for it, or cancel it.");
    }
  }

  private static Failure conflict(String text) {
    return new Failure(Failure.Kind.CONFLICT, text);
  }

  private static Failure unknown(int number) {
    return new Failure(
        Failure.Kind.GONE,
        "The bucket has no restore %d. It keeps its last %d for %d days."
            .formatted(number, RestoreJob.MAX_RESTORES, Restore.KEPT.toDays()));
  }
}
