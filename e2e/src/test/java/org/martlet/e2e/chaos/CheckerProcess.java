package org.martlet.e2e.chaos;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/// The [Checker] in a JVM of its own, as the controller talks to it.
///
/// Threads: one at a time.
final class CheckerProcess implements AutoCloseable {
  private static final long PATIENCE_SECONDS = 600;
  private static final String END = "end of output";

  private final Process process;
  private final BlockingQueue<String> done = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> findings = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> anomalies = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> failures = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> reports = new LinkedBlockingQueue<>();

  private CheckerProcess(Process process) {
    this.process = process;
    Thread.ofPlatform().daemon().name("output-of-checker").start(this::read);
  }

  static CheckerProcess start(MachineCluster cluster, ChaosOptions options) throws IOException {
    Path root = options.work();
    Checker.Orders orders =
        new Checker.Orders(
            cluster.machines().stream().map(ChaosMachine::url).toList(),
            cluster.credentials(),
            cluster.machine(1).clusterFile().toString(),
            cluster.machine(1).rings().toString(),
            root.resolve("history.log").toString(),
            options.seed(),
            options.beat().toMillis(),
            options.encrypts());
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Checker.class.getName(),
                JsonMapper.shared().writeValueAsString(orders))
            .redirectError(ProcessBuilder.Redirect.appendTo(root.resolve("checker.log").toFile()))
            .start();
    CheckerProcess checker = new CheckerProcess(process);
    try {
      checker.awaitDone("begin");
      return checker;
    } catch (RuntimeException | Error e) {
      process.destroyForcibly();
      throw e;
    }
  }

  private void read() {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String text = line.substring(line.indexOf(' ') + 1).replace('\t', '\n');
        switch (line.split(" ", 2)[0]) {
          case "finding" -> findings.add(text);
          case "anomaly" -> anomalies.add(text);
          case "failure" -> failures.add(text);
          case "report" -> reports.add(text);
          case "done" -> done.add(line);
          default -> reports.add(line);
        }
      }
    } catch (IOException e) {
      findings.add("CHECKER: " + e);
    }
    done.add(END);
  }

  /// Returns once the checker has done it; [#findings] and the like have all that it said.
  void tell(String command) {
    try {
      process.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
    } catch (IOException e) {
      throw new AssertionError("the checker is gone, see checker.log", e);
    }
    awaitDone(command.split(" ", 2)[0]);
  }

  private void awaitDone(String command) {
    try {
      String line = done.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
      if (!("done " + command).equals(line)) {
        throw new AssertionError("the checker says " + line + " to " + command);
      }
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted", e);
    }
  }

  void grade(Grade grade) {
    tell("grade " + grade);
  }

  /// Most clients keep away from the proxies of these machines.
  void avoid(Set<Integer> machines) {
    tell("avoid" + machines.stream().map(machine -> " " + machine).collect(Collectors.joining()));
  }

  /// Those since the last call, as with the next three.
  List<String> findings() {
    return drain(findings);
  }

  List<String> anomalies() {
    return drain(anomalies);
  }

  List<Failure> failures() {
    return drain(failures).stream().map(Failure::parse).toList();
  }

  List<String> reports() {
    return drain(reports);
  }

  private static List<String> drain(BlockingQueue<String> said) {
    List<String> all = new ArrayList<>();
    said.drainTo(all);
    return all;
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
