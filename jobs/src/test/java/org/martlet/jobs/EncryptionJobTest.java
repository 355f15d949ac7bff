package org.martlet.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.Waiting;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.object.Encrypter;
import tools.jackson.databind.json.JsonMapper;

/// The job over a cluster in memory, whose pages have two entries.
class EncryptionJobTest {
  private static final Job.Order ALL = order("", "");
  private static final List<String> OF_TENANTS =
      List.of(
          ".uploads_a/b~parts-0/p",
          ".uploads_a/b~uploads/u",
          ".uploads_a/c~parts-0/p",
          "a/b/1",
          "a/b/2",
          "a/b/3",
          "a/c/1",
          "a/old/1",
          "y/b/1",
          "z/b/1");

  private final Cluster cluster = new Cluster();
  private final MemorySmallObjects own = new MemorySmallObjects();
  private final List<EncryptionJob> proxies = new ArrayList<>();

  private static final class Cluster extends MemoryCatalog implements Encrypter {
    final CopyOnWriteArrayList<String> encrypted = new CopyOnWriteArrayList<>();
    final List<String> asked = new CopyOnWriteArrayList<>();

    Cluster() {
      stored.addAll(OF_TENANTS);
    }

    @Override
    public Result encrypt(ObjectPath path, VersionId version, Work work) {
      String name = path.toString().substring(1);
      fail(name);
      asked.add(name);
      return encrypted.addIfAbsent(name) ? Result.ENCRYPTED_NOW : Result.ENCRYPTED_BEFORE;
    }
  }

  private static Job.Order order(String account, String bucket) {
    return new Job.Order(account, bucket, 1 << 20, 100_000);
  }

  private EncryptionJob proxy() {
    proxies.add(
        new EncryptionJob(
            own,
            new Passes.Tools(
                cluster, new EncryptTask(cluster), Timing.system(), Duration.ofMillis(5))));
    proxies.getLast().resume(() -> 1);
    return proxies.getLast();
  }

  @AfterEach
  void stop() {
    proxies.forEach(EncryptionJob::close);
  }

  private Job job() throws InterruptedException {
    return Job.decode(own.read("encrypt").orElseThrow());
  }

  private Progress done() throws InterruptedException {
    Waiting.await("the job's end", () -> job().state() == Job.State.DONE);
    return job().progress();
  }

  private EncryptionJob waitingAt(String object) throws InterruptedException {
    cluster.faults.put(object, new Passes.Pause("devices are away"));
    EncryptionJob proxy = proxy();
    proxy.start(ALL);
    Waiting.await("the wait", () -> job().progress().waiting().contains("devices are away"));
    return proxy;
  }

  @Test
  void encryptsPartsFirstLeavesTheClustersOwnObjectsAndThenRests() throws Exception {
    cluster.stored.add(".users/keys/k");
    EncryptionJob proxy = proxy();
    proxy.start(ALL);

    assertThat(done().allRewritten()).isEqualTo(new Progress.Amount(10, 100));
    assertThat(cluster.encrypted).isEqualTo(OF_TENANTS);
    Waiting.await("the thread's end", proxy::isIdle);
  }

  @Test
  void aBucketIncludesItsUploadsAndItsArchive() throws Exception {
    proxy().start(order("a", "b"));
    done();

    assertThat(cluster.encrypted)
        .containsExactly(
            ".uploads_a/b~parts-0/p",
            ".uploads_a/b~uploads/u",
            "a/b/1",
            "a/b/2",
            "a/b/3",
            "a/old/1");
  }

  @Test
  void aWalkGoesOnFromEveryPosition() throws Exception {
    List<Catalog.Entry> all = new ArrayList<>();
    new Walk(cluster, ALL, all::addAll).after(Progress.Position.START);
    for (int i = 0; i < OF_TENANTS.size(); i++) {
      List<Catalog.Entry> rest = new ArrayList<>();
      new Walk(cluster, ALL, rest::addAll).after(all.get(i).position());
      assertThat(rest).isEqualTo(all.subList(i + 1, all.size()));
    }
  }

  @Test
  void anotherProxyTakesOverAndFindsWhatCameBehindTheWalk() throws Exception {
    waitingAt("a/b/3").close();
    assertThat(job().progress().left()).isEqualTo(new Progress.Amount(5, 50));
    cluster.asked.clear();
    cluster.stored.add("a/b/0");
    cluster.faults.clear();

    proxy();
    proxy();

    assertThat(done().tally().failed()).isZero();
    assertThat(cluster.asked).startsWith("a/b/3");
    assertThat(cluster.encrypted).containsAll(cluster.stored);
  }

  @Test
  void aProxyThatWasIdleReplacesADeadWorkerUnasked() throws Exception {
    proxy();
    Waiting.await("its first look", () -> own.reads > 0);

    own.all.put(
        "encrypt",
        Job.of(ALL, Progress.START).with(Job.State.RUNNING, "dead", Progress.START).encode());

    done();
    assertThat(cluster.encrypted).isEqualTo(OF_TENANTS);
  }

  @Test
  void goesPastATenantWhoseKeyFailsAndNamesEachOfItsBucketsOnce() throws Exception {
    OF_TENANTS
        .subList(0, 8)
        .forEach(name -> cluster.faults.put(name, new KeyFailure(KeyFailure.Reason.UNAVAILABLE)));

    proxy().start(ALL);

    assertThat(done().tally().failed()).isEqualTo(8);
    assertThat(done().tally().failures())
        .map(failure -> failure.substring(0, failure.indexOf(": The encryption key")))
        .containsExactly("/a/b", "/a/c", "/a/old");
    assertThat(cluster.encrypted).containsExactly("y/b/1", "z/b/1");
  }

  @Test
  void anyProxyStopsItAndItGoesOnWhereItWas() throws Exception {
    EncryptionJob worker = waitingAt("a/c/1");
    assertThatThrownBy(() -> worker.start(order("y", "")))
        .hasMessageContaining("all accounts is running");

    proxy().stop();

    Waiting.await("the worker's end", worker::isIdle);
    assertThat(job().state()).isEqualTo(Job.State.STOPPED);
    assertThat(worker.start(ALL).orElseThrow().progress().tally().seen().objects()).isEqualTo(6);
  }

  private static ListedJob listed(EncryptionJob proxy) throws InterruptedException {
    return proxy.find("encrypt").orElseThrow();
  }

  @Test
  void theListOfAnotherProxyPausesItLimitsItAndResumesIt() throws Exception {
    EncryptionJob worker = waitingAt("a/c/1");
    EncryptionJob other = proxy();
    assertThat(listed(other).status().state()).isEqualTo(JobStatus.State.WAITING);
    assertThat(other.find("encrypt/y")).isEmpty();

    listed(other).pause();
    Waiting.await("the worker's end", () -> worker.isIdle() && other.isIdle());
    listed(other).limit(new Rate(2L << 20, 50_000L, null));

    JobStatus paused = listed(worker).status();
    assertThat(paused.state()).isEqualTo(JobStatus.State.PAUSED);
    assertThat(paused.rate()).isEqualTo(new Rate(2L << 20, 50_000L, null));
    assertThat(paused.progress().done()).isEqualTo(6);
    assertThat(paused.progress().left()).isEqualTo(4);

    cluster.faults.clear();
    listed(other).resume();
    done();
    assertThat(job().order().bytesPerSecond()).isEqualTo(2 << 20);
    assertThat(listed(other).status().state()).isEqualTo(JobStatus.State.DONE);
    assertThat(listed(other).status().controls().pause().possible()).isFalse();
  }

  @Test
  void aFailedJobIsListedWithItsReasonAndResumingStartsItAgain() throws Exception {
    cluster.faults.put("a/b/1", new Failure(Failure.Kind.RIVAL, "It changes."));
    EncryptionJob proxy = proxy();
    proxy.start(order("a", "b"));
    done();

    JobStatus failed = proxy.list().getFirst().status();
    assertThat(failed.name()).isEqualTo("encrypt/a/b");
    assertThat(failed.state()).isEqualTo(JobStatus.State.FAILED);
    assertThat(failed.note()).isEqualTo("/a/b/1: It changes.");

    cluster.faults.clear();
    proxy.find(failed.name()).orElseThrow().resume();
    Waiting.await("the job's end", () -> job().isComplete());
  }

  @Test
  void waitsForAListingButNotForOneObject() throws Exception {
    cluster.faults.put("y", Failure.unavailable("a fault of the test"));
    cluster.faults.put("a/b/1", new Failure(Failure.Kind.RIVAL, "It changes."));
    cluster.faults.put("z/b/1", new KeyFailure(KeyFailure.Reason.LOST));
    proxy().start(ALL);
    Waiting.await("the wait", () -> !job().progress().waiting().isEmpty());
    cluster.faults.remove("y");

    assertThat(done().tally().failures()).hasSize(2).contains("/a/b/1: It changes.");
    assertThat(cluster.encrypted).hasSize(8);
  }

  @Test
  void readsAndWritesItsGoldenRecordAndRefusesDamagedOnes() throws IOException {
    byte[] golden;
    try (InputStream file = getClass().getResourceAsStream("job-1.json")) {
      golden = file.readAllBytes();
    }
    Job job = Job.decode(golden);
    assertThat(job.progress().secondsLeft()).hasValue(12);
    assertThat(JsonMapper.shared().readTree(job.encode()))
        .isEqualTo(JsonMapper.shared().readTree(golden));
    byte[] later =
        new String(golden, UTF_8).replace("\"format\": 1", "\"format\": 2").getBytes(UTF_8);
    assertThatThrownBy(() -> Job.decode(later)).hasMessageContaining("newest release");

    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      byte[] damaged = golden.clone();
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      try {
        assertThat(Job.decode(damaged).encode()).isNotEmpty();
      } catch (Failure refused) {
        assertThat(refused.kind()).isEqualTo(Failure.Kind.CONFLICT);
      }
    }
  }

  @Test
  void itsBudgetShrinksBesideClientsButEachBodyKeepsTheLeastRate() throws Exception {
    AtomicInteger looks = new AtomicInteger();
    Task task =
        new Task() {
          @Override
          public String name() {
            return "test";
          }

          @Override
          public Progress.Amount rewrite(
              Catalog.Entry entry, Job.Order order, int pass, Budget budget) {
            assertThat(budget.lastShare()).isEqualTo(0.25);
            looks.incrementAndGet();
            return Progress.Amount.ZERO;
          }
        };
    Job job = Job.of(new Job.Order("", "", 32 << 20, 100_000), Progress.START);
    new Passes(new Passes.Tools(cluster, task, Timing.system(), Duration.ZERO), job, () -> 0.1)
        .run();
    assertThat(looks).hasValue(2 * OF_TENANTS.size());
    assertThat(Passes.leastShare(ALL)).isEqualTo(1);
  }
}
