package org.martlet.common.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Whether a process should get work now, and if not, why. Load balancers use this, and scripts
/// that restart servers one after the other. It does not say whether the process is alive.
///
/// - Invariant: a process starts, serves, then stops, and never goes back.
/// - Threads: any.
public final class Readiness {
  private enum Phase {
    STARTING,
    SERVING,
    STOPPING
  }

  private static final long POLL_MILLIS = 10;

  private final List<Supplier<Optional<String>>> parts = new CopyOnWriteArrayList<>();
  private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.STARTING);

  /// Adds a part.
  ///
  /// @param whyNot the reason why the part cannot work, if there is one, as a line for an operator;
  ///     called often, and must not block
  public void add(Supplier<Optional<String>> whyNot) {
    parts.add(whyNot);
  }

  /// Adds a part without which the process can work, and which it therefore awaits only for a
  /// while from now.
  public void addForAWhile(Duration patience, Supplier<Optional<String>> whyNot) {
    long begun = System.nanoTime();
    add(() -> System.nanoTime() - begun < patience.toNanos() ? whyNot.get() : Optional.empty());
  }

  /// All parts run.
  public void started() {
    phase.compareAndSet(Phase.STARTING, Phase.SERVING);
  }

  /// From now on the process should get no work.
  public void stopping() {
    phase.set(Phase.STOPPING);
  }

  /// Waits until it is ready, as when devices are still being opened. Returns after the limit, too:
  /// a part may be unable to work for long, while others serve.
  ///
  /// @return false if the process is stopping
  public boolean await(Duration limit) throws InterruptedException {
    long begun = System.nanoTime();
    while (phase.get() != Phase.STOPPING
        && !whyNot().isEmpty()
        && System.nanoTime() - begun < limit.toNanos()) {
      Thread.sleep(POLL_MILLIS);
    }
    return phase.get() != Phase.STOPPING;
  }

  /// Every reason not to give it work; empty if it is ready.
  public List<String> whyNot() {
    List<String> reasons = new ArrayList<>();
    switch (phase.get()) {
      case STARTING -> reasons.add("starting: not all servers of the process run yet");
      case STOPPING -> reasons.add("stopping: what is under way is finished");
      case SERVING -> {}
    }
    parts.forEach(part -> part.get().ifPresent(reasons::add));
    return reasons;
  }
}
