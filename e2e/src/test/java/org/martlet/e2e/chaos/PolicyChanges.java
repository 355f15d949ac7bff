package org.martlet.e2e.chaos;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.martlet.common.runtime.Waiting;

/// The owner of buckets changes their storage policy in place, back and forth, and without waiting
/// for the change before.
///
/// Threads: one at a time.
final class PolicyChanges {
  private static final Duration END = Duration.ofMinutes(3);
  private static final int BEATS_BETWEEN = 12;

  private final Environment shared;
  private final List<String> policies;
  private final Random random;
  private final Set<String> changed = new HashSet<>();

  PolicyChanges(Environment shared, List<String> policies, long seed) {
    this.policies = policies;
    this.shared = shared;
    this.random = new Random(seed);
  }

  void act(List<String> buckets) {
    if (random.nextInt(BEATS_BETWEEN) > 0) {
      return;
    }
    String bucket = buckets.get(random.nextInt(buckets.size()));
    String policy = policies.get(random.nextInt(policies.size()));
    changed.add(bucket);
    Answer answer = send("POST", bucket, "X-Change-Storage-Policy", policy);
    shared.journal().add("policy of " + bucket + " " + policy + " " + answer.status());
    shared.findings().count("policy change " + answer.status());
    if (!answer.isSuccess() && !answer.isOpen()) {
      shared.findings().add("ANSWER", "a change of policy got " + answer);
    }
  }

  /// Replicas differ while bodies move.
  void awaitEnd() {
    for (String bucket : changed) {
      if (!Waiting.until(END, () -> hasEnded(send("HEAD", bucket)))) {
        shared.findings().add("STUCK", "the change of " + bucket + ": " + send("HEAD", bucket));
      }
    }
    changed.clear();
  }

  private static boolean hasEnded(Answer head) {
    return head.isSuccess() && List.of("", "done").contains(head.header("X-Storage-Policy-Change"));
  }

  private Answer send(String method, String bucket, String... headers) {
    List<Gateway> healthy = shared.proxies().healthy();
    ProxyClient proxy = healthy.get(random.nextInt(healthy.size())).swift();
    try {
      return Answer.of(proxy.send(method, "/" + bucket, Call.NOTHING, headers));
    } catch (IOException e) {
      return Answer.none(Answer.LOST);
    }
  }
}
