package org.martlet.storageservice.digest;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.storageservice.digest.Md5Queue.Entry;
import org.martlet.storageservice.digest.Md5Queue.Run;

/// Computes the MD5 of a proxy's long bodies, on threads of its own.
///
/// While there are cores to spare, a body gets the JDK's MD5, which is the fastest for one. Further
/// bodies share the lanes of a kernel, if there is one.
///
/// - Bounds: those of [Md5Queue]; a worker for each core.
/// - Threads: any; the lock guards the queue and is not held while hashing.
final class Md5Workers {
  private final Executor threads;
  private final int cores;
  private final Supplier<CompletableFuture<Md5Kernel>> trial;
  private final AtomicBoolean isTried = new AtomicBoolean();
  private final Md5Queue queue = new Md5Queue();
  private final Map<Entry, Waiter> waiters = new HashMap<>();
  private final ArrayDeque<byte[]> spare = new ArrayDeque<>();
  private volatile @Nullable Md5Kernel kernel;
  private int workers;

  /// Workers that were started and have not looked for work yet.
  private int starting;

  private record Waiter(BooleanSupplier mayGoOn, CountDownLatch woken) {}

  /// @param trial is called once, when lanes would first help; completes only with a good kernel
  Md5Workers(Executor threads, int cores, Supplier<CompletableFuture<Md5Kernel>> trial) {
    this.threads = threads;
    this.cores = cores;
    this.trial = trial;
  }

  /// How many are open.
  synchronized int bodies() {
    return queue.open();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // without a kernel, nothing changes
  Md5Stream open() {
    boolean isCrowded;
    Entry entry;
    synchronized (this) {
      isCrowded = queue.open() >= Math.max(1, cores / 2);
      entry = queue.open(isCrowded && kernel != null ? new LaneMd5() : Md5State.ofJdk());
    }
    if (isCrowded && isTried.compareAndSet(false, true)) {
      trial.get().thenAccept(chosen -> kernel = chosen);
    }
    return new Md5Stream(this, entry);
  }

  /// Queues a full slab, and returns another.
  byte[] exchange(Entry entry, byte[] slab) throws InterruptedException {
    boolean isFull;
    byte[] next;
    synchronized (this) {
      queue.add(entry, slab);
      isFull = queue.isFull(entry);
      next = spare.pollLast();
    }
    if (isFull) {
      await(entry, () -> queue.hasRoomAgain(entry));
    } else {
      startWorker();
    }
    return next == null ? new byte[Md5State.SLAB] : next;
  }

  /// Waits until all slabs of a body are hashed.
  void drain(Entry entry) throws InterruptedException {
    await(entry, entry::isDrained);
  }

  void close(Entry entry) {
    synchronized (this) {
      queue.close(entry);
      waiters.remove(entry);
      if (queue.open() == 0) {
        spare.clear();
      }
    }
  }

  private void await(Entry entry, BooleanSupplier mayGoOn) throws InterruptedException {
    CountDownLatch woken = new CountDownLatch(1);
    synchronized (this) {
      if (mayGoOn.getAsBoolean()) {
        return;
      }
      queue.hurry(entry);
      waiters.put(entry, new Waiter(mayGoOn, woken));
    }
    startWorker();
    woken.await();
  }

  private int lanes() {
    Md5Kernel known = kernel;
    return known == null ? 1 : known.lanes();
  }

  private void startWorker() {
    synchronized (this) {
      if (workers == cores || starting > 0 || !queue.hasWork(lanes())) {
        return;
      }
      workers++;
      starting++;
    }
    threads.execute(this::work);
  }

  private void work() {
    Run run = next(null);
    while (!run.entries().isEmpty()) {
      startWorker();
      hash(run);
      run = next(run);
    }
  }

  /// A worker that gets no work has ended.
  ///
  /// @param done its run before; null if it has just started
  private synchronized Run next(@Nullable Run done) {
    if (done == null) {
      starting--;
    } else {
      queue.done(done);
      done.entries().forEach(this::wake);
      if (queue.open() > 0 && spare.size() < Md5Queue.TOTAL / 2) {
        spare.addAll(done.slabs());
      }
    }
    Run run = queue.take(lanes());
    workers -= run.entries().isEmpty() ? 1 : 0;
    return run;
  }

  private void wake(Entry entry) {
    Waiter waiter = waiters.get(entry);
    if (waiter != null && waiter.mayGoOn().getAsBoolean()) {
      waiters.remove(entry);
      waiter.woken().countDown();
    }
  }

  private void hash(Run run) {
    Md5Kernel known = kernel;
    if (known == null || run.entries().size() == 1) {
      run.entries().getFirst().state().update(run.slabs().getFirst());
    } else {
      List<LaneMd5> digests = run.entries().stream().map(each -> (LaneMd5) each.state()).toList();
      LaneMd5.updateAll(known, digests, run.slabs());
    }
  }
}
