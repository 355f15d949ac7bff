package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.EventNotes;
import org.martlet.background.backend.Place;
import org.martlet.background.backend.Workers;
import org.martlet.background.lifecycle.HttpAgedSource;
import org.martlet.background.lifecycle.LifecycleConfig;
import org.martlet.background.lifecycle.LifecycleExpirer;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Request;
import org.martlet.common.http.Timeouts;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.common.runtime.LoopTimer;
import org.martlet.common.runtime.Timing;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.Platform;

/// Counts the requests of a lifecycle service whose ring has many servers. One real server answers
/// for all of them.
@Tag("repair")
class WideRemovalIT extends RemovalCase {
  private static final int SERVERS = Integer.getInteger("removal.servers", 60);
  private static final int COUNT = Integer.getInteger("removal.count", 10_000);
  private static final Duration LONG = Duration.ofMinutes(1);

  private final SlowTime time = new SlowTime();

  WideRemovalIT() {
    super("24 h");
  }

  /// Real time, but leases and deadlines can last longer.
  private static final class SlowTime extends Ticker implements Timing {
    private long real = System.nanoTime();
    private long shown;
    private volatile int slowdown = 1;

    @Override
    public synchronized long read() {
      long now = System.nanoTime();
      shown += (now - real) / slowdown;
      real = now;
      return shown;
    }

    @Override
    public Ticker ticker() {
      return this;
    }

    @Override
    public Instant instant() {
      return Instant.now();
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
      Thread.sleep(duration);
    }

    @Override
    public LoopTimer timer(String loop) {
      return LoopTimer.system();
    }
  }

  @Override
  Cluster load(Path file) throws Exception {
    return Cluster.load(file, new Platform(time, new RealDisk(), UnaryOperator.identity()));
  }

  /// @param places the real server takes only so many batches at once
  private record OneForAll(HttpClient real, String host, AtomicInteger sent, Semaphore places)
      implements HttpClient {
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the caller sees both ends
    public Call send(Endpoint to, Request request, Timeouts timeouts) {
      sent.incrementAndGet();
      places.acquireUninterruptibly();
      Call call = real.send(new Endpoint(host, to.port()), request, timeouts);
      call.response().whenComplete((response, failure) -> places.release());
      return call;
    }

    @Override
    public Upload open(Endpoint to, Request request, Timeouts timeouts) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  /// The one server gets the time that all of them would have together.
  @ParameterizedTest
  @EnumSource
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void aRemovedVersionCostsLessThanOneRequest(Kind kind, @TempDir Path files) throws Exception {
    assertThat(requestsToRemove(kind, COUNT, SERVERS, files)).isLessThan(COUNT);
  }

  /// In real time, it misses many deadlines.
  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void onePassRemovesAllFromAnOverloadedServer(@TempDir Path files) throws Exception {
    requestsToRemove(Kind.CURRENT, 3000, 1, files);
  }

  /// Fails unless one pass removes all.
  private int requestsToRemove(Kind kind, int count, int slowdown, Path files) throws Exception {
    Place bucket = fill("AUTH_" + kind + slowdown, kind, count);
    setRule(bucket, kind);
    AtomicInteger sent = new AtomicInteger();
    CallEnvironment wire =
        new CallEnvironment(
            new OneForAll(
                runtime.client(),
                bucket.primaries().getFirst().ip(),
                sent,
                new Semaphore(24, true)),
            cluster.signature(runtime.clock()),
            new Timeouts(LONG, LONG, LONG),
            Budget.unlimited());
    Cluster wide = widen(files);

    time.slowdown = slowdown;
    new Workers(3).each(bucket.primaries(), share -> service(wide, wire, share).pass());
    time.slowdown = 1;

    System.out.printf(
        "%s: %s requests to %d servers for %d versions%n", kind, sent, SERVERS, count);
    setOnAll(bucket, ListingAttributes.LIFECYCLE, "");
    awaitRemovals(bucket, kind, count);
    return sent.get();
  }

  private Cluster widen(Path files) throws Exception {
    for (String name :
        List.of("cluster.toml", "account.ring.gz", "container.ring.gz", "object-1.ring.gz")) {
      Files.copy(root.resolve(name), files.resolve(name));
    }
    int port = RingFile.read(root.resolve("object.ring.gz")).devices().getFirst().port();
    RingFile.write(
        files.resolve("object.ring.gz"),
        ring(SERVERS, id -> "127.36.%d.%d".formatted(id / 250, 1 + id % 250), port));
    return load(files.resolve("cluster.toml"));
  }

  /// As on a machine of its own.
  private LifecycleExpirer service(Cluster wide, CallEnvironment wire, RingDevice share) {
    DeviceCalls listing =
        new DeviceCalls(wire, new Endpoint(share.ip(), share.port()), share.device());
    return new LifecycleExpirer(
        LifecycleConfig.DEFAULT,
        Backends.batching(wide.view(runtime.clock()), wire, runtime.clock()),
        EventNotes.NONE,
        (path, head, to) -> {
          throw new AssertionError("the rule moves nothing");
        },
        List.of(new LocalDevice<>(share.device(), share::equals, new HttpAgedSource(listing))),
        runtime.clock());
  }
}
