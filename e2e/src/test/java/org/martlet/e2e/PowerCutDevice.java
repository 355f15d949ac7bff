package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.ObjectHistory.Change;
import org.martlet.e2e.ObjectHistory.State;
import org.martlet.e2e.ObjectServerProcess.Answer;
import tools.jackson.databind.JsonNode;

/// One device on an ext4 whose power is cut, the server process that has it open, and what 32
/// writers know of what they stored there.
///
/// Volumes are small and compaction never rests, so that cuts land in it too.
final class PowerCutDevice implements AutoCloseable {
  static final int WRITERS = 32;
  private static final int NAMES_PER_WRITER = 10;
  private static final int LEAST_CHANGES = 300;
  private static final int INLINE_LIMIT = 16 * 1024;
  private static final String STORE =
      """
      inline_limit = "16 KiB"
      volume_limit = "256 KiB"
      garbage_percent = 20.0
      compaction_interval = "20 ms"
      compaction_rate = "1 GiB"
      audit_interval = "50 ms"
      audit_rate = "1 GiB"
      leaf_bits = 8
      """;
  private static final Pattern READING_FILES = Pattern.compile("in force");
  private static final Pattern OPENED =
      Pattern.compile(
          "RecoveryReport\\[indexRebuilt=(\\w+), records=(\\d+), cutBytes=(\\d+),"
              + " damagedBytes=(\\d+), sweptBlobs=(\\d+)");

  private final Ext4Image image;
  private final ObjectServerProcess server;
  private final Random random;
  private final List<ObjectHistory> histories = new ArrayList<>();
  private final AtomicLong ticks = new AtomicLong(System.currentTimeMillis() * 100);
  private final AtomicLong acknowledged = new AtomicLong();
  private final AtomicLong underWay = new AtomicLong();
  private final AtomicLong full = new AtomicLong();
  private final Queue<String> surprises = new ConcurrentLinkedQueue<>();
  private volatile boolean isCut;
  private long replayed;
  private long tails;
  private long swept;
  private long appeared;
  private long passes;
  private int cutsWhileOpening;
  private int rebuilds;

  private PowerCutDevice(Ext4Image image, ObjectServerProcess server, Random random) {
    this.image = image;
    this.server = server;
    this.random = random;
    for (int n = 0; n < WRITERS * NAMES_PER_WRITER; n++) {
      histories.add(new ObjectHistory("o" + n));
    }
  }

  static PowerCutDevice create(Path work, Ext4Image image, Random random) throws IOException {
    ObjectServerProcess server =
        ObjectServerProcess.configure(
            work, image.mountPoint().getParent(), List.of("d1"), true, STORE);
    Files.writeString(
        work.resolve("cluster.toml"),
        "format = " + DeviceIdentity.FORMAT_VERSION + "\n",
        StandardOpenOption.APPEND);
    server.initDevices(image.mountPoint());
    PowerCutDevice device = new PowerCutDevice(image, server, random);
    server.start();
    return device;
  }

  /// Lets so many writers make some changes, and more for a random time, cuts the power, ends the
  /// process, and mounts what is left.
  void writeUntilCut(int round, int count) throws Exception {
    isCut = false;
    CountDownLatch ended = new CountDownLatch(count);
    try (ExecutorService writers = Executors.newFixedThreadPool(count)) {
      List<Future<?>> running = new ArrayList<>();
      for (int w = 0; w < count; w++) {
        Random own = new Random(random.nextLong());
        List<ObjectHistory> names =
            histories.subList(w * NAMES_PER_WRITER, (w + 1) * NAMES_PER_WRITER);
        running.add(
            writers.submit(
                () -> {
                  write(own, names);
                  ended.countDown();
                }));
      }
      boolean early =
          awaitChanges(ended) || ended.await(50 + random.nextInt(1500), TimeUnit.MILLISECONDS);
      isCut = true;
      image.cutPower();
      assertThat(early).as("all writers ended before the cut: %s", surprises).isFalse();
      // The server may meet the dead disk, or be gone with it.
      assertThat(ended.await(random.nextBoolean() ? 0 : random.nextInt(200), TimeUnit.MILLISECONDS))
          .isIn(true, false);
      server.kill();
      for (Future<?> writer : running) {
        writer.get();
      }
    }
    assertThat(surprises).as("answers in round %d", round).isEmpty();
    image.unmount();
    image.mount();
  }

  /// Until there is something to lose and to compact, however slow the machine is.
  ///
  /// @return whether all writers have ended
  private boolean awaitChanges(CountDownLatch ended) throws InterruptedException {
    long enough = acknowledged.get() + LEAST_CHANGES;
    boolean over = false;
    while (!over && acknowledged.get() < enough) {
      over = ended.await(1, TimeUnit.MILLISECONDS);
    }
    return over;
  }

  private void write(Random own, List<ObjectHistory> names) {
    boolean isFull = false;
    while (true) {
      ObjectHistory object = names.get(own.nextInt(names.size()));
      int dice = own.nextInt(100);
      Change change =
          dice < (isFull ? 70 : 20) ? Change.DELETE : dice < 80 ? Change.PUT : Change.POST;
      long at = ticks.incrementAndGet();
      object.begin(change, at);
      try {
        Answer answer = send(object, change, at);
        if (!judge(object, change, answer)) {
          return;
        }
        isFull = answer.status() == 507;
      } catch (IOException e) {
        underWay.incrementAndGet();
        if (!isCut) {
          surprises.add(change + " " + object.name() + ": " + e);
        }
        return;
      }
    }
  }

  private Answer send(ObjectHistory object, Change change, long at) throws IOException {
    String target = target(object);
    return switch (change) {
      case PUT ->
          server.send(
              "PUT",
              target,
              object.body(at),
              "X-Timestamp",
              timestamp(at),
              "Content-Type",
              "text/plain",
              "X-Object-Meta-Clock",
              "" + at);
      case POST ->
          server.send(
              "POST",
              target,
              new byte[0],
              "X-Timestamp",
              timestamp(at),
              "X-Object-Meta-Clock",
              "" + at);
      case DELETE -> server.send("DELETE", target, new byte[0], "X-Timestamp", timestamp(at));
    };
  }

  private static String target(ObjectHistory object) {
    return "/d1/0/AUTH_test/c/" + object.name();
  }

  private static String timestamp(long ticks) {
    return "%d.%05d".formatted(ticks / 100_000, ticks % 100_000);
  }

  private static long ticks(String timestamp) {
    return timestamp.isEmpty() ? 0 : Long.parseLong(timestamp.split("_", 2)[0].replace(".", ""));
  }

  /// What comes once the power is being cut counts as an answer that never came, as it would not
  /// have: ext4 lets an `fdatasync` that is under way during the shutdown ioctl succeed although
  /// its data is lost (a C program of thirty lines meets it in one of twenty cuts). That a failed
  /// sync is not acknowledged is for `DiskFaultsProbeIT` to show.
  ///
  /// @return whether the writer goes on
  private boolean judge(ObjectHistory object, Change change, Answer answer) {
    boolean expected =
        switch (change) {
          case PUT -> answer.status() == 201;
          case POST -> answer.status() == (object.known().isLive() ? 202 : 404);
          case DELETE -> answer.status() == (object.known().isLive() ? 204 : 404);
        };
    if (isCut && (expected || answer.status() == 507)) {
      underWay.incrementAndGet();
      return false;
    }
    if (expected) {
      object.acknowledged();
      acknowledged.incrementAndGet();
      return true;
    }
    boolean outOfSpace = answer.status() == 507 && answer.text().contains("The drive is full");
    if (answer.status() == 503 || outOfSpace) {
      object.refused();
      full.incrementAndGet();
      return true;
    }
    surprises.add(change + " " + object.name() + ": " + answer.status() + " " + answer.text());
    return false;
  }

  /// Cuts the power while a start repairs what the cut before left.
  void cutWhileOpening() throws Exception {
    MartletProcess opening = server.launch();
    opening.await(READING_FILES);
    Waiting.pause(Duration.ofMillis(random.nextInt(300)));
    image.cutPower();
    server.kill();
    image.unmount();
    image.mount();
    cutsWhileOpening++;
  }

  /// Starts on what is left and compares it with what the writers know.
  ///
  /// @param withoutIndex whether to throw the index away then, and compare once more
  void check(int round, boolean withoutIndex) throws IOException {
    readReport(server.start(), false);
    comparesWithHistories(round);
    isConsistent(round);
    if (withoutIndex) {
      Answer digests = digests();
      assertThat(server.process().stop()).isZero();
      removeIndex();
      readReport(server.start(), true);
      rebuilds++;
      assertThat(digests().body()).as("digests, round %d", round).isEqualTo(digests.body());
      comparesWithHistories(round);
      isConsistent(round);
    }
  }

  private void readReport(MartletProcess process, boolean withoutIndex) {
    Matcher report = OPENED.matcher(process.output());
    assertThat(report.find()).as("the device is served, in %s", process.output()).isTrue();
    // The very first cut may come before the index was ever flushed: then it is rebuilt as well.
    if (withoutIndex) {
      assertThat(report.group(1)).as("the index is rebuilt").isEqualTo("true");
    }
    assertThat(report.group(4)).as("damage, in %s", process.output()).isEqualTo("0");
    assertThat(process.output()).doesNotContain(" ERROR ");
    replayed += Long.parseLong(report.group(2));
    tails += Long.parseLong(report.group(3)) > 0 ? 1 : 0;
    swept += Long.parseLong(report.group(5));
  }

  private void comparesWithHistories(int round) throws IOException {
    for (ObjectHistory object : histories) {
      Answer answer = server.get(target(object));
      State found = state(object, answer);
      assertThat(object.possible())
          .as("round %d, %s: %d %s", round, object.name(), answer.status(), answer.headers())
          .contains(found);
      if (!found.equals(object.known())) {
        appeared++;
      }
      object.found(found);
    }
  }

  /// What the answer says, after its bytes were compared with what they must be.
  private static State state(ObjectHistory object, Answer answer) {
    long newest = ticks(answer.header("X-Backend-Timestamp"));
    if (answer.status() == 404) {
      return new State(newest, 0);
    }
    assertThat(answer.status()).as("%s: %s", object.name(), answer.text()).isEqualTo(200);
    long data = ticks(answer.header("X-Backend-Data-Timestamp"));
    assertThat(answer.body()).as("bytes of %s", object.name()).isEqualTo(object.body(data));
    assertThat(answer.header("X-Object-Meta-Clock")).as(object.name()).isEqualTo("" + newest);
    return new State(data, newest);
  }

  private void isConsistent(int round) throws IOException {
    JsonNode device = server.device("d1");
    JsonNode counts = device.path("policies").path("0");
    assertThat(counts.path("objects").asLong(0))
        .as("objects, round %d", round)
        .isEqualTo(histories.stream().filter(object -> object.known().isLive()).count());
    assertThat(counts.path("bytes").asLong(0))
        .as("bytes, round %d", round)
        .isEqualTo(histories.stream().mapToLong(ObjectHistory::size).sum());
    assertThat(counts.path("tombstones").asLong(0))
        .as("tombstones, round %d", round)
        .isEqualTo(
            histories.stream()
                .map(ObjectHistory::known)
                .filter(state -> !state.isLive() && state.data() > 0)
                .count());
    assertThat(files(image.mountPoint().resolve("blobs")))
        .as("blob files: none is lost, none belongs to nobody, round %d", round)
        .isEqualTo(histories.stream().filter(object -> object.size() > INLINE_LIMIT).count());
    audited(round);
    assertThat(quarantined()).as("quarantine, round %d", round).isEmpty();
  }

  /// Two passes of the audit end from now on: the second began after now.
  private void audited(int round) throws IOException {
    long wanted = server.device("d1").path("audit").path("progress").path("passes").asLong() + 2;
    Waiting.await(
        "two passes of the audit",
        () -> server.device("d1").path("audit").path("progress").path("passes").asLong() >= wanted);
    JsonNode audit = server.device("d1").path("audit");
    assertThat(audit.path("alarms").values()).as("round %d: %s", round, audit).isEmpty();
    assertThat(audit.path("damagedSinceOpen").asLong()).as("round %d", round).isZero();
    assertThat(audit.path("unreadable").asLong()).as("round %d", round).isZero();
    passes += 2;
  }

  private Answer digests() throws IOException {
    return server.get("/d1/replication/roots?policy=0&part_power=8");
  }

  private List<Path> quarantined() throws IOException {
    try (Stream<Path> found = Files.list(image.mountPoint().resolve("quarantine"))) {
      // A start keeps a torn end of the log there, with the uploads that it may have named.
      List<Path> all = found.toList();
      boolean wasTorn = all.stream().anyMatch(file -> file.toString().contains("/log-"));
      return all.stream()
          .filter(file -> !wasTorn || !file.getFileName().toString().matches("(log|blob)-.*"))
          .toList();
    }
  }

  private static long files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).count();
    }
  }

  private void removeIndex() throws IOException {
    Path index = image.mountPoint().resolve("index");
    try (Stream<Path> all = Files.list(index)) {
      for (Path file : all.toList()) {
        Files.delete(file);
      }
    }
    Files.delete(index);
  }

  long acknowledged() {
    return acknowledged.get();
  }

  long cutBetweenRequestAndAnswer() {
    return underWay.get();
  }

  /// By the gaps in the numbers of what is left.
  long removedVolumes() throws IOException {
    try (Stream<Path> found = Files.list(image.mountPoint().resolve("volumes"))) {
      List<Integer> numbers =
          found
              .map(file -> file.getFileName().toString().split("\\.", 2)[0])
              .map(number -> Integer.parseInt(number, 16))
              .toList();
      return numbers.stream().mapToInt(Integer::intValue).max().orElse(0) - numbers.size();
    }
  }

  String summary() throws IOException {
    return acknowledged
        + " changes acknowledged, "
        + underWay
        + " under way at a cut of which "
        + appeared
        + " were there afterwards, "
        + full
        + " refused for want of space or time, "
        + removedVolumes()
        + " volumes removed by compaction, "
        + cutsWhileOpening
        + " cuts while opening, "
        + replayed
        + " records replayed, "
        + tails
        + " tails cut, "
        + swept
        + " orphan blobs swept, "
        + rebuilds
        + " indexes rebuilt, "
        + passes
        + " clean audits";
  }

  @Override
  public void close() {
    server.close();
  }
}
