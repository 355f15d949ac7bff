package org.martlet.common.erasure;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.Sleeper;
import org.martlet.common.runtime.VectorApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Warms a kernel up, and finds out whether it is correct here, and faster than the scalar one.
///
/// Vector code is very slow until the JVM has compiled it, and stays so on some processors. A busy
/// compiler looks the same, so a slow kernel is tried again and again, at growing intervals.
final class KernelTrial {
  private static final Logger LOG = LoggerFactory.getLogger(KernelTrial.class);
  private static final int ATTEMPTS_IN_ROUND = 500;
  private static final int STEPS_IN_ATTEMPT = 8;
  private static final int LEAST_GAIN = 2;

  /// The JVM drops a method from the compiler's queue if it is not called for 50 ms.
  private static final Duration PAUSE = Duration.ofMillis(10);

  private static final ExponentialBackoff RESTS =
      new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofMinutes(10));

  private final Runner scalar = new Runner(new ScalarKernel());
  private final Runner candidate;
  private final LongSupplier nanos;
  private final Sleeper sleeper;
  private final Random random = new Random(285);
  private final byte[] s = new byte[Kernel.TILE];
  private final byte[] t = new byte[Kernel.TILE];
  private int factor;

  KernelTrial(Kernel kernel, LongSupplier nanos, Sleeper sleeper) {
    this.candidate = new Runner(kernel);
    this.nanos = nanos;
    this.sleeper = sleeper;
  }

  static Optional<Kernel> vectorKernel() {
    return VectorApi.load("erasure coding", () -> VectorKernel.create());
  }

  /// Returns when the kernel has proved fast and right, or wrong; otherwise never.
  boolean passes() throws InterruptedException {
    for (int round = 0; ; round++) {
      for (int attempt = 0; attempt < ATTEMPTS_IN_ROUND; attempt++) {
        // Only once it is fast does the check meet the compiled code: then with every factor.
        boolean wasFast = isFast();
        if (!isRight(wasFast ? 256 : STEPS_IN_ATTEMPT)) {
          LOG.warn("erasure coding stays with scalar code: vectors give wrong results here");
          return false;
        }
        if (wasFast && isFast()) {
          LOG.info("erasure coding uses vector instructions");
          return true;
        }
        sleeper.sleep(PAUSE);
      }
      if (round == 0) {
        LOG.info("erasure coding uses scalar code until vectors prove faster here");
      }
      sleeper.sleep(RESTS.pause(round));
    }
  }

  private boolean isFast() {
    return candidate.fastestOne < scalar.fastestOne / LEAST_GAIN
        && candidate.fastestTwo < scalar.fastestTwo / LEAST_GAIN;
  }

  private boolean isRight(int steps) {
    random.nextBytes(s);
    random.nextBytes(t);
    for (int step = 0; step < steps; step++) {
      factor = (factor + 1) % 256;
      scalar.step();
      candidate.step();
      if (!Arrays.deepEquals(scalar.sums, candidate.sums)) {
        return false;
      }
    }
    return true;
  }

  /// Runs both loops of a kernel. Their shortest times do not depend on the machine's load.
  private final class Runner {
    private final Kernel kernel;
    private final byte[][] sums = new byte[3][Kernel.TILE];
    private long fastestOne = Long.MAX_VALUE;
    private long fastestTwo = Long.MAX_VALUE;

    Runner(Kernel kernel) {
      this.kernel = kernel;
    }

    void step() {
      long began = nanos.getAsLong();
      kernel.addToOne(s, t, factor, factor ^ 0xff, sums[0]);
      long between = nanos.getAsLong();
      kernel.addToTwo(s, t, factor, factor ^ 0x55, sums[1], factor ^ 0xaa, factor ^ 0xff, sums[2]);
      fastestTwo = Math.min(fastestTwo, nanos.getAsLong() - between);
      fastestOne = Math.min(fastestOne, between - began);
    }
  }
}
