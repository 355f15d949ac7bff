package org.martlet.jobs;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.storageservice.container.Failure;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/// A job that goes over stored versions, as it is stored.
///
/// - Shape: `docs/internals/disk-format.md`, "Jobs that rewrite stored objects".
///
/// @param again the [Order#since] of a walk that must follow this one; 0 for none
public record Job(
    int format,
    Order order,
    State state,
    String worker,
    long beat,
    Progress progress,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @OrEmpty long again)
    implements StoredJob {
  static final int MAX_BYTES = 256 << 10;
  private static final int FORMAT = 1;

  /// The [#worker] before a walk that follows another. Proxies wait as they do for a dead one, and
  /// so give the writes that have asked for the walk the time to end.
  private static final String RESTING = "resting";

  /// A field that this release does not know may change what the job means.
  private static final ObjectReader STRICT =
      Json.MAPPER.reader().with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  public enum State {
    RUNNING,
    STOPPED,
    DONE
  }

  /// What is to be done.
  ///
  /// @param account empty for all
  /// @param bucket empty for all of the account
  /// @param since covers only versions from this second of the epoch on; 0 for all
  public record Order(
      String account,
      String bucket,
      long bytesPerSecond,
      long objectsPerSecond,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) @OrEmpty long since) {
    /// Devices give up a body that comes too slowly.
    static final long LEAST_BYTES = 1 << 20;

    /// The [#since] of a job that reads no listing, and covers only the bodies of [BodyNotes]. It
    /// is later than any other, so a request for a walk always wins.
    static final long ONLY_NOTED = 9_999_999_999L;

    public Order {
      if (account.startsWith(".")
          || (account + bucket).contains("/")
          || (account.isEmpty() && !bucket.isEmpty())) {
        throw new IllegalArgumentException(
            "Name a tenant's account, and optionally one of its buckets.");
      }
      if ((bytesPerSecond != 0 && bytesPerSecond < LEAST_BYTES) || objectsPerSecond < 0) {
        throw new IllegalArgumentException(
            "The least rates are 1 MiB and 1 object a second; 0 is no limit.");
      }
    }

    public Order(String account, String bucket, long bytesPerSecond, long objectsPerSecond) {
      this(account, bucket, bytesPerSecond, objectsPerSecond, 0);
    }

    Order from(long second) {
      return new Order(account, bucket, bytesPerSecond, objectsPerSecond, second);
    }

    public String scope() {
      if (account.isEmpty()) {
        return "all accounts";
      }
      return bucket.isEmpty() ? "account " + account : "bucket " + account + "/" + bucket;
    }
  }

  static Job of(Order order, Progress progress) {
    return new Job(FORMAT, order, State.RUNNING, "", 0, progress, 0);
  }

  Job with(State other, String by, Progress made) {
    return new Job(format, order, other, by, beat + 1, made, again);
  }

  /// Goes on from where it is, at the rates of another order; from the start if it was done.
  Job continued(Order rates) {
    return state == State.DONE
        ? of(rates.from(0), Progress.START)
        : new Job(format, rates.from(order.since), State.RUNNING, "", beat + 1, progress, again);
  }

  /// At the start of a walk over everything. A stopped job stays so.
  ///
  /// @param by its [#worker]
  Job startedOver(String by) {
    State next = state == State.STOPPED ? state : State.RUNNING;
    return new Job(FORMAT, order.from(0), next, by, 1, Progress.START, again);
  }

  /// Asks for a walk after the present one, which may pass a version before it is written. A job
  /// that is done gets both.
  ///
  /// @param since 1 or more
  Job revisiting(long since) {
    Job present = state == State.DONE ? nextWalk(since, progress) : this;
    return new Job(
        format,
        present.order,
        present.state,
        present.worker,
        present.beat,
        present.progress,
        again == 0 ? since : Math.min(again, since));
  }

  /// After the last pass: done, or at the start of the next walk, which also covers failures.
  Job walked(Progress made) {
    if (again == 0) {
      return with(State.DONE, worker, made);
    }
    Job next = nextWalk(again, made);
    return next.with(State.RUNNING, RESTING, next.progress);
  }

  private Job nextWalk(long since, Progress made) {
    return of(
        order.from(made.tally().failed() > 0 ? Math.min(since, order.since) : since),
        made.restarted());
  }

  @Override
  public boolean isRunning() {
    return state == State.RUNNING;
  }

  public boolean isComplete() {
    return state == State.DONE && progress.tally().failed() == 0;
  }

  byte[] encode() {
    return Json.bytes(this);
  }

  /// @throws Failure `CONFLICT` if this release does not understand it
  static Job decode(byte[] stored) {
    @Nullable Job job;
    try {
      job = Json.read(STRICT, stored, Job.class);
    } catch (JacksonException e) {
      job = null;
    }
    if (job == null || job.format != FORMAT) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "This proxy cannot read the job's record. Ask a proxy of the newest release.");
    }
    return job;
  }
}
