package org.martlet.proxyserver.swift.bulk;

import java.time.Duration;
import org.martlet.storageservice.container.DeletionWaves;

/// The limits for one request.
///
/// @param deletions limits of bulk delete
/// @param extractions limits of unpacking archives
/// @param yieldFrequency the time between signs of life while the work goes on
public record BulkConfig(Deletions deletions, Extractions extractions, Duration yieldFrequency) {
  /// @param max names in one request
  /// @param maxFailed the request ends after more failures
  /// @param concurrency the most deletions at a time
  public record Deletions(int max, int maxFailed, int concurrency) {}

  /// @param maxContainers containers that one archive may create
  /// @param maxFailed the request ends after so many failures
  public record Extractions(int maxContainers, int maxFailed) {}

  public static BulkConfig defaults() {
    return new BulkConfig(
        new Deletions(10_000, 1000, DeletionWaves.MOST),
        new Extractions(10_000, 1000),
        Duration.ofSeconds(10));
  }
}
