package org.martlet.proxyserver.swift.bulk;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.martlet.storageservice.container.DeletionWaves;
import org.martlet.storageservice.container.Payer;

/// Deletes the names of a list, several at a time: first objects, then containers, so that these
/// are empty by then.
///
/// - Threads: one thread runs it, and starts more.
public final class Deletion {
  /// Deletes one object or container.
  @FunctionalInterface
  interface Deleter {
    /// @param path percent-encoded, e.g. `container/object`
    /// @return the status of its answer
    int delete(String path) throws InterruptedException;
  }

  /// Deleting a container takes many steps, which gain nothing from each other.
  private static final int CONTAINERS_AT_ONCE = 8;

  private final List<NameList.Name> names;
  private final BulkConfig.Deletions limits;
  private final Deleter deleter;
  private final DeletionWaves waves;
  private final Payer payer;

  /// The status of each deletion; 0 until it is done.
  private final AtomicIntegerArray statuses;

  private final AtomicInteger failures = new AtomicInteger();

  public Deletion(
      List<NameList.Name> names,
      BulkConfig.Deletions limits,
      Deleter deleter,
      DeletionWaves waves,
      Payer payer) {
    this.names = names;
    this.limits = limits;
    this.deleter = deleter;
    this.waves = waves;
    this.payer = payer;
    this.statuses = new AtomicIntegerArray(names.size());
  }

  BulkAnswer run() throws InterruptedException {
    pass(false);
    pass(true);
    return answer();
  }

  private void pass(boolean containers) throws InterruptedException {
    List<Integer> numbers =
        IntStream.range(0, names.size())
            .filter(i -> names.get(i).isContainer() == containers)
            .boxed()
            .toList();
    waves.each(
        payer,
        numbers,
        containers ? Math.min(CONTAINERS_AT_ONCE, limits.concurrency()) : limits.concurrency(),
        i -> {
          if (!hasFailed()) {
            delete(i);
          }
        });
  }

  private boolean hasFailed() {
    return failures.get() > limits.maxFailed();
  }

  /// Deletes one name of the list. A line without a name would mean the account itself, so it is
  /// refused.
  private void delete(int i) throws InterruptedException {
    String path = names.get(i).path();
    int status = path.isEmpty() ? 403 : deleter.delete(path);
    statuses.set(i, status);
    if (isFailure(status)) {
      failures.incrementAndGet();
    }
  }

  private static boolean isFailure(int status) {
    return status / 100 != 2 && status != 404;
  }

  private BulkAnswer answer() {
    long deleted = 0;
    long notFound = 0;
    boolean ofServers = false;
    List<BulkAnswer.Failed> failed = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      int status = statuses.get(i);
      if (status == 404) {
        notFound++;
      } else if (status / 100 == 2) {
        deleted++;
      } else if (status != 0) {
        failed.add(BulkAnswer.Failed.of(names.get(i).shown(), status));
        ofServers |= status / 100 == 5;
      }
    }
    int outcome = failed.isEmpty() ? 200 : ofServers ? 502 : 400;
    String text = hasFailed() ? "Max delete failures exceeded" : "";
    return names.isEmpty()
        ? BulkAnswer.ofDeletion(0, 0, 400, "Invalid bulk delete.", List.of())
        : BulkAnswer.ofDeletion(deleted, notFound, outcome, text, failed);
  }
}
