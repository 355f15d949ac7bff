package org.martlet.e2e;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One `./martlet …` process and what it has printed so far.
public final class MartletProcess implements AutoCloseable {
  /// For the JVM of processes that live for seconds. The second compiler, G1's threads, and
  /// compiling all that the start archive knows would take the processors from the tests, and never
  /// pay. Compiling earlier, and huge pages, which only Linux has, save another sixth.
  public static final String QUICK_START =
      "-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.2 -XX:+UseSerialGC"
          + " -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages"
          + " -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining";

  /// Timeouts after which a server takes a busy machine for a fault. None of them may change whom a
  /// response waits for: tests must meet the late replicas and listings that users meet.
  public static final Map<String, String> UNHURRIED =
      Map.ofEntries(
          Map.entry("MARTLET_PROXY_SERVER__BACKEND__CONN_TIMEOUT", "10 s"),
          Map.entry("MARTLET_PROXY_SERVER__BACKEND__NODE_TIMEOUT", "60 s"),
          Map.entry("MARTLET_PROXY_SERVER__OBJECTS__STALL_TIMEOUT", "20 s"),
          Map.entry("MARTLET_OBJECT_SERVER__REQUESTS__QUEUE_WAIT", "10 s"),
          Map.entry("MARTLET_OBJECT_SERVER__OUTBOX__CONNECT_TIMEOUT", "10 s"),
          Map.entry("MARTLET_OBJECT_SERVER__OUTBOX__RESPONSE_TIMEOUT", "10 s"),
          Map.entry("MARTLET_CONTAINER_SERVER__REQUESTS__QUEUE_WAIT", "10 s"),
          Map.entry("MARTLET_CONTAINER_SERVER__STORE__BUSY_AFTER", "10 s"),
          Map.entry("MARTLET_CONTAINER_SERVER__REPORTS__TIMEOUT", "10 s"));

  /// For servers whose devices are on a disk of this machine. They would refuse objects when other
  /// files have filled 99 % of it, though that may leave many gigabytes.
  public static final Map<String, String> NO_RESERVE =
      Map.of(
          "MARTLET_OBJECT_SERVER__STORE__RESERVE_PERCENT", "0",
          "MARTLET_OBJECT_SERVER__STORE__RESERVE_HARD_PERCENT", "0",
          "MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_PERCENT", "0",
          "MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_HARD_PERCENT", "0");

  private static final Duration PATIENCE = Duration.ofSeconds(120);

  private final Process process;
  private final List<String> lines = new ArrayList<>();
  private boolean ended;

  private MartletProcess(Process process) {
    this.process = process;
    Thread reader =
        Thread.ofPlatform().daemon().name("output-of-" + process.pid()).unstarted(this::read);
    reader.start();
  }

  /// The checkout's top level.
  public static Path home() {
    Path here = Path.of("").toAbsolutePath();
    while (here != null && !Files.isRegularFile(here.resolve("martlet"))) {
      here = here.getParent();
    }
    if (here == null) {
      throw new IllegalStateException("no file ./martlet above " + Path.of("").toAbsolutePath());
    }
    return here;
  }

  static MartletProcess start(String... arguments) {
    return start(Map.of(), arguments);
  }

  /// @param variables of the environment, beside this process's own
  public static MartletProcess start(Map<String, String> variables, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(home().resolve("martlet").toString());
    command.addAll(List.of(arguments));
    return start(variables, command);
  }

  /// The same for a command that runs another copy of the script.
  public static MartletProcess start(Map<String, String> variables, List<String> command) {
    return start(variables, new ProcessBuilder(command));
  }

  /// The same with its output at the end of a file, so that a night of it takes no memory here.
  public static MartletProcess start(
      Map<String, String> variables, List<String> command, Path log) {
    Map<String, String> all = new HashMap<>(Map.of("MARTLET_HEAP", "160m"));
    all.putAll(variables);
    return start(all, new ProcessBuilder(command).redirectOutput(Redirect.appendTo(log.toFile())));
  }

  private static MartletProcess start(Map<String, String> variables, ProcessBuilder builder) {
    prepare(builder.redirectErrorStream(true));
    builder.environment().putIfAbsent("MARTLET_HEAP", "320m");
    builder.environment().putAll(variables);
    try {
      return new MartletProcess(builder.start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// What `./martlet` finds in its environment, also where another program runs it.
  private static void prepare(ProcessBuilder builder) {
    builder.environment().put("MARTLET_BUILD", "never");
    builder.environment().put(CpuTimes.VARIABLE, CpuTimes.PAYER.get());
    builder.environment().putIfAbsent("MARTLET_JVM_OPTS", QUICK_START);
    // The devices are on a disk of this machine, which other files may have nearly filled. Not for
    // all commands: with such a variable, a missing cluster.toml counts as an empty one.
    if (builder.command().contains("status") || builder.command().contains("up")) {
      builder.environment().put("MARTLET_CLUSTER__HEALTH__FILL_WARNING_PERCENT", "100");
    }
    if (builder.command().contains("up")) {
      builder.environment().putAll(NO_RESERVE);
    }
  }

  private void read() {
    try (BufferedReader reader =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        add(line);
      }
    } catch (IOException e) {
      add("(output ended: " + e.getMessage() + ")");
    }
    synchronized (this) {
      ended = true;
      notifyAll();
    }
  }

  private synchronized void add(String line) {
    lines.add(line);
    notifyAll();
  }

  /// Waits for a line that the pattern is found in.
  ///
  /// @throws AssertionError with all output if the process ends or two minutes pass without one
  public Matcher await(Pattern pattern) {
    return await(pattern, 1);
  }

  /// The same for the line after which there are so many.
  synchronized Matcher await(Pattern pattern, int lines) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    int next = 0;
    int found = 0;
    while (true) {
      for (; next < this.lines.size(); next++) {
        Matcher matcher = pattern.matcher(this.lines.get(next));
        if (matcher.find() && ++found == lines) {
          return matcher;
        }
      }
      long left = deadline - System.nanoTime();
      if (ended || left <= 0) {
        throw new AssertionError("no line with " + pattern + " in:\n" + output());
      }
      try {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      } catch (InterruptedException e) {
        throw new AssertionError("interrupted", e);
      }
    }
  }

  public synchronized String output() {
    return String.join("\n", lines);
  }

  public long pid() {
    return process.pid();
  }

  /// Ends it as a power cut would, as far as a process can tell.
  public void kill() {
    process.destroyForcibly();
    exitCode();
  }

  /// Whether processes that are started here cannot be hung up: under nohup they inherit that.
  static boolean isHangUpIgnored() throws IOException {
    Path status = Path.of("/proc/self/status");
    return Files.exists(status)
        && Files.readAllLines(status).stream()
            .filter(line -> line.startsWith("SigIgn:"))
            .anyMatch(line -> (Long.parseUnsignedLong(line.substring(7).strip(), 16) & 1) != 0);
  }

  /// Has it read its files again.
  public void reload() {
    signal("HUP");
  }

  public void freeze() {
    signal("STOP");
  }

  public void thaw() {
    if (isAlive()) {
      signal("CONT");
    }
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /// @param name as for `kill`
  public void signal(String name) {
    Finished done = run(List.of("kill", "-" + name, Long.toString(pid())), null);
    if (done.exitCode() != 0) {
      throw new AssertionError(done.output());
    }
  }

  /// Asks it to drain and stop.
  public int stop() {
    process.destroy();
    return exitCode();
  }

  public int exitCode() {
    try {
      if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new AssertionError("it does not end; output:\n" + output());
      }
      awaitEndOfOutput();
      return process.exitValue();
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted", e);
    }
  }

  private synchronized void awaitEndOfOutput() throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!ended && System.nanoTime() < deadline) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
  }

  @Override
  public void close() {
    if (process.isAlive()) {
      kill();
    }
  }

  /// Runs any program to its end, or until the test's time limit interrupts this thread.
  public static Finished run(List<String> command, @Nullable Path directory) {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    if (directory != null) {
      builder.directory(directory.toFile());
    }
    prepare(builder);
    builder.environment().put("RCLONE_CONFIG", "/dev/null");
    try {
      // Reading from a pipe could not be interrupted.
      Path output = Files.createTempFile("martlet-output", null);
      try {
        int code = await(builder.redirectOutput(Redirect.appendTo(output.toFile())).start());
        return new Finished(code, new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
      } finally {
        Files.delete(output);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int await(Process process) throws IOException {
    process.getOutputStream().close();
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      throw new AssertionError("interrupted", e);
    }
  }

  /// A program's exit code and all it printed.
  public record Finished(int exitCode, String output) {}
}
