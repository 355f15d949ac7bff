package org.martlet.objectserver.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.disk.DiskInjection;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk.Fault;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.Timestamp;
import org.martlet.common.ownrows.LoggedRow;
import org.martlet.common.ownrows.OwnListings;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.RowReport;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.runtime.Waiting;
import org.martlet.objectserver.server.ContainerDouble;
import org.martlet.objectserver.server.ContainerDouble.Batch;
import org.martlet.objectserver.server.ObjectNode;
import org.martlet.objectserver.server.ObjectNode.Answer;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DueMark;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.RecoveryReport;

class OutboxIT {
  private static final Duration INTERVAL = Duration.ofMillis(20);
  private static final OutboxConfig CONFIG = config(Duration.ofSeconds(10), INTERVAL);

  private static OutboxConfig config(Duration answerWait, Duration interval) {
    return new OutboxConfig(
        new AnswerWait(answerWait, answerWait),
        Duration.ofSeconds(10),
        Duration.ofMinutes(5),
        interval,
        Duration.ofDays(7),
        new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(20), Duration.ofSeconds(20)),
        100);
  }

  @TempDir private Path root;
  private ObjectNode node;

  @BeforeEach
  void start() throws Exception {
    node = new ObjectNode(root, 2, CONFIG);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /// A node whose answers hardly wait for their updates.
  private void startImpatient() throws Exception {
    node.close();
    node = new ObjectNode(root.resolve("impatient"), 2, config(Duration.ofMillis(20), INTERVAL));
  }

  /// Leaves an update on a node that does not try again by itself.
  private DueMark leaveOne() throws Exception {
    node.close();
    OutboxConfig config = config(Duration.ofSeconds(10), Duration.ofHours(1));
    node = new ObjectNode(root.resolve("quiet"), 2, config);
    containers().answerWith(503);
    put("/a/c/o", 1);
    containers().nextBatch();
    return due().getFirst();
  }

  /// One that works on the node's device, after so much time.
  private Outbox another(Duration later) {
    return another(later, OwnListings.NONE);
  }

  private Outbox another(Duration later, OwnListings own) {
    return new Outbox(
        CONFIG,
        2,
        container -> List.of(new ContainerNode(containers().endpoint(), "c0")),
        own,
        node.client,
        node.signature,
        InstantSource.offset(node.clock, later),
        node.metrics);
  }

  private ContainerDouble containers() {
    return node.containers;
  }

  private static String timestamp(double second) {
    return "%.5f".formatted(1_700_000_000 + second);
  }

  private int put(String path, double second, String... more) throws Exception {
    Headers headers =
        Headers.of("X-Timestamp", timestamp(second), "Content-Type", "text/plain")
            .addAll(Headers.of(more));
    return node.send("PUT", path, Body.of(path.getBytes("UTF-8")), headers).status();
  }

  private List<DueMark> due() throws Exception {
    return node.store().dueMarks(Optional.empty(), 1000);
  }

  private int queued() {
    return (int) node.metrics.get("martlet.object.outbox.queued").gauge().value();
  }

  private static void eventually(String what, Callable<Boolean> holds) {
    Waiting.await(what, Duration.ofSeconds(10), holds);
  }

  /// A pause begins after the answer that it follows from, so that time has to go on until then.
  private void deliveredAsTimePasses() throws Exception {
    eventually(
        "nothing is due",
        () -> {
          node.clock.advance(CONFIG.interval());
          return due().isEmpty();
        });
  }

  private void allDelivered() throws Exception {
    eventually("nothing is due", () -> due().isEmpty());
  }

  @Test
  void reportsToTheContainerReplicaOfTheObjectsReplica() throws Exception {
    put("/a/c/x", 1, "X-Backend-Replica-Index", "0");
    put("/a/c/y", 1, "X-Backend-Replica-Index", "3");
    put("/a/c/z", 1);

    assertThat(containers().row("c0/a/c/x")).isNotNull();
    assertThat(containers().row("c1/a/c/y")).isNotNull();
    assertThat(containers().row("c1/a/c/z")).as("index 1 by the ring").isNotNull();
    assertThat(containers().rowCount()).isEqualTo(3);
    allDelivered();
  }

  /// Makes `sda` the device of the container, with listings that take every row.
  private List<LoggedRow> shareTheDevice(CompletableFuture<?> synced) {
    List<LoggedRow> taken = new CopyOnWriteArrayList<>();
    node.containerDevice = replica -> "sda";
    node.own =
        (server, device, row) -> {
          taken.add(row);
          return CompletableFuture.completedFuture(Optional.of(new OwnListings.Taken(synced)));
        };
    return taken;
  }

  @Test
  void aRowForTheSameDeviceStaysDueUntilItsListingIsSynced() throws Exception {
    // The backlog may see a mark before it is held, and send its row.
    containers().answerWith(503);
    CompletableFuture<Boolean> synced = new CompletableFuture<>();
    List<LoggedRow> taken = shareTheDevice(synced);
    put("/a/c/earlier", 1);
    put("/a/c/between", 1);
    Answer answer = change("PUT", 1);

    assertThat(RowReport.takenBy(answer.headers()))
        .containsExactly(containers().endpoint() + "/sda");
    List<LoggedRow> replayed = new ArrayList<>();
    assertThat(DueRows.replay(node.store(), taken.getLast().sequence(), replayed::addAll)).isTrue();
    assertThat(replayed).contains(taken.getLast()).doesNotContain(taken.getFirst());

    synced.complete(true);
    containers().behave(containers()::store);
    allDelivered();
  }

  @Test
  void aRowThatOnlyWaitsForItsSyncIsNoBacklog() throws Exception {
    DueMark mark = leaveOne();
    OutboxDevice device = new OutboxDevice("c0", node.store(), Runnable::run);
    OwnListings.Taken unsynced = new OwnListings.Taken(new CompletableFuture<>());
    try (Outbox outbox =
        another(
            Duration.ZERO,
            (server, name, row) -> CompletableFuture.completedFuture(Optional.of(unsynced)))) {
      ObjectRecord record = node.store().read(mark.key()).orElseThrow().record();
      outbox.send(device, record, mark.sequence(), new DueTargets(1L << mark.target()), "").join();
      // The backlog has other threads than a request.
      outbox.attach(new OutboxDevice("c0", node.store(), work -> work.run()));
      eventually("a pass", () -> outbox.leftOver().getFirst().lastPass().isPresent());

      assertThat(outbox.leftOver().getFirst().due()).isZero();
      assertThat(due()).containsExactly(mark);
    }
  }

  @Test
  void listingsWaitForTheLogOfTheirOwnDeviceAndLearnIfItHasLostRecords() throws Exception {
    containers().answerWith(503);
    CompletableFuture<Boolean> synced = new CompletableFuture<>();
    List<LoggedRow> taken = shareTheDevice(synced);
    put("/a/c/o", 1);
    DeviceLogs logs = new DeviceLogs(Duration.ZERO);
    logs.opening("sda");
    logs.opening("hung");
    List<LoggedRow> replayed = new CopyOnWriteArrayList<>();
    CompletableFuture<Boolean> isWhole =
        CompletableFuture.supplyAsync(
            () -> logs.replay("sda", 0, replayed::addAll), task -> new Thread(task).start());
    assertThat(logs.replay("missing", 0, replayed::addAll)).isFalse();

    logs.opened("sda", node.store(), new RecoveryReport(false, 1, 100, 0, 0));
    assertThat(isWhole.get(20, TimeUnit.SECONDS)).isTrue();
    assertThat(replayed).contains(taken.getFirst());

    logs.opened("sda", node.store(), new RecoveryReport(false, 1, 0, 100, 0));
    assertThat(logs.replay("sda", 0, replayed::addAll)).as("damaged").isFalse();
    logs.opened("sda", node.store(), new RecoveryReport(true, 1, 0, 0, 0));
    assertThat(logs.replay("sda", 0, replayed::addAll)).as("rebuilt").isFalse();
    logs.cancel();
    assertThatThrownBy(() -> logs.replay("hung", 0, replayed::addAll))
        .isInstanceOf(CancellationException.class);
    synced.complete(true);
  }

  @Test
  void aRowWhoseListingCannotBeSyncedIsSentAsUsual() throws Exception {
    shareTheDevice(CompletableFuture.failedFuture(new IOException("the disk is full")));
    put("/a/c/o", 1);

    allDelivered();
    assertThat(containers().row("sda/a/c/o")).isNotNull();
  }

  @Test
  void aRowForAnotherDeviceIsSentAsUsual() throws Exception {
    List<LoggedRow> taken = shareTheDevice(new CompletableFuture<>());
    node.containerDevice = replica -> "sdb";
    put("/a/c/o", 1);

    assertThat(containers().row("sdb/a/c/o")).isNotNull();
    assertThat(taken).isEmpty();
  }

  @Test
  void sendsWhatAListingShows() throws Exception {
    put("/a/c/o", 1, "X-Backend-Storage-Policy-Index", "1");
    ListingRow row = containers().row("c1/a/c/o");
    assertThat(row.name()).isEqualTo("o");
    assertThat(row.data().internal()).isEqualTo(timestamp(1));
    assertThat(row.size()).isEqualTo(6);
    assertThat(row.etag()).isEqualTo("8ac2bf59556b61bb5cc521ccb51c200a");
    assertThat(row.contentType()).isEqualTo("text/plain");
    assertThat(row.policy()).isEqualTo(1);
    assertThat(row.deleted()).isFalse();

    node.send(
        "POST",
        "/a/c/o",
        "X-Timestamp",
        timestamp(2),
        "Content-Type",
        "image/\u00c3\u00a9",
        "X-Backend-Storage-Policy-Index",
        "1");
    row = containers().row("c1/a/c/o");
    assertThat(row.data().internal()).isEqualTo(timestamp(1));
    assertThat(row.contentTypeClock().internal()).isEqualTo(timestamp(2));
    assertThat(row.metadata().internal()).isEqualTo(timestamp(2));
    assertThat(row.contentType()).isEqualTo("image/é");

    node.send(
        "DELETE", "/a/c/o", "X-Timestamp", timestamp(3), "X-Backend-Storage-Policy-Index", "1");
    row = containers().row("c1/a/c/o");
    assertThat(row.deleted()).isTrue();
    assertThat(row.data().internal()).isEqualTo(timestamp(3));
  }

  @Test
  void showsWhatSystemMetadataSaysInstead() throws Exception {
    put(
        "/a/c/o",
        1,
        "X-Backend-Container-Update-Override-Etag",
        "other; swift_bytes=9",
        "X-Backend-Container-Update-Override-Size",
        "9",
        "X-Backend-Container-Update-Override-Content-Type",
        "image/png");

    ListingRow row = containers().row("c1/a/c/o");
    assertThat(row.etag()).isEqualTo("other; swift_bytes=9");
    assertThat(row.size()).isEqualTo(9);
    assertThat(row.contentType()).isEqualTo("image/png");
  }

  private Answer change(String method, double second, String... more) throws Exception {
    Headers headers = Headers.of("X-Timestamp", timestamp(second)).addAll(Headers.of(more));
    return node.send(method, "/a/c/o", Body.empty(), headers.set("Content-Type", "a/b"));
  }

  private static Optional<ListingRow> row(Answer answer) {
    return RowReport.row(answer.headers(), "o", 0);
  }

  @Test
  void tellsTheRowAndWhichDeviceHasTakenIt() throws Exception {
    for (String method : List.of("DELETE", "PUT", "POST", "DELETE")) {
      Answer answer = change(method, containers().batchesWaiting() + 1);
      assertThat(row(answer)).as(method).contains(containers().row("c1/a/c/o"));
      assertThat(RowReport.takenBy(answer.headers()))
          .containsExactly(containers().endpoint() + "/c1");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {UpdateBatch.STORED_BY_NEWCOMER, 404, 507})
  void namesNoDeviceThatFailedOrMayNotCount(int status) throws Exception {
    containers().answerEachWith(status);
    Answer answer = change("PUT", 1);
    assertThat(row(answer)).isPresent();
    assertThat(RowReport.takenBy(answer.headers())).isEmpty();
  }

  @Test
  void aRefusalTellsTheRowOfTheLaterChange() throws Exception {
    Optional<ListingRow> later = row(change("PUT", 2));
    for (String method : List.of("PUT", "POST", "DELETE")) {
      Answer refused = change(method, 1);
      assertThat(refused.status()).isEqualTo(409);
      assertThat(row(refused)).as(method).isEqualTo(later);
      assertThat(RowReport.takenBy(refused.headers())).isEmpty();
    }
    Optional<ListingRow> version = row(change("PUT", 3, "X-Backend-Versioned", "true"));
    assertThat(row(change("PUT", 3, "X-Backend-Versioned", "true"))).isPresent().isEqualTo(version);
    assertThat(row(change("PUT", 1, "X-Backend-No-Listing-Update", "yes"))).isEmpty();
  }

  @Test
  void tellsNoListingOfWhatChangesNone() throws Exception {
    put("/a/c/o", 1, "X-Backend-Replication", "true");
    put("/a/c/p", 1, "X-Backend-No-Listing-Update", "yes");

    assertThat(due()).isEmpty();
    put("/a/c/q", 1);
    assertThat(containers().rowCount()).isEqualTo(1);
  }

  @Test
  void gathersRowsWhileARequestIsUnderWay() throws Exception {
    CompletableFuture<Response> gate = new CompletableFuture<>();
    containers().behave(batch -> gate.thenCompose(open -> containers().store(batch)));

    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Integer>> answers = new ArrayList<>();
      answers.add(clients.submit(() -> put("/a/c/first", 1)));
      Batch first = containers().nextBatch();
      for (int i = 0; i < 20; i++) {
        String path = "/a/c" + i % 2 + "/o" + i;
        answers.add(clients.submit(() -> put(path, 1)));
      }
      eventually("all but the first wait", () -> queued() == 20);
      gate.complete(Response.empty(200));
      for (Future<Integer> answer : answers) {
        assertThat(answer.get(10, TimeUnit.SECONDS)).isEqualTo(201);
      }
      Batch second = containers().nextBatch();
      assertThat(first.rows()).isEqualTo(1);
      assertThat(second.rows()).as("rows of the second request").isEqualTo(20);
      assertThat(second.updates()).hasSizeLessThanOrEqualTo(2);
    }
    allDelivered();
    assertThat(containers().rowCount()).isEqualTo(21);
  }

  @Test
  void answersInTimeAndDeliversLaterWhereAContainerIsSlow() throws Exception {
    startImpatient();
    CompletableFuture<Response> gate = new CompletableFuture<>();
    containers().behave(batch -> gate.thenCompose(open -> containers().store(batch)));

    assertThat(put("/a/c/o", 1)).isEqualTo(201);
    assertThat(due()).hasSize(1);
    assertThat(containers().rowCount()).isZero();

    gate.complete(Response.empty(200));
    allDelivered();
    assertThat(containers().row("c1/a/c/o")).isNotNull();
  }

  @Test
  void waitsForAnUpdateThatTheBacklogHasSentFirst() throws Exception {
    DueMark mark = leaveOne();
    CompletableFuture<Response> gate = new CompletableFuture<>();
    containers().behave(batch -> gate.thenCompose(open -> containers().store(batch)));
    OutboxDevice device = new OutboxDevice("sda", node.store(), Runnable::run);
    ObjectRecord record = node.store().read(mark.key()).orElseThrow().record();

    try (Outbox outbox = another(Duration.ZERO)) {
      assertThat(outbox.retry(device, mark)).isPresent();
      CompletableFuture<?> answer =
          outbox.send(device, record, mark.sequence(), DueTargets.of(mark.target()), "");
      assertThat(answer).isNotDone();

      gate.complete(Response.empty(200));
      assertThat(answer).succeedsWithin(Duration.ofSeconds(10));
      assertThat(containers().row("c0/a/c/o")).isNotNull();
    }
  }

  /// Neither a pass nor a probe is due: the new row shows that the device is back.
  @Test
  void takesAContainerDeviceBackAtOnceAndSendsWhatItMissed() throws Exception {
    leaveOne();
    containers().behave(containers()::store);

    assertThat(put("/a/c/second", 1)).isEqualTo(201);

    assertThat(containers().row("c1/a/c/second")).isNotNull();
    allDelivered();
    assertThat(containers().rowCount()).isEqualTo(2);
  }

  @Test
  void sendsWhatAContainerDeviceMissedWithoutWaitingForANewRow() throws Exception {
    containers().answerWith(503);
    put("/a/c/o", 1);
    containers().behave(containers()::store);

    allDelivered();
    assertThat(containers().rowCount()).isEqualTo(1);
  }

  @Test
  void bypassesOnlyTheDeviceThatFailed() throws Exception {
    containers()
        .behave(
            batch ->
                batch.device().equals("c0")
                    ? CompletableFuture.completedFuture(Response.empty(507))
                    : containers().store(batch));
    put("/a/c/x", 1, "X-Backend-Replica-Index", "0");
    put("/a/c/y", 1, "X-Backend-Replica-Index", "1");

    assertThat(containers().row("c1/a/c/y")).isNotNull();
    assertThat(containers().row("c0/a/c/x")).isNull();
    eventually("one is left over", () -> due().size() == 1);
  }

  @Test
  void deliversAfterARestartWhatWasLeftOver() throws Exception {
    containers().answerWith(500);
    for (int i = 0; i < 5; i++) {
      assertThat(put("/a/c/o" + i, 1)).isEqualTo(201);
    }
    node.send("DELETE", "/a/c/o0", "X-Timestamp", timestamp(2));
    node.stop();
    containers().behave(containers()::store);
    node.start();

    allDelivered();
    assertThat(containers().rowCount()).isEqualTo(5);
    assertThat(containers().row("c1/a/c/o0").deleted()).isTrue();
    assertThat(containers().row("c1/a/c/o4").deleted()).isFalse();
  }

  @Test
  void keepsARowWhoseContainerIsUnknownAndTriesAgain() throws Exception {
    containers().answerEachWith(404);
    assertThat(put("/a/c/o", 1)).isEqualTo(201);
    assertThat(due()).hasSize(1);
    containers().behave(containers()::store);

    deliveredAsTimePasses();
    assertThat(containers().row("c1/a/c/o")).isNotNull();
  }

  @Test
  void keepsBackNoRowForTheSakeOfOneThatCannotBeRead() throws Exception {
    containers().answerWith(503);
    put("/a/c/unreadable", 1);
    node.stop();
    node.start();
    put("/a/c/o", 1);
    DiskInjection fault =
        node.faults
            .inject(DiskOperation.READ, file -> file.endsWith("00000001.vol"), Fault.IO_ERROR)
            .andAllAfter();
    containers().behave(containers()::store);

    node.clock.advance(CONFIG.bypass());
    eventually("the row that can be read arrives", () -> due().size() == 1);
    assertThat(containers().row("c1/a/c/o")).isNotNull();
    eventually(
        "the other is skipped",
        () -> node.metrics.get("martlet.object.outbox.skipped").counter().count() > 0);

    fault.stop();
    allDelivered();
    assertThat(containers().row("c1/a/c/unreadable")).isNotNull();
  }

  @Test
  void answersForADurableChangeWhoseUpdateCannotEvenBeTried() throws Exception {
    node.close();
    node = new ObjectNode(root.resolve("no-container"), 0, CONFIG);

    assertThat(put("/a/c/o", 1)).isEqualTo(201);
    assertThat(due()).hasSize(1);
  }

  @Test
  void givesUpARowWhoseContainerIsUnknownAtTheReclaimAge() throws Exception {
    containers().answerEachWith(404);
    put("/a/c/o", 1);
    node.clock.advance(CONFIG.reclaimAge().plusSeconds(10));

    deliveredAsTimePasses();
    assertThat(containers().rowCount()).isZero();
    assertThat(node.metrics.counter("martlet.object.outbox.given.up").count()).isEqualTo(1);
  }

  @Test
  void anImportedRowWaitsAsLongAsAnyOther() throws Exception {
    containers().answerEachWith(404);
    Timestamp old = ForeignClock.of(Timestamp.parse("1000000000").ticks(), 0, 1, false);
    Headers headers = Headers.of("X-Timestamp", old.internal(), "Content-Type", "text/plain");
    assertThat(node.send("PUT", "/a/c/o", Body.of(new byte[1]), headers).status()).isEqualTo(201);
    Instant written = node.clock.instant();

    eventually(
        "it is given up",
        () -> {
          node.clock.advance(CONFIG.reclaimAge().dividedBy(20));
          return due().isEmpty();
        });
    assertThat(node.clock.instant()).isAfter(written.plus(CONFIG.reclaimAge()));
  }

  /// Each batch hangs on its thread, just before it is sent.
  @ParameterizedTest
  @CsvSource({"2, 1", "16, 4"})
  void makesMoreBatchesAtOnceWithMoreProcessors(int processors, int atOnce) throws Exception {
    DueMark mark = leaveOne();
    ObjectRecord record = node.store().read(mark.key()).orElseThrow().record();
    AtomicInteger hanging = new AtomicInteger();
    CompletableFuture<Void> release = new CompletableFuture<>();
    HttpClient slow =
        Reflection.newProxy(
            HttpClient.class,
            (self, method, arguments) -> {
              hanging.incrementAndGet();
              release.join();
              return method.invoke(node.client, arguments);
            });
    List<ContainerNode> replicas =
        IntStream.range(0, 6)
            .mapToObj(i -> new ContainerNode(containers().endpoint(), "c" + i))
            .toList();
    OutboxDevice device = new OutboxDevice("sda", node.store(), Runnable::run);

    try (Outbox outbox =
        new Outbox(
            CONFIG,
            processors,
            any -> replicas,
            OwnListings.NONE,
            slow,
            node.signature,
            node.clock,
            node.metrics)) {
      for (int target = 0; target < replicas.size(); target++) {
        assertThat(outbox.send(device, record, mark.sequence(), DueTargets.of(target), ""))
            .isNotDone();
      }
      Waiting.await("the batches", () -> hanging.get() >= atOnce);
      assertThat(outbox.depth()).isEqualTo(replicas.size() - atOnce);
    } finally {
      release.complete(null);
    }
  }

  @Test
  void givesUpARowOnlyOnce() throws Exception {
    DueMark mark = leaveOne();
    containers().answerEachWith(404);
    BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    OutboxDevice device = new OutboxDevice("sda", node.store(), tasks::add);

    try (Outbox outbox = another(CONFIG.reclaimAge().plusSeconds(10))) {
      assertThat(outbox.retry(device, mark)).isPresent();
      Runnable clearing = tasks.poll(10, TimeUnit.SECONDS);
      assertThat(outbox.retry(device, mark)).as("while its mark is being cleared").isEmpty();

      clearing.run();
      allDelivered();
      assertThat(node.metrics.counter("martlet.object.outbox.given.up").count()).isEqualTo(1);
    }
  }

  @Test
  void clearsAMarkOnlyForTheStateThatWasSent() throws Exception {
    startImpatient();
    CompletableFuture<Response> gate = new CompletableFuture<>();
    containers().behave(batch -> gate.thenCompose(open -> containers().store(batch)));
    put("/a/c/o", 1);
    put("/a/c/o", 2);
    gate.complete(Response.empty(200));

    allDelivered();
    assertThat(containers().row("c1/a/c/o").data().internal()).isEqualTo(timestamp(2));
  }

  @Test
  void keepsBackNoRowForTheSakeOfOneThatIsNotAccepted() throws Exception {
    startImpatient();
    CompletableFuture<Response> gate = new CompletableFuture<>();
    containers()
        .behave(
            batch ->
                gate.thenCompose(
                    open ->
                        holdsBadRow(batch)
                            ? CompletableFuture.completedFuture(Response.empty(400))
                            : containers().store(batch)));
    for (int i = 0; i < 10; i++) {
      put(i == 5 ? "/a/c/bad" : "/a/c/o" + i, 1);
    }
    gate.complete(Response.empty(200));

    eventually("one is left over", () -> due().size() == 1);
    assertThat(containers().rowCount()).isEqualTo(9);
  }

  private static boolean holdsBadRow(Batch batch) {
    return batch.updates().stream()
        .flatMap(update -> update.rows().stream())
        .anyMatch(row -> row.name().equals("bad"));
  }

  @Test
  void keepsMoreRowsThanMayWaitInMemory() throws Exception {
    startImpatient();
    CompletableFuture<Response> gate = new CompletableFuture<>();
    containers().behave(batch -> gate.thenCompose(open -> containers().store(batch)));
    int objects = CONFIG.queue() + 50;
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < objects; i++) {
        String path = "/a/c/o" + i;
        clients.submit(() -> put(path, 1));
      }
      eventually("all are committed", () -> due().size() == objects);
    }
    assertThat(queued()).isLessThanOrEqualTo(CONFIG.queue());

    gate.complete(Response.empty(200));
    allDelivered();
    assertThat(containers().rowCount()).isEqualTo(objects);
  }

  @Test
  void rowsOfOtherContainersDoNotWaitBehindOneThatWasSlowToTakeMany() throws Exception {
    node.close();
    node =
        new ObjectNode(root.resolve("slow"), 2, config(Duration.ofMillis(20), Duration.ofHours(1)));
    BlockingQueue<Runnable> answers = new LinkedBlockingQueue<>();
    containers()
        .behave(
            batch ->
                batch.updates().getFirst().container().toString().endsWith("/huge")
                    ? CompletableFuture.supplyAsync(
                        () -> containers().store(batch).join(), answers::add)
                    : containers().store(batch));
    String[] first = {"X-Backend-Replica-Index", "0"};
    put("/a/huge/first", 1, first);
    Runnable ofOne = answers.take();
    for (int n = 0; n < 10; n++) {
      put("/a/huge/" + n, 1, first);
    }
    ofOne.run();
    Runnable ofTen = answers.take();
    node.clock.advance(Duration.ofMillis(500));
    ofTen.run();
    allDelivered();

    put("/a/huge/last", 1, first);
    Runnable held = answers.take();
    put("/a/small/o", 1, first);

    eventually("the other row is there", () -> containers().row("c0/a/small/o") != null);
    assertThat(containers().row("c0/a/huge/last")).isNull();
    held.run();
    allDelivered();
  }
}
