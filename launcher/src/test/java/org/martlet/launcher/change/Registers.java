package org.martlet.launcher.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.util.concurrent.RateLimiter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.martlet.storageservice.container.Failure;

/// Overwrites objects with ever greater numbers through some proxies, and reads them through
/// others. No read may return less than was acknowledged, or read, before it.
final class Registers {
  private static final int NAMES = 40;
  private static final int WRITES_PER_SECOND = 50;

  private final List<TestMachine> machines;
  private final Map<String, Long> known = new TreeMap<>();
  private final Random random = new Random(1);
  private final FutureTask<Void> load = new FutureTask<>(this::keepOn);
  private volatile boolean stopped;
  private long next = 1;

  /// Writes every object once, and then goes on in the background.
  Registers(List<TestMachine> machines) throws InterruptedException {
    this.machines = machines;
    for (int i = 0; i < NAMES; i++) {
      write("o" + i);
    }
    Thread.ofPlatform().daemon().start(load);
  }

  private Void keepOn() throws InterruptedException {
    RateLimiter pace = RateLimiter.create(WRITES_PER_SECOND);
    while (!stopped) {
      pace.acquire();
      try {
        // Half of the objects stay as they are: only the move can bring them to new machines.
        write("o" + random.nextInt(NAMES / 2));
        check(any(), "o" + random.nextInt(NAMES));
      } catch (Failure refused) {
        // A request may get 503 while a ring is on its way; it must not get a wrong answer.
        if (refused.kind() != Failure.Kind.UNAVAILABLE) {
          throw refused;
        }
      }
    }
    return null;
  }

  private void write(String name) throws InterruptedException {
    long value = next++;
    any().objects().write(name, Long.toString(value).getBytes(UTF_8), Optional.empty());
    known.put(name, value);
  }

  private void check(TestMachine machine, String name) throws InterruptedException {
    long read =
        machine
            .objects()
            .read(name)
            .map(text -> Long.parseLong(new String(text, UTF_8)))
            .orElse(0L);
    if (read < known.getOrDefault(name, 0L)) {
      throw new AssertionError("%s is %d after %d".formatted(name, read, known.get(name)));
    }
    known.put(name, read);
  }

  private TestMachine any() {
    return machines.get(random.nextInt(machines.size()));
  }

  /// Ends the load, and reports a stale read.
  void stop() throws InterruptedException, ExecutionException {
    stopped = true;
    load.get();
  }

  /// Reads and lists every object, after the load has ended.
  void checkAll(TestMachine machine) throws InterruptedException {
    for (String name : List.copyOf(known.keySet())) {
      check(machine, name);
    }
    List<String> listed = machine.objects().list("", "", 2 * NAMES);
    if (!listed.equals(List.copyOf(known.keySet()))) {
      throw new AssertionError("the listing has " + listed);
    }
  }
}
