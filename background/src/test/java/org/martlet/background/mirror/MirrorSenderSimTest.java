package org.martlet.background.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import com.google.common.util.concurrent.MoreExecutors;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.background.FakeCluster;
import org.martlet.background.backend.Workers;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.runtime.ManualClock;
import org.martlet.jobs.mirror.MirrorPace;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.Mirrors;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;

/// Three primaries and a handoff, each with a sender, while devices and destinations come and go.
@Tag("slow")
class MirrorSenderSimTest implements Outlet {
  private static final QueueId ONE = new QueueId(1);
  private static final QueueId OTHER = new QueueId(2);
  private static final List<Integer> ALL = List.of(0, 1, 2);

  private final ManualClock clock = new ManualClock(Instant.ofEpochSecond(1_800_000_000));
  private final FakeCluster cluster = new FakeCluster();
  private final List<FakeQueues> devices = Stream.generate(FakeQueues::new).limit(4).toList();
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final List<MirrorSender> senders =
      new ArrayList<>(IntStream.range(0, 4).mapToObj(this::sender).toList());
  private final BlockingQueue<String> arrived = new LinkedBlockingQueue<>();
  private final List<QueueId> gaps = new ArrayList<>();
  private Predicate<Subject> fails = subject -> false;
  private MirrorTarget.Kind kind = MirrorTarget.Kind.MARTLET;
  private SourceFault.Kind fault = SourceFault.Kind.UNAVAILABLE;
  private volatile MirrorPace pace = MirrorPace.FREE;
  private volatile boolean hasEnded;
  private boolean takesGaps = true;
  private int versions;

  private MirrorSender sender(int device) {
    return sender(device, MoreExecutors.newDirectExecutorService());
  }

  private MirrorSender sender(int device, ExecutorService threads) {
    Replicas replicas =
        new Replicas(
            cluster.backends(), peer -> devices.get(peer.id().value()), new Workers(1), clock);
    return new MirrorSender(
        replicas,
        this,
        List.of(cluster.local(device, devices.get(device))),
        threads,
        device == 0 ? metrics : new SimpleMeterRegistry(),
        clock);
  }

  @Override
  public Optional<Mirror> find(ObjectPath bucket, QueueId queue) {
    var target = new MirrorTarget(kind, "far", "", "", "b");
    return hasEnded
        ? Optional.empty()
        : Optional.of(
            new Mirror(
                "" + queue,
                0,
                target,
                "",
                List.of(),
                Timestamp.ZERO,
                Timestamp.ZERO,
                0,
                false,
                Timestamp.ZERO));
  }

  @Override
  public MirrorPace pace(ObjectPath bucket, Mirror mirror) {
    return pace;
  }

  /// As a read may, it misses a change that no majority has.
  @Override
  public Sent send(Subject subject) throws SourceFault, InterruptedException {
    if (subject.name().startsWith("hangs")) {
      new CountDownLatch(1).await();
    }
    if (fails.test(subject)) {
      throw new SourceFault(fault, "it is down");
    }
    String id = subject.name() + "@" + subject.version().orElseThrow().moment().ticks();
    if (ALL.stream().filter(i -> devices.get(i).stored.contains(id)).count() < 2) {
      return Sent.NOTHING;
    }
    arrived.add(id);
    return Sent.changed(1);
  }

  @Override
  public void reportGap(QueueId queue) {
    if (!takesGaps) {
      throw Failure.unavailable("a fault of the test");
    }
    gaps.add(queue);
  }

  private String change(QueueId queue, String name, List<Integer> on) {
    String id = name + "@" + ++versions;
    on.forEach(
        i -> devices.get(i).add(queue, id, name, Timestamp.ofTicks(versions), clock.instant()));
    return id;
  }

  private List<String> changes(int count, String name) {
    return IntStream.range(0, count).mapToObj(i -> change(ONE, name, ALL)).toList();
  }

  private void run(double seconds) {
    for (int i = 0; i < 4 * seconds; i++) {
      clock.advance(Duration.ofMillis(250));
      senders.forEach(MirrorSender::pass);
    }
  }

  private int waiting() {
    return devices.stream().mapToInt(FakeQueues::size).sum();
  }

  @Test
  void aPauseKeepsTheBacklogUntilItOrTheMirrorEnds() {
    pace = new MirrorPace(true, 0, 0);
    List<String> all = changes(700, "o");
    run(60);
    assertThat(arrived).isEmpty();
    pace = MirrorPace.FREE;
    run(30);
    assertThat(arrived).containsExactlyInAnyOrderElementsOf(all);

    pace = new MirrorPace(true, 0, 0);
    changes(10, "late");
    run(10);
    assertThat(waiting()).isEqualTo(30);
    hasEnded = true;
    run(30);
    assertThat(waiting()).isZero();
    assertThat(gaps).isEmpty();
  }

  @Test
  void oneReplicaSendsAtOnceAndTakesAllEntries() {
    List<String> all = changes(1500, "o");
    run(0.5);
    assertThat(List.copyOf(arrived)).isEqualTo(all);
    assertThat(waiting()).isZero();
  }

  @Test
  void theNextPrimarySendsForOneThatIsDown() {
    String id = change(ONE, "o", ALL);
    devices.getFirst().isUp = false;
    run(5);
    assertThat(arrived).containsExactly(id);
  }

  @Test
  void aChangeWaitsForAMajorityAndBecomesAGapWithout() {
    String late = change(ONE, "late", List.of(0));
    change(ONE, "never", List.of(3));
    run(0.25);
    devices.get(1).stored.add(late);
    run(0.25);
    assertThat(arrived).containsExactly(late);
    devices.get(2).isUp = false;
    clock.advance(Feed.KEPT);
    run(5);
    assertThat(waiting()).isOne();
    devices.get(2).isUp = true;
    run(15);
    assertThat(gaps).containsExactly(ONE);
    assertThat(waiting()).isZero();
  }

  @Test
  void aDeadDestinationIsOnlyProbedAndDelaysNoOtherMirror() {
    fails = subject -> subject.mirror().id().equals(ONE.toString());
    List<String> all = changes(3000, "o");
    run(60);
    assertThat(devices.getFirst().entriesRead).isLessThan(800);
    assertThat(metrics.get("martlet.mirror.waiting").tag("remote", "far").gauge().value())
        .isEqualTo(3000);
    assertThat(metrics.get("martlet.mirror.oldest.age").tag("remote", "far").gauge().value())
        .isEqualTo(60);
    assertThat(senders.getFirst().status().lastError())
        .contains("changes wait: /a/c to far:b: it is down");
    String other = change(OTHER, "o", ALL);
    run(0.25);
    assertThat(arrived.poll()).isEqualTo(other);

    fails = subject -> false;
    run(14);
    assertThat(arrived).hasSize(3000);
    assertThat(Set.copyOf(arrived)).isEqualTo(Set.copyOf(all));
    assertThat(waiting()).isZero();
  }

  @Test
  void aRefusalOfTheWholeMirrorCausesOneWalkAndAnOutageNone() {
    fails = subject -> true;
    String id = change(ONE, "o", ALL);
    run(60);
    assertThat(gaps).isEmpty();
    fault = SourceFault.Kind.NO_SUCH_BUCKET;
    run(120);
    assertThat(gaps).containsExactly(ONE);
    fails = subject -> false;
    run(15);
    assertThat(arrived).containsExactly(id);
  }

  @Test
  void namesThatAlwaysFailHoldUpNoOthers() {
    fails = subject -> subject.name().startsWith("bad");
    changes(3, "bad");
    run(30);
    String good = change(ONE, "good", ALL);
    run(0.25);
    assertThat(arrived.poll()).isEqualTo(good);

    changes(100, "bad too");
    run(30);
    changes(2000, "good");
    run(15);
    assertThat(arrived.size()).isEqualTo(2000);
  }

  @Test
  void aDestinationThatHangsTakesBoundedRoomAndLeavesSomeToOthers() throws Exception {
    changes(3000, "hangs");
    changes(1, "behind");
    kind = MirrorTarget.Kind.S3;
    List<String> ofOneName = Stream.generate(() -> change(OTHER, "o", ALL)).limit(50).toList();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      MirrorSender sender = sender(0, threads);
      try {
        sender.pass();
        for (String id : ofOneName) {
          assertThat(arrived.poll(30, TimeUnit.SECONDS)).isEqualTo(id);
        }
      } finally {
        sender.stop();
      }
    }
    assertThat(devices.getFirst().entriesRead).isLessThan(600);
  }

  @Test
  void aGapMarkStaysUntilItIsReported() {
    changes(1, "o");
    devices.get(1).gaps.put(ONE, "mark");
    takesGaps = false;
    run(30);
    assertThat(devices.get(1).gaps).isNotEmpty();
    takesGaps = true;
    run(30);
    assertThat(gaps).containsExactly(ONE);
    assertThat(devices.get(1).gaps).isEmpty();
  }

  @Test
  void theEntriesOfAMirrorEndWithIt() {
    fails = subject -> true;
    changes(1000, "o");
    run(20);
    hasEnded = true;
    run(15);
    assertThat(waiting()).isZero();
  }

  @Test
  void everyChangeArrivesWhateverFails() {
    for (int seed = 0; seed < Integer.getInteger("sim.seeds", 3); seed++) {
      Random random = new Random(seed);
      Set<String> all = new HashSet<>();
      arrived.clear();
      for (int step = 0; step < 300; step++) {
        int device = random.nextInt(4);
        switch (random.nextInt(12)) {
          case 0 -> devices.get(device).isUp ^= true;
          case 1 -> senders.set(device, sender(device));
          case 2 -> {
            int rate = random.nextInt(3);
            fails = subject -> random.nextInt(2) < rate;
          }
          case 3, 4, 5 -> run(random.nextInt(12) / 4.0);
          default ->
              all.add(
                  change(
                      random.nextBoolean() ? ONE : OTHER,
                      "o" + random.nextInt(20),
                      IntStream.range(0, 4)
                          .filter(i -> i == device || random.nextBoolean())
                          .boxed()
                          .toList()));
        }
      }
      fails = subject -> false;
      devices.forEach(
          one -> {
            one.isUp = true;
            one.stored.addAll(all);
          });
      run(60);
      assertThat(Set.copyOf(arrived)).as("seed %d", seed).isEqualTo(all);
      assertThat(waiting()).as("seed %d", seed).isZero();
    }
  }

  @Test
  void aServiceThatDidNotKnowAMirrorReportsTheGap() throws Exception {
    Ticker ticker =
        new Ticker() {
          @Override
          public long read() {
            return TimeUnit.MILLISECONDS.toNanos(clock.millis());
          }
        };
    List<Mirrors.Listed> listed = new ArrayList<>();
    KnownMirrors known = new KnownMirrors(() -> listed, ticker);
    ObjectPath object = ObjectPath.object("a", "c", "o");
    assertThat(known.queues(object)).isEmpty();
    listed.add(new Mirrors.Listed(ObjectPath.container("a", "c"), "" + ONE, Timestamp.ZERO));
    listed.add(new Mirrors.Listed(ObjectPath.container("a", "quiet"), "" + OTHER, Timestamp.ZERO));
    for (int pass = 0; pass < 2; pass++) {
      clock.advance(KnownMirrors.FRESH);
      known.reportGaps(this);
      assertThat(gaps).containsExactly(ONE);
      assertThat(known.queues(object)).containsExactly(ONE);
    }
  }
}
