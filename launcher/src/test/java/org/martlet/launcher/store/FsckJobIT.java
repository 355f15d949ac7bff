package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.RateLimiter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.common.fsck.FsckOrder;
import org.martlet.control.status.JobSurvey;
import org.martlet.control.status.StorageNodes;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Trap;
import org.martlet.launcher.store.world.World;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// `martlet fsck` as a job: how operators see and steer it, and what it keeps in memory.
@Tag("store")
@Isolated
class FsckJobIT {
  private static final int OBJECTS = 1000;

  /// A line of the histogram of the heap, for the classes of which a check has one for each item.
  private static final Pattern ITEMS =
      Pattern.compile(
          "(?m)^ *\\d+: +(\\d+) +\\d+ +org\\.martlet\\.\\S+\\.(RecordReplicas|RecordHead|RecordEntry|RowClocks|RowUpdate|FsckFinding)$");

  private final World world = new World();
  private final OpenSite site = new OpenSite(world, "disks=1x1");

  FsckJobIT() throws IOException {
    site.must(Call.s3("PUT", "/files"));
  }

  @AfterEach
  void close() throws IOException {
    Optional<String> defect = world.log.defect();
    world.close();
    assertThat(defect).isEmpty();
  }

  private void fill(int from, int to) throws Exception {
    try (ExecutorService clients = Executors.newFixedThreadPool(16)) {
      List<Future<Answer>> answers =
          IntStream.range(from, to)
              .mapToObj(
                  number ->
                      clients.submit(
                          () ->
                              site.site
                                  .client()
                                  .open(site.site.first(), Call.swift("PUT", "/files/" + number))
                                  .finish()))
              .toList();
      for (Future<Answer> answer : answers) {
        assertThat(answer.get().status()).isEqualTo(201);
      }
    }
  }

  /// What the console's list of jobs shows.
  private JsonNode job() {
    return site.must(Call.admin("GET", "/jobs"))
        .json()
        .path("jobs")
        .valueStream()
        .filter(job -> job.path("name").asString().equals("fsck"))
        .findAny()
        .orElse(MissingNode.getInstance());
  }

  private long done() {
    return job().at("/progress/done").asLong();
  }

  private void steer(String act, String more) {
    site.must(Call.admin("POST", "/jobs/" + act).document("{'name': 'fsck'" + more + "}"));
  }

  /// Begins a check whose requests to devices wait.
  private Trap begin() {
    Trap trap =
        new Trap(
            Trap.Kind.STALL,
            Trap.Sender.SERVICE,
            List.of(site.site.first().host),
            Trap.Start.FIRST,
            0);
    world.network.set(trap);
    world.call(
        "the order",
        () -> {
          try {
            return JobSurvey.take(
                    new StorageNodes(
                        site.site.first().cluster(),
                        Duration.ofSeconds(30),
                        site.site.first().nodes()))
                .fsck("POST", FsckOrder.MONTHLY.query());
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    return trap;
  }

  private void awaitTurns(String what, BooleanSupplier isDone) {
    RateLimiter looks = RateLimiter.create(2);
    world.await(
        what,
        () -> {
          if (!looks.tryAcquire()) {
            return false;
          }
          site.site.first().loops().stream()
              .filter(loop -> loop.name().equals("fsck") && !loop.isBusy())
              .forEach(
                  loop -> {
                    world.leap(Duration.ofSeconds(10));
                    loop.wake();
                  });
          return isDone.getAsBoolean();
        });
  }

  @Test
  void itKeepsItsRateAndItsPlaceAcrossAPauseAndARestart() throws Exception {
    fill(0, 2 * OBJECTS);
    JsonNode whole = site.fsck("--json").results();
    long all = done();
    assertThat(job().path("state").asString()).isEqualTo("done");
    assertThat(job().path("note").asString()).startsWith("no damage, as of ");

    begin();
    steer("pause", "");
    steer("rate", ", 'rate': {'objects_per_second': 20}");
    world.network.removeTrap();
    restart();
    steer("resume", "");
    awaitTurns("some pages", () -> done() > 0);
    steer("pause", "");
    long paused = done();
    assertThat(paused).as("a page takes 25 seconds").isLessThan(2 * OBJECTS);

    restart();
    site.runServices();
    assertThat(job().path("state").asString()).isEqualTo("paused");
    assertThat(done()).isEqualTo(paused);

    steer("rate", ", 'rate': {'objects_per_second': 1000000}");
    steer("resume", "");
    awaitTurns("the end", () -> job().path("state").asString().equals("done"));
    assertThat(site.fsck("--last", "--json").results().path("rows")).isEqualTo(whole.path("rows"));
    assertThat(done()).as("each page counts once").isEqualTo(all);
  }

  private void restart() throws IOException {
    site.stop();
    site.start();
  }

  /// The most items that are alive while a check waits for a device.
  ///
  /// @param step how many requests pass between two looks
  private long mostItems(int step) throws JMException {
    Trap trap = begin();
    long most = 0;
    while (true) {
      world.await(
          "a request", () -> trap.isHolding() || job().path("state").asString().equals("done"));
      if (!trap.isHolding()) {
        world.network.removeTrap();
        return most;
      }
      Object histogram =
          ManagementFactory.getPlatformMBeanServer()
              .invoke(
                  new ObjectName("com.sun.management:type=DiagnosticCommand"),
                  "gcClassHistogram",
                  new Object[] {new String[0]},
                  new String[] {String[].class.getName()});
      most =
          Math.max(
              most,
              ITEMS
                  .matcher(histogram.toString())
                  .results()
                  .mapToLong(line -> Long.parseLong(line.group(1)))
                  .sum());
      trap.release(step);
    }
  }

  @Test
  void itsMemoryIsTheSameForTenTimesTheObjects() throws Exception {
    fill(0, OBJECTS);
    long few = mostItems(0);
    fill(OBJECTS, 10 * OBJECTS);

    long many = mostItems(6);

    assertThat(few).isGreaterThan(OBJECTS / 2);
    assertThat(many).as("a few pages").isBetween(few / 2, 3L * OBJECTS);
  }
}
