package org.martlet.launcher.store.world;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.martlet.common.disk.RealDisk;
import org.martlet.control.cluster.Platform;

/// What all sites of one run share: time, the network and the log.
public final class World implements AutoCloseable {
  /// The host is too slow for a verdict, or something hangs.
  public static final class TimedOut extends RuntimeException {
    public TimedOut(String what) {
      super(what);
    }
  }

  private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("store.patience", 120));
  private static final Duration IDLE = Duration.ofMillis(1);
  private static final Duration STUCK = Duration.ofMillis(15);

  public final Time time = new Time();
  public final Network network = new Network();
  public final Logbook log = new Logbook();

  final Path root;
  final List<Machine> machines = new ArrayList<>();

  private boolean keepsHomesOnDisks;

  /// The files lie in memory where there is room for them: no step loses power.
  public World() throws IOException {
    this(inMemory());
  }

  /// @param root is removed at the end
  public World(Path root) {
    this.root = root;
  }

  private static Path inMemory() throws IOException {
    Path memory = Path.of("/dev/shm");
    return Files.isWritable(memory) && memory.toFile().getUsableSpace() > 4L << 30
        ? Files.createTempDirectory(memory, "martlet-store")
        : Files.createTempDirectory("martlet-store");
  }

  /// The machines that are made from now on have their home on their first disk, as in a container.
  public void keepHomesOnDisks() {
    keepsHomesOnDisks = true;
  }

  boolean keepsHomesOnDisks() {
    return keepsHomesOnDisks;
  }

  public Path newDirectory() throws IOException {
    return Files.createTempDirectory(root, "files");
  }

  /// For a command that an operator runs.
  public Platform ofOperator() {
    return new Platform(
        new MachineTiming(time), new RealDisk(), real -> network.from(Network.OPERATOR, real));
  }

  /// All clocks leap, while no request is on its way.
  public void leap(Duration duration) {
    awaitQuiet();
    time.leap(duration);
  }

  public void awaitQuiet() {
    await("the last requests", () -> network.isQuietFor(Duration.ZERO));
  }

  /// Waits for some work. Whenever all is idle, the time leaps to the end of the next sleep.
  public void await(Object what, BooleanSupplier isDone) {
    long begun = System.nanoTime();
    long skipped = begun;
    // A request must not outlive its signature while a job beside it keeps sleeping.
    Instant lastSkip = time.instant().plus(Duration.ofMinutes(2));
    while (!isDone.getAsBoolean()) {
      long now = System.nanoTime();
      checkPatience(what, begun);
      if (now - skipped > IDLE.toNanos()
          && network.isQuietFor(IDLE)
          && time.instant().isBefore(lastSkip)) {
        time.skipSleep();
        skipped = now;
      }
      LockSupport.parkNanos(IDLE.toNanos());
    }
  }

  /// @param begun by [System#nanoTime]
  public static void checkPatience(Object what, long begun) {
    if (System.nanoTime() - begun > PATIENCE.toNanos() || Thread.currentThread().isInterrupted()) {
      throw new TimedOut(what + " did not end within " + PATIENCE);
    }
  }

  /// Whether so much real time has passed that a slow host no longer explains a failure.
  public static boolean isOverdue(long begun) {
    return System.nanoTime() - begun > PATIENCE.toNanos() / 4;
  }

  /// Waits for some work, but only until the work is stuck in the trap.
  public void awaitOrTrap(Object what, BooleanSupplier isDone) {
    await(
        what,
        () ->
            isDone.getAsBoolean()
                || (network.trap().filter(trap -> trap.isStuckFor(STUCK)).isPresent()
                    && network.isQuietFor(Duration.ZERO)));
  }

  /// Gives work that nobody can wait for some real time, as long as it sends requests.
  public void awaitIdle() {
    long begun = System.nanoTime();
    await(
        "work that goes on by itself",
        () -> {
          long waited = System.nanoTime() - begun;
          return waited > STUCK.toNanos()
              && (network.isQuietFor(STUCK) || waited > 20 * STUCK.toNanos());
        });
  }

  public static <T> CompletableFuture<T> begin(Supplier<T> work) {
    Thread caller = Thread.currentThread();
    CompletableFuture<T> result = CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    result.whenComplete((value, fault) -> LockSupport.unpark(caller));
    return result;
  }

  public <T> T call(Object what, Supplier<T> work) {
    CompletableFuture<T> result = begin(work);
    await(what, result::isDone);
    return result.join();
  }

  @Override
  public void close() throws IOException {
    network.removeTrap();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      machines.forEach(machine -> threads.execute(machine::stop));
    }
    log.close();
    MoreFiles.deleteRecursively(root, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
