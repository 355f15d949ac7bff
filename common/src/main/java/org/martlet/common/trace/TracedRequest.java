package org.martlet.common.trace;

import java.time.Instant;
import java.util.stream.Stream;

/// A request that has ended. No text has a secret; one that is unknown is empty.
///
/// - Shape: `docs/run/troubleshooting.md`.
public record TracedRequest(
    Instant time,
    String proxy,
    String api,
    String method,
    String target,
    int status,
    String account,
    String bucket,
    String user,
    String key,
    String claimed,
    String client,
    String code,
    String reason,
    long received,
    long sent,
    double seconds,
    String txn) {
  /// About the bytes that it takes as JSON.
  int weight() {
    return 400
        + Stream.of(proxy, method, target, account, bucket, user, key, claimed, reason, txn)
            .mapToInt(String::length)
            .sum();
  }
}
