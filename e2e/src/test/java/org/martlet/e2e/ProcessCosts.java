package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/// Counts what a server's process spends, from its [#begin] to its [#end].
final class ProcessCosts implements Closeable {
  /// Threads whose waits are no hops: the JVM's own, those that wake at intervals, and those that
  /// wait for the disk as often as its file system makes them.
  private static final Pattern NO_HOPS =
      Pattern.compile(
          "^(C[12] |GC |G1 |VM |Notif|Monitor|log-|commit-|listing-commit|rocksdb)|timer");

  /// @param bytes allocated on the heap
  /// @param calls of `read`, `write` and their variants; Linux does not count `recv` and `send`
  /// @param hops waits of threads for work; with one request at a time, each hop ends such a wait
  record Cost(long bytes, long calls, long hops) {
    static final Cost NONE = new Cost(0, 0, 0);

    Cost plus(Cost other) {
      return new Cost(bytes + other.bytes, calls + other.calls, hops + other.hops);
    }
  }

  private final Path directory;
  private final JMXConnector connector;
  private long bytesBefore;
  private long callsBefore;
  private Map<Path, Long> waitsBefore = Map.of();

  @SuppressWarnings("BanJNDI") // the process at the other end is the test's own
  ProcessCosts(MartletProcess process) throws IOException, AttachNotSupportedException {
    String pid = Long.toString(process.pid());
    this.directory = Path.of("/proc", pid);
    VirtualMachine machine = VirtualMachine.attach(pid);
    try {
      this.connector =
          JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent()));
    } finally {
      machine.detach();
    }
  }

  static boolean canBeCounted() {
    return Files.isReadable(Path.of("/proc/self/io"));
  }

  void begin() throws IOException, JMException {
    bytesBefore = allocated();
    callsBefore = calls();
    waitsBefore = waits();
  }

  Cost end() throws IOException, JMException {
    long hops =
        waits().entrySet().stream()
            .mapToLong(now -> now.getValue() - waitsBefore.getOrDefault(now.getKey(), 0L))
            .sum();
    long calls = calls() - callsBefore;
    return new Cost(allocated() - bytesBefore, calls, hops);
  }

  @Override
  public void close() throws IOException {
    connector.close();
  }

  private long allocated() throws IOException, JMException {
    ObjectName threads = new ObjectName("java.lang:type=Threading");
    return (long)
        connector.getMBeanServerConnection().getAttribute(threads, "TotalThreadAllocatedBytes");
  }

  private long calls() throws IOException {
    return sum(directory.resolve("io"), "sysc");
  }

  private Map<Path, Long> waits() throws IOException {
    Map<Path, Long> waits = new HashMap<>();
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(directory.resolve("task"))) {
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

  /// The sum of the figures in a file of `/proc` whose names have this beginning.
  private static long sum(Path file, String name) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(':') + 1).strip()))
        .sum();
  }
}
