package org.martlet.e2e.chaos;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.martlet.common.runtime.Waiting;

/// The [Workload]s of one round, in buckets of their own. They take turns, beat by beat. The next
/// round begins with a new history and new buckets, so neither memory nor disks fill up.
///
/// Threads: any.
final class Contest {
  private static final Duration REVIEW = Duration.ofSeconds(60);
  private static final Duration AGAIN = Duration.ofSeconds(1);

  private final Recording recording;
  private final String prefix;
  private final Caller referee;
  private final List<String> buckets;
  private final List<Workload> workloads;

  /// @param policy of the bucket with versions
  Contest(Environment to, int round, long seed, String policy) {
    this.recording = new Recording(to);
    this.prefix = "round" + round + "-";
    this.referee = new Caller(recording, new Random(seed + round), true);
    String plain = prefix + "plain";
    String versioned = prefix + "versioned";
    this.buckets = List.of(plain, versioned);
    referee.makeBucket(plain);
    referee.makeBucket(versioned, "X-Versions-Enabled", "true", "X-Storage-Policy", policy);
    this.workloads =
        List.of(
            new PlainWrites(plain, "a", "b"),
            new ConditionalWrites(plain),
            new Versions(versioned),
            new Settings(referee, prefix + "settings"),
            new PlainWrites(versioned, "a", "b"),
            new Uploads(referee, plain),
            new Attributes(referee, plain),
            new PlainWrites(plain, "c"),
            new Buckets(prefix + "passing"));
  }

  List<String> buckets() {
    return buckets;
  }

  /// One client's turn.
  void act(Random random, boolean stubborn, int beat) {
    workloads
        .get(beat % workloads.size())
        .act(new Caller(recording, random, stubborn), beat / workloads.size());
  }

  /// Reads everything once more, and checks the history. Nothing may be broken, and nobody acts.
  void judge() {
    for (Workload workload : workloads) {
      if (!Waiting.until(REVIEW, () -> isReviewed(workload))) {
        recording.findings().add("UNREADABLE", "names of " + workload.getClass().getSimpleName());
      }
    }
    recording.judge();
  }

  private boolean isReviewed(Workload workload) {
    int open = recording.open();
    workload.review(referee);
    if (recording.open() > open) {
      Waiting.pause(AGAIN);
    }
    return recording.open() == open;
  }

  /// Removes its buckets, as far as that succeeds at the first attempt.
  void clear() {
    Answer buckets = referee.swift("clear").send("GET", "?format=json&prefix=" + prefix);
    if (buckets.isSuccess()) {
      buckets.jsonRows("name", "name").keySet().forEach(this::remove);
    }
  }

  private void remove(String bucket) {
    Answer versions = clearing().send("GET", "/" + bucket + "?versions");
    for (String row : List.of("Version", "DeleteMarker")) {
      versions
          .xmlRows(row, List.of("Key", "VersionId"))
          .forEach(
              v ->
                  clearing()
                      .send("DELETE", "/%s/%s?versionId=%s".formatted(bucket, v.get(0), v.get(1))));
    }
    clearing().send("DELETE", "/" + bucket);
  }

  /// Through one proxy, which need not wait for the other's leases.
  private Call clearing() {
    return referee.s3("clear").via(referee.gateways().getFirst());
  }
}
