package org.martlet.cli.bench;

import com.google.common.math.Quantiles;
import java.io.IOException;
import java.time.Duration;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.martlet.cli.bench.BenchReport.Load;
import org.martlet.control.bench.Stint;

/// PUTs and then GETs of one size. Each client has a few names, which it overwrites, so that the
/// removal takes the same time on any cluster.
final class RequestBench {
  static final int SMALL = 4 << 10;

  /// The parts of most clients' uploads.
  static final int LARGE = 8 << 20;

  private static final int NAMES = 16;

  private final ScratchBucket bucket;
  private final Duration each;
  private final byte[] body;

  /// How many names each client has written.
  private final int[] names;

  private interface Step {
    void run(int client, int turn) throws IOException;
  }

  RequestBench(ScratchBucket bucket, Duration each, int objectBytes, int clients) {
    this.bucket = bucket;
    this.each = each;
    this.body = new byte[objectBytes];
    this.names = new int[clients];
    new SplittableRandom().nextBytes(body);
  }

  /// @param mostBytes ends it early; but each client writes one object
  Load puts(long mostBytes) throws IOException {
    // Handshakes, and the first run of this process's code, are not the cluster's time.
    Clients.run(names.length, client -> bucket.put(name(client, 0), new byte[1]));
    return measure(
        "PUT",
        mostBytes / body.length / names.length,
        (client, turn) -> {
          bucket.put(name(client, turn % NAMES), body);
          names[client] = Math.min(NAMES, turn + 1);
        });
  }

  Load gets() throws IOException {
    return measure(
        "GET", Long.MAX_VALUE, (client, turn) -> bucket.get(name(client, turn % names[client])));
  }

  private String name(int client, int number) {
    return body.length + "-" + client + "-" + number;
  }

  private Load measure(String method, long mostTurns, Step step) throws IOException {
    Queue<Long> micros = new ConcurrentLinkedQueue<>();
    Stint stint = Stint.begin(each);
    Clients.run(
        names.length,
        client -> {
          int turn = 0;
          do {
            long began = System.nanoTime();
            step.run(client, turn);
            micros.add(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - began));
          } while (++turn < mostTurns && stint.lasts());
        });
    return new Load(
        method,
        body.length,
        names.length,
        stint.perSecond((long) micros.size() * body.length),
        Math.round(Quantiles.median().compute(micros)),
        Math.round(Quantiles.percentiles().index(99).compute(micros)));
  }
}
