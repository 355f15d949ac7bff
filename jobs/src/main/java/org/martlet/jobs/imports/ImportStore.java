package org.martlet.jobs.imports;

import com.google.common.base.Strings;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/// The records of one remote's import: its job, its ranges, and the names of its buckets.
///
/// - Errors: a `Failure`. A change may then be stored or not.
/// - Threads: any; blocks.
record ImportStore(SmallObjects objects, String remote, InstantSource clock) {
  static final String CONTAINER = "jobs";
  static final String JOBS = "job/";
  static final int MAX_BYTES = 1 << 20;
  static final int PAGE = 100;
  private static final long PAGES = 10_000_000;
  private static final int ATTEMPTS = 20;
  private static final int AT_ONCE = 8;

  /// How long the job of an ended import stays.
  private static final Duration KEPT = Duration.ofMinutes(10);

  /// A field that this release does not know may change what the job means.
  private static final ObjectReader STRICT =
      Json.MAPPER.reader().with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  StoredDocument<ImportJob> job() {
    return document(JOBS + remote, ImportJob.class)
        .expiring(
            job ->
                job.pass().purpose().isAfterEnd() && job.hasSucceeded()
                    ? Optional.of(clock.instant().plus(KEPT))
                    : Optional.empty());
  }

  @CanIgnoreReturnValue
  Optional<ImportJob> update(StoredDocument.Change<ImportJob> change) throws InterruptedException {
    return job()
        .update(
            ATTEMPTS,
            () -> Failure.unavailable("others keep changing the import's record"),
            change);
  }

  /// Changes the job only while it is in this pass.
  ///
  /// @return the job afterwards; empty if it is in another one
  @CanIgnoreReturnValue
  Optional<ImportJob> update(long pass, Function<ImportJob, Optional<ImportJob>> change)
      throws InterruptedException {
    Predicate<ImportJob> isMeant = job -> job.pass().number() == pass;
    return update(old -> old.filter(isMeant).flatMap(change)).filter(isMeant);
  }

  StoredDocument<NameRange> range(long pass, long number) {
    return document(rangesOf(pass) + digits(number), NameRange.class);
  }

  /// Stores a page of the report, after all ranges. A turn that repeats another replaces its pages.
  void report(long pass, long range, long page, NameRange findings) throws InterruptedException {
    objects.write(
        range(pass, (range + 1) * PAGES + page).name(), Json.bytes(findings), Optional.empty());
  }

  /// The numbers of stored ranges and pages.
  List<Long> ranges(long pass, long from, int limit) throws InterruptedException {
    return below(rangesOf(pass), from == 0 ? "" : digits(from - 1), limit).stream()
        .map(Long::valueOf)
        .toList();
  }

  void removeRangesBefore(long pass) throws InterruptedException {
    List<String> old = List.of("");
    while (!old.isEmpty()) {
      old =
          objects.list("range/" + remote + "/", old.getLast(), PAGE).stream()
              .filter(name -> name.compareTo(rangesOf(pass)) < 0)
              .toList();
      FewAtOnce.each(old, AT_ONCE, objects::delete);
    }
  }

  private String rangesOf(long pass) {
    return "range/" + remote + "/" + digits(pass) + "/";
  }

  private static String digits(long number) {
    return Strings.padStart(Long.toString(number), 15, '0');
  }

  /// A page of `ACCOUNT/BUCKET`. Every open bucket is among them; its own record tells whether it
  /// is. One whose import has ended waits for a repair.
  List<String> buckets(String after) throws InterruptedException {
    return below(bucket(""), after, PAGE);
  }

  void add(ObjectPath bucket) throws InterruptedException {
    objects.write(bucket(key(bucket)), new byte[0], Optional.empty());
  }

  boolean has(ObjectPath bucket) throws InterruptedException {
    return objects.read(bucket(key(bucket))).isPresent();
  }

  void remove(ObjectPath bucket) throws InterruptedException {
    objects.delete(bucket(key(bucket)));
  }

  private String bucket(String key) {
    return "bucket/" + remote + "/" + key;
  }

  static String key(ObjectPath bucket) {
    return bucket.account() + "/" + bucket.container();
  }

  static ObjectPath path(String key) {
    int slash = key.indexOf('/');
    return ObjectPath.container(key.substring(0, slash), key.substring(slash + 1));
  }

  private List<String> below(String prefix, String after, int limit) throws InterruptedException {
    return objects.list(prefix, after.isEmpty() ? "" : prefix + after, limit).stream()
        .map(name -> name.substring(prefix.length()))
        .toList();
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
          "This proxy cannot read the import's record. Ask a proxy of the newest release.");
    }
  }
}
