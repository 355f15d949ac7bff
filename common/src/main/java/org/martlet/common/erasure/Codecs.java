package org.martlet.common.erasure;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.runtime.VectorApi;

/// The Reed-Solomon codes of a process. Thread-safe.
public final class Codecs implements AutoCloseable {
  /// Bounded: there are fewer than 500 schemes.
  private final Map<Scheme, ReedSolomon> codes = new ConcurrentHashMap<>();

  private volatile Kernel kernel = new ScalarKernel();

  /// This object guards these two.
  private boolean mayTry;

  private @Nullable Thread trial;

  private Codecs(boolean mayTry) {
    this.mayTry = mayTry;
  }

  /// Codes in plain Java, for tests and commands. They need not be closed.
  public static Codecs scalar() {
    return new Codecs(false);
  }

  /// Codes that change to vector instructions once those have proved right and faster. The trial
  /// begins in the background when the first code is asked for; until then this costs nothing.
  public static Codecs fastest() {
    return new Codecs(VectorApi.canBeFast());
  }

  public ReedSolomon of(Scheme scheme) {
    return codes.computeIfAbsent(scheme, this::create);
  }

  public boolean usesVectors() {
    return !(kernel instanceof ScalarKernel);
  }

  private synchronized ReedSolomon create(Scheme scheme) {
    if (mayTry && !scheme.isCopies()) {
      mayTry = false;
      trial = Thread.ofPlatform().daemon().name("erasure-trial").start(this::tryVectors);
    }
    return new ReedSolomon(scheme, () -> kernel);
  }

  private void tryVectors() {
    Optional<Kernel> vectors = KernelTrial.vectorKernel();
    try {
      if (vectors.isPresent()
          && new KernelTrial(vectors.get(), System::nanoTime, Thread::sleep).passes()) {
        kernel = vectors.get();
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /// Ends the trial. The codes go on working.
  @Override
  public synchronized void close() {
    mayTry = false;
    if (trial != null) {
      trial.interrupt();
    }
  }
}
