package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Counts the CPU time of the processes that each class starts through [MartletProcess], for
/// `.ci/report`. It looks twice a second, so it misses the last moments of each process.
public final class CpuTimes implements BeforeAllCallback {
  /// Names the class in the environment of its processes and their children.
  static final String VARIABLE = "TEST_CLASS";

  private static final String OTHERS = "others";

  /// Who pays for the processes that this thread starts.
  static final InheritableThreadLocal<String> PAYER =
      new InheritableThreadLocal<>() {
        @Override
        protected String initialValue() {
          return OTHERS;
        }
      };

  @Override
  public void beforeAll(ExtensionContext context) {
    PAYER.set(context.getRequiredTestClass().getSimpleName());
    context
        .getRoot()
        .getStore(ExtensionContext.Namespace.GLOBAL)
        .getOrComputeIfAbsent(Sampler.class, type -> new Sampler(), Sampler.class);
  }

  private record Spent(String payer, Duration time) {}

  /// JUnit closes it after the last test.
  private static final class Sampler implements AutoCloseable {
    private final Map<ProcessHandle, Spent> seen = new HashMap<>();
    private final ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

    Sampler() {
      var unused = timer.scheduleWithFixedDelay(this::look, 0, 500, MILLISECONDS);
    }

    private void look() {
      ProcessHandle.current().descendants().forEach(this::note);
    }

    private void note(ProcessHandle process) {
      String payer = seen.containsKey(process) ? seen.get(process).payer() : payerOf(process);
      process
          .info()
          .totalCpuDuration()
          .ifPresent(time -> seen.put(process, new Spent(payer, time)));
    }

    private static String payerOf(ProcessHandle process) {
      try {
        String all = Files.readString(Path.of("/proc/" + process.pid(), "environ"), ISO_8859_1);
        return Stream.of(all.split("\0"))
            .filter(one -> one.startsWith(VARIABLE + "="))
            .map(one -> one.substring(VARIABLE.length() + 1))
            .findFirst()
            .orElse(OTHERS);
      } catch (IOException endedOrNoLinux) {
        return OTHERS;
      }
    }

    @Override
    public void close() throws IOException {
      timer.close();
      Files.write(
          Files.createTempFile(
              Files.createDirectories(Path.of("target/test-reports")), "cpu-", ".tsv"),
          seen.values().stream()
              .map(spent -> spent.payer() + "\t" + spent.time().toMillis() / 1000.0)
              .toList());
    }
  }
}
