package org.martlet.e2e.chaos;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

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
  private final BlockingQueue<String> reports = new LinkedBlockingQueue<>();

  private CheckerProcess(Process process) {
    this.process = process;
    Thread.ofPlatform().daemon().name("output-of-checker").start(this::read);
  }

  static CheckerProcess start(ChaosCluster cluster, ChaosOptions options) throws IOException {
    Path root = cluster.files().root();
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Checker.class.getName(),
                cluster.proxy(1).url(),
                cluster.proxy(2).url(),
                cluster.files().rings().toString(),
                root.resolve("history.log").toString(),
                Long.toString(options.seed()),
                options.beat().toString(),
                Integer.toString(options.shape().policies().size()))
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
          case "report" -> reports.add(text);
          default -> done.add(line);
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

  /// Those since the last call, as with the next two.
  List<String> findings() {
    return drain(findings);
  }

  List<String> anomalies() {
    return drain(anomalies);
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
