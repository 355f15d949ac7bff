package org.martlet.jobs.restore;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.EarlierChoices;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/// The records of one bucket's restores.
///
/// - Shape: `docs/internals/disk-format.md`, "Restores".
/// - Errors: a [Failure]. A change may then be stored or not.
/// - Threads: any; blocks.
///
/// @param key the hash of the bucket's path
record RestoreStore(SmallObjects objects, String key, InstantSource clock) {

  static final String OPEN = "open/";
  static final String ENDED = "ended/";

  /// How long operators see a restore in the list of jobs after its end.
  static final Duration LISTED = Duration.ofDays(1);

  private static final long LAST_SECOND = 999_999_999_999L;
  private static final int ATTEMPTS = 20;

  /// An undo that begins on the last day has time to end.
  private static final Duration KEPT = Restore.KEPT.multipliedBy(2);

  /// A field that this release does not know may change what the job means.
  private static final ObjectReader STRICT =
      Json.MAPPER.reader().with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  static RestoreStore of(SmallObjects objects, ObjectPath bucket, InstantSource clock) {
    return new RestoreStore(objects, EarlierChoices.keyOf(bucket), clock);
  }

  StoredDocument<RestoreJob> job() {
    return document("job/" + key, RestoreJob.class)
        .expiring(job -> job.last().ended().map(end -> end.plus(Restore.KEPT)));
  }

  /// Changes the job, unless this restore has ended.
  void steer(int number, UnaryOperator<RestoreJob> change) throws InterruptedException {
    update(
        job(),
        old ->
            old.filter(job -> job.last().number() == number && !job.last().hasEnded()).map(change));
  }

  /// The name by which proxies find a restore that has work left.
  String opening(Restore restore) {
    return OPEN + id(restore);
  }

  /// Leaves a name by which the list of jobs finds a restore that has ended. The latest sort first.
  void noteEnd(Instant end) throws InterruptedException {
    Instant until = end.plus(LISTED);
    if (until.isAfter(clock.instant())) {
      String name = ENDED + (LAST_SECOND - end.getEpochSecond()) + "/" + key;
      objects.write(name, new byte[0], Optional.of(until));
    }
  }

  StoredDocument<RestorePage> page(Restore restore, long number) {
    return document("page/" + id(restore) + "/" + number, RestorePage.class)
        .expiring(any -> Optional.of(clock.instant().plus(KEPT)));
  }

  /// A page of what a restore has done.
  ///
  /// @param after empty, or the `next` of another one
  RestorePage report(Restore restore, String after) throws InterruptedException {
    if (!after.matches("[0-9]{0,15}")) {
      throw new Failure(Failure.Kind.INVALID, "after must be the next of the previous page.");
    }
    long number = after.isEmpty() ? 0 : Long.parseLong(after);
    long pages = restore.progress().pages();
    if (number >= pages) {
      return RestorePage.END;
    }
    List<RestoreStep> steps =
        page(restore, number)
            .read()
            .orElseThrow(
                () ->
                    new Failure(
                        Failure.Kind.GONE,
                        "The report of restore " + restore.number() + " has expired."))
            .steps();
    return new RestorePage(
        steps,
        steps.size(),
        number + 1 < pages ? Optional.of(Long.toString(number + 1)) : Optional.empty());
  }

  EarlierChoices choices() {
    return new EarlierChoices(objects, key, clock);
  }

  @CanIgnoreReturnValue
  static <T> Optional<T> update(StoredDocument<T> document, StoredDocument.Change<T> change)
      throws InterruptedException {
    return document.update(
        ATTEMPTS, () -> Failure.unavailable("others keep changing the restore's record"), change);
  }

  private String id(Restore restore) {
    return key + "/" + restore.begun().toEpochMilli() + "/" + restore.number();
  }

  private <T> StoredDocument<T> document(String name, Class<T> type) {
    return new StoredDocument<T>(objects, name, stored -> decode(stored, type), Json::bytes)
        .lasting();
  }

  private static <T> T decode(byte[] stored, Class<T> type) {
    try {
      return Json.read(STRICT, stored, type);
    } catch (JacksonException e) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "This proxy cannot read the restore's record. Ask a proxy of the newest release.");
    }
  }
}
