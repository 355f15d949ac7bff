package org.martlet.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Headers;
import org.martlet.common.job.StoredJobs;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.Waiting;
import org.martlet.storageservice.MemoryListings;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.classes.BucketStorage;
import org.martlet.storageservice.classes.StorageClasses;
import org.martlet.storageservice.container.AccountLimits;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.CachedInfo;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.PolicyChanges;
import org.martlet.storageservice.object.Mover;
import org.martlet.storageservice.object.ObjectAccess;
import tools.jackson.databind.json.JsonMapper;

/// Changes of policy over a cluster in memory.
@Tag("slow")
class BucketMovesTest {
  private static final ObjectPath BUCKET = ObjectPath.container("a", "b");
  private static final ObjectPath OTHER = ObjectPath.container("z", "b");
  private static final StoragePolicies ONE = StoragePolicies.single(Consistency.STRONG);
  private static final List<String> BODIES =
      List.of(".uploads_a/b~parts-0/big", "a/b/ancient-big", "a/b/big1", "a/b/big2");

  private final Cluster cluster = new Cluster();
  private final MemorySmallObjects own = new MemorySmallObjects();
  private final MemorySmallObjects notes = new MemorySmallObjects();
  private final List<BucketMoves> proxies = new ArrayList<>();
  private final BucketMoves node = process();
  private volatile Duration ahead = Duration.ZERO;
  private volatile Optional<Instant> stopped = Optional.empty();

  private final class Cluster extends MemoryCatalog implements Mover {
    final Map<String, Integer> places = new ConcurrentHashMap<>();
    final List<String> asked = new CopyOnWriteArrayList<>();
    volatile int policy = 1;
    volatile String away = "";
    volatile Consumer<String> meanwhile = name -> {};

    Cluster() {
      stored.addAll(BODIES);
      stored.addAll(List.of("a/b/small", "a/c/big", "z/b/big"));
    }

    @Override
    public Result settle(ObjectPath path, VersionId version, Budget budget) {
      String name = path.toString().substring(1);
      int target = policy;
      asked.add(name);
      fail(name);
      if (!name.contains("big") || places.getOrDefault(name, 0) == target) {
        return Result.IN_PLACE;
      }
      if (name.equals(away)) {
        return Result.DEVICES_AWAY;
      }
      meanwhile.accept(name);
      places.put(name, target);
      if (target != policy) {
        node.misplaced(path, Timestamp.of(Instant.ofEpochSecond(1000)));
      }
      return Result.MOVED;
    }

    @Override
    public Result transition(
        ObjectPath path,
        VersionId version,
        Timestamp written,
        Optional<String> storageClass,
        Budget budget) {
      throw new UnsupportedOperationException();
    }
  }

  private BucketMoves process() {
    var policies = new StoragePolicies(List.of(ONE.byDefault().withErasure(new Scheme(4, 2))));
    proxies.add(
        new BucketMoves(
            (container, most) -> container.equals("jobs") ? own : notes,
            policies,
            Timing.of(() -> stopped.orElseGet(Instant::now).plus(ahead)),
            Duration.ofMillis(5)));
    return proxies.getLast();
  }

  private BucketMoves proxy() {
    process().resume(cluster, cluster, () -> 1);
    return proxies.getLast();
  }

  @AfterEach
  void stop() {
    proxies.forEach(BucketMoves::close);
  }

  private void await(ObjectPath bucket, Predicate<Job> state) {
    Waiting.await("the job's state", () -> node.of(bucket).read().filter(state).isPresent());
  }

  private void awaitAttemptsAt(String name) {
    Waiting.await("three attempts", () -> Collections.frequency(cluster.asked, name) >= 3);
  }

  @Test
  void movesABucketWithItsPartsAndLooksAtSmallObjectsOnce() throws Exception {
    proxy().begin(BUCKET);

    await(BUCKET, Job::isComplete);
    assertThat(cluster.places).containsOnlyKeys(BODIES);
    assertThat(cluster.asked).containsOnlyOnce("a/b/small");
    assertThat(node.progress(BUCKET)).isEmpty();
  }

  @Test
  void waitsInPlaceForDevicesLetsOthersPassAndGoesOnInAnotherProxy() throws Exception {
    cluster.away = "a/b/big2";
    BucketMoves first = proxy();
    first.begin(BUCKET);
    awaitAttemptsAt("a/b/big2");
    first.begin(OTHER);
    await(OTHER, Job::isComplete);
    assertThat(cluster.asked).containsOnlyOnce("a/b/big1");
    assertThat(node.progress(BUCKET))
        .contains(
            new PolicyChanges.Status(
                3, 2, 0, "Too few devices can take fragments. See 'martlet status'."));

    first.close();
    cluster.away = "";
    proxy();

    await(BUCKET, Job::isComplete);
    assertThat(cluster.places).containsKey("a/b/big2");
  }

  @Test
  void theListIsBoundedButEveryJobIsFoundByItsName() throws Exception {
    for (int i = 0; i < StoredJobs.MAX_LISTED + 5; i++) {
      node.begin(ObjectPath.container("a", "b" + i));
    }
    assertThat(node.list()).hasSize(StoredJobs.MAX_LISTED);
    for (int i = 0; i < StoredJobs.MAX_LISTED + 5; i++) {
      String name = "move/a/b" + i;
      assertThat(node.find(name).orElseThrow().status().name()).isEqualTo(name);
    }
    for (String other : List.of("move", "move/a", "move//b1", "move/a/", "move/a/b1/x", "x/a/b1")) {
      assertThat(node.find(other)).as(other).isEmpty();
    }
  }

  @Test
  void aBucketMovesWithoutTheListingOfItsAccount() throws Exception {
    cluster.faults.put("a", Failure.unavailable("a fault of the test"));
    proxy().begin(BUCKET);
    await(BUCKET, Job::isComplete);
    assertThat(cluster.places).containsOnlyKeys(BODIES);
  }

  @Test
  void anotherProxyMovesTheBodiesIfTheFirstIsCutOffOnceThePolicyIsStored() throws Exception {
    MemoryListings servers = new MemoryListings(any -> {});
    CachedInfo cache = new CachedInfo(servers, Duration.ofNanos(1), 1 << 20, Ticker.systemTicker());
    Accounts accounts =
        new Accounts(servers, cache, new TimestampSource(InstantSource.system()), ONE, true);
    Containers containers = new Containers(servers, accounts, cache, ONE, AccountLimits.NONE);
    Caller caller = new ClusterCaller("tx", Instant.now());
    containers.put(caller, BUCKET, new Headers(), Optional.empty());
    BooleanSupplier isStored =
        () -> containers.info(BUCKET).header(ListingAttributes.BODY_POLICY) != null;
    own.beforeReplacing =
        () -> {
          if (isStored.getAsBoolean()) {
            throw Failure.unavailable("a fault of the test");
          }
        };
    var classes = new StorageClasses(ONE, new ObjectAccess(cache), (of, to) -> Optional.empty());
    var storage = new BucketStorage(containers, ONE, classes, node);

    assertThatThrownBy(() -> storage.change(caller, BUCKET, ONE.byDefault()))
        .isInstanceOf(Failure.class);

    assertThat(storage.progress(BUCKET)).isPresent();
    assertThat(node.of(BUCKET).read().orElseThrow().worker())
        .as("no walk before the policy is stored")
        .isNotEmpty();
    own.beforeReplacing = () -> {};
    proxy();
    await(BUCKET, Job::isComplete);
    assertThat(cluster.places).containsOnlyKeys(BODIES);
  }

  @Test
  void aLargeBucketGivesOthersTheirTurn() throws Exception {
    IntStream.range(0, 5000).forEach(i -> cluster.stored.add("a/b/big-" + i));
    proxy().begin(BUCKET);
    await(BUCKET, job -> !job.worker().isEmpty());

    node.begin(OTHER);

    await(OTHER, Job::isComplete);
    assertThat(node.progress(BUCKET)).isPresent();
  }

  @Test
  void isReversedInMidCourseEvenIfAMoveEndsAfterTheWalkBack() throws Exception {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    CompletableFuture<Void> late = new CompletableFuture<>();
    cluster.meanwhile =
        name -> {
          if (name.equals("a/b/ancient-big") && begun.complete(null)) {
            late.join();
          }
        };
    proxy().begin(BUCKET);
    begun.join();

    cluster.policy = 0;
    node.begin(BUCKET);
    await(BUCKET, Job::isComplete);
    late.complete(null);

    Waiting.await(
        "the way back",
        () -> cluster.places.containsKey("a/b/ancient-big") && !cluster.places.containsValue(1));
  }

  @Test
  void aWalkCodesWhatWasLeftWithItsRecordWithoutAskingForOldOrSmallObjects() {
    notes.isDown = true;
    own.isDown = true;
    node.misplaced(
        ObjectPath.object(".uploads_a", "b~parts-0", "big"), Timestamp.of(Instant.now()));
    Waiting.await("a failed attempt", () -> own.reads > 1);
    own.isDown = false;
    notes.isDown = false;
    proxy();

    await(BUCKET, Job::isComplete);
    assertThat(cluster.asked).containsOnly(".uploads_a/b~parts-0/big", "a/b/big1", "a/b/big2");
  }

  /// A write reports its body also if it could not read the bucket's policy again.
  @Test
  void asksForNoJobWhereNobodyWouldTakeIt() throws InterruptedException {
    try (BucketMoves moves =
        new BucketMoves((container, most) -> own, ONE, Timing.of(Instant::now))) {
      moves.misplaced(ObjectPath.object("a", "b", "big"), Timestamp.of(Instant.now()));
    }
    assertThat(own.list("", "", 10)).isEmpty();
  }

  private void defer(String name) {
    cluster.stored.add("a/b/" + name);
    node.misplaced(ObjectPath.object("a", "b", name), Timestamp.of(Instant.now()));
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void aDeferredBodyIsFoundByItsName(int others) {
    IntStream.range(0, others).forEach(i -> cluster.stored.add("a/b/small-" + i));
    defer("big-late");
    proxy();

    await(BUCKET, Job::isComplete);
    assertThat(cluster.places).containsKey("a/b/big-late");
    assertThat(cluster.rowsRead.get()).isOne();
    assertThat(notes.all).isEmpty();
  }

  @Test
  void aNoteOutlastsAJobThatComesBeforeTheCommit() throws Exception {
    stopped = Optional.of(Instant.now());
    node.misplaced(ObjectPath.object("a", "b", "big-late"), Timestamp.of(Instant.now()));
    node.misplaced(ObjectPath.object("a", "b", "big-late"), Timestamp.of(Instant.now()));
    proxy();
    await(BUCKET, job -> job.progress().pass() == 1 && job.beat() > 5);
    assertThat(notes.all).hasSize(1);
    assertThat(node.progress(BUCKET).orElseThrow().left()).isOne();

    cluster.stored.add("a/b/big-late");
    stopped = Optional.empty();

    await(BUCKET, Job::isComplete);
    assertThat(cluster.places).containsOnlyKeys("a/b/big-late");
  }

  @Test
  void aBodyThatCannotBeNotedIsFoundByAWalk() {
    notes.isDown = true;
    defer("big-late");
    notes.isDown = false;
    proxy();

    await(BUCKET, Job::isComplete);
    assertThat(cluster.places).containsKey("a/b/big-late");
  }

  @Test
  void notesAreNotForgottenWhenAWalkTakesTheirJobsPlace() throws Exception {
    node.misplaced(ObjectPath.object("a", "b", "ancient-big"), Timestamp.ZERO);
    node.of(BUCKET)
        .update(old -> Optional.of(Job.of(old.get().order().from(5000), Progress.START)));
    proxy();

    await(BUCKET, Job::isComplete);
    assertThat(cluster.places).containsKey("a/b/ancient-big");
    assertThat(notes.all).isEmpty();
  }

  @Test
  void aNotedBodyThatFailsKeepsItsNoteAndHoldsUpNoOther() throws Exception {
    cluster.faults.put("a/b/big-bad", new Failure(Failure.Plain.INVALID));
    defer("big-bad");
    defer("big-good");
    node.misplaced(ObjectPath.object("a", "b", "big-gone"), Timestamp.of(Instant.now()));
    proxy();

    await(BUCKET, job -> job.state() == Job.State.DONE);
    assertThat(cluster.places).containsOnlyKeys("a/b/big-good");
    assertThat(notes.all).hasSize(1);
    assertThat(node.progress(BUCKET).orElseThrow().failed()).isOne();
  }

  @Test
  void readsAndWritesItsGoldenNote() throws Exception {
    stopped = Optional.of(Instant.ofEpochSecond(1798086400));
    node.misplaced(ObjectPath.object("AUTH_a", "b", "caf\u00e9/1"), Timestamp.of(stopped.get()));

    assertThat(notes.all.firstKey())
        .startsWith(
            "6d58a5d9c3c5f9946a8a5387cbb47bd61847fed76ca663b8b3744d1a0bb455b8/1798086400000-");
    try (InputStream file = getClass().getResourceAsStream("body-note-1.json")) {
      byte[] golden = file.readAllBytes();
      assertThat(JsonMapper.shared().readTree(notes.all.firstEntry().getValue()))
          .isEqualTo(JsonMapper.shared().readTree(golden));
      notes.all.put("golden", golden);
    }
    assertThat(new BodyNotes(() -> notes, InstantSource.system(), Duration.ZERO).read("golden"))
        .contains(new BodyNotes.Note("AUTH_a", "b", "caf\u00e9/1", 1798000000));
  }

  @Test
  void walksAgainForAnUploadThatEndsBehindTheLastPass() throws Exception {
    Progress nearEnd =
        new Progress(
            3,
            new Progress.Position("a", "b", "small", "null"),
            Progress.Amount.ZERO,
            Progress.Amount.ZERO,
            Progress.Tally.ZERO,
            "");
    node.begin(BUCKET);
    node.of(BUCKET).update(old -> old.map(job -> Job.of(job.order(), nearEnd)));

    node.misplaced(ObjectPath.object("a", "b", "big1"), Timestamp.of(Instant.now()));
    await(BUCKET, job -> job.again() > 0);
    proxy();

    await(BUCKET, Job::isComplete);
    assertThat(cluster.places).containsKey("a/b/big1");
  }

  @Test
  void aLateBodyWithoutANoteMovesThoughItsProxyDiesWithTheCommit() throws Exception {
    ObjectPath late = ObjectPath.object("a", "b", "big-late");
    stopped = Optional.of(Instant.now());
    BucketMoves dying = process();
    notes.isDown = true;
    dying.misplaced(late, Timestamp.of(Instant.now()));
    notes.isDown = false;
    dying.close();
    assertThat(node.progress(BUCKET)).as("stored before the commit").isPresent();

    proxy();
    await(BUCKET, job -> job.again() == 0);
    assertThat(node.progress(BUCKET)).as("not done by a walk before the commit").isPresent();
    cluster.stored.add("a/b/big-late");
    stopped = Optional.empty();

    await(BUCKET, Job::isComplete);
    assertThat(cluster.places).containsKey("a/b/big-late");
  }

  @Test
  void manyLateBodiesShareOneRequestForAWalk() {
    notes.isDown = true;
    stopped = Optional.of(Instant.now());
    node.misplaced(ObjectPath.object("a", "b", "first"), Timestamp.of(Instant.now()));
    long reads = own.reads;

    node.misplaced(ObjectPath.object("a", "b", "second"), Timestamp.of(Instant.now()));
    assertThat((long) own.reads).isEqualTo(reads);

    node.misplaced(ObjectPath.object("a", "b", "old"), Timestamp.of(Instant.ofEpochSecond(9)));
    assertThat((long) own.reads).isGreaterThan(reads);
  }

  @Test
  void showsFailuresAndTriesThemAgainMuchLater() throws Exception {
    cluster.faults.put("a/b/big1", Failure.unavailable("a fault of the test"));
    proxy().begin(BUCKET);
    await(BUCKET, job -> job.state() == Job.State.DONE);
    assertThat(node.progress(BUCKET).orElseThrow().failed()).isEqualTo(1);

    cluster.faults.clear();
    await(
        BUCKET,
        job -> {
          ahead = ahead.plusHours(1);
          return job.isComplete();
        });

    assertThat(cluster.places).containsOnlyKeys(BODIES);
  }

  @Test
  void aTenantsChangeKeepsTheOperatorsBudgetAndStop() throws Exception {
    Job.Order slow = new Job.Order("a", "b", 1 << 20, 7);
    node.proceed(BUCKET, slow);
    node.of(BUCKET).stop();

    node.begin(BUCKET);

    assertThat(node.of(BUCKET).read().orElseThrow().order()).isEqualTo(slow);
    assertThat(node.progress(BUCKET).orElseThrow().waiting()).contains("stopped");
  }

  @Test
  void aClusterWithOneReplicatedPolicyLooksForNoJobs() throws Exception {
    own.isDown = true;
    assertThat(new BucketMoves((container, most) -> own, ONE, Timing.system()).after("")).isEmpty();
  }

  @Test
  void readsAndWritesItsGoldenRecord() throws Exception {
    try (InputStream file = getClass().getResourceAsStream("move-1.json")) {
      byte[] golden = file.readAllBytes();
      own.all.put("6d58a5d9c3c5f9946a8a5387cbb47bd61847fed76ca663b8b3744d1a0bb455b8", golden);
      Job job = node.of(ObjectPath.container("AUTH_a", "b")).read().orElseThrow();
      assertThat(List.of(job.order().since(), job.again()))
          .containsExactly(1798000000L, 1798000500L);
      assertThat(JsonMapper.shared().readTree(job.encode()))
          .isEqualTo(JsonMapper.shared().readTree(golden));
    }
  }
}
