package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.ProcessCosts.Cost;
import org.martlet.e2e.machine.Machine;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/// What the start and the rest of a server with one disk cost, as counts. The limits of the rest
/// are a little above what was measured. A change that needs more raises them, and says in its
/// commit what for.
@Tag("resources")
class LightServerIT {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration SAMPLE = Duration.ofSeconds(3);
  private static final Pattern REQUEST =
      Pattern.compile("martlet\\.(?:object|container|account)\\.access [^\"]*\"(\\w+ [^ ?\"]*)");

  /// The threads that serve this test's measuring.
  private static final Pattern MEASURING = Pattern.compile("^(RMI|JMX|Attach)");

  @TempDir Path work;

  private Machine machine(String address, String options) {
    return new Machine(work, address, 1).set("MARTLET_JVM_OPTS", options);
  }

  private static void serve(Machine machine) throws IOException {
    Files.createDirectories(machine.disk("d1"));
    String options = machine.options().replace(" --disk", "");
    machine.begin("serve" + options).awaitReady();
  }

  @Test
  void theTrainingKnowsTheClassesOfAFirstStartAndOfACommand() throws IOException {
    Path server = work.resolve("server.log");
    Path command = work.resolve("command.log");
    try (Machine machine = machine("127.82.0.1", "-Xlog:class+load:file=" + server);
        S3Client s3 = new Tenant(machine.url(), "").s3(Machine.ACCESS_KEY, Machine.SECRET)) {
      serve(machine);
      s3.createBucket(create -> create.bucket("first"));
      s3.putObject(put -> put.bucket("first").key("object"), RequestBody.fromString("hello"));
      // About 60 of them link functions of C, which the cache cannot hold.
      assertThat(fromOutsideTheCache(server)).isLessThan(650);

      machine.paste("MARTLET_JVM_OPTS=-Xlog:class+load:file=" + command + " martlet users list");
      assertThat(fromOutsideTheCache(command)).isLessThan(450);
    }
  }

  @Test
  void theTrainingKnowsTheClassesOfTls() throws IOException {
    Path command = work.resolve("command.log");
    try (Machine machine = machine("127.82.0.3", MartletProcess.QUICK_START)) {
      machine.init();
      machine.paste("MARTLET_JVM_OPTS=-Xlog:class+load:file=" + command + " martlet users list");
      assertThat(fromOutsideTheCache(command)).isLessThan(450);
    }
  }

  private static long fromOutsideTheCache(Path log) throws IOException {
    long count =
        Files.readAllLines(log).stream().filter(line -> !line.contains("shared objects")).count();
    System.out.printf("%s: %d classes from outside the cache%n", log.getFileName(), count);
    return count;
  }

  /// In the first minute, each service sets itself up. The second has all that comes regularly.
  @Test
  void anIdleServerSeldomWakesAndAllocatesLittle() throws Exception {
    assumeThat(ProcessCosts.canBeCounted()).as("wake-ups are counted in /proc").isTrue();
    String options = MartletProcess.QUICK_START + " -XX:ActiveProcessorCount=2";
    try (Machine machine = machine("127.82.0.2", options)) {
      serve(machine.set("MARTLET_CLUSTER__LOG__LEVELS", accessLogs()));
      MartletProcess server = machine.server();
      Cost minute;
      long threads;
      int logged;
      try (ProcessCosts costs = new ProcessCosts(server)) {
        Thread.sleep(MINUTE.plusSeconds(15));
        logged = server.output().length();
        costs.begin();
        threads = usualThreadsDuringAMinute(server);
        minute = costs.end();
      }
      List<String> requests =
          REQUEST
              .matcher(server.output().substring(logged))
              .results()
              .map(one -> one.group(1))
              .toList();
      long wakeUps = minute.hops() / MINUTE.toSeconds();
      long kilobytes = minute.bytes() / MINUTE.toSeconds() / 1000;
      System.out.printf(
          "idle: %d threads, %d wake-ups and %d kB a second, %d requests: %s%n",
          threads, wakeUps, kilobytes, requests.size(), requests);
      assertThat(threads).isLessThan(42);
      assertThat(wakeUps).isLessThan(28);
      assertThat(kilobytes).isLessThan(150);
      assertThat(requests).isNotEmpty().hasSizeLessThan(30);
      assertThat(requests)
          .as("for the cluster's own accounts")
          .filteredOn(one -> one.matches(".*/\\d+/\\..*"))
          .hasSizeLessThanOrEqualTo(3);
    }
  }

  private static String accessLogs() {
    return Stream.of("object", "container", "account")
        .map(service -> "\"martlet." + service + ".access = debug\"")
        .toList()
        .toString();
  }

  /// The median: threads come and go with their work.
  private static long usualThreadsDuringAMinute(MartletProcess server) throws Exception {
    List<Long> counts = new ArrayList<>();
    while (counts.size() < MINUTE.dividedBy(SAMPLE)) {
      Thread.sleep(SAMPLE);
      try (Stream<Path> threads = Files.list(Path.of("/proc/" + server.pid() + "/task"))) {
        counts.add(threads.filter(LightServerIT::isOfTheServer).count());
      }
    }
    return counts.stream().sorted().toList().get(counts.size() / 2);
  }

  private static boolean isOfTheServer(Path thread) {
    try {
      return !MEASURING.matcher(Files.readString(thread.resolve("comm"))).find();
    } catch (IOException ended) {
      return false;
    }
  }
}
