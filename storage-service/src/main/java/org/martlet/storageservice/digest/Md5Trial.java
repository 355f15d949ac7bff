package org.martlet.storageservice.digest;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.martlet.common.runtime.Sleeper;
import org.martlet.common.runtime.VectorApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds out whether a kernel is correct here, and faster than the JDK's MD5.
///
/// Vector code is a hundred times slower until the JVM has compiled it, and stays so on some
/// processors. So the trial is repeated, with pauses, and requests use the JDK's MD5 meanwhile.
final class Md5Trial {
  private static final Logger LOG = LoggerFactory.getLogger(Md5Trial.class);

  private static final int EARLY_ATTEMPTS = 600;
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final Duration LATE_PAUSE = Duration.ofSeconds(30);

  /// All lanes together may take this many times as long as the JDK for one body.
  private static final int SLOWEST = 3;

  enum Verdict {
    GOOD,
    SLOW,
    WRONG
  }

  private final Md5Kernel kernel;
  private final LongSupplier nanos;
  private final Random random = new Random(1321);
  private long fastestOfJdk = Long.MAX_VALUE;

  Md5Trial(Md5Kernel kernel, LongSupplier nanos) {
    this.kernel = kernel;
    this.nanos = nanos;
  }

  /// Completes with [VectorMd5] when that has passed; otherwise never.
  static CompletableFuture<Md5Kernel> start(Executor threads) {
    CompletableFuture<Md5Kernel> chosen = new CompletableFuture<>();
    if (VectorApi.canBeFast()) {
      threads.execute(
          () ->
              vectorKernel()
                  .filter(kernel -> new Md5Trial(kernel, System::nanoTime).passes())
                  .ifPresent(chosen::complete));
    }
    return chosen;
  }

  static Optional<Md5Kernel> vectorKernel() {
    return VectorApi.load("MD5", () -> VectorMd5.create());
  }

  private boolean passes() {
    try {
      if (repeat(this::attempt, Thread::sleep) == Verdict.GOOD) {
        LOG.info("concurrent uploads share {} vector lanes for MD5", kernel.lanes());
        return true;
      }
      LOG.warn("uploads use the JDK's MD5: vector lanes give wrong digests here");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  /// Returns the first verdict other than SLOW. A busy compiler looks like a slow processor, and a
  /// trial begins just when the proxy is busy, so it never gives up.
  static Verdict repeat(Supplier<Verdict> attempt, Sleeper sleeper) throws InterruptedException {
    Verdict verdict = attempt.get();
    for (long i = 0; verdict == Verdict.SLOW; i++) {
      if (i == EARLY_ATTEMPTS) {
        LOG.info("uploads use the JDK's MD5 until vector lanes prove faster here");
      }
      sleeper.sleep(i < EARLY_ATTEMPTS ? PAUSE : LATE_PAUSE);
      verdict = attempt.get();
    }
    return verdict;
  }

  /// Hashes random bytes in every lane and with the JDK.
  Verdict attempt() {
    List<byte[]> slabs = Stream.generate(this::slab).limit(kernel.lanes()).toList();
    List<LaneMd5> digests = Stream.generate(LaneMd5::new).limit(kernel.lanes()).toList();
    long began = nanos.getAsLong();
    LaneMd5.updateAll(kernel, digests, slabs);
    long took = nanos.getAsLong() - began;
    for (int lane = 0; lane < slabs.size(); lane++) {
      byte[] slab = slabs.get(lane);
      Md5State jdk = Md5State.ofJdk();
      began = nanos.getAsLong();
      jdk.update(slab);
      fastestOfJdk = Math.min(fastestOfJdk, nanos.getAsLong() - began);
      if (!Arrays.equals(jdk.digest(slab, lane), digests.get(lane).digest(slab, lane))) {
        return Verdict.WRONG;
      }
    }
    return took <= SLOWEST * fastestOfJdk ? Verdict.GOOD : Verdict.SLOW;
  }

  private byte[] slab() {
    byte[] slab = new byte[Md5State.SLAB];
    random.nextBytes(slab);
    return slab;
  }
}
