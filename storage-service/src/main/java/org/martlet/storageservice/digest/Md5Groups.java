package org.martlet.storageservice.digest;

import com.google.common.base.Suppliers;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Divides the cores of a machine among several [Md5Workers]. So neither one lock nor the room of
/// one queue limits a large machine.
///
/// - Threads: any.
public final class Md5Groups {
  private static final int CORES_OF_A_GROUP = 4;

  private final List<Md5Workers> groups;

  /// @param trial is called once, when lanes would first help; completes only with a good kernel
  Md5Groups(Executor threads, int cores, Supplier<CompletableFuture<Md5Kernel>> trial) {
    int count = Math.max(1, cores / CORES_OF_A_GROUP);
    Supplier<CompletableFuture<Md5Kernel>> once = Suppliers.memoize(trial::get);
    this.groups =
        IntStream.range(0, count)
            .mapToObj(any -> new Md5Workers(threads, Math.ceilDiv(cores, count), once))
            .toList();
  }

  private Md5Groups(Md5Workers only) {
    this.groups = List.of(only);
  }

  /// Its threads start on demand, and end when they are idle.
  public static Md5Groups onOwnThreads() {
    Executor threads =
        Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("md5-", 0).factory());
    return new Md5Groups(
        threads, Runtime.getRuntime().availableProcessors(), () -> Md5Trial.start(threads));
  }

  /// Hashes on the callers' threads, with the JDK's MD5.
  public static Md5Groups onCallers() {
    return new Md5Groups(new Md5Workers(Runnable::run, Integer.MAX_VALUE, CompletableFuture::new));
  }

  /// A body goes to the group that has the fewest.
  public Md5Stream open() {
    return Collections.min(groups, Comparator.comparingInt(Md5Workers::bodies)).open();
  }
}
