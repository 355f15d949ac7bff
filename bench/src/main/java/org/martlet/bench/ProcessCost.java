package org.martlet.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What this process uses from now on, by Linux's counts. Unlike a rate, these do not depend on
/// what else the machine does, or on whether the page cache has a file.
final class ProcessCost {
  private static final String CALLS = "syscr";
  private static final String READ = "rchar";
  private static final String WRITTEN = "wchar";
  private static final Path SELF = Path.of("/proc/self");

  private final Map<String, Long> reads = readsByThread();
  private final long read = count(SELF, READ);
  private final long written = count(SELF, WRITTEN);
  private final Duration cpu = cpu();
  private final Stopwatch watch = new Stopwatch();

  /// Prints the rate, and the cost of each operation.
  void print(String what, int operations) {
    double seconds = watch.seconds();
    double micros = cpu().minus(cpu).toNanos() / 1e3;
    long readSince = count(SELF, READ) - read;
    long writtenSince = count(SELF, WRITTEN) - written;
    Map<String, Long> since = readsByThread();
    since.replaceAll((thread, calls) -> calls - reads.getOrDefault(thread, 0L));
    DeviceLoad.print(
        "%s: %.2f s, %,.0f a second; each %,.1f us of CPU, %,d bytes read, %,d written; reads: %s",
        what,
        seconds,
        operations / seconds,
        micros / operations,
        readSince / operations,
        writtenSince / operations,
        since.entrySet().stream()
            .filter(calls -> calls.getValue() > 0)
            .map(calls -> "%s %.3f".formatted(calls.getKey(), 1.0 * calls.getValue() / operations))
            .collect(Collectors.joining(", ")));
  }

  private static Duration cpu() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }

  /// Calls that read, by the first 15 letters of the threads' names.
  private static Map<String, Long> readsByThread() {
    Map<String, Long> calls = new TreeMap<>();
    try (Stream<Path> threads = Files.list(SELF.resolve("task"))) {
      for (Path thread : threads.toList()) {
        try {
          String name = Files.readString(thread.resolve("comm")).strip();
          calls.merge(name, count(thread, CALLS), Long::sum);
        } catch (IOException | UncheckedIOException e) {
          // The thread has ended.
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return calls;
  }

  private static long count(Path task, String field) {
    try (Stream<String> lines = Files.lines(task.resolve("io"))) {
      return lines
          .filter(line -> line.startsWith(field + ": "))
          .mapToLong(line -> Long.parseLong(line.substring(field.length() + 2)))
          .sum();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
