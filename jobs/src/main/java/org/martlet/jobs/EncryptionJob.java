package org.martlet.jobs;

import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.IntFunction;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.StoredJobs;
import org.martlet.common.runtime.Timing;
import org.martlet.storageservice.Archive;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.object.Encrypter;

/// The cluster's one job that encrypts stored objects.
///
/// - Threads: any; calls block.
public final class EncryptionJob implements StoredJobs, AutoCloseable {
  public static final String NAME = "encrypt";

  private final JobStore store;
  private final Worker worker;

  EncryptionJob(SmallObjects own, Passes.Tools tools) {
    this.store = new JobStore(own, NAME, Optional::empty);
    List<JobStore> all = List.of(store);
    this.worker = new Worker(after -> after.isEmpty() ? all : List.of(), tools);
  }

  /// @param own opens the container for the record, given the most bytes of one
  public static EncryptionJob over(
      StorageCluster cluster,
      InfoCache cache,
      Encrypter encrypter,
      IntFunction<SmallObjects> own,
      Timing clock) {
    Catalog catalog =
        new ClusterCatalog(
            cluster, Encrypter.TRANSACTION, bucket -> Archive.of(cache.containerOf(bucket)));
    return new EncryptionJob(
        own.apply(Job.MAX_BYTES),
        new Passes.Tools(catalog, new EncryptTask(encrypter), clock, Runner.BEAT));
  }

  /// From now on, this proxy works on the job whenever no other one does.
  public void resume(DoubleSupplier share) {
    worker.start(share);
  }

  public Optional<Job> show() throws InterruptedException {
    return store.read();
  }

  /// Starts a job. An unfinished one with the same scope goes on, at the new rates.
  ///
  /// @throws Failure `CONFLICT` if one with another scope is running
  public Optional<Job> start(Job.Order order) throws InterruptedException {
    try {
      return store.update(
          old ->
              Optional.of(Job.of(order, old.map(job -> kept(job, order)).orElse(Progress.START))));
    } finally {
      worker.wake();
    }
  }

  private static Progress kept(Job old, Job.Order order) {
    boolean isSame = old.order().scope().equals(order.scope());
    if (!isSame && old.isRunning()) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "A job for " + old.order().scope() + " is running. Wait for it, or stop it first.");
    }
    return isSame && old.state() != Job.State.DONE ? old.progress() : Progress.START;
  }

  public Optional<Job> stop() throws InterruptedException {
    return store.stop();
  }

  @Override
  public List<ListedJob> list() throws InterruptedException {
    return find(NAME).stream().toList();
  }

  /// The name may lack the scope.
  @Override
  public Optional<ListedJob> find(String name) throws InterruptedException {
    return store
        .read()
        .<ListedJob>map(job -> new ListedRecord(NAME, job, store, worker::wake))
        .filter(job -> name.equals(NAME) || name.equals(job.status().name()));
  }

  boolean isIdle() {
    return worker.isIdle();
  }

  @Override
  public void close() {
    worker.close();
  }
}
