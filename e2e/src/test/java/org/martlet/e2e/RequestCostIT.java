package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What one small request costs all servers together, in figures that do not depend on the machine:
/// memory that is allocated, system calls that read or write, and hops from thread to thread. A
/// feature that makes every request dearer is seen here first.
///
/// The limits are a third above what was measured with the JVM's first compiler, which removes no
/// allocations. A change that needs more raises them, and says in its commit what for.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RequestCostIT {
  private static final int WARM_UP = 300;
  private static final int REQUESTS = 500;

  /// Threads whose waits are no hops: the JVM's own, those that wake at intervals, and those that
  /// wait for the disk as often as its file system makes them.
  private static final Pattern NO_HOPS =
      Pattern.compile(
          "^(C[12] |GC |G1 |VM |Notif|Monitor|log-|commit-|listing-commit|rocksdb)|timer");

  private LocalCluster cluster;
  private SwiftClient client;
  private JMXConnector connector;

  @SuppressWarnings("BanJNDI") // the process at the other end is this test's own
  @BeforeAll
  void start(@TempDir Path data) throws IOException, AttachNotSupportedException {
    // A pass of replication would count as what requests cost, where they take long enough for one.
    cluster =
        LocalCluster.up(
            data,
            Map.of(
                "MARTLET_REPLICATOR__REPLICATION__INTERVAL",
                "1 d",
                // More processors would wake more carriers of virtual threads.
                "MARTLET_JVM_OPTS",
                MartletProcess.QUICK_START + " -XX:ActiveProcessorCount=2"));
    client = cluster.client();
    client.createContainer("c");
    VirtualMachine machine = VirtualMachine.attach(Long.toString(cluster.process().pid()));
    try {
      connector =
          JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent()));
    } finally {
      machine.detach();
    }
  }

  @AfterAll
  void stop() throws IOException {
    connector.close();
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({"PUT, 360, 10, 26", "GET, 62, 4, 8", "HEAD, 58, 3, 8"})
  void aSmallRequestStaysWithinItsBudget(String verb, int kilobytes, int calls, double hops)
      throws IOException, JMException {
    Path io = Path.of("/proc", Long.toString(cluster.process().pid()), "io");
    assumeThat(Files.isReadable(io)).as("system calls are counted in %s", io).isTrue();
    send(verb, WARM_UP);
    long allocatedBefore = allocated();
    long callsBefore = calls(io);
    Map<Path, Long> waitsBefore = waits();
    send(verb, REQUESTS);
    long waited =
        waits().entrySet().stream()
            .mapToLong(now -> now.getValue() - waitsBefore.getOrDefault(now.getKey(), 0L))
            .sum();
    long callsAfter = calls(io);
    long allocatedAfter = allocated();

    assertThat((allocatedAfter - allocatedBefore) / REQUESTS / 1000)
        .as("kB allocated for a %s", verb)
        .isLessThanOrEqualTo(kilobytes);
    assertThat((callsAfter - callsBefore) / REQUESTS)
        .as("reads and writes for a %s", verb)
        .isLessThanOrEqualTo(calls);
    assertThat((double) waited / REQUESTS).as("hops for a %s", verb).isLessThanOrEqualTo(hops);
  }

  private void send(String verb, int requests) throws IOException {
    byte[] body = new byte[4096];
    for (int i = 0; i < requests; i++) {
      int status =
          switch (verb) {
            case "PUT" -> client.put("/c/" + i, body).statusCode();
            case "GET" -> client.get("/c/" + i % WARM_UP).statusCode();
            default -> client.head("/c/" + i % WARM_UP).statusCode();
          };
      assertThat(status).isBetween(200, 299);
    }
  }

  /// Bytes that all threads have allocated so far.
  private long allocated() throws IOException, JMException {
    MBeanServerConnection server = connector.getMBeanServerConnection();
    return (long)
        server.getAttribute(
            new ObjectName("java.lang:type=Threading"), "TotalThreadAllocatedBytes");
  }

  /// How often each thread has waited for work so far. With one request at a time, each hop ends
  /// such a wait.
  private Map<Path, Long> waits() throws IOException {
    Map<Path, Long> waits = new HashMap<>();
    Path tasks = Path.of("/proc", Long.toString(cluster.process().pid()), "task");
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(tasks)) {
      for (Path thread : threads) {
        try {
          if (!NO_HOPS.matcher(Files.readString(thread.resolve("comm"))).find()) {
            waits.put(thread, sum(thread.resolve("status"), "voluntary_ctxt_switches"));
          }
        } catch (IOException e) {
          assertThat(thread).as("a thread that cannot be read has ended").doesNotExist();
        }
      }
    }
    return waits;
  }

  private static long calls(Path io) throws IOException {
    return sum(io, "sysc");
  }

  /// The sum of the figures in a file of `/proc` whose names have this beginning.
  private static long sum(Path file, String name) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(':') + 1).strip()))
        .sum();
  }
}
