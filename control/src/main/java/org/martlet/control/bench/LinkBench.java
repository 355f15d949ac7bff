package org.martlet.control.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.control.cluster.NodeClient;

/// Sends bytes to another server, which drops them.
///
/// - Threads: one; blocks.
record LinkBench(NodeClient client, Endpoint to) {
  static final int BODY_BYTES = 1 << 20;

  private static final int STREAMS = 8;
  private static final int PINGS = 10;

  LinkSpeed run(Duration time) throws IOException {
    long shortest = Long.MAX_VALUE;
    for (int ping = 0; ping < PINGS; ping++) {
      long began = System.nanoTime();
      await(send(new byte[0]));
      shortest = Math.min(shortest, System.nanoTime() - began);
    }
    return new LinkSpeed(rate(time), TimeUnit.NANOSECONDS.toMicros(shortest));
  }

  private long rate(Duration time) throws IOException {
    byte[] noise = new byte[BODY_BYTES];
    new SplittableRandom().nextBytes(noise);
    Deque<HttpClient.Call> calls = new ArrayDeque<>();
    Stint stint = Stint.begin(time);
    long bytes = 0;
    try {
      for (int stream = 0; stream < STREAMS; stream++) {
        calls.add(send(noise));
      }
      while (!calls.isEmpty()) {
        await(calls.remove());
        bytes += BODY_BYTES;
        if (stint.lasts()) {
          calls.add(send(noise));
        }
      }
      return stint.perSecond(bytes);
    } finally {
      calls.forEach(HttpClient.Call::abort);
    }
  }

  private HttpClient.Call send(byte[] body) {
    return client.send(to, "POST", BenchPage.SINK, new Headers(), body);
  }

  private void await(HttpClient.Call call) throws IOException {
    String fault = NodeClient.await(call).fault();
    if (fault != null) {
      throw new IOException(to + ": " + fault);
    }
  }
}
