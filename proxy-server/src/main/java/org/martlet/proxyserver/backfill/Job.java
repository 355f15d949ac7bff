package org.martlet.proxyserver.backfill;

import org.jspecify.annotations.Nullable;
import org.martlet.proxyserver.service.container.Failure;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/// The cluster's one job, as it is stored.
///
/// - Shape: `docs/internals/disk-format.md`, "The job that encrypts stored objects".
///
/// @param worker a random name of the run that works on it; empty if any proxy may take it
/// @param beat grows with each update, so that other proxies see that the worker lives
record Job(int format, Order order, State state, String worker, long beat, Progress progress) {
  static final int MAX_BYTES = 256 << 10;
  private static final int FORMAT = 1;
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .enable(
              DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .build();

  enum State {
    RUNNING,
    STOPPED,
    DONE
  }

  /// What the operator has asked for.
  ///
  /// @param account empty for all
  /// @param bucket empty for all of the account
  record Order(String account, String bucket, long bytesPerSecond, long objectsPerSecond) {
    Order {
      if (account.startsWith(".")
          || (account + bucket).contains("/")
          || (account.isEmpty() && !bucket.isEmpty())) {
        throw new IllegalArgumentException(
            "Name a tenant's account, and optionally one of its buckets.");
      }
      // Devices give up a body that comes too slowly.
      if (bytesPerSecond < 1 << 20 || objectsPerSecond < 1) {
        throw new IllegalArgumentException("The least rates are 1 MiB and 1 object a second.");
      }
    }

    String scope() {
      if (account.isEmpty()) {
        return "all accounts";
      }
      return bucket.isEmpty() ? "account " + account : "bucket " + account + "/" + bucket;
    }
  }

  static Job of(Order order, Progress progress) {
    return new Job(FORMAT, order, State.RUNNING, "", 0, progress);
  }

  Job with(State other, String by, Progress made) {
    return new Job(format, order, other, by, beat + 1, made);
  }

  byte[] encode() {
    return JSON.writeValueAsBytes(this);
  }

  /// @throws Failure `CONFLICT` if this release does not understand it
  static Job decode(byte[] stored) {
    @Nullable Job job;
    try {
      job = JSON.readValue(stored, Job.class);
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
