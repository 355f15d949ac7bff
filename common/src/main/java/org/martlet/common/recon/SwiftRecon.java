package org.martlet.common.recon;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The answers that `swift-recon` reads. Null is a value that this service does not know, or not
/// yet. Times are in seconds, and moments in seconds since 1970.
public final class SwiftRecon {
  /// Swift's tool treats 0 as a missing value.
  private static final double LEAST_SECONDS = 1e-6;

  private SwiftRecon() {}

  public record Version(String version) {}

  public record DriveAudit(long driveAuditErrors) {}

  public record Quarantined(
      long objects, long containers, long accounts, Map<String, OfPolicy> policies) {
    public record OfPolicy(long objects) {}
  }

  public record Async(@Nullable Long asyncPending, @Nullable Double asyncPendingLast) {}

  public record ObjectUpdater(@Nullable Double objectUpdaterSweep) {}

  public record ContainerUpdater(@Nullable Double containerUpdaterSweep) {}

  /// By device.
  public record ObjectAuditor(
      @JsonProperty("object_auditor_stats_ALL") @Nullable Map<String, OfDevice> all,
      @JsonProperty("object_auditor_stats_ZBF") @Nullable Map<String, OfDevice> emptyFiles) {
    public record OfDevice(long bytesProcessed, long passes, long errors, long quarantined) {}
  }

  public record Expirer(@Nullable Double objectExpirationPass, @Nullable Long expiredLastPass) {}

  public record Replication(
      @Nullable Double replicationTime,
      @Nullable Stats replicationStats,
      @Nullable Double replicationLast) {
    public record Stats(long attempted, long failure, long success) {}
  }

  /// Its times are in minutes.
  @JsonPropertyOrder("replication")
  public record ObjectReplication(
      @JsonUnwrapped Replication replication,
      @Nullable Double objectReplicationTime,
      @Nullable Double objectReplicationLast) {}

  /// How long an updater's last sweep took.
  public static @Nullable Double sweep(Optional<Duration> last) {
    return last.map(took -> Math.max(LEAST_SECONDS, took.toNanos() / 1e9)).orElse(null);
  }

  /// Listings have no separate audit: the database verifies every block when it reads it, and
  /// replicas compare digests of all rows.
  public static Map<String, @Nullable Object> listingAuditor(String service) {
    return nothing(
        service + "_audits_passed",
        service + "_auditor_pass_completed",
        service + "_audits_since",
        service + "_audits_failed");
  }

  /// For what Martlet does not have.
  public static Map<String, @Nullable Object> nothing(String... fields) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    Stream.of(fields).forEach(field -> json.put(field, null));
    return json;
  }
}
