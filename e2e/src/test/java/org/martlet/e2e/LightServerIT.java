package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.ProcessCosts.Cost;
import org.martlet.e2e.machine.Machine;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/// What the start and the rest of a server with one disk cost, as counts. The limits of the rest
// are
/// a third above what was measured. A change that needs more raises them, and says in its commit
/// what for.
@Tag("resources")
class LightServerIT {
  private static final Duration MINUTE = Duration.ofMinutes(1);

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
      assertThat(fromOutsideTheCache(server)).isLessThan(600);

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
      serve(machine);
      Cost minute;
      try (ProcessCosts costs = new ProcessCosts(machine.server())) {
        Thread.sleep(MINUTE.plusSeconds(5));
        costs.begin();
        Thread.sleep(MINUTE);
        minute = costs.end();
      }
      long wakeUps = minute.hops() / MINUTE.toSeconds();
      long kilobytes = minute.bytes() / MINUTE.toSeconds() / 1000;
      System.out.printf("idle: %d wake-ups and %d kB a second%n", wakeUps, kilobytes);
      assertThat(wakeUps).isLessThan(38);
      assertThat(kilobytes).isLessThan(290);
    }
  }
}
